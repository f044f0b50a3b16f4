// Works out the `holding` registers that should announce the files in the file store to other computers. Nearly all of
// them are announced already, so a description is only decoded if it differs from its register, or if its file has
// several paths.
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

/** If there are two copies of a file, the one with the better cue sheet supplies the tracks. */
export function fullerTracks(a: readonly FileDescription[], b: readonly FileDescription[]): readonly FileDescription[] {
  if (!a[0] || !b[0]) return a[0] ? a : b;
  return (compareCompleteness(a[0], b[0]) || b.length - a.length) <= 0 ? a : b;
}

function isFuller(holding: StoredHolding, other: Value): boolean {
  const [a, b] = [holding.value, other].map((value) => ifReadable(() => decodeHolding(holding, value)));
  return !b || (a !== undefined && compareCompleteness(a, b) < 0);
}

/** The stored descriptions of the files on this disk and of their cue tracks, by register. */
export async function storedDescriptions(files: FileStore): Promise<Map<string, Value>> {
  const values = new Map<string, Value>();
  const tracks = new Map<string, readonly FileDescription[]>();
  for await (const holdings of files.holdings()) {
    for (const holding of holdings) {
      const key = holdingKey(holding.song, holding.file);
      const other = values.get(key);
      if (!other || isFuller(holding, other)) values.set(key, holding.value);
      if (holding.cue) tracks.set(key, fullerTracks(tracks.get(key) ?? [], holding.cue.tracks));
    }
  }
  for (const track of [...tracks.values()].flat()) values.set(descriptionKey(track), encodeHolding(track));
  return values;
}

/** Checks a stored value, and encodes it as this release does. @returns null if it is missing or undecodable */
export function toAnnounce(key: string, stored: Value | undefined): Value | null {
  const ids = parseHoldingKey(key);
  return (stored && ids ? ifReadable(() => encodeHolding(decodeHolding(ids, stored))) : stored) ?? null;
}
