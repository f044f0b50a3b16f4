// Suggestions as the HTTP server needs them; peer/recommendations/suggestions.ts provides them.
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Profile } from '../user-data/profile.ts';
import type { ChartsJson, MixesJson, MixJson, SuggestionJson } from './suggestion-schemas.ts';

export interface SuggestionQuery {
  readonly limit: number;
  /** Person whose hidden songs and artists are left out. */
  readonly profile?: Profile | undefined;
}

export interface SimilarQuery extends SuggestionQuery {
  /** Whether sound alone decides, and not tags or what people hear together. */
  readonly bySound?: boolean;
}

export interface RadioQuery extends SuggestionQuery {
  /** Ids of songs, albums, artists and genres, and of playlists after `pl-`. */
  readonly from: readonly string[];
  /** Songs that the radio had already, the latest last. */
  readonly heard: readonly SongId[];
  readonly liked: readonly SongId[];
  readonly skipped: readonly SongId[];
  /** 0 stays close to the beginning, 1 goes far away. */
  readonly far: number;
}

export interface ApiSuggestions {
  /** Songs like one song, the best first. Throws NOT_FOUND. */
  similar(song: SongId, query: SimilarQuery): Promise<readonly SuggestionJson[]>;
  /** Songs that lead from one song to another, both ends included. Throws NOT_FOUND. */
  path(from: SongId, to: SongId, query: SuggestionQuery): Promise<readonly SuggestionJson[]>;
  /** Next songs of a radio. Throws NOT_FOUND if nobody has anything that it begins with. */
  radio(query: RadioQuery): Promise<readonly SuggestionJson[]>;
  /** Mixes that were made for a person today. */
  mixes(profile: Profile): Promise<MixesJson>;
  /** Undefined if there is no such mix today. */
  mix(profile: Profile, id: string): Promise<MixJson | undefined>;
  /** Charts of what this house played most in some time. */
  charts(query: { readonly from: WallClock; readonly to: WallClock; readonly limit: number }): Promise<ChartsJson>;
}
