// Works out the `holding` registers that should announce the files in the file store to other computers. Nearly all of
// them are announced already, so a description is only decoded if it differs from its register, or if its file has
// several paths.
import { TIMES_STORED_MAX } from '../../lib/limits.ts';
import {
  decodeHolding,
  descriptionKey,
  encodeHolding,
  type FileDescription,
  holdingKey,
  parseHoldingKey,
} from '../../lib/music/song.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import { ifReadable } from '../../storage/stores/file-rows.ts';
import type { FileStore, StoredHolding } from '../../storage/file-store.ts';
import { compareCompleteness } from '../../storage/library/completeness.ts';
import type { KnownFile } from '../../storage/scanner/known-file.ts';

/** If there are two copies of a file, the one with the better cue sheet supplies the tracks. */
export function fullerTracks(a: readonly FileDescription[], b: readonly FileDescription[]): readonly FileDescription[] {
  if (!a[0] || !b[0]) return a[0] ? a : b;
  return (compareCompleteness(a[0], b[0]) || b.length - a.length) <= 0 ? a : b;
}

/** Adds to a description how often this computer stores its file. Hard and symbolic links share the inode of their
 *  file, and take no space of their own. Some shares report 0 for every file.
 *  @param copies every path that has the file's bytes */
export function withTimesStored(description: FileDescription, copies: readonly KnownFile[]): FileDescription {
  const timesStored = Math.min(TIMES_STORED_MAX, new Set(copies.map(({ inode, path }) => inode || path)).size);
  return timesStored > 1 ? { ...description, timesStored } : description;
}

function isFuller(holding: StoredHolding, other: Value): boolean {
  const [a, b] = [holding.value, other].map((value) => ifReadable(() => decodeHolding(holding, value)));
  return !b || (a !== undefined && compareCompleteness(a, b) < 0);
}

/** The stored descriptions of the files on this disk and of their cue tracks, by register. */
export async function storedDescriptions(files: FileStore): Promise<Map<string, Value>> {
  const values = new Map<string, Value>();
  const tracks = new Map<string, readonly FileDescription[]>();
  const withSeveralPaths = new Map<string, StoredHolding>();
  for await (const holdings of files.holdings()) {
    for (const holding of holdings) {
      const key = holdingKey(holding.song, holding.file);
      const other = values.get(key);
      if (!other || isFuller(holding, other)) values.set(key, holding.value);
      if (other) withSeveralPaths.set(key, holding);
      if (holding.cue) tracks.set(key, fullerTracks(tracks.get(key) ?? [], holding.cue.tracks));
    }
  }

  for (const [key, ids] of withSeveralPaths) {
    const fullest = ifReadable(() => decodeHolding(ids, values.get(key) as Value));
    if (fullest) values.set(key, encodeHolding(withTimesStored(fullest, await files.copiesOf(ids.file))));
  }

  for (const track of [...tracks.values()].flat()) values.set(descriptionKey(track), encodeHolding(track));
  return values;
}

/** Checks a stored value, and encodes it as this release does. @returns null if it is missing or undecodable */
export function toAnnounce(key: string, stored: Value | undefined): Value | null {
  const ids = parseHoldingKey(key);
  return (stored && ids ? ifReadable(() => encodeHolding(decodeHolding(ids, stored))) : stored) ?? null;
}
