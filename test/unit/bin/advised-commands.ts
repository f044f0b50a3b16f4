// Parses every command that the program advises with the real tree of commands, whose actions are replaced.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Command, CommanderError } from 'commander';
import t from 'tap';
import { allCommands, createCommandLine } from '../../../bin/command-line.ts';
import { advisedCommands, UNKNOWN } from '../../fixtures/advised-commands.ts';

const ROOT = fileURLToPath(new URL('../../../../', import.meta.url));
const FOLDERS = ['bin', 'peer', 'storage', 'discovery', 'lib', 'web'];

/** Every use of the program's name that is no fixed command, by its file. Anything else must be parsed. */
const NO_ADVICE: Readonly<Record<string, readonly string[]>> = {
  'bin/client.ts': ['redirectAdvice(text, this.#remoteName, program)'],
  'bin/command-groups/service.ts': ['with a log file and restart it after a crash'],
  'bin/command-groups/shared.ts': [UNKNOWN],
  'bin/commands/demo.ts': [`--data ${UNKNOWN}`],
  'bin/commands/start.ts': ['inFolder ?? plainProgram', 'setCommand(inFolder ?? plainProgram, plainProgram)'],
  'bin/output/advice.ts': [UNKNOWN],
  'bin/output/wrap.ts': ['plainProgram.replaceAll'],
  'bin/spotify-peer.ts': ['setCommand(plainProgram)'],
  'bin/start/heading.ts': ["inFolder ? 'in its spotify-peer folder' : 'on it'"],
  'bin/wrong-usage.ts': [`${UNKNOWN}--help`],
  'lib/api/session.ts': ['in a terminal on this computer'],
  'peer/http/routes/session.ts': ['command()', 'fullCommand()'],
};

const sources = FOLDERS.flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.tsx?$/.test(path))
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`),
)
  .map((path) => ({ path, source: readFileSync(join(ROOT, path), 'utf8') }))
  .filter(({ source }) => /spotify-peer |\/(?:program|command|advice)\.ts'/.test(source));

/** The command that the words reach. @throws CommanderError if they are wrong */
function parse(words: readonly string[]): Command | undefined {
  const root = createCommandLine();
  let reached: Command | undefined;
  for (const command of allCommands(root)) {
    command.configureOutput({ writeOut: () => undefined, writeErr: () => undefined, outputError: () => undefined });
    // Advice may name an argument in capitals, in place of one of its choices.
    for (const argument of command.registeredArguments)
      if (argument.argChoices) argument.choices([...argument.argChoices, argument.name().toUpperCase()]);
    if (Reflect.get(command, '_actionHandler')) command.action(() => void (reached = command));
  }
  root.parse(words, { from: 'user' });
  return reached;
}

/** The words that help doesn't list: hidden commands and options. */
function unlistedWords(reached: Command, words: readonly string[]): string[] {
  const path: Command[] = [];
  for (let command: Command | null = reached; command; command = command.parent) path.unshift(command);
  const help = reached.createHelp();
  const listed = path.flatMap((command) => help.visibleOptions(command)).map((option) => help.optionTerm(option));
  const commandWords = words.slice(words[0] === '--data' ? 2 : 0);
  return [
    ...path.slice(1).flatMap((command, i) => {
      const isHidden = !help.visibleCommands(path[i]!).includes(command);
      return isHidden ? [commandWords[i] ?? ''] : [];
    }),
    ...words.filter((word) => word.startsWith('--') && !listed.some((term) => term.split(/,? /).includes(word))),
  ];
}

/** What is wrong with a command's arguments, if anything. */
function faultOf(args: string): string | undefined {
  const words = args.match(/(?:'[^']*'|\S)+/g) ?? [];
  try {
    const reached = parse(words);
    if (!reached) return 'names no command';
    const unlisted = unlistedWords(reached, words);
    return unlisted.length > 0 ? `help doesn't list ${unlisted.join(' ')}` : undefined;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return error.code === 'commander.helpDisplayed' ? undefined : error.message;
  }
}

t.test('every advised command parses, and uses the words that help lists', async (t) => {
  const found = sources.map(({ path, source }) => ({ path, ...advisedCommands(path, source) }));
  const faults = found.flatMap(({ path, commands, unchecked }) => {
    const allowed = NO_ADVICE[path] ?? [];
    for (const use of allowed) t.ok([...commands, ...unchecked].includes(use), `${path} still needs its exception`);
    return [
      ...unchecked.map((use) => [use, 'is outside a text']),
      ...commands.map((args) => [args, faultOf(args)]),
    ].flatMap(([use = '', fault]) => (fault && !allowed.includes(use) ? [`${path}: ${use}: ${fault}`] : []));
  });
  t.strictSame(faults, []);

  const countIn = (folder: string): number =>
    found.filter(({ path }) => path.startsWith(folder)).flatMap(({ commands }) => commands).length;
  for (const [folder, least] of Object.entries({ bin: 140, peer: 25, storage: 4, web: 6 }))
    t.ok(countIn(folder) >= least, `${countIn(folder)} commands were found in ${folder}`);
});

t.test("no advice for another computer, and no module's constant, is made from `program`", async (t) => {
  const pathsWith = (pattern: RegExp): string[] =>
    sources.filter(({ source }) => pattern.test(source)).map(({ path }) => path);
  t.strictSame(pathsWith(/\b[Rr]un (?:this )?on [^:\n]*: \$\{program\}/), [], 'use runOn');
  t.strictSame(pathsWith(/^(?:export )?const \w+ =\s+(?:['"].*\+\s+)*`.*\$\{program\}/m), [], 'use a function');
});

t.test('wrong commands are noticed', async (t) => {
  const wrong = ['', UNKNOWN, 'hose close', 'house shut', 'house close --now', 'user add', 'service run'];
  for (const args of wrong) t.ok(faultOf(args), args);
});

t.test('commands are found however their text is put together', async (t) => {
  const source = `
    import { program as name } from '../program.ts';
    import { command, runOn } from '../lib/system/command.ts';
    const word = isOpen ? 'close' : 'open';
    print(\`run: \${name} house \${word}; then wait\`, \`with: \${command()} pin \${song}\`, runOn('it', 'doctor'));
    print('To stop, run: spotify-peer stop', [name, 'status'].join(' '));`;
  t.strictSame(advisedCommands('example.ts', source), {
    commands: ['house close', 'house open', `pin ${UNKNOWN}`, 'doctor', 'stop'],
    unchecked: ["[name, 'status']"],
  });
});
