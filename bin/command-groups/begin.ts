// Commands that start a peer.
import type { Command } from 'commander';
import { allOptions, collect, examples, filePath } from './shared.ts';

export function declareBegin(program: Command): void {
  const all = allOptions(program);
  program.commandsGroup('Begin:');

  program
    .command('start')
    .description('share music folders (default: the same as last time, or your music folder) and join the other machines')
    .argument('[folders...]')
    .option('--name <nick>', 'name of this machine in lists (default: the last one, or its hostname)')
    .option('--network <name>', 'network to join (default: the last one, or home)')
    .option(
      '--network-key <file>',
      'file with the code or passphrase of a closed network; - reads stdin. SPOTIFY_PEER_NETWORK_KEY can hold the ' +
        'code itself',
      filePath,
    )
    .option('--port <n>', 'TCP and UDP port for other machines (default: 17784, or the next free one)')
    .option(
      '--http <[host:]port>',
      'port of the web page and the API (default: 7700, or the next free one). 127.0.0.1:7700 hides them from ' +
        'other machines',
    )
    .option('--group <addr:port>', 'multicast address and port; all machines need the same', '239.255.83.80:17783')
    .option('--interface <name>', 'use only this network interface (repeatable)', collect)
    .option('--join <host[:port]>', 'address of another machine, where multicast is blocked (repeatable)', collect)
    .option(
      '--advertise <host[:port]>',
      'address under which others reach this machine, behind a router or in a container (repeatable)',
      collect,
    )
    .option(
      '--roles <list>',
      'roles that this machine may take: gateway,users,music,recommendations, or none (default: all)',
    )
    .option(
      '--cache <size>',
      'disk space for music of other machines, as 10GB or 5%; 0 keeps none (default: the last size, or 10% of ' +
        'the free disk, at most 10GB)',
    )
    .option(
      '--tag-encoding <page>',
      'code page of old tags that look garbled, as gbk or windows-1251 (default: the last one, or auto)',
    )
    .option('--speaker', 'be a loudspeaker of the house too: play what people send here, with mpv')
    .option('--no-speaker', 'stop being a speaker')
    .option('--sound-card <name>', 'sound card for --speaker, as `mpv --audio-device=help` lists it')
    .option('--cloud-files', 'also share online-only files (OneDrive, iCloud), which downloads them')
    .option('--no-cloud-files', 'skip online-only files again')
    .option(
      '--reset <setting>',
      'go back to the default for folders, name, cache, speaker, sound-card, cloud-files or all (repeatable)',
      collect,
    )
    .option('--json', 'log as one JSON object a line')
    .addHelpText('after', '\nFolders, name, cache size, speaker, sound card and --cloud-files are remembered for the next start.')
    .addHelpText('after', examples('start ~/Music /mnt/usb --name kitchen', 'start', 'start --reset name'))
    .action(async (folders, options) => (await import('../commands/start.ts')).start(folders, all(options)));

  program
    .command('demo')
    .description('try it at once: three peers on this machine, with made-up music')
    .addHelpText('after', examples('demo'))
    .action(async () => (await import('../commands/demo.ts')).demo());
}
