// Routes for ratings.
import type { XStatic } from 'typebox/schema';
import { profileNamed } from '../../user-data/profile.ts';
import type { Rating } from '../../user-data/rating.ts';
import type { Route } from './index.ts';
import { count, id, pageOf, type PeoplePeer, profile, ProfilePageQuerySchema, song, withSongs, written, WrittenSchema } from './fields.ts';

export const RatingsSchema = {
  type: 'object',
  required: ['total', 'ratings'],
  properties: {
    total: count,
    ratings: {
      type: 'array',
      items: { type: 'object', required: ['songId', 'rating', 'song'], properties: { songId: id, rating: { type: 'integer', minimum: 1, maximum: 5 }, song } },
    },
  },
} as const;
export type RatingsJson = XStatic<typeof RatingsSchema>;
export type RatingJson = RatingsJson['ratings'][number];

const RateBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'song', 'rating'],
  properties: { profile, song: id, rating: { type: ['integer', 'null'], minimum: 1, maximum: 5, description: 'Rating from 1 to 5. Null removes it.' } },
} as const;

export const ratingRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/ratings',
    summary: 'List the rated songs of a profile. The best come first.',
    audience: 'listener',
    query: ProfilePageQuerySchema,
    answer: RatingsSchema,
    handle: async ({ query }): Promise<RatingsJson> => {
      const all = await peer.people(({ ratings }) => ratings.of(profileNamed(query.profile as string).profile));
      const page = pageOf(all, query).map(({ song: songId, rating }) => ({ songId, rating }));
      return { total: all.length, ratings: await withSongs(peer, page) };
    },
  },
  {
    method: 'POST',
    path: '/api/ratings',
    summary: 'Rate a song, or remove its rating',
    audience: 'member',
    body: RateBodySchema,
    answer: WrittenSchema,
    handle: ({ body }) => {
      const rated = { what: 'song', id: body.song as string } as const;
      return written(peer.people(({ ratings }) => ratings.rate(profileNamed(body.profile as string), rated, body.rating as Rating | null)));
    },
  },
];
