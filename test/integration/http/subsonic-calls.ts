// What people make in music apps, on real peers: playlists, stars, ratings, plays and queues.
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { decodeRules } from '../../../peer/user-data/playlists/smart/rules.ts';
import { NO_ARTIST } from '../../../storage/library/other-songs.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const TITLES = ['a', 'b', 'c', 'd'];
/** Cover of the last song, and so of its album: the first bytes of a JPEG. */
const COVER = Buffer.from('ffd8ffe000104a46494600010100000100010000ffd9', 'hex');

/** One album, whose songs are named by letters. */
async function fillWithMusic(music: string): Promise<void> {
  for (const [i, title] of TITLES.entries())
    await writeFile(
      join(music, `${title}.mp3`),
      await mp3({
        frequency: 300 + 50 * i,
        tags: { ...tags(title), track: i + 1, ...(title === 'd' && { cover: COVER }) },
      }),
    );
}

async function startWithMusic(t: Test): Promise<Peer> {
  const folders = await home(t);
  await fillWithMusic(folders.music);
  return settledPeer(t, folders);
}

const titles = (songs: readonly { readonly title: string }[]): string => songs.map(({ title }) => title).join('');

interface Listener {
  readonly app: MusicApp;
  /** Ids of songs by their letters. */
  readonly ids: (letters: string) => string[];
  readonly first: any;
}

async function appOf(peer: Peer): Promise<Listener> {
  const app = await MusicApp.of(peer);
  const songs = await app.songs(TITLES.length);
  const songOf = (letter: string): any => songs.find(({ title }) => title === letter);
  return { app, ids: (letters) => [...letters].map((letter) => songOf(letter).id), first: songOf('a') };
}

t.test('apps make playlists, sort them, and change several songs at once', async (t) => {
  const { app, ids } = await appOf(await startWithMusic(t));
  const { playlist: made } = await app.ask('createPlaylist', { name: 'Road trip', songId: ids('abca') });
  t.match(made, { name: 'Road trip', owner: 'Anna', public: true, songCount: 4 });
  const playlistId = made.id;
  const steps: readonly (readonly [call: string, values: Values, songs: string])[] = [
    ['createPlaylist', { songId: ids('caab') }, 'caab'],
    ['createPlaylist', { songId: ids('abcd'), name: 'Road trip' }, 'abcd'],
    ['updatePlaylist', { songIndexToRemove: [0, 2], songIdToAdd: ids('ba') }, 'bdba'],
    ['updatePlaylist', { songIndexToRemove: [3, 0] }, 'db'],
    ['updatePlaylist', { name: 'Way home', comment: 'ours', public: 'true' }, 'db'],
    ['createPlaylist', {}, ''],
  ];
  const dates = new Set<string>();
  for (const [call, values, songs] of steps) {
    t.match(await app.ask(call, { playlistId, ...values }, { post: true }), { status: 'ok' });
    const { playlist } = await app.ask('getPlaylist', { id: playlistId });
    t.equal(titles(playlist.entry), songs, `${call} leaves ${songs}`);
    t.notOk(dates.has(playlist.changed), 'apps see that it has changed');
    dates.add(playlist.changed);
  }
  t.match((await app.ask('getPlaylists')).playlists.playlist, [{ id: playlistId, name: 'Way home', songCount: 0 }]);
  t.match(await app.ask('updatePlaylist', { playlistId, songIndexToRemove: 7 }), { error: { code: 0 } });
  t.match(
    await app.ask('deletePlaylist', { id: playlistId }, { method: 'DELETE' }),
    { status: 'ok' },
    'as Aonsoku does',
  );
  t.match(await app.ask('getPlaylist', { id: playlistId }), { error: { code: 70 } });
});

t.test('a playlist has the cover of its songs, under an id that changes with them', async (t) => {
  const { app, ids } = await appOf(await startWithMusic(t));
  const { id, coverArt: none } = (await app.ask('createPlaylist', { name: 'Road trip' })).playlist;
  const cover = async (): Promise<string> => (await app.ask('getPlaylist', { id })).playlist.coverArt;
  t.equal(await cover(), none);
  await app.ask('updatePlaylist', { playlistId: id, songIdToAdd: ids('d') });
  const song = (await app.ask('getSong', { id: ids('d')[0] as string })).song;
  t.not(song.coverArt, none);
  t.equal(await cover(), song.coverArt);
  t.equal((await app.ask('getPlaylists')).playlists.playlist[0].coverArt, song.coverArt);
  const xml = await (await app.send('getPlaylists', { f: 'xml' })).text();
  t.match(xml, new RegExp(`<playlists><playlist [^>]*coverArt="${song.coverArt}"`), 'also in XML');
});

t.test('apps keep a cover, and no placeholder for one that cannot be had now', async (t) => {
  const { app, ids } = await appOf(await startWithMusic(t));
  const cacheOf = async (id: string): Promise<string | null> => {
    const answer = await app.send('getCoverArt', { id });
    t.match(answer.headers.get('content-type'), /^image/);
    return answer.headers.get('cache-control');
  };
  t.match(await cacheOf((await app.ask('getSong', { id: ids('d')[0] as string })).song.coverArt), /immutable/);
  t.equal(await cacheOf(`co-${'1'.repeat(32)}`), 'no-store');
});

t.test('a song whose file is away for a while comes back to its playlist, though an app sorted the rest', async (t) => {
  const { music, data } = await home(t);
  await fillWithMusic(music);
  const { app, ids } = await appOf(await settledPeer(t, { music, data }));
  const { id } = (await app.ask('createPlaylist', { name: 'Road trip', songId: ids('abcd') })).playlist;
  const shown = async (): Promise<string> => titles((await app.ask('getPlaylist', { id })).playlist.entry);
  await rename(join(music, 'b.mp3'), join(data, 'b.mp3'));
  await until('the song is gone', shown, (songs) => songs === 'acd');
  t.match((await app.ask('getPlaylists')).playlists.playlist, [{ songCount: 3 }]);
  const old = { playlistId: id, songId: ids('dabc') };
  t.match((await app.ask('createPlaylist', old)).playlist, { songCount: 3 }, 'the app did not know yet');
  await rename(join(data, 'b.mp3'), join(music, 'b.mp3'));
  const { value } = await until('the song is back', shown, ({ length }) => length === 4);
  t.equal(value.replace('b', ''), 'dac');
});

t.test('songs, albums and artists are starred and rated, under whatever name their ids come', async (t) => {
  const { app, first } = await appOf(await startWithMusic(t));
  const shown = async (): Promise<any[]> => [
    (await app.ask('getSong', { id: first.id })).song,
    (await app.ask('getAlbum', { id: first.albumId })).album,
    (await app.ask('getArtist', { id: first.artistId })).artist,
  ];
  const { id, albumId, artistId } = first;
  for (const values of [{ id, albumId, artistId }, { id: [id, albumId, artistId] }]) {
    t.match(await app.ask('star', values), { status: 'ok' });
    t.ok((await shown()).every(({ starred }) => starred?.endsWith('Z')));
    const { starred2 } = await app.ask('getStarred2');
    t.match(starred2, { song: [{ id }], album: [{ id: albumId }], artist: [{ id: artistId }] });
    t.match((await app.ask('getAlbumList2', { type: 'starred' })).albumList2.album, [{ id: albumId }]);
    t.match(await app.ask('unstar', values), { status: 'ok' });
    t.notOk((await shown()).some(({ starred }) => starred));
  }
  for (const rating of [4, 1, 0]) {
    for (const thing of [id, albumId, artistId]) await app.ask('setRating', { id: thing, rating });
    t.ok(
      (await shown()).every(({ userRating = 0 }) => userRating === rating),
      `rated ${rating}`,
    );
  }
  t.match(await app.ask('setRating', { id, rating: 6 }), { error: { code: 0 } });
});

t.test('a play reported twice counts once, and a queue of 1,000 songs keeps the one that plays', async (t) => {
  const { app, ids, first } = await appOf(await startWithMusic(t));
  const [a, b, c] = ids('abc') as [string, string, string];
  const plays: readonly (readonly [values: Values, count: number | undefined])[] = [
    [{ submission: false }, undefined],
    [{ time: 1_700_000_000_000 }, 1],
    [{ time: 1_700_000_000_000, submission: 'True' }, 1],
    [{ time: 1_700_000_300_000 }, 2],
    [{}, 3],
  ];
  for (const [values, count] of plays) {
    t.match(await app.ask('scrobble', { id: a, ...values }), { status: 'ok' });
    t.equal((await app.ask('getSong', { id: a })).song.playCount, count, JSON.stringify(values));
  }
  t.match((await app.ask('getNowPlaying')).nowPlaying.entry, [{ id: a, username: 'Anna' }]);

  // An app that reports its position leaves it to the peer to count.
  const end = { positionMs: first.duration * 1_000 };
  const reports: readonly (readonly [values: Values, count: number])[] = [
    [{ state: 'playing', ...end }, 3],
    [{ state: 'stopped', positionMs: 1 }, 3],
    [{ state: 'stopped', ...end, ignoreScrobble: true }, 3],
    [{ state: 'stopped', ...end }, 4],
  ];
  for (const [values, count] of reports) {
    await app.ask('reportPlayback', { mediaId: a, mediaType: 'song', ...values });
    t.equal((await app.ask('getSong', { id: a })).song.playCount, count, JSON.stringify(values));
  }
  t.same((await app.ask('getNowPlaying')).nowPlaying.entry, []);

  const long = [...Array<string>(700).fill(a), b, ...Array<string>(299).fill(c)];
  for (const [call, current] of [
    ['savePlayQueue', { current: b }],
    ['savePlayQueueByIndex', { currentIndex: 700 }],
  ] as const) {
    t.match(await app.ask(call, { id: long, position: 4_000, ...current }), { status: 'ok' });
    const { playQueue } = await app.ask('getPlayQueue');
    t.match(playQueue, { current: b, position: 4_000, username: 'Anna', changedBy: 'test' });
    const { playQueueByIndex } = await app.ask('getPlayQueueByIndex');
    t.equal(playQueueByIndex.entry[playQueueByIndex.currentIndex].id, b);
    t.same([playQueueByIndex.currentIndex, playQueueByIndex.entry.length], [700, 1_000], 'a long queue is kept whole');
    t.match(await app.ask(call), { status: 'ok' });
    const { username, entry } = (await app.ask('getPlayQueue')).playQueue;
    t.strictSame({ username, entry }, { username: 'Anna', entry: [] }, 'cleared');
  }
});

t.test("a saved queue doesn't give a deleted song's position to the next song", async (t) => {
  const folders = await home(t);
  await fillWithMusic(folders.music);
  const peer = await settledPeer(t, folders);
  const { app, ids } = await appOf(peer);
  const [b, c] = ids('bc');
  await app.ask('savePlayQueue', { id: ids('abcd'), current: b, position: 400 });
  const deleteSong = async (title: string): Promise<void> => {
    await rm(join(folders.music, `${title}.mp3`));
    await peer.core.folders.rescan();
    await settled(peer);
  };

  await deleteSong('a');
  t.match((await app.ask('getPlayQueue')).playQueue, { current: b, position: 400 }, 'another song was deleted');

  await deleteSong('b');
  t.match((await app.ask('getPlayQueue')).playQueue, { current: c, position: 0 });
  t.match((await app.ask('getPlayQueueByIndex')).playQueueByIndex, { currentIndex: 0, position: 0 });
});

t.test('two machines that sort one list at once agree on it, and no song is doubled', async (t) => {
  const one = await appOf(await startWithMusic(t));
  const two = await appOf(await settledPeer(t, await home(t)));
  const { id } = (await one.app.ask('createPlaylist', { name: 'Road trip', songId: one.ids('abcd') })).playlist;
  const songsAt = async ({ app }: typeof one): Promise<string> =>
    titles((await app.ask('getPlaylist', { id })).playlist?.entry ?? []);
  const hasList = (songs: string): boolean => songs === 'abcd';
  await until('the other machine has the list', () => songsAt(two), hasList);
  const time = 1_700_000_000_000;
  await Promise.all([
    one.app.ask('createPlaylist', { playlistId: id, songId: one.ids('dcba') }),
    two.app.ask('createPlaylist', { playlistId: id, songId: two.ids('bdac') }),
    ...[one, two].map(({ app, ids }) => app.ask('scrobble', { id: ids('a'), time })),
  ]);
  const both = (): Promise<string[]> => Promise.all([songsAt(one), songsAt(two)]);
  const { value } = await until('both show the same', both, ([a, b]) => a === b && a !== 'abcd');
  t.equal([...(value[0] as string)].sort().join(''), 'abcd');
  const counts = (): Promise<any[]> =>
    Promise.all([one, two].map(async ({ app, ids }) => (await app.ask('getSong', { id: ids('a') })).song.playCount));
  await until('a play that both were told counts once', counts, ([a, b]) => a === 1 && b === 1);
});

t.test('songs on no album are on one called "Other songs", which each of their artists has', async (t) => {
  const { music, data } = await home(t);
  const files = [
    { title: 'a', artist: 'Nora Feld' },
    { title: 'b', artist: 'Nora Feld' },
    { title: 'c', artist: 'Nora Feld', album: 'Blue Hour', track: 1 },
    { title: 'd' },
  ];
  for (const [i, some] of files.entries())
    await writeFile(join(music, `${some.title}.mp3`), await mp3({ frequency: 300 + 50 * i, tags: some }));
  const { app, first } = await appOf(await settledPeer(t, { music, data }));
  const listed = async (page: Values): Promise<any[]> =>
    (await app.ask('getAlbumList2', { type: 'alphabeticalByName', ...page })).albumList2.album;
  const albums = await listed({ size: 500 });
  t.same(albums.map(({ name, artist, songCount }: any) => [name, artist, songCount]).sort(), [
    ['Blue Hour', 'Nora Feld', 1],
    ['Other songs', 'Nora Feld', 2],
    ['Other songs', 'Unknown artist', 1],
  ]);
  const pages = await Promise.all([0, 1, 2, 3].map((offset) => listed({ size: 1, offset })));
  t.same(pages.flat(), albums, 'page by page');
  t.same((await app.ask('search3', { query: '' })).searchResult3.album.length, 3);

  const { artist } = await app.ask('getArtist', { id: first.artistId });
  t.match(artist, { albumCount: 2, album: [{ name: 'Blue Hour' }, { id: first.albumId, name: 'Other songs' }] });
  const { index } = (await app.ask('getArtists')).artists;
  t.match(index, [
    { name: 'N', artist: [{ albumCount: 2 }] },
    { name: '#', artist: [{ name: 'Unknown artist', albumCount: 1 }] },
  ]);
  const unknown = (await app.ask('getArtist', { id: index[1].artist[0].id })).artist;
  t.match(unknown.album, [{ name: 'Other songs', songCount: 1 }]);
  for (const { id, songCount } of albums) {
    const { album } = await app.ask('getAlbum', { id });
    t.match(album, { songCount, song: Array(songCount).fill({ albumId: id, album: album.name }) });
  }
  await app.ask('star', { albumId: first.albumId });
  t.match((await app.ask('getStarred2')).starred2.album, [{ id: first.albumId, name: 'Other songs' }]);
  await app.ask('scrobble', { id: first.id });
  for (const type of ['frequent', 'recent'])
    await until(
      type,
      () => listed({ type }),
      ([album]) => album?.id === first.albumId,
    );
});

t.test('a guest, who has no album, shows those of others with its songs', async (t) => {
  const { music, data } = await home(t);
  const sampler = { album: 'Night Trams', albumArtist: 'Various Artists' };
  const artists = { a: 'Nora Feld', b: 'Ida Ott' };
  for (const [i, [title, artist]] of Object.entries(artists).entries())
    await writeFile(
      join(music, `${title}.mp3`),
      await mp3({ frequency: 300 + 50 * i, tags: { title, artist, ...sampler } }),
    );
  const app = await MusicApp.of(await settledPeer(t, { music, data }));
  const [{ artistId: id, albumId }] = await app.songs(2);
  t.match((await app.ask('getArtist', { id })).artist, {
    albumCount: 1,
    album: [{ id: albumId, name: 'Night Trams' }],
  });
  t.match((await app.ask('getMusicDirectory', { id })).directory.child, [{ id: albumId, isDir: true }]);
  t.match((await app.ask('getTopSongs', { artist: 'ida ott' })).topSongs.song, [{ title: 'b' }]);
});

t.test('apps play a playlist that follows rules, cannot edit it, and draw no hidden song by chance', async (t) => {
  const peer = await startWithMusic(t);
  const { app, ids } = await appOf(peer);
  const anna = profileNamed('Anna');
  const [a, b] = ids('ab').map((id) => id.slice('so-'.length)) as [SongId, SongId];
  await peer.core.people(({ hidden }) => hidden.hide(anna, [{ what: 'song', id: a }]));
  const { randomSongs } = await app.ask('getRandomSongs', { size: 50 });
  t.equal([...titles(randomSongs.song)].sort().join(''), 'bcd');
  await app.ask('star', { id: `so-${b}` });
  const rules = decodeRules({ all: [{ field: 'starred', op: 'is', value: true }] });
  await peer.core.people(({ playlists }) => playlists.create(anna, { name: 'Loved', rules }));
  await peer.core.people(({ playlists }) => playlists.create(profileNamed('Aaron'), { name: 'Autumn' }));
  const [{ id: playlistId, name, readonly }] = (await app.ask('getPlaylists')).playlists.playlist;
  t.equal(name, 'Loved', 'her own playlists come first');
  t.equal(readonly, true);
  const shown = async (): Promise<string> => titles((await app.ask('getPlaylist', { id: playlistId })).playlist.entry);
  t.equal(await shown(), 'b');
  for (const edit of [{ songIdToAdd: ids('c') }, { songIndexToRemove: 0 }])
    t.match(await app.ask('updatePlaylist', { playlistId, ...edit }), { status: 'failed', error: { code: 0 } });
  t.match(await app.ask('createPlaylist', { playlistId, songId: ids('cd') }), { status: 'failed', error: { code: 0 } });
  t.equal(await shown(), 'b');
});

t.test('an album contains only songs for Clementine, and keeps its details for other apps', async (t) => {
  const { app, first } = await appOf(await startWithMusic(t));
  const albumFor = async (client: string): Promise<string> => {
    const response = await app.send('getAlbum', { id: first.albumId, c: client, f: undefined });
    return (await response.text()).replace(/<song .*?<\/song>/g, '<song/>');
  };
  t.match(await albumFor('Clementine'), /<album [^>]* artist="[^>]+>(<song\/>){4}<\/album>/);
  t.match(await albumFor('Strawberry'), /<artists /);
});

t.test('the folder of songs without an artist has a name', async (t) => {
  const { app } = await appOf(await startWithMusic(t));
  t.match(await app.ask('getMusicDirectory', { id: NO_ARTIST }), { directory: { name: 'Unknown artist' } });
});
