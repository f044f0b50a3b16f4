// The files and the index of a backup, when things go wrong.
import { link, readFile, readdir, rename, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { randomHalfId } from '../../../lib/ids.ts';
import { fileIdOf, payloadIdOf, sha256 } from '../../../lib/music/content.ts';
import { Backup } from '../../../storage/backup-disk/backup.ts';
import type { IndexedSong } from '../../../storage/backup-disk/entry.ts';
import { noteRenames } from '../../../storage/backup-disk/half-renames.ts';
import { BackupWriter } from '../../../storage/backup-disk/writer.ts';
import { holdGate } from '../../../storage/gate/gates.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

async function connect(root: string, check = async () => {}) {
  const backup = new Backup(root, check);
  await backup.load();
  await backup.inspect(backup.index.songs);
  const writer = new BackupWriter(backup);
  const add = async (path: string, audio: string, sent = audio): Promise<void> => {
    const payload = payloadIdOf(sha256(Buffer.from(audio)));
    const file = fileIdOf({ payload, prefixHash: sha256(Buffer.from('tags')), suffixHash: sha256(Buffer.alloc(0)) });
    const layout = {
      song: payload as never,
      payload,
      file,
      prefixBytes: 4,
      payloadBytes: audio.length,
      suffixBytes: 0,
    };
    const rest = { names: [], sidecars: [], bytes: 0, mtimeMs: 0, hashesAt: 0 };
    const entry: IndexedSong = {
      kind: 'song',
      key: randomHalfId(),
      path,
      name: path,
      state: 'current',
      ...layout,
      ...rest,
    };
    await writer.commit([await writer.stage(entry, () => [Buffer.from(`tags${sent}`)])]);
  };
  return { root, backup, writer, add, paths: () => backup.index.songs.map(({ path }) => path).sort() };
}

async function withTwoSongs(t: Test) {
  const disk = await connect(await temporaryFolder(t));
  await disk.writer.prepare();
  await disk.add('Music/a.mp3', 'one');
  await disk.add('Music/b.mp3', 'two');
  return disk;
}

t.test('a file with the wrong contents neither appears nor counts', async (t) => {
  const { root, add, paths } = await withTwoSongs(t);
  for (const sent of ['thrEe', 'thr', 'three!'])
    await t.rejects(add('Music/c.mp3', 'three', sent), { code: 'SONG_UNAVAILABLE' });
  t.strictSame([paths().length, await readdir(join(root, 'Music'))], [2, ['a.mp3', 'b.mp3']]);
});

t.test('damage to different lines of both copies of the index loses nothing, and is repaired', async (t) => {
  const { root } = await withTwoSongs(t);
  const first = join(root, '.spotify-peer/index-1.txt');
  const second = join(root, '.spotify-peer/index-2.txt');
  await writeFile(first, (await readFile(first, 'utf8')).replace('a.mp3', 'x.mp3'));
  await writeFile(second, (await readFile(second, 'utf8')).slice(0, -20));
  await (await connect(root)).backup.compact();
  await writeFile(first, '');
  t.strictSame((await connect(root)).paths(), ['Music/a.mp3', 'Music/b.mp3']);
});

t.test('reading a copy of the index stops after too much junk', async (t) => {
  const { root } = await withTwoSongs(t);
  const first = join(root, '.spotify-peer/index-1.txt');
  const second = join(root, '.spotify-peer/index-2.txt');
  const index = await readFile(first, 'utf8');
  await writeFile(second, '');
  const cases = [
    ['junk\n', 1_000, 2],
    ['a line of junk\n', 3e5, 0],
    ['\0', 2e7, 0],
  ] as const;
  for (const [junk, times, songs] of cases) {
    await writeFile(first, junk.repeat(times) + index);
    t.equal((await connect(root)).paths().length, songs);
  }
});

t.test('an index counts as lost until it has been rebuilt, but not while one copy is intact', async (t) => {
  const { root, backup } = await withTwoSongs(t);
  t.ok((await connect(root)).backup.isIndexLost);
  await backup.markRebuilt();
  for (const copy of [1, 2]) {
    await writeFile(join(root, `.spotify-peer/index-${copy}.txt`), 'junk');
    t.equal((await connect(root)).backup.isIndexLost, copy === 2);
  }
});

t.test('a song behind a link neither verifies nor counts, and is written again', async (t) => {
  const { root, add, backup } = await withTwoSongs(t);
  const outside = join(await temporaryFolder(t), 'Artist');
  await add('Music/Artist/Album/c.mp3', 'three');
  await rename(join(root, 'Music/Artist'), outside);
  await symlink(outside, join(root, 'Music/Artist'), 'junction');
  t.notOk(await backup.isIntact(backup.index.at('Music/Artist/Album/c.mp3')!));
  const again = await connect(root);
  t.equal(again.paths().length, 2);
  await again.add('Music/Artist/Album/c.mp3', 'three');
  t.match(again.paths()[0], /^Music\/Other\//);
  t.strictSame(await readdir(join(outside, 'Album')), ['c.mp3']);
});

t.test('a move that was interrupted before its record is found again', async (t) => {
  const { root } = await withTwoSongs(t);
  const { backup, writer } = await connect(root, async () => {
    if ((await readdir(join(root, 'Music'))).includes('new')) throw new Error('pulled');
  });
  await t.rejects(writer.move([{ ...backup.index.at('Music/a.mp3')!, path: 'Music/new/a.mp3' }]), /pulled/);
  t.strictSame((await connect(root)).paths(), ['Music/b.mp3', 'Music/new/a.mp3']);
});

t.test('a file that has just been edited is not removed', async (t) => {
  const { root, backup, writer } = await withTwoSongs(t);
  await writeFile(join(root, 'Music/a.mp3'), 'edited by a person');
  await writer.remove(backup.index.songs);
  t.strictSame(await readdir(join(root, 'Music')), ['a.mp3']);
});

t.test('a song whose path is too long, or leads through a link, is stored elsewhere in the backup', async (t) => {
  const { root, add, paths } = await withTwoSongs(t);
  const outside = await temporaryFolder(t);
  await symlink(outside, join(root, 'Music/link'), 'junction');
  await add('Music/link/c.mp3', 'three');
  await add(`Music/${'long'.repeat(100)}.mp3`, 'four');
  t.strictSame([paths().filter((path) => path.startsWith('Music/Other/')).length, await readdir(outside)], [2, []]);
});

t.test(
  'a new file that a power cut left under two names loses both, and a stranger at such a path stays',
  async (t) => {
    const { root, backup } = await withTwoSongs(t);
    const twin = '.spotify-peer/incoming/1';
    const waiting = '.spotify-peer/incoming/2';
    await noteRenames(backup, [
      [twin, 'Music/c.mp3'],
      [waiting, 'Music/d.mp3'],
    ]);
    for (const path of [twin, waiting]) await writeFile(join(root, path), 'ours');
    await link(join(root, twin), join(root, 'Music/c.mp3'));
    await writeFile(join(root, 'Music/d.mp3'), 'added by a person');
    await (await connect(root)).writer.prepare();
    t.strictSame(await readdir(join(root, 'Music')), ['a.mp3', 'b.mp3', 'd.mp3']);
  },
);

t.test('a song keeps its old name until its new folder is on the disk', async (t) => {
  const { root, backup, writer } = await withTwoSongs(t);
  t.teardown(holdGate(root).release);
  t.teardown(failWith('EIO', join(root, 'Music'), ['fsync']).resume);
  await t.rejects(writer.move([{ ...backup.index.at('Music/a.mp3')!, path: 'Music/new/a.mp3' }]), { code: 'EIO' });
  t.strictSame(await readdir(join(root, 'Music')), ['a.mp3', 'b.mp3', 'new']);
});

t.test('a song that an interrupted move left under two names gets blocks of its own', async (t) => {
  const { root, backup } = await withTwoSongs(t);
  const moved = join(root, 'Music/moved.mp3');
  await backup.save([{ ...backup.index.at('Music/a.mp3')!, movingTo: 'Music/moved.mp3' }]);
  await link(join(root, 'Music/a.mp3'), moved);
  await (await connect(root)).writer.prepare();
  t.strictSame(await readdir(join(root, 'Music')), ['b.mp3', 'moved.mp3']);
  t.strictSame([await readFile(moved, 'utf8'), (await stat(moved)).nlink], ['tagsone', 1]);
  t.strictSame((await connect(root)).paths(), ['Music/b.mp3', 'Music/moved.mp3']);
});
