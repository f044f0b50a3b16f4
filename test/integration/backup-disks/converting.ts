// Disks that releases 0.4 and 0.5 really wrote are converted in place. A nearly full one is in the lab's old-backup-disk.
import { existsSync } from 'node:fs';
import { cp, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { BackupWriter } from '../../../storage/backup-disk/writer.ts';
import {
  ALBUMS,
  bytesIn,
  caughtUp,
  deletedOn,
  type Files,
  limitSize,
  musicOn,
  onDisk,
  song,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { quickly } from '../../fixtures/command.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { damage } from '../../fixtures/faults/damage.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { FIFTH, FOURTH, releasedMissing } from '../../fixtures/released.ts';
import { type Home, home, networkOf, tags } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

const skip = releasedMissing();
const OLD_FOLDER = 'spotify-peer copies (laptop)';
const ONLY_NEW = ['spotify-peer backup'];

async function restoredFrom(t: Test, disk: string): Promise<Record<string, string>> {
  const { music: to } = await home(t);
  await quickly('restore', '--from', disk, '--to', to);
  return hashesIn(to);
}

async function oldFilesOn(disk: string, ending: string): Promise<string[]> {
  const paths = await readdir(join(disk, OLD_FOLDER), { recursive: true });
  return paths.flatMap((path) => (path.endsWith(ending) ? join(disk, OLD_FOLDER, path) : []));
}

/** A running laptop of an older release, whose full copy is complete. */
async function oldLaptop(t: Test, release: typeof FOURTH | typeof FIFTH, music: Files = ALBUMS) {
  const old = await releasedComputer(t, release, music, '--name', 'laptop');
  const { music: disk } = await home(t);
  await old.api.post('storage/folder', { folder: disk });
  await old.api.post('storage', { fullCopy: true });
  const files = await hashesIn(old.music);
  const songs = new Set(Object.entries(files).flatMap(([path, hash]) => (/\.(flac|wav)$/.test(path) ? hash : [])));
  await eventually(async () => (await old.api.get('storage')).songsHere, songs.size);
  if (release === FIFTH) await eventually(() => restoredFrom(t, disk), files);
  return { old, disk, files };
}

const suite = t;
/** The network of the laptop that most tests share. */
const SHARED = { network: networkOf(suite) };
let written: Awaited<ReturnType<typeof oldLaptop>> | undefined;

/** A stopped 0.5 laptop with five songs. That release runs only once, and its folders are then reset for each test. */
async function stoppedLaptop() {
  if (!written) {
    const long = wav(tags('Long'), 'long', 1e6);
    written = await oldLaptop(suite, FIFTH, { ...ALBUMS, 'Kites/long.wav': long, 'car/4.flac': song(4) });
    await written.old.api.post('storage/data', { withData: true });
    await written.old.stop();
  }
  for (const folder of [written.old.music, written.old.data, written.disk]) {
    if (!existsSync(`${folder} saved`)) await rename(folder, `${folder} saved`);
    await rm(folder, { recursive: true, force: true });
    await cp(`${folder} saved`, folder, { recursive: true, preserveTimestamps: true });
  }
  return written;
}

/** Without its music, the laptop can't make up for anything that the conversion loses. */
async function updateWithoutMusic(t: Test, old: Home) {
  await rm(old.music, { recursive: true, force: true });
  return computer(t, 'laptop', old, SHARED);
}

t.test(
  `a ${FOURTH} disk gets the names and times of the music folder, and keeps a deleted song`,
  { skip },
  async (t) => {
    const { old, disk } = await oldLaptop(t, FOURTH);
    await rm(join(old.music, 'loose.flac'));
    await old.api.post('folders/rescan', {});
    await eventually(async () => (await old.api.get('trash')).total, 1);
    await old.stop();
    t.match(await caughtUp(await computer(t, 'laptop', old)), [{ state: 'complete', songs: 3, withData: false }]);
    t.strictSame(await musicOn(disk), await hashesIn(old.music));
    t.strictSame(await deletedOn(disk), ['Somebody/Something/Song 4.flac']);
    t.strictSame(await readdir(disk), ONLY_NEW);
    const timeIn = async (folder: string) => (await stat(join(folder, 'Kites/3.flac'))).mtimeMs;
    t.ok(Math.abs((await timeIn(old.music)) - (await timeIn(onDisk(disk, 'Music')))) < 2);
  },
);

t.test(
  'a disk that is unplugged during the update is the same disk when it is chosen elsewhere',
  { skip },
  async (t) => {
    const { old, disk, files } = await stoppedLaptop();
    const elsewhere = `${disk} 2`;
    await rename(disk, elsewhere);
    const laptop = await computer(t, 'laptop', old, SHARED);
    const [unplugged] = await caughtUp(laptop);
    t.match(unplugged, { state: 'unplugged', songs: 5, withData: true });
    await laptop.api.post('storage/disks', { folder: elsewhere });
    const [chosen, ...others] = await caughtUp(laptop);
    t.match(chosen, { id: unplugged?.id, state: 'complete', withData: true });
    t.strictSame(others, []);
    t.strictSame(await musicOn(elsewhere), files);
    await t.rejects(readdir(disk), { code: 'ENOENT' }, 'nothing is written where it was');
  },
);

for (const release of [FOURTH, FIFTH] as const) {
  t.test(`a new laptop restores from a ${release} disk, and carries on with it`, { skip }, async (t) => {
    const { old, disk } = await (release === FIFTH ? stoppedLaptop() : oldLaptop(t, release));
    await old.stop();
    const fresh = await computer(t, 'fresh');
    t.match(await fresh.run('restore', '--from', disk, '--to', fresh.music), { code: 0 });
    await caughtUp(fresh);
    t.match(await fresh.run('storage', '--full-copy', '--folder', disk), { code: 0 });
    t.match(await caughtUp(fresh), [{ state: 'complete' }]);
    t.strictSame(await musicOn(disk), await hashesIn(fresh.music));
    t.strictSame(await readdir(disk), ONLY_NEW);
  });
}

t.test(
  "another library's folder is left alone, although its computer and network had our names",
  { skip },
  async (t) => {
    const { old, disk, files } = await stoppedLaptop();
    const before = await hashesIn(join(disk, OLD_FOLDER));
    const stranger = await withMusic(t, 'laptop', { 'same.flac': song(1), 'other.flac': song(9) }, SHARED);
    await t.rejects(stranger.api.post('storage/disks', { folder: disk }), /EXISTS/);
    t.strictSame(await readdir(disk), [OLD_FOLDER]);
    await stranger.api.post('storage/disks', { folder: disk, beside: true });
    await caughtUp(stranger);
    t.strictSame(await hashesIn(join(disk, OLD_FOLDER)), before);

    await stranger.peer.stop();
    await caughtUp(await computer(t, 'laptop', old, SHARED));
    t.strictSame(await hashesIn(join(disk, 'spotify-peer backup (2)', 'Music')), files, 'its own computer converts it');
    t.strictSame(await musicOn(disk), await hashesIn(stranger.music));
  },
);

t.test('the folder of an older computer that shares the disk is left alone', { skip }, async (t) => {
  const { old, disk, files } = await oldLaptop(t, FIFTH);
  const oldDesk = await releasedComputer(t, FIFTH, {}, '--name', 'desk');
  await eventually(async () => (await oldDesk.api.get('safe')).protected, 4);
  await Promise.all([old.stop(), oldDesk.stop()]);
  const desk = await computer(t, 'desk', oldDesk);
  await desk.api.post('storage/disks', { folder: disk });
  t.match(await caughtUp(desk), [{ songs: 4 }]);
  t.strictSame(await restoredFrom(t, join(disk, OLD_FOLDER)), files);
});

t.test("what doesn't fit stays until there is room, and the half-converted disk restores", { skip }, async (t) => {
  const { old, disk, files } = await stoppedLaptop();
  await writeFile(join(disk, 'film'), Buffer.alloc(2e6));
  limitSize(t, disk, bytesIn(disk) + 500_000);
  const laptop = await updateWithoutMusic(t, old);
  t.match(await caughtUp(laptop), [{ state: 'full', songs: 4 }]);
  t.equal((await oldFilesOn(disk, '.chunks')).length, 1);
  t.strictSame(await restoredFrom(t, disk), files);

  await rm(join(disk, 'film'));
  await laptop.api.post('storage/disks', { folder: disk });
  t.match(await caughtUp(laptop), [{ state: 'complete', songs: 5 }]);
  t.strictSame(await musicOn(disk), files);
  t.strictSame(await readdir(disk), ONLY_NEW);
});

t.test("damaged audio, audio without its tags and people's own files stay", { skip }, async (t) => {
  const { old, disk } = await stoppedLaptop();
  const [damaged = '', bare = '', intact = ''] = await oldFilesOn(disk, '.chunks');
  damage(damaged, -100);
  for (const path of await oldFilesOn(disk, ''))
    if (path !== bare && path.startsWith(bare.replace(/chunks$/, ''))) await rm(path);
  await writeFile(`${intact}.txt`, 'a note');
  const contents = () =>
    Promise.all([damaged, bare, `${intact}.txt`].map((path) => readFile(path, 'hex').catch(String)));
  const before = await contents();
  t.match(await caughtUp(await updateWithoutMusic(t, old)), [{ songs: 3, songsLeft: 2 }]);
  t.strictSame(await contents(), before);
  t.equal((await oldFilesOn(disk, '.chunks')).length, 2);
});

t.test('a song stays in the old format if its new file or its cover reads back wrong', { skip }, async (t) => {
  const { old, disk, files } = await stoppedLaptop();
  const { commit } = BackupWriter.prototype;
  t.capture(BackupWriter.prototype, 'commit', async function (this: BackupWriter, staged) {
    await commit.call(this, staged);
    for (const { entry } of staged) if (/später|cover/.test(entry.name)) damage(onDisk(disk, entry.path), -5);
  });
  t.match(await caughtUp(await updateWithoutMusic(t, old)), [{ songsLeft: 1 }]);
  const restored = await restoredFrom(t, join(disk, OLD_FOLDER));
  for (const path of ['Reeds/Marsh/2 Für später.flac', 'Kites/cover.jpg']) t.equal(restored[path], files[path], path);
});

t.test("a disk that can't be written to is reported, and converted later", { skip }, async (t) => {
  const { old, disk, files } = await stoppedLaptop();
  const fault = failWith('EIO', onDisk(disk, '.spotify-peer', 'incoming'), ['write']);
  const laptop = await updateWithoutMusic(t, old);
  t.match(await caughtUp(laptop), [{ state: 'failing' }]);
  fault.resume();
  await laptop.api.post('storage/disks', { folder: disk });
  t.match(await caughtUp(laptop), [{ state: 'complete' }]);
  t.strictSame(await musicOn(disk), files);
});
