// Commands for internet radio stations.
import type { Command } from 'commander';
import { actionWithDevice } from './device-option.ts';
import { allOptions, examples, filePath, PLAY_ON, PROFILE, TAKE_OVER } from './shared.ts';

const file = () => import('../commands/playback/station.ts');

export function declareStations(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Listening:');
  const station = program
    .command('station')
    .description('Add and play internet radio stations')
    .addHelpText('after', examples('station search jazz', 'station play jazz --on kitchen'));
  const declare = (name: string, description: string, example: string): Command =>
    station
      .command(name, { isDefault: name === 'list' })
      .description(description)
      .option('--json', 'Output as JSON')
      .addHelpText('after', examples(`station ${name} ${example}`));

  declare('list', 'List your stations', '--json').action(async (options) => (await file()).list(all(options)));
  declare('add', 'Add a station by its address', '"Jazz FM" https://radio.example/jazz.mp3')
    .argument('<name>', 'Station name')
    .argument('<url>', 'Address of the stream, or of its playlist')
    .action(async (name, url, options) => (await file()).add({ name, url }, all(options)));
  declare('import', 'Add the stations in a file', 'stations.m3u')
    .argument('<file>', 'M3U or PLS file', filePath)
    .action(async (path, options) => (await file()).importFile(path, all(options)));
  declare('edit', "Change a station's name or address", 'jazz --rename "Night Jazz"')
    .argument('<name...>', 'Station name or ID')
    .option('--rename <name>', 'New name')
    .option('--url <url>', 'New address')
    .action(async (name, options) => (await file()).edit(name, all(options)));
  declare('remove', 'Remove a station for everyone', 'Jazz FM')
    .argument('<name...>', 'Station name or ID')
    .action(async (name, options) => (await file()).remove(name, all(options)));
  declare('search', 'Search the Radio Browser directory on the internet', 'jazz')
    .argument('<words...>', 'Part of a station name')
    .action(async (words, options) => (await file()).search(words, all(options)));
  const play = station
    .command('play')
    .description('Play a station')
    .argument('<name...>', 'Station name or ID')
    .option('--player <name>', 'Audio player to use: mpv, ffplay or mpg123')
    .option('--on <device...>', PLAY_ON)
    .option('--yes', TAKE_OVER)
    .option('--profile <name>', PROFILE)
    .addHelpText('after', examples('station play jazz', 'station play jazz --on kitchen'));
  actionWithDevice(play, async (name, options) => (await file()).play(name, all(options)));
}
