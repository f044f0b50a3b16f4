// Builds the tree of commands. Files in command-groups/ declare the commands, and files in commands/ carry them out. A
// command loads its file when it runs, which saves time.
import { Command, Help, Option } from 'commander';
import { declareGettingStarted } from './command-groups/getting-started.ts';
import { declareStations } from './command-groups/stations.ts';
import { declareAlarms } from './command-groups/alarms.ts';
import { declareScrobbling } from './command-groups/scrobbling.ts';
import { declareDevices } from './command-groups/devices.ts';
import { declareBrowseAndPlay } from './command-groups/browse-and-play.ts';
import { declareCopiesAndRecovery } from './command-groups/copies-and-recovery.ts';
import { declareTroubleshooting } from './command-groups/troubleshooting.ts';
import { declareYourLibrary } from './command-groups/your-library.ts';
import { declareNetwork } from './command-groups/network.ts';
import { declarePeople } from './command-groups/people.ts';
import { declarePlaylists } from './command-groups/playlists.ts';
import { declareService } from './command-groups/service.ts';
import { examples } from './command-groups/shared.ts';
import { checkNpmStart } from './options/npm-start.ts';
import { wrap } from './output/wrap.ts';
import { program as name, version } from './program.ts';

export function createCommandLine(): Command {
  const program = new Command('spotify-peer')
    .description('Turn all the computers in your home into one music library')
    .version(version, '-V, --version', 'Show the version number')
    .helpOption('-h, --help', 'Show help')
    .exitOverride()
    .configureHelp({ showGlobalOptions: true, minWidthToWrap: 20, boxWrap: wrap, subcommandTerm })
    .hook('preAction', checkNpmStart)
    .addOption(new Option('--data <dir>', 'Data folder for this computer').env('SPOTIFY_PEER_DATA'))
    .option('--debug', 'Show stack traces for errors')
    .addHelpText('after', examples('start ~/Music', 'search rain', 'play please hold'));

  declareGettingStarted(program);
  declareService(program);
  declareBrowseAndPlay(program);
  declareStations(program);
  declareDevices(program);
  declareAlarms(program);
  declareScrobbling(program);
  declarePlaylists(program);
  declareYourLibrary(program);
  declareCopiesAndRecovery(program);
  declareTroubleshooting(program);
  declareNetwork(program);
  declarePeople(program);
  program.commandsGroup('Help:').helpCommand('help [command]', 'Show help for a command');
  program
    .command('version')
    .description('Show the version number')
    .addHelpText('after', examples('version'))
    .action(() => void process.stdout.write(`${version}\n`));
  program.addHelpText('beforeAll', ({ error, command }) => {
    // Commander answers `help paly` with the whole help. Parsing the unknown word alone gives a suggestion instead.
    const [first, word] = command.args;
    if (error && first === 'help' && word) command.parse(['--', word], { from: 'user' });
    return '';
  });

  for (const parent of program.commands.filter(({ commands }) => commands.length > 0)) {
    parent.helpCommand('help [command]', 'Show help for a command');
    parent.hook('preSubcommand', ({ args: [word], commands }, subcommand) => {
      // Commander gives an unknown word to the default subcommand.
      if (word === undefined || word.startsWith('-') || word === subcommand.name()) return;
      const known = commands.map((command) => command.name()).join(', ');
      parent.error(`error: unknown command '${word}' for '${parent.name()}'; choose from ${known}`);
    });
  }

  for (const command of allCommands(program))
    command.exitOverride().configureOutput({ outputError: wrongUsage(command) });
  return program;
}

/** The main help lists only names, which leaves room to describe each command in one row. */
const subcommandTerm = (command: Command): string =>
  command.parent?.parent ? new Help().subcommandTerm(command).replace(' [options]', '') : command.name();

/** A command followed by its subcommands, at every depth. */
export const allCommands = (command: Command): readonly Command[] => [
  command,
  ...command.commands.flatMap(allCommands),
];

/** A command as it is typed after the program's name, followed by a space. */
export const pathOf = (command: Command): string =>
  command.parent ? `${pathOf(command.parent)}${command.name()} ` : '';

function missingText({ registeredArguments }: Command, argument: string): string {
  const description = registeredArguments.find((one) => one.name() === argument)?.description ?? argument;
  return description.endsWith('song ID') ? 'name a song' : `missing argument: ${description}`;
}

/** Prints wrong usage like any other failure: one line that says what to do. */
const wrongUsage =
  (command: Command) =>
  (text: string, write: (line: string) => void): void => {
    const line = text
      .trim()
      .replace(/^error: /, '')
      .replace(/^missing required argument '(.*)'$/, (_, argument) => missingText(command, argument))
      .replace(/\.$/, '')
      .replace(/\n\(Did you mean (.*)\?\)$/, '; did you mean $1?');
    write(`spotify-peer: ${line}${line.endsWith('?') ? '' : `; see: ${name} ${pathOf(command)}--help`}\n`);
  };
