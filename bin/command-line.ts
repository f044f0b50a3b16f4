// Builds the tree of commands. Files in command-groups/ declare the commands, and files in commands/ carry them out. A
// command loads its file when it runs, which saves time.
import { Command, Option } from 'commander';
import { declareGettingStarted } from './command-groups/getting-started.ts';
import { declareStations } from './command-groups/stations.ts';
import { declareAlarms } from './command-groups/alarms.ts';
import { declareScrobbling } from './command-groups/scrobbling.ts';
import { declareDevices } from './command-groups/devices.ts';
import { declareBrowseAndPlay } from './command-groups/browse-and-play.ts';
import { declareBackupDisks } from './command-groups/backup-disks.ts';
import { declareCopiesAndRecovery } from './command-groups/copies-and-recovery.ts';
import { declareTroubleshooting } from './command-groups/troubleshooting.ts';
import { declareYourLibrary } from './command-groups/your-library.ts';
import { declareHouse } from './command-groups/house.ts';
import { declarePeople } from './command-groups/people.ts';
import { declarePlaylists } from './command-groups/playlists.ts';
import { declareService } from './command-groups/service.ts';
import { examples } from './command-groups/shared.ts';
import { declareHelp, HELP_LAYOUT } from './help.ts';
import { dataFolder } from './options/data-folder.ts';
import { checkNpmStart } from './options/npm-start.ts';
import { setAdvisedDataFolder, version } from './program.ts';
import { wrongUsage } from './wrong-usage.ts';

/** Advice repeats a chosen data folder, or it would reach another peer. SPOTIFY_PEER_DATA may have been set for this
 *  command alone, except in a container, where every command inherits it. */
function adviseGivenDataFolder(program: Command): void {
  const folder = dataFolder(program.opts());
  const fromEnvironment = dataFolder({ data: process.env.SPOTIFY_PEER_DATA });
  const isDefault = folder === fromEnvironment && (process.env.SPOTIFY_PEER_CONTAINER || folder === dataFolder({}));
  setAdvisedDataFolder(isDefault ? undefined : folder);
}

export function createCommandLine(): Command {
  const program = new Command('spotify-peer')
    .description('Turn all the computers in your home into one music library')
    .version(version, '-V, --version', 'Show the version number')
    .helpOption('-h, --help', 'Show help')
    .exitOverride()
    .configureHelp(HELP_LAYOUT)
    .hook('preAction', checkNpmStart)
    .hook('preAction', adviseGivenDataFolder)
    .addOption(new Option('--data <dir>', 'Data folder for this computer').env('SPOTIFY_PEER_DATA'))
    .option('--debug', 'Show stack traces for errors');

  declareGettingStarted(program);
  declareService(program);

  declareBrowseAndPlay(program);
  declareStations(program);
  declareDevices(program);
  declareAlarms(program);
  declareScrobbling(program);

  declarePlaylists(program);
  declareYourLibrary(program);
  declareBackupDisks(program);
  declareCopiesAndRecovery(program);

  declareHouse(program);
  declarePeople(program);

  declareTroubleshooting(program);
  declareHelp(program);
  program
    .command('version')
    .description('Show the version number')
    .addHelpText('after', examples('version'))
    .action(() => void process.stdout.write(`${version}\n`));

  program.addHelpText('beforeAll', ({ error, command }) => {
    // Commander answers `playlist help sing` with the whole help. Parsing the unknown word alone gives one line instead.
    const [first, word] = command.args;
    if (error && first === 'help' && word) command.parse(['--', word], { from: 'user' });
    return '';
  });

  for (const parent of program.commands.filter(({ commands }) => commands.length > 0)) {
    parent.helpCommand('help [command]', 'Show help for a command');
    parent.hook('preSubcommand', ({ args: [word], commands }, subcommand) => {
      // Commander would pass an unknown word to the default subcommand as an argument, so it is refused here.
      if (word === undefined || word.startsWith('-') || word === subcommand.name()) return;
      const known = commands.map((command) => command.name()).join(', ');
      parent.error(`error: unknown command '${word}' for '${parent.name()}'; choose from ${known}`);
    });
  }

  for (const command of allCommands(program))
    command.exitOverride().configureOutput({ outputError: wrongUsage(command) });
  return program;
}

/** A command followed by its subcommands, at every depth. */
export const allCommands = (command: Command): readonly Command[] => [
  command,
  ...command.commands.flatMap(allCommands),
];
