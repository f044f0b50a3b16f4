// Records of deleted files. When a description is withdrawn because its file or cue track is gone, the description is
// kept under `.../gone`, so that user data can pass to a replacement and playlists can still name the song.
//
// This file writes the owner's record, in the same batch that removes the holding, and removes it when that file or
// track returns. A record's flags say how the file went:
// - `isLeftOut`: the file is still on disk, but a rule of the scanner excludes it, or its music folder is no longer
//   shared. It raises no warning about deleted songs.
// - `isKept`: the file is no longer shared, but still exists, as in a backup (see KEPT).
// - `wasPart`: the file was one of several songs with the same tags and length, such as the parts of an audiobook.
//   Without the flag, the last remaining part would pass for its replacement.
// - `hasGrown`: the file was unfinished, and more audio was appended. The record names the longer song, and doesn't
//   count as a deletion. own-registers.ts writes these records.
//
// Related rules, which other files implement:
// - Moving or retagging a file leaves no record, unless it loses its title tag. A file counts as retagged if its path
//   now has the same audio, or if a new file with that audio is found by a scan that began no more than a minute after
//   the deletion. In the second case, the record exists until the new file has been read.
// - Other peers write a record when they have a copy of a retagged file and can't get the new tags
//   (peer/copies/trash/outdated-copies.ts).
// - Records from all origins move with the user data when a peer changes networks.
import { PeerError } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import {
  decodeHolding,
  encodeHolding,
  type FileDescription,
  GONE_SUFFIX,
  isGoneKey,
  parseDescriptionKey,
  parseHoldingKey,
} from '../../lib/music/song.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { lookUpStats } from '../../storage/gate/look-up.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import { isAlike } from '../../storage/scanner/folders/file-index.ts';
import type { Change } from './transaction.ts';

/** Withdraws a description and keeps a record of it. Withdrawing it with `null` leaves no record. */
export const DELETED = Symbol('deleted');

/** Withdraws a file that has stopped being shared, but still exists. If another file of its song was deleted earlier,
 *  the song would then look deleted. Only then does it leave a record, which cancels those deletions. */
export const KEPT = Symbol('kept');

export type Update = Value | null | typeof DELETED | typeof KEPT;

interface Context {
  readonly store: OperationStore;
  readonly self: PeerId;
  readonly wallMs: number;
  /** The keys of the files that were left out rather than deleted. */
  readonly leftOut: ReadonlySet<string>;
  /** Whether another file in the song's folder has the same tags and length, yet is listed as a different song. */
  readonly isPart: (song: SongId) => Promise<boolean>;
}

/** The record for a description that is deleted at `wallMs`. */
export function recordOf(
  key: string,
  value: Value,
  wallMs: number,
  { isLeftOut = false, isKept = false, wasPart = false } = {},
): Value | undefined {
  const file = descriptionIn(key, value);
  return file && encodeHolding({ ...file, goneAtMs: Math.round(wallMs), isLeftOut, isKept, wasPart });
}

function descriptionIn(key: string, value: Value): FileDescription | undefined {
  const ids = parseDescriptionKey(key);
  try {
    return ids && decodeHolding(ids, value);
  } catch (error) {
    // A description that cannot be decoded must still be withdrawn.
    if (error instanceof PeerError) return undefined;
    throw error;
  }
}

/** Whether a file that the scanner has dropped was left out rather than deleted. The scanner says so itself, unless a
 *  crash comes between storing the change and announcing it. */
export async function isStillOnDisk(key: string, value: Value, files: Pick<FileStore, 'formerOf'>): Promise<boolean> {
  const payload = parseHoldingKey(key) && descriptionIn(key, value)?.payload;
  const former = payload && (await files.formerOf(payload));
  const stats = former && (await lookUpStats(former.path, { group: 'former files' }));
  return stats !== undefined && isAlike(former, { sizeBytes: stats.size, mtimeMs: stats.mtimeMs });
}

/** The record for a kept file. It takes the time of its song's latest deletion, because clocks may differ. */
async function cancellationOf(key: string, description: Value, store: OperationStore): Promise<Value | undefined> {
  const kept = parseHoldingKey(key);
  if (!kept) return undefined;
  const times: number[] = [];
  for await (const operations of store.registers(`holding/${kept.song}/`)) {
    for (const operation of operations) {
      const file = operation.value && descriptionIn(operation.key, operation.value);
      if (file?.goneAtMs === undefined) continue;
      // The record of a cue track (an excerpt) or of a file that grew doesn't say that a file was deleted.
      if (!file.excerpt && !file.hasGrown) times.push(file.goneAtMs);
    }
  }
  return times.length > 0 ? recordOf(key, description, Math.max(...times), { isKept: true }) : undefined;
}

/** Turns updates into one batch of changes that also writes and removes the records they affect. */
export async function withDeletionRecords(
  updates: ReadonlyMap<string, Update>,
  { store, self, wallMs, leftOut, isPart }: Context,
): Promise<Change[]> {
  const changes: Change[] = [...updates].map(([key, update]) => ({
    key,
    value: typeof update === 'symbol' ? null : update,
  }));
  const described = [...updates].filter(([key]) => parseDescriptionKey(key) !== undefined && !isGoneKey(key));
  // A record needs the last description. Any other update needs to know whether there is a record to remove.
  const held = await store.held(
    described.map(([key, update]) => ({ origin: self, key: typeof update === 'symbol' ? key : key + GONE_SUFFIX })),
  );
  for (const [i, [key, update]] of described.entries()) {
    const before = held[i]?.value;
    if (!before || updates.has(key + GONE_SUFFIX)) continue;
    let value: Value | null | undefined = null;
    if (update === DELETED) {
      const wasPart = await isPart(parseDescriptionKey(key)?.song as SongId);
      value = recordOf(key, before, wallMs, { isLeftOut: leftOut.has(key), wasPart });
    }
    if (update === KEPT) value = await cancellationOf(key, before, store);
    if (value !== undefined) changes.push({ key: key + GONE_SUFFIX, value });
  }
  return changes;
}
