// Answers the API's read routes from the downloads. A route that isn't listed here needs a computer.
import type { TrackJson } from '../../../../lib/api/library.ts';
import type { RecentSourceJson } from '../../../../lib/api/plays.ts';
import type { Input, JsonRoute, Output } from '../../../../lib/api/request.ts';
import type { SongJson } from '../../../../lib/api/songs.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../../lib/limits.ts';
import { decadeOf, decadesOf } from '../../../../lib/music/browsing.ts';
import { letterOffsets } from '../../../../lib/music/letters.ts';
import { splitDisc } from '../../../../lib/music/names.ts';
import { withRetries } from '../../../../lib/music/plainer-query.ts';
import { hasOnlyBooks, isStoredBook, unfinishedFirst } from './books.ts';
import { storedFolder } from './folders.ts';
import { durationOf, type StoredLibrary } from './library.ts';
import { likedSongs, type Listener } from './listener.ts';
import { storedMix } from './mixes.ts';
import { albumLetters, byYear, lettersOf, shuffledWorks, sortedAlbums, sortedSongs } from './orders.ts';
import { itemsInView, playlistOf, playlistsOf, withChanges } from './playlists.ts';
import { foundSongs, named, songMatcher } from './search.ts';

interface Call<Query = unknown> {
  readonly library: StoredLibrary;
  readonly listener: () => Promise<Listener>;
  readonly id: string;
  readonly query: Query;
}

type CallOf<Name extends JsonRoute> = Call<NonNullable<Input<Name>['query']>>;

/** A handler returns undefined for something that isn't downloaded. */
type Handlers = {
  readonly [Name in JsonRoute]?: (call: CallOf<Name>) => Output<Name> | undefined | Promise<Output<Name> | undefined>;
};

interface Page {
  readonly offset?: number;
  readonly limit?: number;
}

/** The song list's version. A computer counts its versions from 1, so it never mistakes this for one of its own. */
const version = 0;
/** The number of albums, artists, genres and playlists in a search result. */
const GROUP = { limit: 6 };

/** Only the downloads list folders on Home, so the API doesn't name this kind. */
const FOLDER = 'folder' as RecentSourceJson['kind'];

const pageOf = <T>(items: readonly T[], { offset = 0, limit = 50 }: Page): T[] => items.slice(offset, offset + limit);
const trackOf = (song: SongJson): TrackJson => ({
  versions: [],
  ...song,
  disc: splitDisc(song.album).disc || song.disc,
});
const tracksPage = (songs: readonly SongJson[], page: Page) => ({
  total: songs.length,
  songs: pageOf(songs, page).map(trackOf),
});

const genresOf = async ({ library, listener }: Call) => library.genres((await listener()).genres?.genres);

async function genreOf(call: Call, id = call.id) {
  const genre = (await genresOf(call)).find((one) => one.id === id);
  return genre && { genre, songs: call.library.songsOfGenre(genre) };
}

/** Plays and copies aren't stored, so the filters that depend on them have no answer. */
async function songList({ library, listener, query }: CallOf<'GET /api/songs'>): Promise<SongJson[] | undefined> {
  if (query.only !== undefined && query.only !== 'loved') return undefined;
  const songs = query.only ? likedSongs(library, await listener()) : [...library.songs.values()];
  const found = withRetries(
    query.q ?? '',
    (words) => songs.filter(songMatcher(words)),
    ({ length }) => length,
  );
  return sortedSongs(found, query.order, query.descending);
}

const handlers: Handlers = {
  'GET /api/albums': async (call) => {
    const { library, query } = call;
    const all = query.genre ? library.albumsWith((await genreOf(call, query.genre))?.songs ?? []) : library.albums();
    const wanted = all
      .filter(({ artists }) => !query.artist || artists.some(({ id }) => id === query.artist))
      .filter(({ year }) => !query.decade || decadeOf(year) === query.decade);
    const ofKind = wanted.filter(({ id }) => !query.books || isStoredBook(library, id) === (query.books === 'only'));
    const found = named(sortedAlbums(ofKind, query.order, query.seed), query.q);
    const albums = query.progressOf ? unfinishedFirst(library, found, await call.listener()) : found;

    const letters = query.letters && !query.q && !query.progressOf ? albumLetters(albums, query.order) : undefined;
    return { total: albums.length, albums: pageOf(albums, query), letters };
  },
  'GET /api/albums/:id': ({ library, id }) => {
    const album = library.album(id);
    return album && { album, tracks: library.tracksOf(id).map(trackOf) };
  },

  'GET /api/artists': ({ library, query }) => {
    const wanted = library
      .artists()
      .filter(({ id }) => !query.books || !hasOnlyBooks(library, id))
      .filter(({ albums, otherSongs }) => !query.albumArtists || albums || otherSongs);
    const artists = named(wanted, query.q);
    const letters = query.letters && !query.q ? letterOffsets(artists.map(({ sort = '' }) => sort)) : undefined;
    return { total: artists.length, artists: pageOf(artists, query), letters };
  },
  'GET /api/artists/:id': ({ library, id }) => {
    const artist = library.artist(id);
    const appearsOn = byYear(library.albumsWith(library.otherSongsBy(id)));
    return artist && { artist, albums: library.albumsBy(id), appearsOn };
  },
  'GET /api/artists/:id/songs': ({ library, id, query }) => {
    const own = library.albumsBy(id).flatMap((album) => library.tracksOf(album.id));
    return library.artist(id) && tracksPage([...own, ...library.otherSongsBy(id)], query);
  },
  'GET /api/artists/:id/top': ({ library, id }) => library.artist(id) && [],

  'GET /api/genres': async (call) => {
    const genres = named(await genresOf(call), call.query.q);
    return { total: genres.length, genres: pageOf(genres, call.query) };
  },
  'GET /api/genres/:id': async (call) => {
    const found = await genreOf(call);
    const albums = sortedAlbums(call.library.albumsWith(found?.songs ?? []));
    return (
      found && {
        genre: { ...found.genre, covers: undefined },
        total: albums.length,
        albums: pageOf(albums, call.query),
      }
    );
  },
  'GET /api/genres/:id/songs': async (call) => {
    const found = await genreOf(call);
    return found && tracksPage(shuffledWorks(found.songs), call.query);
  },

  'GET /api/decades': ({ library }) => ({
    decades: decadesOf(library.albums().filter(({ id }) => !isStoredBook(library, id))),
  }),

  'GET /api/tree': ({ library, query: { folder: id, offset = 0, limit = 50 } }) => {
    const stored = storedFolder(library, id);
    if (!stored) return undefined;

    const { folder, folders, ownSongs } = stored;
    const firstSong = offset - folders.length;
    return {
      folder,
      parents: [],
      totalFolders: folders.length,
      totalSongs: ownSongs.length,
      folders: pageOf(folders, { offset, limit }),
      songs: ownSongs.slice(Math.max(0, firstSong), Math.max(0, firstSong + limit)).map(trackOf),
    };
  },
  'GET /api/tree/songs': ({ library, query }) => {
    const stored = storedFolder(library, query.folder);
    return stored && tracksPage(stored.allSongs, query);
  },

  'GET /api/songs': async (call) => {
    const all = await songList(call);
    const songs = pageOf(all ?? [], call.query).map((song) => ({ ...song, plays: 0 }));
    return all && { total: all.length, durationMs: durationOf(all), version, songs };
  },
  'GET /api/songs/ids': async (call) => {
    const ids = (await songList(call))?.map(({ id }) => id);
    return ids && { total: ids.length, songs: pageOf(ids, { ...call.query, limit: PLAYLIST_ITEMS_MAX }) };
  },
  'GET /api/songs/letters': async (call) => {
    const texts = (await songList(call))?.map((song) => song[call.query.order ?? 'title']);
    return texts && { version, letters: lettersOf(texts) };
  },
  'GET /api/songs/:id': ({ library, id }) => library.songs.get(id),

  'GET /api/search': async (call) => {
    const { library, query } = call;
    const search = (words: string) => ({ q: words, songs: foundSongs([...library.songs.values()], words) });
    const { q, songs } = withRetries(query.q ?? '', search, (found) => found.songs.length);
    return {
      total: songs.length,
      songs: pageOf(songs, query),
      ...(query.groups && {
        albums: pageOf(named(library.albums(), q), GROUP),
        artists: pageOf(named(library.artists(), q), GROUP),
        genres: pageOf(named(await genresOf(call), q), GROUP),
        playlists: pageOf(named(playlistsOf(library, (await call.listener()).edits), q), GROUP),
      }),
    };
  },

  'GET /api/mixes/:id': ({ library, id }) => storedMix([...library.lists.values()], id),

  'GET /api/playlists': async ({ library, listener }) => playlistsOf(library, (await listener()).edits),
  'GET /api/playlists/:id': async ({ library, listener, id, query }) => {
    const stored = library.lists.get(`/playlists/${id}`);
    if (!stored) return undefined;
    const list = withChanges(stored, (await listener()).edits);
    const items = itemsInView(list, query);
    const matching = query.q || query.inLibrary ? items.length : undefined;
    return { ...playlistOf(list), inLibrary: list.songs.length, matching, items: pageOf(items, query) };
  },
  'GET /api/playlists/placements': async ({ listener }) => (await listener()).placements ?? [],

  'GET /api/stars': async ({ library, listener, query }) => {
    const songs = likedSongs(library, await listener());
    const stars = pageOf(songs, query).map((song) => ({ songId: song.recordingId ?? song.id, starredAtMs: 0, song }));
    return { total: songs.length, stars, albums: [], artists: [] };
  },
  'GET /api/stars/ids': async ({ listener }) => {
    const ids = [...(await listener()).liked];
    const matching = (pattern: RegExp): string[] => ids.filter((id) => pattern.test(id));
    return { songs: matching(/^\w+$/), albums: matching(/^al-/), artists: matching(/^ar-/) };
  },
  'GET /api/autoplay': async ({ listener }) => (await listener()).autoplay ?? { isOn: false, isDefault: true },
  'GET /api/hidden': async ({ listener }) => (await listener()).hidden ?? { hidden: [], songs: [] },

  // Home's first shelf shows the downloads. Playlists come first, because albums have shelves of their own.
  'GET /api/history/recent': ({ library, query }) => {
    const lists = [...library.lists.values()].sort(
      (a, b) => Number(a.href.startsWith('/albums/')) - Number(b.href.startsWith('/albums/')),
    );
    const sources = pageOf(lists, query).map(({ href, name, songs, mix, playlist }): RecentSourceJson => {
      const album = library.album(href.replace('/albums/', ''));
      const otherKind = href.startsWith('/folders') ? FOLDER : href === '/liked' ? 'liked' : 'playlist';
      const kind = album ? 'album' : mix ? 'mix' : otherKind;
      return { kind, href, name, album, cover: playlist?.cover ?? songs.find(({ cover }) => cover)?.cover ?? null };
    });
    return { firstPlayedAtMs: null, songs: [], albums: [], sources };
  },
};

/** Matches the id in a path: a hexadecimal one, or that of an album, artist or genre. */
const ID = /\/([0-9a-f]{8,32}|(?:al|ar|ge)-[\w-]*)(?=\/|$)/;

const LAST_PART = /\/([^/]+)$/;

function parsed([key, value]: [string, string]): [string, unknown] {
  if (['limit', 'offset', 'seed', 'decade'].includes(key)) return [key, Number(value)];
  return [
    key,
    ['descending', 'groups', 'inLibrary', 'albumArtists', 'letters'].includes(key) ? value === 'true' : value,
  ];
}

export const queryOf = (path: string): Record<string, unknown> =>
  Object.fromEntries(Array.from(new URLSearchParams(path.split('?')[1]), parsed));

type Route = (library: StoredLibrary, listener: Call['listener']) => Promise<object | undefined>;

/** @param path the path and query of a GET request */
export function routeFor(path: string): Route | undefined {
  const [pathname = ''] = path.split('?');
  const pattern = pathname.startsWith('/api/mixes/') ? LAST_PART : ID;
  const handler = handlers[`GET ${pathname.replace(pattern, '/:id')}` as JsonRoute] as
    | ((call: Call) => object | undefined)
    | undefined;
  const query = queryOf(path);
  return (
    handler &&
    (async (library, listener) => handler({ library, listener, id: pattern.exec(pathname)?.[1] ?? '', query }))
  );
}
