// Books that are known by their folder: after an upgrade, in a shared folder of books, and when they are moved.
import { statSync } from 'node:fs';
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { systemClock } from '../../../lib/time.ts';
import { scanFile } from '../../../storage/scanner/scan-file.ts';
import { Scanner } from '../../../storage/scanner/scanner.ts';
import { flac } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { MemoryFileStore } from '../../fixtures/file-store.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { EIGHTH, releasedMissing } from '../../fixtures/released.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const part = (track: number): Buffer =>
  flac({
    frequency: 300 + track,
    tags: { title: `Part ${track}`, track, artist: 'Ona', album: 'Tide', genre: 'Saga' },
  });

t.test('an upgrade marks the books in a shared folder called Audiobooks, and hashes nothing', async (t) => {
  const top = t.testdir({ Audiobooks: { 'a.flac': part(1) }, Podcasts: { Music: { 'b.flac': part(2) } } });
  const paths = [join(top, 'Audiobooks', 'a.flac'), join(top, 'Podcasts', 'Music', 'b.flac')];
  const files = new MemoryFileStore();
  for (const path of paths) {
    const { manifest: _, ...scanned } = await scanFile(path);
    files.files.set(path, { ...scanned, path, ctimeMs: statSync(path).ctimeMs, readAs: '7 ', problem: null, disk: '' });
  }
  const known = () => paths.map((path) => files.files.get(path)?.description);
  const ids = () => known().map((description) => [description?.song, description?.file]);
  const idsBefore = ids();

  const manifests: unknown[] = [];
  const scanner = new Scanner({
    folders: [join(top, 'Audiobooks'), join(top, 'Podcasts', 'Music')],
    files,
    clock: systemClock,
    onFound: () => void t.fail('a known file was found again'),
    onLost: () => void t.fail('a file was lost'),
    onChanged: (_before, _after, manifest) => void manifests.push(manifest),
  });
  try {
    await scanner.start();
    await eventually(async () => new Set(files.puts).size, 2);
  } finally {
    await scanner.close();
  }

  const genres = known().map((description) => description?.tags.genre);
  t.strictSame(genres, [['Saga', 'Audiobook'], ['Saga']], "a folder above the shared one doesn't count");
  t.strictSame(new Set(manifests), new Set([null]));
  t.strictSame(ids(), idsBefore);
});

t.test('a library of release 0.8 gains its books, and keeps its marks', { skip: releasedMissing() }, async (t) => {
  const old = await releasedComputer(t, EIGHTH, { 'Audiobooks/1.flac': part(1), 'Audiobooks/2.flac': part(2) });
  const songsIn = async (api: Listener): Promise<any[]> =>
    (await api.get('search?q=')).songs.toSorted((a: any, b: any) => a.track - b.track);
  const genresIn = async (api: Listener): Promise<string[]> => (await songsIn(api)).map(({ genre }) => genre.join());
  await eventually(() => genresIn(old.api), ['Saga', 'Saga']);

  const [first, second] = await songsIn(old.api);
  await old.api.act('stars', { songs: [first.id], starred: true });
  await old.api.act('corrections', { songs: [second.id], genre: 'Folk' });
  await old.kill();

  const api = new Listener((await settledPeer(t, old)).httpUrl, old);
  await eventually(() => genresIn(api), ['Saga,Audiobook', 'Folk']);
  t.match(await songsIn(api), [{ id: first.id, albumId: first.albumId }, { id: second.id }]);
  t.strictSame((await api.get('stars/ids?profile=Anna')).songs, [first.id]);
});

t.test('a move into or out of a folder of books keeps ids, likes, bookmarks and edited genres', async (t) => {
  const where = await home(t);
  await mkdir(join(where.music, 'Shelf'));
  for (const track of [1, 2]) await writeFile(join(where.music, 'Shelf', `${track}.flac`), part(track));
  const peer = await settledPeer(t, where);
  const songs = async () => (await songsOf(peer)).toSorted((a, b) => a.track - b.track);
  const genres = async (): Promise<string[]> => (await songs()).map(({ genre }) => genre.join());
  await eventually(genres, ['Saga', 'Saga']);

  const [first, second] = await songs();
  const app = await MusicApp.of(peer);
  await app.ask('star', { id: `so-${first?.id}` });
  await app.ask('createBookmark', { id: `so-${first?.id}`, position: 500 });
  await asMachine(peer, '/api/corrections', { profile: 'Anna', songs: [second?.id], genre: 'Folk' });

  const kept = async () => ({
    ids: (await songs()).map(({ id, albumId }) => [id, albumId]),
    liked: (await app.ask('getStarred2')).starred2.song[0].id,
    position: (await app.ask('getBookmarks')).bookmarks.bookmark[0].position,
  });
  const before = await kept();
  for (const [from, to, genre] of [
    ['Shelf', 'Podcasts', 'Saga,Podcast'],
    ['Podcasts', 'Shelf', 'Saga'],
  ] as const) {
    await rename(join(where.music, from), join(where.music, to));
    await eventually(genres, [genre, 'Folk']);
    t.strictSame(await kept(), before, to);
  }
});
