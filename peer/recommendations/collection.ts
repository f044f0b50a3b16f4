// The part of the library that ranking needs.
import type { SongId } from '../../lib/ids.ts';

export interface Track {
  readonly id: SongId;
  /** Its position in the library's table. */
  readonly row: number;
  readonly year: number;
  readonly titleHash: number;
  readonly artists: readonly { readonly of: TrackArtist }[];
  readonly genres: readonly { readonly of: TrackGenre }[];
}

export interface TrackArtist {
  readonly id: string;
  readonly name: string;
  readonly songs: Iterable<Track> & { readonly size: number };
}

export interface TrackGenre {
  readonly name: string;
  /** The number of tracks. */
  readonly songs: number;
}

export interface Collection {
  readonly size: number;
  readonly songs: Iterable<Track>;
  readonly artists: readonly TrackArtist[];
  readonly genres: readonly TrackGenre[];
  readonly recordings: { idOf(id: SongId): SongId };
  song(id: SongId): Track | undefined;
}
