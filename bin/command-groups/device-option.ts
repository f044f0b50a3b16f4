// `--on` takes every word that follows it, so that a device's name needs no quotes. In a command that has an argument
// too, as in `play --on kitchen slack water`, the words after the name are given back to that argument.
import assert from 'node:assert/strict';
import type { Command, OptionValues } from 'commander';

/** Sets the action of a command that has `--on` and one argument. Use it instead of `command.action`. */
export function actionWithDevice(
  command: Command,
  action: (words: string[], options: OptionValues) => Promise<void>,
): void {
  const [argument] = command.registeredArguments;
  assert(argument, 'the command has an argument');
  // Commander would refuse a missing argument before it has been given back. The usage line still requires it.
  const isRequired = argument.required;
  command.usage(command.usage());
  argument.required = false;

  command.action(async (_, options: OptionValues) => {
    const words = [...command.args];
    const on: string[] = options['on'] ?? [];
    const mayHaveMore = argument.variadic || words.length === 0;
    if (on.length > 1 && mayHaveMore) {
      const { separateDevice } = await import('../resolve/device-words.ts');
      const { device, rest } = await separateDevice(on, command.optsWithGlobals());
      options['on'] = device;
      words.push(...rest);
    }
    if (isRequired && words.length === 0) command.error(`error: missing required argument '${argument.name()}'`);
    await action(words, options);
  });
}
