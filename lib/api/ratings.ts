// Ratings.
import { count, id, paging, profile, songId, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, type Infer, input, integer, object, orNull } from './schema.ts';
import { missing, song } from './songs.ts';

const RatingsSchema = object({
  total: count,
  ratings: array(object({ songId: id, rating: integer({ minimum: 1, maximum: 5 }), song }, { missing })),
});
type RatingsJson = Infer<typeof RatingsSchema>;
export type RatingJson = RatingsJson['ratings'][number];

const rating = orNull(
  integer<1 | 2 | 3 | 4 | 5>({ minimum: 1, maximum: 5, description: 'Rating from 1 to 5. Null removes it.' }),
);

export const ratingRoutes = {
  'GET /api/ratings': {
    summary: "List a profile's rated songs, highest rated first",
    audience: 'listener',
    scope: 'limit',
    query: input({ profile }, { ...paging, song: { ...songId, description: 'List only the rating of this song' } }),
    response: RatingsSchema,
  },
  'POST /api/ratings': {
    summary: 'Rate a song, or remove its rating',
    audience: 'member',
    scope: 'limit',
    body: input({ profile, song: songId, rating }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
