// What each group of trials starts with: an empty library on Anna's service in the guest, and on a second computer.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Lab } from '../../../lab/lab.ts';
import { musicFolder } from '../../../lab/music.ts';
import { type Peer, startPeer } from '../../../lab/peers.ts';
import { Guest, GUEST_ADDRESS } from './guest.ts';
import { RemotePeer } from './remote-peer.ts';
import { filesIn, type Song, writeSongs } from './songs.ts';
import { type Format, UsbDisk } from './usb-disk.ts';
import { eventually } from './wait.ts';

export const HOSTS = { guest: 1, desk: 2, nas: 3, test: 4 };
export const GUEST_PROGRAM = '/opt/bin/node /opt/build/program/spotify-peer.js';
export const GUEST_DATA = '/home/anna/.local/share/spotify-peer';
export const FIND_UNIT = 'find /home/anna -name spotify-peer.service';
/** Reaches Anna's service manager without logging her in. */
export const ANNAS_SYSTEMCTL =
  'XDG_RUNTIME_DIR=/run/user/1000 setpriv --reuid=anna --regid=anna --clear-groups systemctl --user';

export interface Machines {
  readonly lab: Lab;
  readonly guest: Guest;
}

export interface Home extends Machines {
  /** The peer in the guest. */
  readonly peer: RemotePeer;
  readonly desk: RemotePeer;
  readonly deskProcess: Peer['process'];
  readonly deskMusic: string;
}

export async function createMachines(): Promise<Machines> {
  const lab = await Lab.create({ name: 'machines', hosts: Object.keys(HOSTS).length });
  // This process takes over one host's cable, so that it can call the peers directly.
  const own = lab.host(HOSTS.test);
  await own.run('ip', ['link', 'set', 'eth0', 'netns', String(process.pid)]);
  execFileSync('ip', ['-batch', '-'], { input: `address add ${own.address}/24 dev eth0\nlink set eth0 up\n` });
  return { lab, guest: await Guest.create(lab.host(HOSTS.guest)) };
}

/** Removes what the previous group has left, except for the service, which is slow to install. */
async function reset(guest: Guest): Promise<void> {
  if (!guest.isOn) await guest.boot();
  await guest.run(`${ANNAS_SYSTEMCTL} stop spotify-peer || true
    [ ! -d ${GUEST_DATA} ] || find ${GUEST_DATA} -mindepth 1 ! -name identity.pem ! -name code-cache -delete
    umount --quiet /opt/build/program || true
    umount --lazy --all --types vfat,exfat,fuseblk,cifs`);
  await guest.unplugAll();
}

/** @returns the peer's token */
async function startService(guest: Guest): Promise<string> {
  if (await guest.run(FIND_UNIT)) await guest.run(`${ANNAS_SYSTEMCTL} start spotify-peer`);
  // Under emulation it stalls too often to keep a role.
  else await guest.run(`mkdir -p Music; ${GUEST_PROGRAM} service install --roles none`, { user: 'anna' });
  return guest.run(`cd ${GUEST_DATA}; until [ -s running.json ]; do sleep 1; done; sync; cat token`);
}

/** @param options.isReleased whether the guest runs release 0.5, until `upgrade` */
export async function createHome({ lab, guest }: Machines, name: string, { isReleased = false } = {}): Promise<Home> {
  await reset(guest);
  if (isReleased) await guest.run('mount --bind /opt/released /opt/build/program');
  const host = lab.host(HOSTS.desk);
  const deskMusic = musicFolder(host, `${name}-music`);
  const data = join(host.directory, name);
  const peer = await RemotePeer.connect(host, { address: GUEST_ADDRESS, token: await startService(guest) });
  const started = await startPeer(host, { folders: [deskMusic], data, name: 'desk' });
  const token = readFileSync(join(data, 'token'), 'utf8');
  const desk = await RemotePeer.connect(host, { address: host.address, token });
  await eventually('the peers have met', desk.client.status, ({ members }) => members.some(({ inSync }) => inSync));
  return { lab, guest, peer, desk, deskMusic, deskProcess: started.process };
}

async function untilStarted({ peer }: Home): Promise<void> {
  const read = () => peer.client.status().catch(() => undefined);
  await eventually('the service has started', read, (status) => status?.catalog.scanning === false);
}

/** Boots the guest, and waits until its peer has started by itself. */
export async function switchOn(home: Home): Promise<void> {
  await home.guest.boot();
  await untilStarted(home);
}

export async function upgrade(home: Home): Promise<void> {
  await home.guest.run(`${ANNAS_SYSTEMCTL} stop spotify-peer
    umount /opt/build/program
    ${ANNAS_SYSTEMCTL} start spotify-peer`);
  await untilStarted(home);
}

export async function addToDesk({ desk, deskMusic, peer }: Home, songs: readonly Song[]): Promise<string[]> {
  writeSongs(deskMusic, songs);
  await desk.rescan();
  return peer.find(songs);
}

export async function newDisk({ guest }: Home, format: Format, options?: string): Promise<UsbDisk> {
  const disk = new UsbDisk(guest, format);
  await disk.plug(options);
  return disk;
}

/** What another computer can restore from the files of a disk. */
export async function restorableFrom(
  { lab, desk }: Home,
  files: ReadonlyMap<string, Buffer>,
): Promise<Map<string, Buffer>> {
  const from = mkdtempSync(join(lab.directory, 'disk-'));
  const to = `${from}-restored`;
  writeSongs(
    from,
    [...files].map(([name, bytes]) => ({ name, bytes })),
  );
  await desk.command('restore', '--from', from, '--to', to);
  return filesIn(to);
}

/** Reports one claim. Later trials still run if it fails. */
export type Trial = (claim: string, check: () => Promise<unknown>) => Promise<void>;
