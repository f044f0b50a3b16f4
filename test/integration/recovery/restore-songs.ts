// Deleted songs and the songs of a lost computer are restored from their copies, on real peers.
import { once } from 'node:events';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import type { FileRange } from '../../../peer/sharing/file-reader.ts';
import { BEST_OF, STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { flac, ogg } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const PNG = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);
const REEDS = { artist: 'Ida Marsh', album: 'Reeds', year: 2003, titles: ['Heron', 'Punt', 'Sluice', 'Weir', 'Eel'] };

const trashOf = async ({ api }: Computer): Promise<string[]> =>
  (await api.get('trash')).songs.map(({ title, format, copy }: any) => `${title}.${format}: ${copy}`).sort();
const titlesOn = async ({ peer }: Computer): Promise<string[]> =>
  (await songsOf(peer)).map(({ title }) => title).sort();
const beside = ({ music }: Computer, name: string): string => join(dirname(music), name);

t.test('an album that was deleted by mistake comes back with its cover, lyrics and likes', async (t) => {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, { ...REEDS, format: 'flac' });
  await writeFile(join(album, 'folder.png'), PNG);
  await writeFile(join(album, 'Heron.lrc'), '[00:01.00]Grey on grey\n');
  await writeFile(join(album, 'Punt.txt'), 'Slowly down the cut\n');
  const before = await hashesIn(album);
  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');
  await protectedSongs(attic, 5);
  const [heron] = await attic.api.album('Reeds', 5);
  await attic.api.act('stars', { songs: [heron?.id], starred: true });

  await rm(album, { recursive: true });
  for (const each of [attic, hall])
    t.same(...(await eventually(() => trashOf(each), REEDS.titles.map((title) => `${title}.flac: online`).sort())));
  t.same(await titlesOn(hall), [], 'the songs have left the library');
  t.match((await hall.run('status')).stdout, /5 songs disappeared from the library .* restore --deleted/);
  await until(
    'the log warns',
    async () => hall.events,
    (events) => events.some(({ event }) => event === 'mass-deletion'),
  );
  t.match((await attic.run('restore', '--deleted')).stdout, /Heron +Ida Marsh +Reeds +FLAC .* yes/);

  t.match(await attic.run('restore', '--deleted', 'heron', '--to', attic.music), {
    code: 0,
    stdout: /Restored 1 of 1 song/,
  });
  await eventually(() => titlesOn(attic), ['Heron']);
  t.match(await attic.run('restore', '--deleted', '--to', attic.music), { code: 0, stdout: /Restored 4 of 4 songs/ });
  t.strictSame(await hashesIn(album), before);
  t.same(...(await eventually(() => titlesOn(hall), REEDS.titles.toSorted())));
  t.same(await trashOf(hall), []);
  t.same((await hall.peer.core.status()).trash, { songs: 0, onlyHere: 0, wipedTags: 0, massDeletion: null });
  t.equal((await hall.api.get('stars?profile=Anna')).stars[0].song.title, 'Heron');
});

t.test('the trash holds encodings, and no moved or retagged files', async (t) => {
  const folders = await home(t);
  const album = { ...REEDS, titles: ['Heron'] };
  const flacs = await writeAlbum(folders.music, { ...album, format: 'flac' });
  await writeAlbum(folders.music, { ...album, format: 'mp3' });
  const song = (title: string, frequency: number): Buffer =>
    flac({ frequency, tags: { title, artist: 'Else', album: 'Other' } });
  await writeFile(join(folders.music, 'moved.flac'), song('Moved', 300));
  await writeFile(join(folders.music, 'retagged.flac'), song('Before', 310));
  await writeFile(join(folders.music, 'given.flac'), song('Given', 320));
  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');
  await protectedSongs(attic, 5);
  const original = await readFile(join(flacs, 'Heron.flac'));

  await rename(join(attic.music, 'moved.flac'), join(attic.music, 'elsewhere.flac'));
  await writeFile(join(attic.music, 'retagged.flac'), song('After', 310));
  await rename(join(attic.music, 'given.flac'), join(hall.music, 'given.flac'));
  await rm(flacs, { recursive: true });
  t.same(
    ...(await eventually(
      async () => [await titlesOn(hall), await trashOf(hall)],
      [['After', 'Given', 'Heron', 'Moved'], ['Heron.flac: online']],
    )),
  );
  t.match(await hall.api.get('trash'), { songs: [{ replaced: true }] });

  const to = beside(hall, 'out');
  t.match(await hall.run('restore', '--deleted', '--to', to), { code: 0, stdout: /not one of your music folders/ });
  t.ok(original.equals(await readFile(join(to, 'Reeds (flac)', 'Heron.flac'))));
});

t.test('the trash survives a restart, expires after 30 days, and can be emptied for an offline computer', async (t) => {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, STANDARD);
  const attic = await computer(t, 'attic', folders);
  let hall = await computer(t, 'hall');
  await protectedSongs(attic, 4);
  await rm(album, { recursive: true });
  await eventually(async () => (await trashOf(hall)).length, 4);

  await hall.peer.stop();
  const clock = new SkippingClock();
  hall = await computer(t, 'hall', hall, { clock });
  t.equal((await trashOf(hall)).length, 4);
  await clock.skip(TRASH_KEPT_MS);
  t.same(await trashOf(hall), []);
  t.match(await hall.run('restore', '--deleted', '--to', hall.music), { code: 4 });
  await hall.peer.stop();

  t.same(...(await eventually(async () => (await trashOf(attic))[0], 'Gust.flac: offline')));
  t.match(await attic.run('restore', '--deleted', '--to', attic.music), { code: 1, stdout: /Turn on hall, then run/ });
  t.match(await attic.run('empty-trash'), { code: 0, stdout: /Removed 4 songs from the trash/ });
  t.same(await trashOf(attic), []);
  hall = await computer(t, 'hall', hall);
  t.same(...(await eventually(async () => (await hall.peer.core.status()).cache.songs, 0)));
  t.match((await hall.run('events')).stdout, /emptied the trash/);
});

t.test('a lost computer is restored by name after a restart, and nothing is overwritten', async (t) => {
  const folders = await home(t);
  await writeAlbum(folders.music, STANDARD);
  await writeAlbum(folders.music, BEST_OF);
  const odd = { artist: '../..', album: 'CON', title: 'a/b:c?', track: 1 };
  await writeFile(join(folders.music, 'odd.ogg'), await ogg({ frequency: 333, tags: odd }));
  await mkdir(join(folders.music, 'image'));
  await writeFile(join(folders.music, 'image', 'CDImage.flac'), flac({ seconds: 3, frequency: 555 }));
  await writeFile(
    join(folders.music, 'image', 'CDImage.cue'),
    cueSheet('CDImage.flac', ['Quay', 'Say "Ahoy"', 'Buoy']),
  );
  const before = await hashesIn(folders.music);
  const nas = await computer(t, 'nas', folders);
  let hall = await computer(t, 'hall');
  await protectedSongs(nas, 7);
  const titles = await titlesOn(nas);
  const ids = (await songsOf(nas.peer)).map(({ id }) => id).sort();
  // Two of the songs are also on the compilation, with other tags, which the copy gets a moment later.
  const copiedFiles = async (): Promise<number> =>
    (await readdir(join(hall.data, 'cache'), { recursive: true })).filter((name) => name.endsWith('.edges')).length;
  await eventually(copiedFiles, 9);

  await hall.peer.stop();
  await nas.peer.stop();
  hall = await computer(t, 'hall', hall);
  t.match(await hall.run('safe', 'nas'), { code: 1, stdout: /^Can't tell .*\nnas is offline, so any music / });
  t.match(await hall.run('forget', 'nas'), { code: 0 });
  const to = beside(hall, 'out');
  await mkdir(join(to, 'Updraft (flac)'), { recursive: true });
  await writeFile(join(to, 'Updraft (flac)', 'String.flac'), 'mine');
  t.match(await hall.run('restore', '--computer', 'nas', '--to', to), { code: 0, stdout: /Restored 9 of 9 songs/ });
  const restored = await hashesIn(to);
  const { 'Updraft (flac)/String (2).flac': numbered, ...others } = restored;
  t.strictSame({ ...others, 'Updraft (flac)/String.flac': numbered }, before);
  t.equal(await readFile(join(to, 'Updraft (flac)', 'String.flac'), 'utf8'), 'mine');

  await rm(join(to, 'Updraft (flac)', 'Gust.flac'));
  t.match(
    (await hall.run('restore', '--computer', 'nas', '--to', to)).stdout,
    /9 of 9 songs .* \(8 were already there\)/,
  );
  t.strictSame(await hashesIn(to), restored, 'a second run only adds what is missing');

  await hall.peer.stop();
  const fresh = await computer(t, 'fresh', { ...(await home(t)), music: to });
  t.strictSame(await titlesOn(fresh), titles, 'the cue sheet divides its image as before');
  t.strictSame((await songsOf(fresh.peer)).map(({ id }) => id).sort(), ids);
});

t.test('a computer that is only known through another can be named, and songs without a copy are listed', async (t) => {
  const folders = await home(t);
  await writeAlbum(folders.music, STANDARD);
  const nas = await computer(t, 'nas', folders);
  const hall = await computer(t, 'hall', undefined, { cacheBytes: 0 });
  await eventually(async () => (await hall.peer.core.status()).members.map(({ inSync }) => inSync), [true]);
  await hall.api.album('Updraft', 4);
  await nas.peer.stop();
  const laptop = await computer(t, 'laptop');
  await eventually(
    async () => (await laptop.run('safe', 'nas')).stdout.split('\n')[0]?.split(' (')[0],
    'Without nas, 4 songs would be lost',
  );
  const { code, stdout } = await laptop.run('restore', '--computer', 'nas', '--to', laptop.music);
  t.equal(code, 1);
  t.match(stdout, /Restored 0 of 4 songs.*no copy was found:\n {2}Windlass Club.Updraft.01 String.flac/s);
  t.strictSame(await hashesIn(laptop.music), {});
  t.match(await laptop.run('restore', '--computer', 'cellar', '--to', laptop.music), {
    code: 4,
    stderr: /choose from: .*nas/,
  });
  await writeFile(beside(laptop, 'file'), '');
  t.match(await laptop.run('restore', '--computer', 'nas', '--to', beside(laptop, 'file')), {
    code: 2,
    stderr: /not a folder/,
  });
  t.match(await laptop.run('restore', '--computer', 'nas'), { code: 2, stderr: /--to DIR/ });
});

t.test(
  'a song that was retagged and then deleted while its copy was offline comes back with its earlier tags',
  async (t) => {
    const folders = await home(t);
    const path = join(folders.music, 'song.flac');
    const before = flac({ tags: { title: 'Before', artist: 'A', album: 'B' } });
    await writeFile(path, before);
    const attic = await computer(t, 'attic', folders);
    const hall = await computer(t, 'hall');
    await protectedSongs(hall, 1);
    await hall.peer.stop();
    await writeFile(path, flac({ tags: { title: 'After', artist: 'A', album: 'B' } }));
    await eventually(() => titlesOn(attic), ['After']);
    await rm(path);
    await eventually(() => trashOf(attic), ['After.flac: none']);
    await computer(t, 'hall', hall);
    await eventually(async () => (await attic.api.get('trash')).withCopy, 1);
    t.match(await attic.run('restore', '--deleted', '--to', attic.music), { code: 0, stdout: /Restored 1 of 1 song/ });
    t.ok(before.equals(await readFile(path)));
  },
);

t.test("a cancelled restore leaves no partial file, and another computer's tags stand in for lost ones", async (t) => {
  const first = await home(t);
  const second = await home(t);
  const theirs = flac({ tags: { title: 'Theirs', artist: 'A', album: 'B' } });
  await writeFile(join(first.music, 'song.flac'), flac({ tags: { title: 'Ours', artist: 'A', album: 'B' } }));
  await writeFile(join(second.music, 'song.flac'), theirs);
  const nas = await computer(t, 'nas', first, { cacheBytes: 0 });
  // Until its scan has found its own file, hall could be asked to copy the one on nas, tags included.
  const hall = await computer(t, 'hall', second, { background: new BackgroundControl().hold('copies') });
  await eventually(async () => (await hall.api.get('safe')).songs, { 2: 1 });
  await nas.peer.stop();
  const to = beside(hall, 'out');

  const { files } = (await hall.peer.core.session()).sharing;
  let isReading = false;
  const { restore } = t.capture(files, 'open', async function* ({ signal }: FileRange) {
    yield new Uint8Array(10);
    isReading = true;
    await once(signal as AbortSignal, 'abort');
    throw new Error('cancelled');
  });
  await hall.api.post('restore', { machine: nas.peer.core.id, to });
  await eventually(async () => isReading, true);
  t.match(await hall.run('restore', '--computer', 'nas', '--to', to), { code: 1, stderr: /is still running/ });
  t.match(await hall.run('restore', '--cancel'), { code: 0, stdout: 'Cancelled the restore.' });
  t.strictSame(await hashesIn(to), {});
  restore();

  t.match(
    (await hall.run('restore', '--computer', 'nas', '--to', to)).stdout,
    /tags of another computer's file.*\n {2}song.flac/,
  );
  t.ok(theirs.equals(await readFile(join(to, 'song.flac'))));
});
