// Routes for ratings.
import type { ratingRoutes } from '../../../lib/api/ratings.ts';
import { readableProfile } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { pageOf, songData, withSongsOrTags, written } from '../shared.ts';

export const ratingHandlers: Handlers<typeof ratingRoutes> = {
  'GET /api/ratings': async (call) => {
    const { query, core } = call;
    const who = await readableProfile(call, query.profile);
    const all = await songData(core, ({ ratings }) => {
      if (query.song === undefined) return ratings.of(who);
      const rating = ratings.ratingOf(who, query.song);
      return rating === undefined ? [] : [{ song: query.song, rating }];
    });
    const page = pageOf(all, query).map(({ song: songId, rating }) => ({ songId, rating }));
    return { total: all.length, ratings: await withSongsOrTags(call, page) };
  },

  'POST /api/ratings': ({ body, who, core }) => {
    const rated = { what: 'song', id: body.song } as const;
    return written(core.people(({ ratings }) => ratings.rate(who, rated, body.rating)));
  },
};
