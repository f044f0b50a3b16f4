// The sorted list of all songs.
import { HTTP_PAGE_SONGS_MAX, PLAYLIST_ITEMS_MAX, PROFILE_CHARACTERS_MAX, QUERY_CHARACTERS_MAX } from '../limits.ts';
import { count, libraryId, originalsOn, songId, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, extend, flag, type Infer, input, integer, object, string } from './schema.ts';
import { SongSchema } from './songs.ts';

const version = {
  ...count,
  description:
    'Version of this snapshot of the list. Pass it as `version` to keep paging consistently while songs are added and removed.',
};

const ListedSongSchema = extend(SongSchema, {
  plays: {
    ...count,
    description: "The profile's play count for the song, or everyone's if no profile is given",
  },
});

const SongListSchema = object({
  total: { ...count, description: 'Number of songs in the whole list' },
  durationMs: { ...count, description: 'Total duration of the whole list' },
  version,
  songs: array(ListedSongSchema, {
    description: 'Songs starting at `offset`. With `version`, songs removed since that snapshot are omitted.',
  }),
});
export type SongListJson = Infer<typeof SongListSchema>;

const SongLettersSchema = object({
  version,
  letters: array(
    object({
      letter: {
        ...text,
        description:
          'A to Z, # for digits and symbols, or one label for all letters of another script, such as αω, ая or あ',
      },
      offset: { ...count, description: 'Offset of the first song under this letter' },
    }),
    { description: 'Letters in list order, omitting those with no songs' },
  ),
});
export type SongLettersJson = Infer<typeof SongLettersSchema>;

const list = {
  q: string({ maxLength: QUERY_CHARACTERS_MAX, description: 'Words that songs must match, as in /api/search' }),
  descending: { ...flag, description: 'Whether to reverse the order. Default: false.' },
  only: {
    ...choice(['loved', 'unplayed', 'alone']),
    description:
      "loved: the profile's liked songs. unplayed: songs the profile has never played, or that nobody has played if no profile is given. alone: songs that only one online computer has. Default: all songs.",
  },
  computer: originalsOn,
  library: libraryId,
  profile: string({
    minLength: 1,
    maxLength: 4 * PROFILE_CHARACTERS_MAX,
    description: 'Profile name. Songs hidden by this profile are excluded.',
  }),
  version: {
    ...count,
    description:
      'Version from an earlier response, to continue with the same snapshot. The latest is used by default, and once the snapshot expires after a few minutes.',
  },
};

const order = { ...choice(['title', 'artist', 'album', 'added', 'plays', 'length']), description: 'Default: title' };

const forShuffle = {
  ...flag,
  description:
    "Whether to list only the libraries that the profile's shuffle plays. Named ones usually stay out of it.",
};

export const songListRoutes = {
  'GET /api/songs': {
    summary: 'List all songs, sorted and paginated',
    audience: 'listener',
    scope: 'chosen',
    query: input(
      {},
      {
        ...list,
        order,
        limit: integer({ minimum: 1, maximum: HTTP_PAGE_SONGS_MAX, description: 'Default: 50' }),
        offset: { ...count, description: 'Default: 0' },
      },
    ),
    response: SongListSchema,
  },
  'GET /api/songs/ids': {
    summary: 'List the IDs of up to 10,000 songs of a song list, for example to queue them',
    audience: 'listener',
    scope: 'chosen',
    query: input({}, { ...list, order, forShuffle, offset: { ...count, description: 'Default: 0' } }),
    response: object({ total: count, songs: array(songId, { maxItems: PLAYLIST_ITEMS_MAX }) }),
  },
  'GET /api/songs/letters': {
    summary: 'Get the offset of each initial letter in a song list',
    audience: 'listener',
    scope: 'chosen',
    query: input({}, { ...list, order: { ...choice(['title', 'artist', 'album']), description: 'Default: title' } }),
    response: SongLettersSchema,
  },
} as const satisfies Routes;
