// Routes for search across songs, albums, artists, genres and playlists.
import { setImmediate } from 'node:timers/promises';
import type { Output } from '../../../lib/api/request.ts';
import type { searchRoutes } from '../../../lib/api/search.ts';
import { keyOf } from '../../../lib/music/fold.ts';
import { groupedBySeries } from '../../../lib/music/series-order.ts';
import { areNamesReady, searchNames } from '../../library/folders/search-results.ts';
import { type ScopedCaller, viewerOf } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { playlistsNamed } from './playlists.ts';

const SEARCH_LIMIT_DEFAULT = 50;

/** Albums, artists, genres and playlists to show above the songs of a search: as many as fit there. */
const GROUP = { limit: 6, offset: 0 };
/** More books than a series has. */
const SERIES_BOOKS_MAX = 100;

type Groups = Pick<Output<'GET /api/search'>, 'albums' | 'artists' | 'genres' | 'playlists'>;

async function groupsOf(call: ScopedCaller, words: string): Promise<Groups> {
  // Other requests get a turn first, because the search for songs has just run, and takes long for a single letter.
  await setImmediate();
  const { library } = call.scope;
  const viewer = await viewerOf(call);
  const years = /^[12]\d{3}$/.test(words) ? { from: Number(words), to: Number(words) } : undefined;
  const byName = { words, respell: true, order: 'name', seed: 0, ...GROUP } as const;
  const [named, ofYear, { artists }, { genres }, playlists] = await Promise.all([
    library.albums(byName),
    years && library.albums({ words: '', years, order: 'newest', seed: 0, ...GROUP }),
    library.artists(words, { respell: true, songCovers: true, ...GROUP }),
    library.genres(words, GROUP),
    playlistsNamed({ core: call.core, scope: call.scope, viewer }, words, GROUP.limit),
  ]);

  // The first books of a series may come last by name. A book with exactly this name stays in the results.
  const hasSeries = named.albums.some(({ series }) => series);
  const mayCutSeries = hasSeries && named.albums.length === GROUP.limit;
  const matches = mayCutSeries ? await library.albums({ ...byName, limit: SERIES_BOOKS_MAX }) : named;
  const exact = named.albums.filter(({ name }) => keyOf(name) === keyOf(words));
  const ordered = hasSeries ? [...exact, ...groupedBySeries(matches.albums).flat()] : named.albums;

  // An album called "1989" comes before the albums released in 1989.
  const albums = new Map([...ordered, ...(ofYear?.albums ?? [])].map((album) => [album.id, album]));
  return { albums: [...albums.values()].slice(0, GROUP.limit), artists, genres, playlists };
}

export const searchHandlers: Handlers<typeof searchRoutes> = {
  'GET /api/search': async (call) => {
    const { core, scope } = call;
    const { q = '', limit = SEARCH_LIMIT_DEFAULT, offset = 0, groups = false, names = 'always' } = call.query;
    const words = q.trim();
    core.scans.request(words);

    const songs = await scope.songs.searchLazily(words, { limit, offset });
    const grouped: Groups = groups ? await groupsOf(call, words) : {};
    const byTags = { ...songs, ...grouped };
    if (names === 'never' || offset > 0 || words === '') return byTags;

    const session = await core.session();
    const hasResults = songs.total !== 0 || Object.values(grouped).some((group) => group.length > 0);
    if (names === 'ifReady' && hasResults && !areNamesReady(session.folderTree))
      return { ...byTags, areNamesPending: true };

    return { ...songs, ...(await searchNames(session, { words, limit, libraries: scope.limit })), ...grouped };
  },
};
