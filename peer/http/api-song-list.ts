// The list of all songs as the HTTP server needs it; peer/library/song-list.ts provides it.
import type { Profile } from '../user-data/profile.ts';
import type { Page } from './api-library.ts';
import type { SongLettersJson, SongListJson } from './song-list-schemas.ts';

export interface SongListQuery {
  /** Words as in a search; '' for all songs. */
  readonly words: string;
  readonly order: 'title' | 'artist' | 'album' | 'added' | 'plays' | 'length';
  readonly descending: boolean;
  readonly only?: 'loved' | 'unplayed' | 'alone' | undefined;
  /** Whose plays, stars and hidden songs count. Default: plays of everybody, and no hidden songs. */
  readonly profile?: Profile | undefined;
  /** Version of an earlier answer to go on with. */
  readonly version?: number | undefined;
}

export interface ApiSongList {
  /** @throws PeerError BAD_USAGE for loved songs of nobody */
  page(query: SongListQuery, page: Page): Promise<SongListJson>;
  letters(query: SongListQuery): Promise<SongLettersJson>;
}
