// Routes for suggestions: similar songs, radio, mixes and charts.
import type { recommendationRoutes } from '../../../lib/api/recommendations.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { SuggestionQuery } from '../../recommendations/suggestions.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { Handlers, InputOf } from '../route.ts';

const LIMIT_DEFAULT = 20;
const FAR_DEFAULT = 35;

const queryOf = ({
  limit = LIMIT_DEFAULT,
  profile,
}: InputOf<'GET /api/songs/:id/similar', 'query'>): SuggestionQuery => ({
  limit,
  profile: profile === undefined ? undefined : profileNamed(profile).profile,
});

/** First moment of the present month, by the clock of this machine. */
const monthBegan = (): number => new Date(new Date().getFullYear(), new Date().getMonth()).getTime();

export const recommendationHandlers: Handlers<typeof recommendationRoutes> = {
  'GET /api/songs/:id/similar': async ({ params, query, core }) =>
    (await core.session()).suggestions.similar(params.id, queryOf(query)),

  'GET /api/songs/:id/path': async ({ params, query, core }) =>
    (await core.session()).suggestions.path(params.id, query.to, queryOf(query)),

  'POST /api/radio': async ({ body, core }) =>
    (await core.session()).suggestions.radio({
      ...queryOf(body),
      from: body.from,
      heard: body.heard ?? [],
      liked: body.liked ?? [],
      skipped: body.skipped ?? [],
      far: (body.far ?? FAR_DEFAULT) / 100,
    }),

  'GET /api/mixes': async ({ query, core }) =>
    (await core.session()).suggestions.mixes(profileNamed(query.profile).profile),

  'GET /api/mixes/:id': async ({ params, query, core }) => {
    const { suggestions } = await core.session();
    const mix = await suggestions.mix(profileNamed(query.profile).profile, params.id);
    if (mix === undefined) throw new PeerError('NOT_FOUND', 'there is no such mix today');
    return mix;
  },

  'GET /api/charts': async ({ query: { from = monthBegan(), to = Date.now(), limit = LIMIT_DEFAULT }, core }) =>
    (await core.session()).suggestions.charts({ from, to, limit }),
};
