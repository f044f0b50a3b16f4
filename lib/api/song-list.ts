// The sorted list of all songs.
import { HTTP_PAGE_SONGS_MAX, PROFILE_CHARACTERS_MAX, QUERY_CHARACTERS_MAX } from '../limits.ts';
import { count, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, extend, flag, type Infer, input, integer, object, string } from './schema.ts';
import { SongSchema } from './songs.ts';

const version = {
  ...count,
  description: 'Number of this state of the list. Requests with `version` go on with it while songs come and go.',
};

const ListedSongSchema = extend(SongSchema, {
  plays: {
    ...count,
    description: 'How often the profile played the song; without a profile, how often everybody did',
  },
});

const SongListSchema = object({
  total: { ...count, description: 'Number of songs in the whole list' },
  durationMs: { ...count, description: 'Length of the whole list' },
  version,
  songs: array(ListedSongSchema, {
    description: 'Songs from `offset` on. With `version`, songs that are gone since then are left out.',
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
          'A to Z, # for digits and signs, or one sign for all letters of another script, such as αω, ая or あ',
      },
      offset: { ...count, description: 'Offset of the first song under this letter' },
    }),
    { description: 'Letters in the order of the list, without those that no song has' },
  ),
});
export type SongLettersJson = Infer<typeof SongLettersSchema>;

const list = {
  q: string({ maxLength: QUERY_CHARACTERS_MAX, description: 'Words that songs have to match, as in /api/search' }),
  descending: { ...flag, description: 'Whether to turn the order around. Default: false.' },
  only: {
    ...choice(['loved', 'unplayed', 'alone']),
    description:
      'loved: songs with a star of the profile. unplayed: songs that the profile never played; without a profile, that nobody played. alone: songs that only one online machine holds. Default: all songs.',
  },
  profile: string({
    minLength: 1,
    maxLength: 4 * PROFILE_CHARACTERS_MAX,
    description: 'Name of the profile. The list leaves out songs that this profile has hidden.',
  }),
  version: {
    ...count,
    description: 'Version of an earlier answer to go on with. Default, and after some minutes: the latest.',
  },
};

export const songListRoutes = {
  'GET /api/songs': {
    summary: 'List all songs in an order, page by page',
    audience: 'listener',
    query: input(
      {},
      {
        ...list,
        order: { ...choice(['title', 'artist', 'album', 'added', 'plays', 'length']), description: 'Default: title' },
        limit: integer({ minimum: 1, maximum: HTTP_PAGE_SONGS_MAX, description: 'Default: 50' }),
        offset: { ...count, description: 'Default: 0' },
      },
    ),
    response: SongListSchema,
  },
  'GET /api/songs/letters': {
    summary: 'Show where each first letter begins in a list of songs',
    audience: 'listener',
    query: input({}, { ...list, order: { ...choice(['title', 'artist', 'album']), description: 'Default: title' } }),
    response: SongLettersSchema,
  },
} as const satisfies Routes;
