// A damaged original never replaces its song, and is repaired or accepted on request. Wiped tags can be restored.
import { cp, mkdir, readdir, readFile, rename, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import type { DeletedSongJson } from '../../../lib/api/recovery.ts';
import type { PayloadId, SongId } from '../../../lib/ids.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { damage, SONG_BYTES, writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { bytesOf, home, original, songsOf } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

const idsOn = async ({ peer }: Computer): Promise<string[]> => (await songsOf(peer)).map(({ id }) => id).sort();
const titlesOn = async ({ peer }: Computer): Promise<string[]> => (await songsOf(peer)).map((s) => s.title).sort();
const damagedOn = async ({ peer }: Computer): Promise<unknown> => (await peer.core.status()).verification?.damaged;
const idOf = async ({ peer }: Computer, title: string): Promise<string> =>
  (await songsOf(peer)).find((song) => song.title === title)?.id as string;

const play = async ({ peer }: Computer, id: string): Promise<Buffer> =>
  bytesOf(await peer.core.audio(id as SongId, { original: false }));

t.test('damaged and truncated originals play from their copies until they are repaired', async (t) => {
  const folders = await home(t);
  const rain = await writeSong(folders, 'Rain');
  const snow = await writeSong(folders, 'Snow');
  await writeSong(folders, 'Hail');
  const goodRain = await readFile(rain);
  const goodSnow = await readFile(snow);
  const good = await hashesIn(folders.music);
  const { mtimeMs } = await stat(rain);
  let laptop = await computer(t, 'laptop', folders);
  let nas = await computer(t, 'nas');
  for (const each of [nas, laptop]) await protectedSongs(each, 3);
  const ids = await idsOn(laptop);
  const rainId = await idOf(laptop, 'Rain');
  const snowId = await idOf(laptop, 'Snow');

  damage(rain);
  t.ok((await play(laptop, rainId)).equals(goodRain));
  await eventually(() => damagedOn(laptop), 1);
  await laptop.peer.stop();
  await truncate(snow, 300_000);
  const damaged = await hashesIn(folders.music);
  laptop = await computer(t, 'laptop', folders);
  t.equal(...(await eventually(() => damagedOn(laptop), 2)));
  await eventually(async () => (await laptop.peer.core.status()).members.every(({ inSync }) => inSync), true);
  for (const each of [laptop, nas]) {
    t.ok((await original(each.peer, snowId)).equals(goodSnow));
    t.strictSame(await idsOn(each), ids);
    t.equal((await each.api.get('trash')).total, 0);
  }
  t.match((await laptop.run('status', '--files')).stdout, /Rain\.wav: is damaged\n.*Snow\.wav: is damaged\n/);
  t.strictSame(await hashesIn(folders.music), damaged, 'nothing was written without a request');

  t.match(await laptop.run('verify', '--repair'), { code: 0, stdout: /Repaired 2 originals/ });
  const aside = { 'Rain.wav.damaged': damaged['Rain.wav'], 'Snow.wav.damaged': damaged['Snow.wav'] };
  t.strictSame(await hashesIn(folders.music), { ...good, ...aside });
  t.equal((await stat(rain)).mtimeMs, mtimeMs);
  t.equal(await damagedOn(laptop), 0);
  await nas.peer.stop();
  t.ok((await original(laptop.peer, rainId)).equals(goodRain));
  t.strictSame(await idsOn(laptop), ids);

  const hail = join(folders.music, 'Hail.wav');
  damage(hail);
  const files = await hashesIn(folders.music);
  t.match(await laptop.run('verify', '--repair', 'hail'), { code: 1, stdout: /Hail\.wav \(its copy is on an offline/ });
  t.strictSame(await hashesIn(folders.music), files, 'a repair that fails changes nothing');

  nas = await computer(t, 'nas', nas);
  t.match(await laptop.run('verify', '--accept'), { code: 2 }, 'accepting needs songs or --all');
  t.match(await laptop.run('verify', '--accept', 'rain'), { code: 0, stdout: /No damage was found/ });
  t.match(await laptop.run('verify', '--accept', '--all'), { code: 0, stdout: /Accepted 1 changed file/ });
  t.strictSame(await hashesIn(folders.music), files);
  const trashOn = async ({ api }: Computer): Promise<unknown> =>
    (await api.get('trash')).songs.map(({ title, copy }: DeletedSongJson) => [title, copy]);
  t.strictSame(...(await eventually(() => trashOn(nas), [['Hail', 'online']])));
  t.ok((await original(laptop.peer, await idOf(laptop, 'Hail'))).equals(await readFile(hail)));
});

t.test('damage that nobody had found is repaired after a retag, and after a copy to a new folder', async (t) => {
  const folders = await home(t);
  const old = join(folders.music, 'old');
  const moved = join(folders.music, 'new');
  await mkdir(old);
  for (const title of ['Rain', 'Snow', 'Hail']) await writeSong({ music: old }, title);
  const good = await hashesIn(old);
  const goodRain = await readFile(join(old, 'Rain.wav'));
  let laptop = await computer(t, 'laptop', folders);
  const nas = await computer(t, 'nas');
  for (const each of [nas, laptop]) await protectedSongs(each, 3);
  const ids = await idsOn(laptop);

  await laptop.peer.stop();
  await writeFile(
    join(old, 'Snow.wav'),
    wav({ title: 'Snow', artist: 'Noise', album: 'Retagged' }, 'Snow', SONG_BYTES),
  );
  for (const name of ['Rain.wav', 'Snow.wav']) damage(join(old, name));
  await cp(old, moved, { recursive: true, preserveTimestamps: true });
  await rm(old, { recursive: true });
  laptop = await computer(t, 'laptop', folders);
  t.equal(...(await eventually(() => damagedOn(laptop), 2)));
  await eventually(async () => (await laptop.peer.core.status()).members.every(({ inSync }) => inSync), true);
  for (const each of [laptop, nas]) {
    t.strictSame(...(await eventually(() => idsOn(each), ids)));
    t.ok((await play(each, await idOf(each, 'Rain'))).equals(goodRain));
    t.equal(...(await eventually(async () => (await each.api.get('trash')).total, 0)));
  }

  t.match(await laptop.run('verify', '--repair'), { code: 0, stdout: /Repaired 2 originals/ });
  t.has(await hashesIn(moved), good);
  t.equal(await damagedOn(laptop), 0);
  t.strictSame(await idsOn(laptop), ids);
});

t.test('a damaged song that has no copy still plays on its own computer, and is named', async (t) => {
  const folders = await home(t);
  const rain = await writeSong(folders, 'Rain');
  const laptop = await computer(t, 'laptop', folders);
  const ids = await idsOn(laptop);
  damage(rain);
  t.ok((await play(laptop, ids[0] as string)).equals(await readFile(rain)));
  t.equal(...(await eventually(() => damagedOn(laptop), 1)));
  await eventually(async () => (await laptop.peer.core.status()).copies?.unreadable?.length, 1);
  t.equal((await songsOf(laptop.peer))[0]?.machines, 1, 'it is not shown as unavailable');
  t.ok((await play(laptop, ids[0] as string)).equals(await readFile(rain)));
  t.match(await laptop.run('verify', '--repair'), { code: 1, stdout: /no good copy was found/ });
  t.strictSame(await readdir(folders.music), ['Rain.wav']);
  t.strictSame(await idsOn(laptop), ids);
});

t.test('wiped tags are in the trash, unlike edited ones, and can be restored after a restart', async (t) => {
  const folders = await home(t);
  const pathOf = (name: string): string => join(folders.music, `${name}.mp3`);
  const write = async (name: string, seconds: number, title?: string): Promise<void> => {
    const tags = title === undefined ? {} : { tags: { title, artist: 'Noise', album: 'Static' } };
    await writeFile(`${pathOf(name)}.new`, await mp3({ seconds, ...tags }));
    await rename(`${pathOf(name)}.new`, pathOf(name));
  };
  for (const [i, title] of ['Rain', 'Snow', 'Hial'].entries()) await write(String(i + 1), i + 1, title);
  const tagged = await hashesIn(folders.music);
  let laptop = await computer(t, 'laptop', folders);
  let nas = await computer(t, 'nas');
  await protectedSongs(nas, 3);

  await write('1', 1);
  await write('3', 3, 'Hail');
  await eventually(() => titlesOn(nas), ['1', 'Hail', 'Snow']);
  for (const { peer } of [laptop, nas]) await peer.stop();
  await rename(pathOf('2'), pathOf('two'));
  await write('two', 2);
  laptop = await computer(t, 'laptop', laptop);
  nas = await computer(t, 'nas', nas);
  const trashOn = async ({ api }: Computer): Promise<unknown> =>
    (await api.get('trash')).songs
      .map(({ title, tagsOnly, copy }: DeletedSongJson) => `${title} ${tagsOnly} ${copy}`)
      .sort();
  for (const each of [nas, laptop])
    t.strictSame(...(await eventually(() => trashOn(each), ['Rain true online', 'Snow true online'])));
  t.match((await nas.run('status')).stdout, /The tags of 2 songs were wiped/);

  await nas.api.post('network/set', { copies: 1 });
  const { eviction } = (await nas.peer.core.session()).copies;
  const payloads = [await idOf(nas, '1'), await idOf(nas, 'Hail')] as PayloadId[];
  const classes = async (): Promise<string[]> => payloads.map((payload) => eviction.judge(payload));
  t.strictSame(...(await eventually(classes, ['trash', 'free'])), 'a copy with wiped tags is never surplus');

  const to = join(dirname(nas.music), 'out');
  t.match(await nas.run('restore', '--deleted', 'rain', '--to', to), { code: 0 });
  t.strictSame(Object.values(await hashesIn(to)), [tagged['1.mp3']]);
  t.match(await nas.run('restore', '--deleted', '--to', nas.music), { code: 0, stdout: /Restored 2 of 2/ });
  for (const each of [nas, laptop]) {
    t.strictSame(...(await eventually(() => titlesOn(each), ['Hail', 'Rain', 'Snow'])));
    t.strictSame(...(await eventually(() => trashOn(each), [])));
  }
});

t.test('wiped tags that have no copy are not reported as restored', async (t) => {
  const folders = await home(t);
  const path = join(folders.music, '1.mp3');
  await writeFile(path, await mp3({ seconds: 1, tags: { title: 'Rain', artist: 'Noise' } }));
  await (await computer(t, 'laptop', folders)).peer.stop();
  await writeFile(path, await mp3({ seconds: 1 }));
  const laptop = await computer(t, 'laptop', folders);
  await eventually(async () => (await laptop.api.get('trash')).songs[0]?.title, 'Rain');
  t.match(await laptop.run('restore', '--deleted', '--to', folders.music), { code: 1, stdout: /Restored 0 of 1/ });
});
