// Real Samba on one of the lab's hosts. It runs from the guest's system, so that this computer doesn't get a file server.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../lab/lab.ts';
import { system } from './prepare.ts';
import { eventually } from './wait.ts';

const CONFIGURATION = `[global]
map to guest = Bad User
load printers = no
[music]
path = /srv/music
guest ok = yes
`;
const START = `cd "$0"
for folder in run tmp var/lib/samba var/cache/samba var/log/samba; do mount -t tmpfs -o mode=755 tmpfs $folder; done
mkdir run/samba var/lib/samba/private
mount --bind "$HOME" srv
mount -t proc proc proc
exec chroot . smbd --foreground --no-process-group --debug-stdout --configfile=/srv/smb.conf`;

/** @returns the folder that it shares as `music` */
export async function startSamba(host: Host): Promise<string> {
  const folder = join(host.directory, 'music');
  mkdirSync(folder);
  writeFileSync(join(host.directory, 'smb.conf'), CONFIGURATION);
  host.spawn('sh', ['-ec', START, join(system, 'root')], { name: 'samba' });
  await eventually('Samba is listening', () => host.run('ss', ['-Hltn', 'sport = 445']), Boolean);
  return folder;
}
