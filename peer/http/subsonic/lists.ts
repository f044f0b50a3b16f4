// Calls that list albums and songs: newest, random, by genre, starred, and by search.
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import { genreIdOf } from '../../../storage/library/names.ts';
import { albumOrOthers, albumOrOthersWith } from '../../../storage/library/other-songs.ts';
import { toArtistJson } from '../../library/album-json.ts';
import type { AlbumQuery, FoundAlbums, Page } from '../../library/browse.ts';
import { within } from '../../library/libraries.ts';
import { songWithin } from '../../library/scope.ts';
import { songsOfGenre } from '../../library/selections.ts';
import { albumsWithOnly, hiddenTracks, Unwanted } from '../../library/unwanted.ts';
import { songData } from '../shared.ts';
import { albumEntries, type AlbumForm } from './album-entries.ts';
import { type Content, Refusal } from './response.ts';
import type { Call, Endpoint, Endpoints } from './endpoint.ts';
import { artistEntries, songEntries, songEntriesOf, toSubsonicArtists } from './to-subsonic.ts';

/** The protocol's default sizes for a list (`PAGE`) and for search results (`FOUND`). */
const PAGE = 10;
const FOUND = 20;
const YEARS = { min: 0, max: 9_999 };
const SEEDS = 2 ** 31;

const ORDERS: Readonly<Record<string, AlbumQuery['order']>> = {
  alphabeticalByArtist: 'artist',
  alphabeticalByName: 'name',
  byGenre: 'name',
  byYear: 'year',
  frequent: 'played',
  newest: 'newest',
  random: 'random',
};

/** Reads the requested page. The parameters for its size and offset have different names in different calls. */
const pageIn = ({ parameters }: Call, { size = 'size', offset = 'offset', usual = PAGE } = {}): Page => ({
  limit: parameters.maybeWhole(size) ?? usual,
  offset: parameters.maybeWhole(offset) ?? 0,
});

/** Album ids, the best first. An album without a rating of its own has that of its best song. */
async function highestRated({ peer, who }: Call): Promise<string[]> {
  const library = await (await peer.session()).catalog.library();
  const rated = await songData(peer, ({ ratings }) => [
    ...ratings.albumsOf(who.profile).map(({ id, rating }) => ({ album: albumOrOthers(library, id), rating })),
    ...ratings
      .of(who.profile)
      .flatMap(({ song, rating }) =>
        library.recordings.tracksOf(song).map((track) => ({ album: albumOrOthersWith(library, track), rating })),
      ),
  ]);

  const ratings = new Map<string, number>();
  for (const { album, rating } of rated) if (album && !ratings.has(album.id)) ratings.set(album.id, rating);
  return [...ratings].sort(([, a], [, b]) => b - a).map(([id]) => id);
}

async function albumsIn(call: Call): Promise<FoundAlbums> {
  const { peer, parameters, who } = call;
  const type = parameters.text('type');
  const page = pageIn(call);
  const { library } = call.scope;

  if (type === 'starred') {
    const starred = await peer.people(({ stars }) => stars.albumsOf(who.profile).map(({ id }) => id));
    return library.albumsByIds(starred, page);
  }
  if (type === 'highest') return library.albumsByIds(await highestRated(call), page);
  if (type === 'recent') return songData(peer, () => library.recentAlbums(who.profile, page));

  const order = Object.hasOwn(ORDERS, type) ? ORDERS[type] : undefined;
  if (order === undefined) throw new Refusal('other', 'unknown list type');
  const query = { words: '', order, seed: Math.floor(Math.random() * SEEDS), otherSongs: true, ...page };

  if (type === 'byGenre') return library.findAlbums({ ...query, genre: genreIdOf(parameters.text('genre')) });
  if (type === 'random') {
    const { catalog } = await peer.session();
    const all = await catalog.soFar();
    const hidden = await peer.people((people) => hiddenTracks(people, who.profile, all));
    return library.findAlbums({ ...query, without: albumsWithOnly(hidden, all) });
  }
  if (type !== 'byYear') return library.findAlbums(query);
  return library.findAlbums({
    ...query,
    years: { from: parameters.whole('fromYear', YEARS), to: parameters.whole('toYear', YEARS) },
  });
}

const listOf =
  (name: string, form: AlbumForm): Endpoint =>
  async (call) => {
    const { total, albums } = await albumsIn(call);
    call.reply.header('x-total-count', total);
    return { [name]: { album: await albumEntries(call, albums, form) } };
  };

const starredAs =
  (name: string, form: AlbumForm): Endpoint =>
  async (call) => {
    const { peer, who, scope } = call;
    const { songs, albums, artists } = await songData(peer, ({ stars }) => ({
      songs: stars.of(who.profile).map(({ song }) => song),
      albums: stars.albumsOf(who.profile).map(({ id }) => id),
      artists: stars.artistsOf(who.profile).map(({ id }) => id),
    }));

    const library = await (await peer.session()).catalog.library();
    const { listed } = scope;
    const listedArtists = artists
      .flatMap((id) => library.artist(id) ?? [])
      .filter(within(library, listed).artist)
      .map((artist) => toArtistJson(artist, library, listed));
    const listedSongs = songs.flatMap((id) => songWithin(library, listed, id) ?? []);
    const found = await scope.library.albumsByIds(albums, { limit: albums.length, offset: 0 });

    return {
      [name]: {
        artist: await toSubsonicArtists(call, listedArtists),
        album: await albumEntries(call, found.albums, form),
        song: await songEntriesOf(call, listedSongs),
      },
    };
  };

/** Songs by their ids, without those that nobody has any more. */
export async function songsOf({ scope }: Pick<Call, 'scope'>, ids: readonly SongId[]): Promise<SongJson[]> {
  return (await scope.songs.list(ids, { withHolders: false })).toArray();
}

/** Reads a search query without its surrounding quotes. Some apps send `""` to list everything. */
const wordsIn = (call: Call, name: string): string =>
  (call.parameters.maybeText(name) ?? '').replace(/^"(.*)"$/, '$1').trim();

async function search(call: Call, form: AlbumForm): Promise<Content> {
  const { library } = call.scope;
  const words = wordsIn(call, 'query');
  const pageOf = (what: string): Page => pageIn(call, { size: `${what}Count`, offset: `${what}Offset`, usual: FOUND });
  const artistPage = { ...pageOf('artist'), respell: true };
  const albumPage = pageOf('album');
  const page = pageOf('song');

  await call.peer.scans.requestAndWait(words);

  // Songs go first, because their search also finds out how a misspelled name is written.
  const songs = page.limit === 0 ? undefined : await call.scope.songs.searchLazily(words, page, { withHolders: false });
  const albumQuery = { words, respell: true, order: 'artist', seed: 0, otherSongs: true, ...albumPage } as const;
  const artists = artistPage.limit === 0 ? undefined : await library.lazyArtists(words, artistPage);
  const { albums } = albumPage.limit === 0 ? { albums: [] } : await library.findAlbums(albumQuery);

  return {
    artist: artists ? await artistEntries(call, artists.artists) : [],
    album: await albumEntries(call, albums, form),
    song: songs ? await songEntries(call, songs.songs) : [],
  };
}

export const lists: Endpoints = {
  getAlbumList: listOf('albumList', 'folder'),
  getAlbumList2: listOf('albumList2', 'album'),
  getStarred: starredAs('starred', 'folder'),
  getStarred2: starredAs('starred2', 'album'),
  getRandomSongs: async (call) => {
    const { parameters, peer, who } = call;
    const from = parameters.maybeWhole('fromYear', YEARS);
    const to = parameters.maybeWhole('toYear', YEARS);
    const genreName = parameters.maybeText('genre');
    const genre = genreName ? genreIdOf(genreName) : undefined;

    const { catalog } = await peer.session();
    const all = await catalog.library();
    const chosen = (): SongId[] =>
      genre ? songsOfGenre(all, genre, { offset: 0, limit: Infinity }).map(({ id }) => id) : [];
    const ids = await call.scope.library.randomSongs({
      count: pageIn(call).limit,
      genre,
      years: { from, to },
      // The songs are drawn from the right libraries already.
      without: await peer.people((people) => Unwanted.of(people, who.profile, all, { chosen, libraries: {} })),
    });
    return { randomSongs: { song: await songEntriesOf(call, ids) } };
  },
  getSongsByGenre: async (call) => {
    const { parameters, scope } = call;
    const page = pageIn(call, { size: 'count' });
    const ids = await scope.library.songsOfGenre(genreIdOf(parameters.text('genre')), page);
    return { songsByGenre: { song: await songEntriesOf(call, ids) } };
  },
  search: async (call) => {
    const words = ['any', 'artist', 'album', 'title']
      .map((name) => wordsIn(call, name))
      .filter(Boolean)
      .join(' ');
    const page = pageIn(call, { size: 'count', usual: FOUND });

    await call.peer.scans.requestAndWait(words);
    const { total, songs } = await call.scope.songs.searchLazily(words, page, { withHolders: false });
    const totalHits = total ?? (await songs.toArray()).length;
    return { searchResult: { offset: page.offset, totalHits, match: await songEntries(call, songs) } };
  },
  search2: async (call) => ({ searchResult2: await search(call, 'folder') }),
  search3: async (call) => ({ searchResult3: await search(call, 'album') }),
};
