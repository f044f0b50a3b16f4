// Routes for the list of all songs.
import type { songListRoutes } from '../../../lib/api/song-list.ts';
import type { SongListQuery } from '../../library/song-list.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { Handlers, InputOf } from '../route.ts';

const LIMIT_DEFAULT = 50;

function queryOf(query: InputOf<'GET /api/songs', 'query'>): SongListQuery {
  const { q = '', order = 'title', descending = false, profile, only, version } = query;
  return {
    words: q.trim(),
    order,
    descending,
    only,
    profile: profile === undefined ? undefined : profileNamed(profile).profile,
    version,
  };
}

export const songListHandlers: Handlers<typeof songListRoutes> = {
  'GET /api/songs': async ({ query, core }) => {
    const { songList } = await core.session();
    const { limit = LIMIT_DEFAULT, offset = 0 } = query;
    return songList.page(queryOf(query), { limit, offset });
  },

  'GET /api/songs/letters': async ({ query, core }) => (await core.session()).songList.letters(queryOf(query)),
};
