// Finds a playlist again after a move or a restore has given it another id, by its owner, name and time of creation.
import type { PlaylistId } from '../../../lib/ids.ts';
import { restoredId } from './deleted.ts';
import type { PlaylistRecord } from './playlist-records.ts';

type Traits = Pick<PlaylistRecord, 'profile' | 'name' | 'createdAt'>;

/** @returns the id that the playlist had before any deletion; undefined unless exactly one playlist matches */
export type TwinFinder = (playlist: Traits) => PlaylistId | undefined;

const keyOf = ({ profile, name, createdAt }: Traits): string => JSON.stringify([profile, name, createdAt]);

/** @param records of existing and deleted playlists */
export function twinFinder(records: ReadonlyMap<PlaylistId, Traits>): TwinFinder {
  const restored = new Set([...records.keys()].map(restoredId));
  const ids = new Map<string, PlaylistId | undefined>();
  for (const [id, record] of records)
    if (!restored.has(id)) ids.set(keyOf(record), ids.has(keyOf(record)) ? undefined : id);
  return (playlist) => ids.get(keyOf(playlist));
}
