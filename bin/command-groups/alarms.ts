// The `alarm` commands.
import type { Command } from 'commander';
import { actionWithDevice } from './device-option.ts';
import { allOptions, examples, PROFILE } from './shared.ts';

const file = () => import('../commands/playback/alarm.ts');

export function declareAlarms(program: Command): void {
  const all = allOptions(program);
  const alarm = program
    .command('alarm')
    .description('Wake up to music on a speaker')
    .addHelpText('after', examples('alarm add 7:00 --on bedroom --days mon-fri', 'alarm snooze'));
  const declare = (name: string, description: string, example = ''): Command =>
    alarm
      .command(name, { isDefault: name === 'list' })
      .description(description)
      .option('--profile <name>', PROFILE)
      .option('--json', 'Output as JSON')
      .addHelpText('after', examples(`alarm ${name} ${example}`.trim()));
  declare('list', 'List your alarms').action(async (options) => (await file()).list(all(options)));
  const add = declare('add', 'Add an alarm', '7:00 --on bedroom --days mon-fri --playlist Morning')
    .argument('<time>', 'Time of day on the 24-hour clock')
    .requiredOption('--on <device...>', 'Speaker to ring on')
    .option('--days <days>', 'Days such as mon-fri, sat,sun or daily (default: ring once)')
    .option('--playlist <name...>', 'Play a playlist (default: shuffle the library)')
    .option('--album <words...>', 'Play an album')
    .option('--mix <name...>', 'Play one of your mixes')
    .option('--station <name...>', 'Play an internet radio station')
    .option('--volume <percent>', 'Volume from 1 to 100 (default: 30)')
    .option('--fade <seconds>', 'Length of the fade-in (default: 30)')
    .option('--fallback <device...>', 'Speaker to use if the first is offline or fails')
    .option('--time-zone <name>', "Time zone such as Europe/Madrid (default: this computer's)");
  actionWithDevice(add, async (words, options) => (await file()).add(words.join(' '), all(options)));
  declare('remove', 'Remove an alarm', '7:00')
    .argument('[alarm]', 'Time or ID prefix (default: your only alarm)')
    .action(async (asked, options) => (await file()).remove(asked, all(options)));
  for (const [name, description] of [
    ['snooze', 'Snooze the ringing alarm for nine minutes'],
    ['stop', 'Stop the ringing alarm, or your snoozed one'],
  ] as const)
    declare(name, description).action(async (options) => (await file()).silence(name, all(options)));
}
