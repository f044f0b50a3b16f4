// A FAT32 disk holds 20,000 songs.
//
// To save time, Anna's peer scans outside the emulator and backs up most songs there, and mtools copies that backup to
// the image. The guest checks it and adds the rest.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, renameSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { startPeer } from '../../../../lab/peers.ts';
import { BACKUP, BACKUP_MUSIC } from '../backup-disk.ts';
import { GUEST_DATA, type Home, HOSTS, switchOn, type Trial } from '../home.ts';
import { scratch } from '../prepare.ts';
import { RemotePeer } from '../remote-peer.ts';
import { filesIn, inFolder, makeSongs, misplaced, type Song, writeSongs } from '../songs.ts';
import { UsbDisk } from '../usb-disk.ts';
import { eventually } from '../wait.ts';

const SONGS = 20_000;
const ALBUM_SONGS = 20;
const SOUND_BYTES = 200;
const LEFT_TO_GUEST = 140;
/** Answering often would take most of the emulated computer's time. */
const POLL_MS = 15_000;
/** Anna has two music folders, so backups and restores put this one in a subfolder. */
const SUBFOLDER = 'many-songs';
const MUSIC = `/srv/${SUBFOLDER}`;
/** FAT keeps this time exactly, so the copy on the image isn't read again. */
const CHANGED = new Date('2020-02-02T12:00:00Z');
const SLOW_MS = 1_800_000;

function mcopy({ image }: UsbDisk, ...paths: string[]): void {
  execFileSync('mcopy', ['-s', '-m', '-Q', '-i', image, ...paths], { env: { ...process.env, TZ: 'UTC' } });
}

/** Runs Anna's peer on another host, with the disk of the guest while that is off. */
async function outsideGuest(home: Home, work: (peer: RemotePeer, music: string) => Promise<void>): Promise<void> {
  const host = home.lab.host(HOSTS.desk);
  const root = mkdtempSync(join(host.directory, 'guest-'));
  const seenFromHere = `/proc/${host.pid}/root${root}`;
  await home.guest.run(`mkdir -p ${MUSIC}`);
  await home.guest.shutDown();
  await host.run('mount', ['-o', 'loop,nobarrier', join(scratch, 'root.img'), root]);
  await host.run('mount', ['--bind', `${root}/srv`, '/srv']);
  const started = await startPeer(host, { folders: [], data: root + GUEST_DATA, name: 'guest' });
  try {
    const token = readFileSync(`${seenFromHere}${GUEST_DATA}/token`, 'utf8');
    await work(await RemotePeer.connect(host, { address: host.address, token }), seenFromHere + MUSIC);
  } finally {
    await started.process.kill('SIGTERM');
    await host.run('chown', ['-R', '1000:1000', root + GUEST_DATA]);
    await host.run('umount', ['/srv', root]);
  }
  await switchOn(home);
}

function writeMusic(folder: string, songs: readonly Song[]): void {
  writeSongs(folder, songs);
  for (const { name } of songs) utimesSync(join(folder, name), CHANGED, CHANGED);
}

async function untilScanned({ client }: RemotePeer, count: number): Promise<void> {
  const read = async () => (await client.status()).catalog;
  await eventually('the songs are scanned', read, ({ songs, scanning }) => songs === count && !scanning, SLOW_MS);
}

async function backUp({ client }: RemotePeer, folder: string, count: number): Promise<void> {
  const { id } = await client.api('POST /api/storage/disks', { body: { folder } });
  const read = async () => {
    await pause(POLL_MS);
    return (await client.status()).copies?.protection?.backupDisks?.find((disk) => disk.id === id);
  };
  await eventually(
    'the backup is complete',
    read,
    (disk) => disk?.state === 'complete' && disk.songs === count,
    SLOW_MS,
  );
}

export async function manySongs(home: Home, trial: Trial): Promise<void> {
  const albums = Array.from({ length: SONGS / ALBUM_SONGS }, (_, i) =>
    inFolder(`Artist ${i % 200}/Album ${i}`, makeSongs(`Album ${i} song`, ALBUM_SONGS, SOUND_BYTES)),
  ).flat();
  const first = albums.slice(LEFT_TO_GUEST);
  const rest = albums.slice(0, LEFT_TO_GUEST);
  const folder = mkdtempSync(join(home.lab.directory, 'many-songs-'));
  const usb = new UsbDisk(home.guest, 'FAT32');

  await home.deskProcess.kill('SIGKILL');
  await outsideGuest(home, async (peer, music) => {
    writeMusic(music, first);
    await peer.command('folders', 'add', MUSIC);
    await untilScanned(peer, first.length);
    mkdirSync(join(folder, 'first'));
    await backUp(peer, join(folder, 'first'), first.length);
    renameSync(join(folder, 'first'), join(folder, 'unplugged'));
    mcopy(usb, join(folder, 'unplugged', BACKUP), '::');
    writeMusic(music, rest);
    await peer.rescan();
    await untilScanned(peer, SONGS);
  });

  await trial(`FAT32: the guest adds ${rest.length} songs, and reports 20,000`, async () => {
    await usb.plug();
    await backUp(home.peer, usb.path, SONGS);
  });
  await usb.pull();
  mcopy(usb, `::${BACKUP}`, folder);
  await trial('FAT32: all of them are ordinary files on the disk, which is pulled at once', async () => {
    const files = filesIn(join(folder, BACKUP_MUSIC));
    assert.equal(files.size, SONGS);
    assert.deepEqual(misplaced(files, inFolder(SUBFOLDER, albums)), []);
  });
  await trial('FAT32: all of them restore under their true names', async () => {
    await home.desk.command('restore', '--from', join(folder, BACKUP), '--to', join(folder, 'restored'));
    assert.deepEqual(misplaced(filesIn(join(folder, 'restored', SUBFOLDER)), albums), []);
  });
}
