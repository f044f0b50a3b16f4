// The folders and options that `start` and `service install` both take.
import type { Command } from 'commander';
import { collect, filePath } from './shared.ts';

export function addStartOptions(command: Command): Command {
  return command
    .argument('[folders...]', 'Music folders to share (default: last used, or your Music folder)')
    .option('--name <nick>', 'Name of this computer (default: last used, or the hostname)')
    .option('--network <name>', 'House to join (default: last used, or home)')
    .option(
      '--network-key <file>',
      `Read a private house's join code from a file, or from stdin with "-". You can also set ` +
        'SPOTIFY_PEER_NETWORK_KEY to the code',
      filePath,
    )
    .option('--port <n>', 'TCP and UDP port for other computers to connect to (default: 17784, or the next free port)')
    .option(
      '--http <[host:]port>',
      'Port for the web app and API (default: 7700, or the next free port). Use 127.0.0.1:7700 to allow access ' +
        'from this computer only',
    )
    .option(
      '--group <addr:port>',
      'Multicast address and port, which must match on all computers',
      '239.255.83.80:17783',
    )
    .option('--interface <name>', 'Use only this network interface (repeatable)', collect)
    .option(
      '--join <host[:port]>',
      'Connect to a computer by address, for networks that block multicast (repeatable)',
      collect,
    )
    .option(
      '--advertise <host[:port]>',
      'Name or address that others use to reach this computer through NAT, a container or a proxy (repeatable). ' +
        'A public one lets anyone on the internet use an open house',
      collect,
    )
    .option(
      '--roles <list>',
      'Roles this computer may take on: any of gateway,users,music,recommendations, or none (default: all)',
    )
    .option(
      '--cache <size>',
      'Disk space for copies of songs from other computers, such as 10GB or 5%, or 0 to disable (default: last used, or ' +
        '10% of free space)',
    )
    .option(
      '--tag-encoding <pages>',
      'Code pages of all your old tags, such as windows-1251 or gbk,big5 (default: last used, or auto)',
    )
    .option('--speaker', 'Use this computer as a speaker that other devices can play to (requires mpv)')
    .option('--no-speaker', 'Stop using this computer as a speaker')
    .option('--sound-card <name>', 'Audio output for --speaker, as listed by `mpv --audio-device=help`')
    .option('--cloud-files', 'Download and share online-only files (OneDrive, iCloud)')
    .option('--no-cloud-files', 'Skip online-only files')
    .option(
      '--reset <setting>',
      'Reset a saved setting: folders, name, cache, speaker, sound-card, cloud-files, tag-encoding or all (repeatable)',
      collect,
    )
    .option('-y, --yes', "Don't ask before sharing a whole home folder");
}
