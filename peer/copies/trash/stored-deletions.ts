// Reads deletion records from the database, for what the library doesn't keep: their logical time, and who deleted the
// file.
//
// A record's origin isn't always that computer. Others write records too, to name a replacement or to describe an
// outdated copy. Only the computer that had the file has also withdrawn its description, which leaves a tombstone.
import { groupBy } from '../../../lib/collections/group-by.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { decodeHolding, GONE_SUFFIX, isGoneKey, parseDescriptionKey } from '../../../lib/music/song.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import { readable } from '../../user-data/base/merge.ts';

interface StoredDeletion {
  readonly song: SongId;
  readonly goneAtMs: WallClock;
  readonly lamport: Lamport;
  /** The computers that deleted the file at that time. If none did, all that deleted a file of the song. */
  readonly deleters: readonly PeerId[];
}

export async function readDeletionRecords(
  songs: readonly SongId[],
  { holders }: Library,
  store: Pick<OperationStore, 'held'>,
): Promise<StoredDeletion[]> {
  const registers = songs.flatMap((song) => holders.registersOf(song)).filter(({ key }) => isGoneKey(key));
  const stored = await store.held(registers);
  const descriptions = await store.held(
    registers.map(({ origin, key }) => ({ origin, key: key.slice(0, -GONE_SUFFIX.length) })),
  );

  const records = stored.flatMap((record, i) => {
    const ids = record && parseDescriptionKey(record.key);
    if (!ids || !record.value) return [];
    const goneAtMs = readable(record.value, (value) => decodeHolding(ids, value).goneAtMs);
    if (goneAtMs === undefined) return [];
    const { lamport, origin } = record;
    return { song: ids.song, goneAtMs, lamport, origin, hadFile: descriptions[i]?.value === null };
  });

  const byOwners = groupBy(
    records.filter(({ hadFile }) => hadFile),
    ({ song }) => song,
  );
  return records.map(({ song, goneAtMs, lamport }) => {
    const ofSong = byOwners.get(song) ?? [];
    const atThatTime = ofSong.filter((record) => record.goneAtMs === goneAtMs);
    const deleters = (atThatTime.length > 0 ? atThatTime : ofSong).map(({ origin }) => origin);
    return { song, goneAtMs, lamport, deleters };
  });
}
