// Copies keep people's own file names, and a backup disk rebuilds the music folder by itself.
import { cp, mkdir, readdir, readFile, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { flac, ogg } from '../../fixtures/audio.ts';
import { bytesIn, caughtUp, fill, limitSize, musicOn, onDisk } from '../../fixtures/backups/backup-disks.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { quickly } from '../../fixtures/command.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';

const song = (title: string, frequency: number): Buffer => flac({ frequency, tags: tags(title) });

const FILES = {
  'Für später/b-side.FLAC': song('Heron', 300),
  'Für später/b-side.lrc': '[00:01.00]Grey on grey\n',
  'Für später/Folder.JPG': 'a picture',
  'car/1.flac': song('Punt', 310),
  'gym/same.flac': song('Punt', 310),
  'rips/image.flac': flac({ seconds: 3, frequency: 555 }),
  'rips/my rip.cue': `REM COMMENT "mine"\n${cueSheet('image.flac', ['Quay', 'Buoy'])}`,
  'voice.ogg': await ogg({ tags: tags('Voice') }),
};

const beside = ({ music }: Pick<Computer, 'music'>, name: string): string => join(dirname(music), name);

/** Waits until a restore from a folder of copies gives exactly these files. */
async function holds(t: Test, disk: string, expected: Record<string, string>): Promise<void> {
  const { music: to } = await home(t);
  const restored = async (): Promise<Record<string, string>> => {
    await rm(to, { recursive: true });
    await mkdir(to);
    await quickly('restore', '--from', disk, '--to', to);
    return hashesIn(to);
  };
  t.strictSame(...(await eventually(restored, expected)));
}

async function withDisk(t: Test) {
  const folders = await home(t);
  await fill(folders.music, FILES);
  const laptop = await computer(t, 'laptop', folders);
  const disk = beside(laptop, 'usb');
  await laptop.run('storage', '--full-copy', '--folder', disk, '--yes');
  const files = await hashesIn(laptop.music);
  await holds(t, disk, files);
  return { laptop, disk, files };
}

t.test('the disk alone restores the only computer, and a new installation leaves it as it is', async (t) => {
  const { laptop, disk, files } = await withDisk(t);
  await laptop.peer.stop();
  for (const folder of [laptop.data, laptop.music]) await rm(folder, { recursive: true });
  const old = onDisk(disk);
  const before = await hashesIn(old);
  t.match(await readFile(join(old, 'README.txt'), 'utf8'), /not encrypted.*restore --from/s);
  t.match(await laptop.run('restore', '--from', disk), { code: 0, stdout: /gym\/same.flac.*5 songs .* from laptop/s });

  const fresh = await computer(t, 'laptop');
  t.match(await fresh.run('storage', '--full-copy', '--folder', disk), { code: 1, stderr: /another library/ });
  await fresh.peer.core.restore.start({ from: disk, to: fresh.music });
  await eventually(async () => fresh.peer.core.restore.latest?.state, 'done');
  t.strictSame(await hashesIn(fresh.music), files);
  await fresh.run('storage', '--no-full-copy', '--no-folder');
  t.strictSame(await hashesIn(old), before);
});

t.test('the disk follows moves, new tags and deletions, also those made while it was unplugged', async (t) => {
  const { laptop, disk, files } = await withDisk(t);
  const { music } = laptop;
  await rename(join(music, 'gym'), join(music, 'run'));
  await fill(music, {
    'Für später/b-side.FLAC': song('Egret', 300),
    'voice.ogg': await ogg({ tags: tags('A new title') }),
  });
  await holds(t, disk, await hashesIn(music));

  await laptop.peer.stop();
  await rename(disk, `${disk}-away`);
  await rm(join(music, 'rips'), { recursive: true });
  await rename(join(music, 'car'), join(music, 'van'));
  await (await computer(t, 'laptop', laptop)).peer.stop();
  await rename(`${disk}-away`, disk);
  await computer(t, 'laptop', laptop);
  await holds(t, disk, await hashesIn(music));
  const to = beside(laptop, 'out');
  t.match((await laptop.run('restore', '--from', disk)).stdout, /1 song \(deleted or no longer shared\)/);
  await laptop.run('restore', '--from', disk, '--deleted', '--to', to);
  t.strictSame(await hashesIn(join(to, 'rips')), {
    'image.flac': files['rips/image.flac'],
    'my rip.cue': files['rips/my rip.cue'],
  });
});

t.test('a lost database evicts nothing from the disk', async (t) => {
  const { laptop, disk, files } = await withDisk(t);
  await laptop.peer.stop();
  for (const folder of [join(laptop.data, 'db'), laptop.music]) await rm(folder, { recursive: true });
  await mkdir(laptop.music);
  const clock = new SkippingClock();
  const again = await computer(t, 'laptop', laptop, { clock });
  await caughtUp(again);
  await clock.skip(2 * TRASH_KEPT_MS);
  limitSize(t, disk, bytesIn(disk));
  await fill(again.music, { 'new.flac': song('New', 340) });
  t.match(await caughtUp(again), [{ state: 'full' }]);
  t.strictSame(await musicOn(disk), files);
  if (t.passing()) await holds(t, disk, files);
});

t.test("names reach another computer's copies, and put songs back where they were", async (t) => {
  const folders = await home(t);
  const second = beside(folders, 'talks');
  await fill(folders.music, FILES);
  await fill(second, { 'diary/monday.flac': song('Monday', 320), 'stays.flac': song('Stays', 330) });
  const attic = await computer(t, 'attic', folders, { folders: [folders.music, second] });
  const hall = await computer(t, 'hall');
  const both = async (): Promise<Record<string, string>> => {
    const { music: copy } = await home(t);
    for (const name of ['music', 'talks']) await cp(beside(attic, name), join(copy, name), { recursive: true });
    return hashesIn(copy);
  };
  await holds(t, join(hall.data, 'cache'), await both());
  await rename(join(second, 'diary'), join(second, 'journal'));
  const before = await both();
  await holds(t, join(hall.data, 'cache'), before);

  await rename(join(second, 'journal'), beside(attic, 'bin 1'));
  await rename(join(attic.music, 'Für später'), beside(attic, 'bin 2'));
  for (const each of [attic, hall]) await eventually(async () => (await each.api.get('trash')).total, 2);
  t.notMatch(JSON.stringify([await hall.api.get('trash'), hall.events]), /journal|b-side/);
  t.match(await hall.run('restore', '--deleted', '--in-place'), { code: 1, stdout: /Not from this computer/ });
  t.strictSame(await readdir(hall.music), []);
  t.match(await attic.run('restore', '--deleted', '--in-place'), { code: 0, stdout: /Restored 2 of 2/ });
  t.strictSame(await both(), before);

  await eventually(async () => (await hall.api.get('trash')).total, 0);
  await attic.peer.stop();
  await eventually(async () => (await hall.peer.core.session()).members.isOnline(attic.peer.core.id), false);
  await hall.run('restore', '--computer', 'attic', '--to', beside(hall, 'out'), '--original-names');
  t.strictSame(await hashesIn(beside(hall, 'out')), before);
});

t.test('the earlier version of a song is not counted as a deleted song', async (t) => {
  const { laptop, disk, files } = await withDisk(t);
  await fill(laptop.music, { 'Für später/b-side.FLAC': flac({ frequency: 300, tags: {} }) });
  await rm(join(laptop.music, 'voice.ogg'));
  await holds(t, disk, await hashesIn(laptop.music));
  const to = beside(laptop, 'out');
  for (const more of [[], ['--to', to]])
    t.match(
      (await laptop.run('restore', '--from', disk, ...more)).stdout,
      /has 1 song \(deleted or no longer shared\)/,
    );
  await laptop.run('restore', '--from', disk, '--deleted', '--to', to);
  t.equal((await hashesIn(to))['Für später/b-side (2).FLAC'], files['Für später/b-side.FLAC']);
});

t.test('a computer in an open house only gets the names of files that are lost', async (t) => {
  const folders = await home(t);
  await fill(folders.music, { 'diary/monday.flac': song('Monday', 320), 'old.flac': song('Old', 330) });
  const files = await hashesIn(folders.music);
  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');
  await holds(t, join(hall.data, 'cache'), files);
  const den = await computer(t, 'den');
  await protectedSongs(den, 2);
  const restore = (...args: string[]) => den.run('restore', ...args, '--to', den.music, '--original-names');
  t.match(await restore('--computer', 'attic'), { code: 1, stdout: /file names are not passed on/ });
  t.strictSame(await hashesIn(den.music), {});
  const withCopy = await hall.run('restore', '--computer', 'attic', '--to', hall.music, '--original-names');
  t.match(withCopy, { code: 1, stdout: /file names are not passed on/ }, 'a visitor may have copies too');
  t.strictSame(await hashesIn(hall.music), {});

  await rm(join(attic.music, 'old.flac'));
  for (const each of [hall, den]) await eventually(async () => (await each.api.get('trash')).total, 1);
  await restore('--deleted');
  t.strictSame(Object.keys(await hashesIn(den.music)), ['old.flac']);

  await attic.peer.stop();
  for (const { peer } of [hall, den])
    await eventually(async () => (await peer.core.session()).members.isOnline(attic.peer.core.id), false);
  t.match((await den.run('forget', 'attic')).stdout, /restore --computer/);
  await restore('--computer', 'attic');
  t.strictSame(await hashesIn(den.music), files);
  await eventually(async () => (await den.peer.core.status()).copyOnly?.songs, 0);
  t.match(await den.run('forget', 'attic'), { code: 0, stdout: /back online\.\n$/ });
});
