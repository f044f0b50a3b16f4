// Commands that run a peer in the background.
import type { Command } from 'commander';
import { allOptions, examples } from './shared.ts';
import { addStartOptions } from './start-options.ts';

const USER = 'User that the system service runs as (default: you, or whoever ran sudo)';

export function declareService(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Setting up:');

  program
    .command('open')
    .summary('Open the web app in your browser')
    .description('Open the web app in your browser, starting spotify-peer in the background if needed')
    .addHelpText('after', examples('open'))
    .action(async (options) => (await import('../commands/service/open.ts')).open(all(options)));

  const service = program
    .command('service')
    .description('Start spotify-peer automatically with this computer')
    .addHelpText('after', examples('service install ~/Music', 'service status'));
  service
    .command('status', { isDefault: true })
    .description('Show whether the service is installed and running')
    .option('--user <name>', USER)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('service status'))
    .action(async (options) => (await import('../commands/service/status.ts')).status(all(options)));
  addStartOptions(service.command('install').description('Install the service and start it now'))
    .option('--system', 'Install a system service instead of a user service (Linux, requires sudo)')
    .option('--user <name>', USER)
    .option('--print', 'Show the service file without installing anything')
    .addHelpText(
      'after',
      examples('service install', 'service install ~/Music --name kitchen', 'service install --print'),
    )
    .action(async (folders, options) =>
      (await import('../commands/service/install.ts')).install(folders, all(options)),
    );
  service
    .command('uninstall')
    .description('Stop and remove the service, keeping your data')
    .option('--user <name>', USER)
    .addHelpText('after', examples('service uninstall'))
    .action(async (options) => (await import('../commands/service/uninstall.ts')).uninstall(options));
  service
    .command('run', { hidden: true })
    .description('Run spotify-peer with a log file and restart it after a crash (used by the service)')
    .argument('[options...]', 'Options for start, after --')
    .option('--once', 'Do not restart after a crash')
    .option('--path <folders>', 'Additional folders to search for ffmpeg and mpv')
    .addHelpText('after', examples('service run -- --http=7701'))
    .action(async (args, options) => (await import('../commands/service/run.ts')).run(args, all(options)));
  if (process.platform !== 'win32') return;
  service
    .command('setup', { hidden: true })
    .description('Stop spotify-peer, and take over or remove its service (used by the installer)')
    .option('--login', 'Make an installed service start this version')
    .option('--no-login', 'Remove an installed service')
    .addHelpText('after', examples('service setup --login'))
    .action(async (options) => (await import('../commands/service/setup.ts')).setup(options));
}
