// Routes for the list of all songs.
import type { songListRoutes } from '../../../lib/api/song-list.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { librariesCovered } from '../../library/libraries.ts';
import type { SongListQuery } from '../../library/song-list.ts';
import { readableProfile, type ScopedCaller, viewerOf } from '../auth/viewers.ts';
import type { Handlers, InputOf } from '../route.ts';

const LIMIT_DEFAULT = 50;

async function queryOf(caller: ScopedCaller, query: InputOf<'GET /api/songs', 'query'>): Promise<SongListQuery> {
  const { q = '', order = 'title', descending = false, profile, only, version } = query;
  const viewer = await viewerOf(caller);
  // A list without a profile counts everyone's plays, which guests may not see.
  const fallback = viewer.isGuest ? viewer.profile : undefined;
  return {
    words: q.trim(),
    order,
    descending,
    only,
    computer: query.computer,
    libraries: caller.scope.listed,
    profile: profile === undefined ? fallback : await readableProfile(caller, profile),
    version,
  };
}

export const songListHandlers: Handlers<typeof songListRoutes> = {
  'GET /api/songs': async (call) => {
    const { query, core } = call;
    core.scans.request(query.q?.trim() ?? '');
    const { songList } = await core.session();
    const { limit = LIMIT_DEFAULT, offset = 0 } = query;
    return songList.page(await queryOf(call, query), { limit, offset });
  },

  'GET /api/songs/ids': async (call) => {
    const { forShuffle, offset = 0 } = call.query;
    const { catalog, songList } = await call.core.session();
    const query = await queryOf(call, call.query);
    const pickFrom = await catalog.soFar();
    const libraries =
      forShuffle && query.libraries === undefined
        ? await call.core.people((people) => librariesCovered(people, query.profile, { pickFrom }))
        : query.libraries;
    return songList.ids({ ...query, libraries }, { limit: PLAYLIST_ITEMS_MAX, offset });
  },

  'GET /api/songs/letters': async (call) =>
    (await call.core.session()).songList.letters(await queryOf(call, call.query)),
};
