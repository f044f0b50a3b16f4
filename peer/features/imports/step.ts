// The input of the import planner, and the steps that it produces.
import type { SongId } from '../../../lib/ids.ts';
import type { Artist } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Change } from '../../replication/transaction.ts';
import type { Entry } from '../../user-data/imports/entries.ts';
import type { ImportedPlays } from '../../user-data/imported-plays.ts';
import type { Part, PastImport } from '../../user-data/imports/past-imports.ts';
import type { PlaylistContents } from '../../user-data/playlists/contents.ts';
import type { People } from '../../user-data/user-data.ts';
import type { Collection } from './collected.ts';
import type { FollowedList } from './follow-step.ts';
import type { RecordedMarks } from './recorded-marks.ts';

export interface PlanOptions {
  readonly header: Omit<PastImport, 'added'>;
  readonly collection: Collection;
  /** The library's song for each key of the collection that has one. */
  readonly matches: ReadonlyMap<string, SongId>;
  readonly people: People;
  /** The person's playlists. */
  readonly contents: PlaylistContents;
  readonly library: Library;
  readonly artistsByKey: (key: string) => readonly Artist[];
  /** The records of the person's earlier imports. */
  readonly parts: readonly Part[];
  readonly recordedMarks: RecordedMarks;
  readonly plays: ImportedPlays;
  /** The playlists of the collection that now follow their files, and so need no copy. */
  readonly followed: readonly FollowedList[];
}

/** Changes to the library, and the entries that record them. */
export interface Step {
  readonly changes: readonly Change[];
  readonly entries: readonly Entry[];
}

export const NO_STEP: Step = { changes: [], entries: [] };

/** Returns 0 the first time that it is given a key, then 1, and so on. */
export function counter(): (key: string) => number {
  const counts = new Map<string, number>();
  return (key) => {
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    return count;
  };
}
