// Every way of restoring from a backup disk brings back the extras, and overwrites nothing.
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { IndexFile } from '../../../storage/backup-disk/index-file.ts';
import {
  caughtUp,
  type Files,
  fill,
  laptopWithDisk,
  musicOn,
  onDisk,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { EXTRAS, hashesOf, SONGS } from '../../fixtures/backups/extras.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { damage } from '../../fixtures/faults/damage.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const MUSIC = { ...SONGS, ...EXTRAS };

t.test('a restore writes the extras under their true names, and keeps the files that are there', async (t) => {
  const odd: Files =
    process.platform === 'win32' ? {} : { 'Kites/Who? "Me": no.pdf': 'odd', 'Kites/aux.txt': 'a device' };
  const { laptop, disk } = await laptopWithDisk(t, { ...MUSIC, ...odd, 'Kites/old.log': 'deleted' });
  await rm(join(laptop.music, 'Kites/old.log'));
  await caughtUp(laptop);
  t.notMatch(Object.keys(await musicOn(disk)).join(), /[?":]|\/aux\./, 'every system can read the disk');

  const to = (await home(t)).music;
  await fill(to, { 'Kites/notes.txt': 'my own notes' });
  const expected = { ...MUSIC, ...odd, 'Kites/notes.txt': 'my own notes', 'Kites/notes (2).txt': 'recorded in May' };
  for (const run of ['first', 'second']) {
    const { code, stdout } = await laptop.run('restore', '--from', disk, '--to', to, '--json');
    t.equal(code, 0);
    t.match(JSON.parse(stdout), { songs: 4, unverified: 0, problems: { length: 0 } });
    t.strictSame(await hashesIn(to), hashesOf(expected), `the ${run} run`);
  }

  await laptop.run('restore', '--from', disk, '--to', to, '--deleted');
  t.strictSame(await hashesIn(to), hashesOf({ ...expected, 'Kites/old.log': 'deleted' }));
});

t.test('a damaged extra is named and left out, and a bad entry writes nothing outside the folder', async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  await laptop.peer.stop();
  damage(onDisk(disk, 'Music/Reeds/Marsh/booklet.pdf'), 100_000);
  const list = new IndexFile(onDisk(disk), 'extras');
  const entry = (await list.read()).find(({ name }) => name === 'Kites/notes.txt')!;
  const bad = JSON.parse(JSON.stringify(entry).replace('"path":"Kites/', '"path":"Kites/../../'));
  await list.append([[entry.key, bad]]);

  const outer = (await home(t)).music;
  const { stdout } = await laptop.run('restore', '--from', disk, '--to', join(outer, 'music'), '--json');
  t.match(JSON.parse(stdout).problems, [
    { path: 'Kites/notes.txt', reason: 'unlisted' },
    { path: 'Reeds/Marsh/booklet.pdf', reason: 'damaged' },
  ]);
  const intact = Object.keys(MUSIC).filter((path) => !path.endsWith('booklet.pdf'));
  t.strictSame(Object.keys(await hashesIn(outer)).sort(), intact.map((path) => `music/${path}`).sort());
});

t.test("the app's offer adds the extras of missing albums, and of those that are in the folder", async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, MUSIC);
  await laptop.peer.stop();
  const edited = { 'Kites/4.flac': SONGS['Kites/4.flac']!, 'Kites/notes.txt': 'edited since' };
  const successor = await withMusic(t, 'successor', { ...edited, 'Box/CD1/2.flac': SONGS['Box/CD1/2.flac']! });

  await successor.api.post('backup-disk/rebuild', { from: disk, to: successor.music, onlyMissing: true });
  await settled(successor);
  t.strictSame(await hashesIn(successor.music), hashesOf({ ...MUSIC, ...edited }));

  await caughtUp(successor);
  const elsewhere = (await home(t)).music;
  await successor.run('restore', '--from', disk, '--to', elsewhere, '--only-missing');
  t.strictSame(await hashesIn(elsewhere), {}, 'no extra is written without its album');
});

t.test("restoring a dead music disk's songs in place takes their extras from the connected disk", async (t) => {
  const { laptop, parts } = await laptopWithDisk(t, MUSIC);
  await laptop.peer.stop();
  await rm(laptop.music, { recursive: true });
  await mkdir(laptop.music);
  const restarted = await computer(t, 'laptop', laptop, parts);
  await caughtUp(restarted);

  await restarted.api.post('restore', { copyOnly: true, to: laptop.music, originalNames: true });
  await settled(restarted);
  t.strictSame(await hashesIn(laptop.music), hashesOf(MUSIC));
});
