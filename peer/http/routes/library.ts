// Routes for albums, artists and genres.
import type { libraryRoutes } from '../../../lib/api/library.ts';
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import type { Page, ScopedPage } from '../../library/browse.ts';
import type { Handlers } from '../route.ts';
import { found, songData } from '../shared.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import { decadesOf } from '../../../lib/music/browsing.ts';
import { albumOrOthers } from '../../../storage/library/other-songs.ts';
import { inPlayingOrder } from '../../../storage/library/track-order.ts';
import type { Core } from '../../core/core.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { songsHiddenBy } from './hidden.ts';
import { toAlbumJson } from '../../library/album-json.ts';
import { chaptersJsonOf } from '../../library/chapters.ts';
import { albumsOfDownload } from '../../library/downloaded-albums.ts';
import { type BookProgress, bookProgressOf } from '../../library/books.ts';
import { librariesCovered, type LibraryRequest, listLibraries } from '../../library/libraries.ts';
import { type Caller, librariesFor, readableProfile } from '../auth/viewers.ts';

const LIMIT_DEFAULT = 50;
const SEEDS = 2 ** 31;

export const pageOf = ({ limit = LIMIT_DEFAULT, offset = 0 }: Partial<Page>): Page => ({ limit, offset });
const wordsOf = ({ q = '' }: { readonly q?: string }): string => q.trim();

async function scopedPageOf(call: Caller & { readonly query: Partial<Page> & LibraryRequest }): Promise<ScopedPage> {
  return { ...pageOf(call.query), libraries: await librariesFor(call, call.query) };
}

interface Ranked {
  readonly song: SongJson;
  readonly times: number;
}

/** An artist's songs, most played first. Lists each recording once, without the listener's hidden songs. */
export async function rankedSongs(core: Core, artist: string, listener: Profile | undefined): Promise<Ranked[]> {
  const { library, catalog } = await core.session();
  const libraries = await core.people((people) => librariesCovered(people, listener));
  const page = await library.songsOfArtist(artist, { offset: 0, limit: Infinity, libraries });
  const songs = (await page?.songs.toArray()) ?? [];

  const histories = await core.people(({ plays }) => {
    const own = listener ? [[listener, plays.musicByRecording(listener)] as const] : [];
    return [...new Map([...plays.shared(), ...own]).values()];
  });
  const hidden = listener && (await songsHiddenBy(core, listener));
  const ranked = new Map<SongId, Ranked>();
  for (const song of songs) {
    const id = catalog.recordings.idOf(song.id as SongId);
    if (ranked.has(id) || hidden?.has(song.id)) continue;
    ranked.set(id, { song, times: histories.reduce((sum, times) => sum + (times.get(id)?.length ?? 0), 0) });
  }
  return [...ranked.values()].sort((a, b) => b.times - a.times);
}

/** @throws PeerError FORBIDDEN if the person's listening is private */
async function readProgress(caller: Caller, person: string): Promise<BookProgress> {
  const profile = await readableProfile(caller, person);
  const library = await (await caller.core.session()).catalog.library();
  return songData(caller.core, (people) => bookProgressOf(profile, { people, library }));
}

export const libraryHandlers: Handlers<typeof libraryRoutes> = {
  'GET /api/libraries': async (call) => {
    const scope = await librariesFor(call);
    const { catalog } = await call.core.session();
    return { libraries: listLibraries(await catalog.soFar(), scope) };
  },

  'GET /api/albums': async (call) => {
    const { query, core } = call;
    const progress = query.progressOf === undefined ? undefined : await readProgress(call, query.progressOf);

    core.scans.request(wordsOf(query));
    const { library } = await core.session();
    const {
      order = 'artist',
      seed = Math.floor(Math.random() * SEEDS),
      artist,
      genre,
      computer,
      respell,
      decade,
      letters,
    } = query;
    // The later year goes first, because a range that starts with its earlier year would reverse the list.
    const years = decade === undefined ? undefined : { from: decade + 9, to: decade };
    const filter = { artist, genre, computer, years, libraries: await librariesFor(call, query) };
    return library.lazyAlbums({
      words: wordsOf(query),
      respell,
      order,
      seed,
      progress,
      letters,
      ...filter,
      ...pageOf(query),
    });
  },

  'GET /api/albums/:id': async ({ params, core }) => {
    const session = await core.session();
    const page = found(await session.library.album(params.id), 'album');
    const library = await session.catalog.soFar();
    const album = library.album(params.id);
    const otherVersions = album ? library.otherVersionsOf(album).map(toAlbumJson) : [];
    const splitInto = library.albumsUnder(params.id).map(({ id }) => id);
    return { ...page, ...(otherVersions.length > 0 && { otherVersions }), ...(splitInto.length > 1 && { splitInto }) };
  },

  'POST /api/albums/find': async ({ body, core }) => {
    const session = await core.session();
    // A phone deletes the songs that the answer lacks, so this waits for the whole library.
    const library = await session.catalog.library();
    const albums = albumsOfDownload(library, body.id, body.songs as SongId[]);
    const named = library.withCurrentId(body.id);
    const isIdTaken = named !== undefined && !albums.some(({ id }) => id === named.id);

    const pages = albums.map(async (album) => ({
      album: toAlbumJson(album),
      tracks: await session.library.tracksOf(inPlayingOrder(album.songs)).toArray(),
    }));
    return { found: await Promise.all(pages), isIdTaken };
  },

  'GET /api/albums/:id/chapters': async ({ params, core }) => {
    const { catalog } = await core.session();
    const album = found(albumOrOthers(await catalog.soFar(), params.id), 'album');
    const files = LazyList.from(inPlayingOrder(album.songs).map(({ id }) => id)).mapSlices(async (ids) => {
      const songs = await catalog.songs(ids);
      return ids
        .map((id, i) => ({ id, chapters: chaptersJsonOf(songs[i]) }))
        .filter(({ chapters }) => chapters.length > 0);
    });
    return { files };
  },

  'GET /api/artists': async (call) => {
    const { query, core } = call;
    core.scans.request(wordsOf(query));
    const { library } = await core.session();
    const { respell, computer, albumArtists, letters } = query;
    const filter = { computer, albumArtists, libraries: await librariesFor(call, query) };
    return library.lazyArtists(wordsOf(query), { ...pageOf(query), ...filter, respell, letters, songCovers: true });
  },

  'GET /api/artists/:id': async (call) => {
    const { library } = await call.core.session();
    return found(await library.artist(call.params.id, await librariesFor(call, call.query)), 'artist');
  },

  'GET /api/artists/:id/songs': async (call) => {
    const { library } = await call.core.session();
    return found(await library.songsOfArtist(call.params.id, await scopedPageOf(call)), 'artist');
  },

  'GET /api/genres': async (call) =>
    (await call.core.session()).library.genresWithCovers(wordsOf(call.query), await scopedPageOf(call)),

  'GET /api/genres/:id': async (call) => {
    const { library } = await call.core.session();
    return found(await library.genre(call.params.id, await scopedPageOf(call)), 'genre');
  },

  'GET /api/genres/:id/songs': async (call) => {
    const { library } = await call.core.session();
    return found(await library.tracksOfGenre(call.params.id, await scopedPageOf(call)), 'genre');
  },

  'GET /api/decades': async (call) => {
    const libraries = await librariesFor(call, { ...call.query, books: 'without' });
    const { library } = await call.core.session();
    const all = { words: '', order: 'year', seed: 0, offset: 0, limit: Infinity } as const;
    const { albums } = await library.findAlbums({ ...all, libraries });
    return { decades: decadesOf(albums) };
  },
};
