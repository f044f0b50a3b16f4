// Routes for albums, artists and genres.
import type { LibraryJson, libraryRoutes } from '../../../lib/api/library.ts';
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import type { BooksPage, Page } from '../../library/browse.ts';
import { songWithin } from '../../library/scope.ts';
import { albumArchive, sendArchive } from '../archive.ts';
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
import { listLibraries, tracksOn, within } from '../../library/libraries.ts';
import { selectAlbums } from '../../library/selections.ts';
import { yearWithin } from '../../library/partial-albums.ts';
import { type Caller, readableProfile } from '../auth/viewers.ts';
import type { RequestScope } from '../auth/request-scope.ts';

const LIMIT_DEFAULT = 50;
const SEEDS = 2 ** 31;

export const pageOf = ({ limit = LIMIT_DEFAULT, offset = 0 }: Partial<Page>): Page => ({ limit, offset });
const wordsOf = ({ q = '' }: { readonly q?: string }): string => q.trim();

const booksPageOf = (query: Partial<BooksPage>): BooksPage => ({ ...pageOf(query), books: query.books });

interface Ranked {
  readonly song: SongJson;
  readonly times: number;
}

/** An artist's songs, most played first. Lists each recording once, without the listener's hidden songs. */
export async function rankedSongs(
  { core, scope }: { readonly core: Core; readonly scope: RequestScope },
  artist: string,
  listener: Profile | undefined,
): Promise<Ranked[]> {
  const { catalog } = await core.session();
  const page = await scope.library.songsOfArtist(artist, { offset: 0, limit: Infinity });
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
  'GET /api/libraries': async ({ core, scope }) => {
    const library = await (await core.session()).catalog.soFar();
    const hasBooks = ({ id, kind }: LibraryJson): boolean =>
      kind === 'named' && selectAlbums(library, 'name', { libraries: { ids: [id], books: 'only' } }).length > 0;
    const all = listLibraries(library, scope.limit);
    return { libraries: all.map((one) => (hasBooks(one) ? { ...one, hasBooks: true } : one)) };
  },

  'GET /api/albums': async (call) => {
    const { query, core, scope } = call;
    const progress = query.progressOf === undefined ? undefined : await readProgress(call, query.progressOf);

    core.scans.request(wordsOf(query));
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
    const filter = { artist, genre, computer, years };
    return scope.library.lazyAlbums({
      words: wordsOf(query),
      respell,
      order,
      seed,
      progress,
      letters,
      ...filter,
      ...booksPageOf(query),
    });
  },

  'GET /api/albums/:id': async ({ params, core, scope }) => {
    const page = found(await scope.library.album(params.id), 'album');
    const library = await (await core.session()).catalog.soFar();
    const isAllowed = within(library, scope.limit).album;

    const album = library.album(params.id);
    const versions = album ? library.otherVersionsOf(album).filter(isAllowed) : [];
    const otherVersions = versions.map((version) => toAlbumJson(version, library, scope.limit));
    const splitInto = library
      .albumsUnder(params.id)
      .filter(isAllowed)
      .map(({ id }) => id);
    return { ...page, ...(otherVersions.length > 0 && { otherVersions }), ...(splitInto.length > 1 && { splitInto }) };
  },

  'POST /api/albums/find': async ({ body, core, scope }) => {
    // A phone deletes the songs that the answer lacks, unless they are outside the limit, so this waits for them all.
    const library = await (await core.session()).catalog.library();
    const albums = albumsOfDownload(library, body.id, body.songs as SongId[]);
    const named = library.withCurrentId(body.id);
    const isIdTaken = named !== undefined && !albums.some(({ id }) => id === named.id);

    const pages = albums
      .flatMap((album) => scope.library.pageOfAlbum(library, album) ?? [])
      .map(async ({ album, tracks }) => ({ album, tracks: await tracks.toArray() }));
    return { found: await Promise.all(pages), isIdTaken };
  },

  'POST /api/songs/outside-limit': async ({ body, core, scope: { limit } }) => {
    if (!limit) return [];

    const library = await (await core.session()).catalog.library();
    const { recordings } = library;
    return body.songs.filter((id) => {
      // A phone may have a song in a former encoding, or a book as cue tracks.
      const track = recordings.playlistTrackOf(recordings.chapterOf(id)?.file ?? id);
      return songWithin(library, limit, track) !== track;
    });
  },

  'GET /api/albums/:id/zip': async (call) => sendArchive(call, await albumArchive(call, call.params.id)),

  'GET /api/albums/:id/chapters': async ({ params, core, scope }) => {
    const { catalog } = await core.session();
    const library = await catalog.soFar();
    const album = albumOrOthers(library, params.id);
    const tracks = found(album && inPlayingOrder(tracksOn(library, scope.limit, album)), 'album');
    const files = LazyList.from(tracks.map(({ id }) => id)).mapSlices(async (ids) => {
      const songs = await catalog.songs(ids);
      return ids
        .map((id, i) => ({ id, chapters: chaptersJsonOf(songs[i]) }))
        .filter(({ chapters }) => chapters.length > 0);
    });
    return { files };
  },

  'GET /api/artists': ({ query, core, scope }) => {
    core.scans.request(wordsOf(query));
    const { respell, computer, albumArtists, letters } = query;
    const filter = { computer, albumArtists, respell, letters, songCovers: true };
    return scope.library.lazyArtists(wordsOf(query), { ...booksPageOf(query), ...filter });
  },

  'GET /api/artists/:id': async ({ params, scope }) => found(await scope.library.artist(params.id), 'artist'),

  'GET /api/artists/:id/songs': async ({ params, query, scope }) =>
    found(await scope.library.songsOfArtist(params.id, booksPageOf(query)), 'artist'),

  'GET /api/genres': ({ query, scope }) => scope.library.genresWithCovers(wordsOf(query), booksPageOf(query)),

  'GET /api/genres/:id': async ({ params, query, scope }) =>
    found(await scope.library.genre(params.id, booksPageOf(query)), 'genre'),

  'GET /api/genres/:id/songs': async ({ params, query, scope }) =>
    found(await scope.library.tracksOfGenre(params.id, booksPageOf(query), query), 'genre'),

  'GET /api/decades': async ({ core, scope }) => {
    const all = { words: '', order: 'year', seed: 0, offset: 0, limit: Infinity } as const;
    const { albums } = await scope.library.findAlbums({ ...all, books: 'without' });
    const library = await (await core.session()).catalog.soFar();
    const dated = albums.map((album) => ({ year: yearWithin(library, scope.listed, album), cover: album.cover }));
    return { decades: decadesOf(dated) };
  },
};
