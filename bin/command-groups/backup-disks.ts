// The `backup-disk` commands.
import type { Command } from 'commander';
import { allOptions, examples, filePath } from './shared.ts';

const file = () => import('../commands/backup-disks.ts');

export function declareBackupDisks(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Backups:');
  const backupDisk = program
    .command('backup-disk')
    .description('Back up your music to a USB disk or a NAS')
    .addHelpText('after', examples('backup-disk add /mnt/usb', 'backup-disk'));

  backupDisk
    .command('list', { isDefault: true })
    .description('List the backup disks and their states')
    .option('--json', 'Output as JSON')
    .addHelpText('after', examples('backup-disk list'))
    .action(async (options) => (await file()).list(all(options)));

  backupDisk
    .command('add')
    .description('Add a backup disk, or carry on with one')
    .argument('<dir>', 'Folder on the disk', filePath)
    .option('--with-data', "Include everyone's playlists, likes and history, unencrypted")
    .option('--no-with-data', 'Back up only the music')
    .option('--yes', "Don't ask before creating the folder or starting a second backup")
    .option('--json', 'Output the disk as JSON')
    .addHelpText(
      'after',
      '\nWithout --with-data or --no-with-data, an open house includes playlists, likes' +
        '\nand history, a private house asks, and a disk that is in use keeps its choice.',
    )
    .addHelpText('after', examples('backup-disk add /mnt/usb', 'backup-disk add /mnt/usb --no-with-data'))
    .action(async (dir, options) => (await file()).add(dir, all(options)));

  backupDisk
    .command('forget')
    .description('Stop using and counting a backup disk, and leave its music alone')
    .argument('<name...>', 'Disk name or ID prefix')
    .option('--yes', 'Ask no questions, and delete nothing from the disk')
    .option('--json', 'Output the remaining disks as JSON')
    .addHelpText('after', examples('backup-disk forget usb'))
    .action(async (name, options) => (await file()).forget(name, all(options)));
}
