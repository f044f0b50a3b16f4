// Routes for the list of all songs.
import { profileNamed } from '../../user-data/profile.ts';
import type { ApiSongList, SongListQuery } from '../api-song-list.ts';
import type { Checked, Route } from './index.ts';
import { SongLettersQuerySchema, SongLettersSchema, SongListQuerySchema, SongListSchema } from '../song-list-schemas.ts';

const LIMIT_DEFAULT = 50;

function queryOf({ query }: Checked): SongListQuery {
  const { q = '', order = 'title', descending = false, profile, only, version } = query;
  return {
    words: (q as string).trim(),
    order: order as SongListQuery['order'],
    descending: descending as boolean,
    only: only as SongListQuery['only'],
    profile: profile === undefined ? undefined : profileNamed(profile as string).profile,
    version: version as number | undefined,
  };
}

export const songListRoutesOf = (songList: ApiSongList): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/songs',
    summary: 'List all songs in an order, page by page',
    audience: 'listener',
    query: SongListQuerySchema,
    answer: SongListSchema,
    handle: (checked) => {
      const { limit = LIMIT_DEFAULT, offset = 0 } = checked.query;
      return songList.page(queryOf(checked), { limit: limit as number, offset: offset as number });
    },
  },
  {
    method: 'GET',
    path: '/api/songs/letters',
    summary: 'Show where each first letter begins in a list of songs',
    audience: 'listener',
    query: SongLettersQuerySchema,
    answer: SongLettersSchema,
    handle: (checked) => songList.letters(queryOf(checked)),
  },
];
