// Routes for ratings.
import type { ratingRoutes } from '../../../lib/api/ratings.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { Handlers } from '../route.ts';
import { pageOf, withSongs, written } from './shared.ts';

export const ratingHandlers: Handlers<typeof ratingRoutes> = {
  'GET /api/ratings': async ({ query, core }) => {
    const all = await core.people(({ ratings }) => ratings.of(profileNamed(query.profile).profile));
    const page = pageOf(all, query).map(({ song: songId, rating }) => ({ songId, rating }));
    return { total: all.length, ratings: await withSongs(core, page) };
  },

  'POST /api/ratings': ({ body, core }) => {
    const rated = { what: 'song', id: body.song } as const;
    return written(core.people(({ ratings }) => ratings.rate(profileNamed(body.profile), rated, body.rating)));
  },
};
