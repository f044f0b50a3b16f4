// Audiobooks are recognised, and stay out of everything that picks music for the listener.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { tasteOf } from '../../../peer/recommendations/mixes.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { isAudiobookGenre } from '../../../storage/library/audiobooks.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { flac, m4a } from '../../fixtures/audio.ts';
import { audiobookPeer, CHAPTERS, SONGS } from '../../fixtures/houses/audiobook.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { home } from '../../fixtures/whole-peer.ts';

const ANNA = profileNamed('Anna');
const { peer, idOf } = await audiobookPeer(t);
const app = await MusicApp.of(peer);
const { suggestions } = await peer.core.session();

/** Counts chapters and other songs. */
function mixOf(songs: readonly { readonly title: string }[]): [chapters: number, music: number] {
  const chapters = songs.filter(({ title }) => title.startsWith('Chapter')).length;
  return [chapters, songs.length - chapters];
}

t.test('a genre, an .m4b name or the MP4 media kind makes an audiobook', async (t) => {
  for (const name of ['audio book', 'HÖRBUCH', 'Audiolibro', 'Podcast', 'Spoken-word'])
    t.ok(isAudiobookGenre(name), name);
  const where = await home(t);
  const mediaKind = (kind: number): Buffer =>
    Buffer.from([
      0,
      0,
      0,
      25,
      ...Buffer.from('stik'),
      0,
      0,
      0,
      17,
      ...Buffer.from('data'),
      0,
      0,
      0,
      21,
      0,
      0,
      0,
      0,
      kind,
    ]);
  const files = {
    'genre.flac': flac({ tags: { genre: 'Fantasy; Hörbuch' } }),
    'kind.m4a': m4a({ frequency: 300, atoms: [mediaKind(2)] }),
    'music.m4a': m4a({ frequency: 301, atoms: [mediaKind(1)] }),
    'name.M4B': m4a({ frequency: 302 }),
  };
  for (const [name, bytes] of Object.entries(files)) await writeFile(join(where.music, name), bytes);
  const alone = await settledPeer(t, where);
  const songs = await (await MusicApp.of(alone)).songs(4);
  t.same(songs.map(({ title, type }) => `${title} ${type}`).sort(), [
    'genre audiobook',
    'kind audiobook',
    'music music',
    'name audiobook',
  ]);
});

t.test('random songs and albums leave audiobooks out, unless their genre is asked for', async (t) => {
  const random = async (genre?: string) =>
    mixOf((await app.ask('getRandomSongs', { size: 99, genre })).randomSongs.song);
  t.same(
    [await random(), await random('Audiobook')],
    [
      [0, SONGS + 1],
      [CHAPTERS, 0],
    ],
  );
  const albums = async (type: string): Promise<string[]> =>
    (await app.ask('getAlbumList2', { type })).albumList2.album.map(({ name }: any) => name).sort();
  t.same(
    [await albums('random'), await albums('newest')],
    [
      ['Hits', 'Live'],
      ['Hits', 'Live', 'The Long Tide'],
    ],
  );
});

t.test('radio and similar songs leave audiobooks out, unless the radio starts from one', async (t) => {
  const radio = async (...titles: string[]) => {
    const query = { from: titles.map(idOf), heard: [], liked: [], skipped: [], far: 1, limit: 50 };
    return mixOf((await suggestions.radio(query)).map(({ song }) => song));
  };
  t.same(await radio('Song 1'), [0, SONGS], 'the long DJ set is left out too');
  t.same(await radio('Song 1', 'Chapter 1'), [0, SONGS]);
  t.ok((await radio('Chapter 1'))[0] > 1);
  const similar = await suggestions.similar(idOf('Song 1'), { limit: 50 });
  t.same(mixOf(similar.map(({ song }) => song)), [0, SONGS - 1]);
});

t.test('mixes have no chapters, and none is about an author', async (t) => {
  for (const n of [1, 2, 3, 4])
    await peer.core.people(({ plays }) => plays.played(ANNA, idOf(`Chapter ${n}`), { listenedMs: 300_000 }));
  const { mixes } = await suggestions.mixes(ANNA.profile);
  t.ok(mixes.length > 0);
  t.notMatch(JSON.stringify(mixes), /Ida Wren|Audiobook/);
  for (const { id } of mixes) {
    const mix = await suggestions.mix(ANNA.profile, id);
    t.equal(mixOf(mix?.suggestions.map(({ song }) => song) ?? [])[0], 0);
  }
});

t.test("a book's plays stay in the history, but out of charts and taste until it is called music", async (t) => {
  const ask = async (path: string, body?: object) => (await asMachine(peer, `/api/${path}`, body)).json;
  const titles = (entries: readonly any[]): string[] => entries.map(({ song }) => song.title).sort();
  const albums = async (type: string): Promise<string[]> =>
    (await app.ask('getAlbumList2', { type })).albumList2.album.map(({ name }: any) => name).sort();
  const ben = profileNamed('Ben');
  const both = ['Chapter 9', 'DJ set'];
  for (const title of both)
    await peer.core.people(({ plays }) => plays.played(ben, idOf(title), { listenedMs: 300_000 }));
  await ask('stars', { profile: 'Ben', starred: true, songs: [idOf('Chapter 9')] });

  const charts = async () => {
    const own = await ask('history/top?profile=Ben');
    const { times, likes } = await peer.core.people((people) => tasteOf(ben.profile, people));
    return {
      own: titles(own.songs),
      ownAlbums: own.albums.length,
      house: titles((await suggestions.charts({ from: 0, to: Infinity, limit: 9 })).songs),
      frequent: await albums('frequent'),
      authorsTop: (await app.ask('getTopSongs', { artist: 'Ida Wren' })).topSongs.song?.length ?? 0,
      taste: [times.size, likes.size],
    };
  };
  const asBook = { own: ['DJ set'], ownAlbums: 1, house: ['DJ set'], frequent: ['Live'], authorsTop: 0, taste: [1, 0] };
  t.strictSame(await charts(), asBook);
  t.strictSame(titles((await ask('history/recent?profile=Ben')).songs), both);
  t.strictSame(titles((await ask('plays?profile=Ben')).plays), both);

  const edit = { profile: 'Ben', songs: [idOf('Chapter 9')] };
  await ask('corrections', { ...edit, genre: 'Folk' });
  const frequent = ['Live', 'The Long Tide'];
  t.strictSame(await charts(), { own: both, ownAlbums: 2, house: both, frequent, authorsTop: 1, taste: [2, 1] });

  await ask('corrections/undo', edit);
  t.strictSame(await charts(), asBook);
});

t.test('a party is filled with music, even after a chapter', async (t) => {
  const { party } = peer.core;
  await party.begin(ANNA, { songs: [idOf('Chapter 1')], devices: [contentId<DeviceId>('hall')] });
  await party.goOn();
  const waiting = await peer.core.songs.getMany((await party.now()).waiting.map(({ song }) => song));
  t.same(mixOf(waiting.filter((song) => song !== null)), [0, 3]);
});

t.test('a shuffle of the whole library leaves audiobooks out, and a chosen chapter resumes on a speaker', async (t) => {
  const { remote } = peer.core;
  const owner = { who: ANNA, device: contentId<DeviceId>('kitchen') };
  const queue = async () => (await remote.queues()).find(({ device }) => device === owner.device)!.queue;
  await remote.change(owner, { songs: [], source: { name: 'All songs', href: '', isLibrary: true } });
  const titles = (await peer.core.songs.getMany((await queue()).songs)).map((song) => song?.title.split(' ')[0]);
  t.same([...new Set(titles)].sort(), ['DJ', 'Song']);
  await app.ask('createBookmark', { id: `so-${idOf('Chapter 2')}`, position: 500 });
  await remote.change(owner, { songs: [idOf('Song 1'), idOf('Chapter 2')] });
  await remote.change(owner, { index: 1 });
  t.equal((await queue()).positionMs, 500);
});
