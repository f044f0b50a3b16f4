// Commands that start and stop a peer, and choose what it shares.
import type { Command } from 'commander';
import { allOptions, examples, filePath, PROFILE } from './shared.ts';
import { addStartOptions } from './start-options.ts';

const ALWAYS_NAMED = `
Even in a hidden folder, a file without tags is named after its path, and a
book's series after its folder, as in Author/Series/Book 1 - Title.`;

export function declareGettingStarted(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Setting up:');

  addStartOptions(program.command('start'))
    .description('Share your music and connect to your other computers')
    .option('--json', 'Log as JSON, one object per line')
    .addHelpText(
      'after',
      '\nThe folders, name, space for copies, speaker, sound card, --tag-encoding and' +
        '\n--cloud-files are saved for next time.',
    )
    .addHelpText('after', examples('start ~/Music /mnt/usb --name kitchen', 'start', 'start --reset name'))
    .action(async (folders, options) => (await import('../commands/start.ts')).start(folders, all(options)));

  program
    .command('stop')
    .description('Stop spotify-peer on this computer')
    .addHelpText('after', examples('stop'))
    .action(async (options) => (await import('../commands/stop.ts')).stop(all(options)));

  declareFolders(program);
  declareUpload(program);

  program
    .command('demo')
    .description('Try three simulated computers with sample music')
    .addHelpText('after', examples('demo'))
    .action(async () => (await import('../commands/demo.ts')).demo());
}

function declareFolders(program: Command): void {
  const all = allOptions(program);
  const folders = program
    .command('folders')
    .description("Manage this computer's music folders while it is running")
    .addHelpText('after', examples('folders', 'folders add /mnt/usb/Music'));

  folders
    .command('list', { isDefault: true })
    .description('List the music folders')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('folders list'))
    .action(async (options) => (await import('../commands/folders.ts')).list(all(options)));

  folders
    .command('add')
    .description('Share a folder until you remove it, even if `start` is given other folders')
    .argument('<dir>', 'Folder with music', filePath)
    .option('-y, --yes', "Don't ask before sharing a whole home folder")
    .option('--json', 'Output the folders as JSON')
    .addHelpText('after', examples('folders add ~/Downloads/Albums'))
    .action(async (dir, options) => (await import('../commands/folders.ts')).add(dir, all(options)));

  folders
    .command('remove')
    .description('Stop sharing a folder, without deleting its files')
    .argument('<dir>', 'One of the music folders', filePath)
    .option('--missing', 'Keep sharing it, and only move its missing songs to the trash')
    .option('--json', 'Output the folders as JSON')
    .addHelpText('after', examples('folders remove ~/Downloads/Albums'))
    .action(async (dir, options) => (await import('../commands/folders.ts')).remove(dir, all(options)));

  folders
    .command('show')
    .description('Let the house browse a music folder by its folder and file names')
    .argument('<dir>', 'One of the music folders', filePath)
    .option('--json', 'Output the folders as JSON')
    .addHelpText('after', ALWAYS_NAMED)
    .addHelpText('after', examples('folders show ~/Music'))
    .action(async (dir, options) => (await import('../commands/folders.ts')).show(dir, all(options)));

  folders
    .command('hide')
    .description("Keep a music folder's names private again; its songs stay shared")
    .argument('<dir>', 'One of the music folders', filePath)
    .option('--json', 'Output the folders as JSON')
    .addHelpText('after', ALWAYS_NAMED)
    .addHelpText('after', examples('folders hide ~/Music'))
    .action(async (dir, options) => (await import('../commands/folders.ts')).hide(dir, all(options)));

  folders
    .command('library')
    .description('Make a folder a library of its own, such as Kids')
    .argument('<dir>', 'A music folder, or a folder inside one', filePath)
    .argument('[name...]', 'Name of the library')
    .option('--off', 'Make it an ordinary folder again')
    .option('-y, --yes', "Don't ask before ending a library that someone is limited to")
    .option('--json', 'Output the folders as JSON')
    .addHelpText('after', examples('folders library ~/Music/Children Kids', 'folders library ~/Music/Children --off'))
    .action(async (dir, name, options) => (await import('../commands/folders.ts')).library(dir, name, all(options)));

  folders
    .command('rescan')
    .description('Check the music folders for changes now')
    .addHelpText('after', examples('folders rescan'))
    .action(async (options) => (await import('../commands/folders.ts')).rescan(all(options)));

  folders
    .command('inbox')
    .description('Choose the music folder for uploads, or show the current one')
    .argument('[dir]', 'Folder for uploads; it is created and shared if necessary', filePath)
    .option('--quota <size>', 'Maximum size of the folder (initially 50GB)')
    .option('--off', 'Stop accepting uploads, but keep the music')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('folders inbox ~/Music/Uploads --quota 100GB', 'folders inbox --off'))
    .action(async (dir, options) => (await import('../commands/folders.ts')).inbox(dir, all(options)));
}

function declareUpload(program: Command): void {
  const all = allOptions(program);

  program
    .command('upload')
    .description('Add music to a computer that accepts uploads')
    .argument('[paths...]', 'Files, folders or ZIP archives')
    .option('--list', 'List recent uploads')
    .option('--undo <id>', 'Move the files that an upload added to the trash')
    .option('-y, --yes', "Don't ask for confirmation")
    .option('--to <computer>', 'Computer to store it on (default: the one with the most room for uploads)')
    .option('--no-wait', "Don't wait until it is verified in two places")
    .option('--profile <name>', PROFILE)
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('upload ~/Downloads/album.zip', 'upload --list', 'upload --undo 3fa85f64'))
    .action(async (paths, options) =>
      (await import('../commands/import/upload.ts')).upload(paths.map(filePath), all(options)),
    );
}
