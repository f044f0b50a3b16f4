// Routes for suggestions: similar songs, radio, mixes and charts.
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { HTTP_BODY_BYTES_MAX } from '../../../lib/limits.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { ApiPeer } from '../api-peer.ts';
import type { SuggestionQuery } from '../api-suggestions.ts';
import type { Checked, Route } from './index.ts';
import { SongParamsSchema } from '../schemas.ts';
import {
  ChartsQuerySchema,
  ChartsSchema,
  MixesSchema,
  MixParamsSchema,
  MixSchema,
  PathQuerySchema,
  ProfileInputSchema,
  RadioBodySchema,
  SimilarQuerySchema,
  SuggestionsSchema,
} from '../suggestion-schemas.ts';

const LIMIT_DEFAULT = 20;
const FAR_DEFAULT = 35;

const queryOf = ({ limit = LIMIT_DEFAULT, profile }: Checked['query']): SuggestionQuery => ({
  limit: limit as number,
  profile: profile === undefined ? undefined : profileNamed(profile as string).profile,
});
const songsIn = (ids: unknown): readonly SongId[] => (ids ?? []) as readonly SongId[];

/** First moment of the present month, by the clock of this machine. */
const monthBegan = (): number => new Date(new Date().getFullYear(), new Date().getMonth()).getTime();

export const suggestionRoutes = ({ suggestions }: Pick<ApiPeer, 'suggestions'>): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/songs/:id/similar',
    summary: 'List songs like this one, each with the reason',
    audience: 'listener',
    params: SongParamsSchema,
    query: SimilarQuerySchema,
    answer: SuggestionsSchema,
    handle: ({ params, query }) => suggestions.similar(params.id as SongId, queryOf(query)),
  },
  {
    method: 'GET',
    path: '/api/songs/:id/path',
    summary: 'List songs that lead from this one to another, step by step',
    audience: 'listener',
    params: SongParamsSchema,
    query: PathQuerySchema,
    answer: SuggestionsSchema,
    handle: ({ params, query }) => suggestions.path(params.id as SongId, query.to as SongId, queryOf(query)),
  },
  {
    method: 'POST',
    path: '/api/radio',
    summary: 'Get the next songs of a radio. Ask again with what it played so far, and it never ends.',
    audience: 'listener',
    body: RadioBodySchema,
    // four lists of songs
    bodyBytesMax: 4 * HTTP_BODY_BYTES_MAX,
    answer: SuggestionsSchema,
    uncounted: true,
    handle: ({ body }) =>
      suggestions.radio({
        ...queryOf(body),
        from: body.from as readonly string[],
        heard: songsIn(body.heard),
        liked: songsIn(body.liked),
        skipped: songsIn(body.skipped),
        far: ((body.far as number | undefined) ?? FAR_DEFAULT) / 100,
      }),
  },
  {
    method: 'GET',
    path: '/api/mixes',
    summary: 'List the mixes that were made for a profile today',
    audience: 'listener',
    query: ProfileInputSchema,
    answer: MixesSchema,
    handle: ({ query }) => suggestions.mixes(profileNamed(query.profile as string).profile),
  },
  {
    method: 'GET',
    path: '/api/mixes/:id',
    summary: 'Get one of these mixes with its songs',
    audience: 'listener',
    params: MixParamsSchema,
    query: ProfileInputSchema,
    answer: MixSchema,
    handle: async ({ params, query }) => {
      const mix = await suggestions.mix(profileNamed(query.profile as string).profile, params.id as string);
      if (mix === undefined) throw new PeerError('NOT_FOUND', 'there is no such mix today');
      return mix;
    },
  },
  {
    method: 'GET',
    path: '/api/charts',
    summary: 'List what this house played most',
    audience: 'listener',
    query: ChartsQuerySchema,
    answer: ChartsSchema,
    handle: ({ query: { from = monthBegan(), to = Date.now(), limit = LIMIT_DEFAULT } }) =>
      suggestions.charts({ from: from as number, to: to as number, limit: limit as number }),
  },
];
