// The command line. Files in command-groups/ declare the commands, and files in commands/ carry them out. A command
// loads its file when it runs, which saves time.
import { Command, CommanderError, Option } from 'commander';
import { codeOf } from '../lib/errors.ts';
import { declareBegin } from './command-groups/begin.ts';
import { declareDevices } from './command-groups/devices.ts';
import { declareFindAndPlay } from './command-groups/find-and-play.ts';
import { declareKeepSongsSafe } from './command-groups/keep-songs-safe.ts';
import { declareLookInside } from './command-groups/look-inside.ts';
import { declareMakeItYours } from './command-groups/make-it-yours.ts';
import { declareNetwork } from './command-groups/network.ts';
import { declarePeople } from './command-groups/people.ts';
import { declarePlaylists } from './command-groups/playlists.ts';
import { examples } from './command-groups/shared.ts';
import { FAILED, fail, USAGE } from './exit.ts';
import { program as name, version } from './program.ts';

// A reader such as `head` closes the pipe when it has seen enough.
process.stdout.on('error', (error) => process.exit(codeOf(error) === 'EPIPE' ? 0 : FAILED));

const program = new Command('spotify-peer')
  .description('Every computer in the house becomes one music library.')
  .version(version)
  .exitOverride()
  .configureHelp({ showGlobalOptions: true })
  .addOption(new Option('--data <dir>', 'data folder of this machine').env('SPOTIFY_PEER_DATA'))
  .option('--debug', 'show stack traces')
  .addHelpText('after', examples('start ~/Music', 'search rain', 'play first bus home'));

declareBegin(program);
declareFindAndPlay(program);
declareDevices(program);
declarePlaylists(program);
declareMakeItYours(program);
declareKeepSongsSafe(program);
declareLookInside(program);
declareNetwork(program);
declarePeople(program);

for (const parent of program.commands.filter(({ commands }) => commands.length > 0)) {
  parent.hook('preSubcommand', ({ args: [word], commands }, subcommand) => {
    // Commander gives an unknown word to the default subcommand.
    if (word === undefined || word.startsWith('-') || word === subcommand.name()) return;
    const known = commands.map((command) => command.name()).join(', ');
    parent.error(`error: '${parent.name()}' knows no '${word}', only ${known}`);
  });
}

/** Prints wrong usage like any other failure: one line that says what to do. */
const wrongUsage =
  (command: Command) =>
  (text: string, write: (line: string) => void): void => {
    const parent = command.parent && command.parent !== program ? `${command.parent.name()} ` : '';
    const path = command === program ? '' : `${parent}${command.name()} `;
    const line = text
      .trim()
      .replace(/^error: /, '')
      .replace(/\.$/, '')
      .replace(/\n\(Did you mean (.*)\?\)$/, '; did you mean $1?');
    write(`spotify-peer: ${line}${line.endsWith('?') ? '' : `; see: ${name} ${path}--help`}\n`);
  };
for (const command of [program, ...program.commands, ...program.commands.flatMap(({ commands }) => commands)]) {
  command.exitOverride().configureOutput({ outputError: wrongUsage(command) });
}

try {
  await program.parseAsync();
} catch (error) {
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : USAGE;
  else fail(error, { debug: Boolean(program.opts()['debug']) });
}
