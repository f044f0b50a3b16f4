// Works out the `holding` registers that should announce the files in the file store to other computers. Nearly all of
// them are announced already, so only a checksum of each is held in memory, and a description is only decoded if it
// differs from its register, or if its file has several paths.
import { crc32 } from 'node:zlib';
import type { FileId } from '../../lib/ids.ts';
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
import type { FileStore } from '../../storage/file-store.ts';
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

interface Receiver {
  has(key: string): boolean;
  set(key: string, value: Value): unknown;
}

/** Passes on the stored descriptions of the files and their cue tracks. A later one for a key replaces an earlier one. */
async function readDescriptions(files: FileStore, values: Receiver): Promise<void> {
  const tracks = new Map<string, readonly FileDescription[]>();
  const withSeveralPaths = new Map<string, FileId>();
  for await (const holdings of files.holdings()) {
    for (const { song, file, value, cue } of holdings) {
      const key = holdingKey(song, file);
      if (values.has(key)) withSeveralPaths.set(key, file);
      else values.set(key, value);
      if (cue) tracks.set(key, fullerTracks(tracks.get(key) ?? [], cue.tracks));
    }
  }

  for (const [key, file] of withSeveralPaths) {
    const copies = await files.copiesOf(file);
    const [fullest] = copies
      .flatMap(({ description }) => (description && descriptionKey(description) === key ? description : []))
      .sort(compareCompleteness);
    if (fullest) values.set(key, encodeHolding(withTimesStored(fullest, copies)));
  }

  for (const track of [...tracks.values()].flat()) values.set(descriptionKey(track), encodeHolding(track));
}

/** Signed, so that V8 needs no object for it. */
const checksumOf = (value: Value): number => crc32(value) | 0;

export class StoredDescriptions {
  readonly #files: FileStore;
  /** By key. Null once the register is known to be right. */
  readonly #checksums = new Map<string, number | null>();

  /** It has no descriptions until `read` is called. */
  constructor(files: FileStore) {
    this.#files = files;
  }

  read(): Promise<void> {
    const checksums = this.#checksums;
    return readDescriptions(this.#files, {
      has: (key) => checksums.has(key),
      set: (key, value) => checksums.set(key, checksumOf(value)),
    });
  }

  has(key: string): boolean {
    return this.#checksums.has(key);
  }

  /** Ticks a register off if it has the stored description. @returns whether it has */
  tickOff(key: string, value: Value): boolean {
    const checksum = this.#checksums.get(key);
    if (checksum === undefined || checksum !== checksumOf(value)) return false;
    this.#checksums.set(key, null);
    return true;
  }

  isTickedOff(key: string): boolean {
    return this.#checksums.get(key) === null;
  }

  /** Reads the descriptions that weren't ticked off, and those with the keys in `also`. */
  async remaining(also: readonly string[]): Promise<Map<string, Value>> {
    const wanted = new Set(also);
    for (const [key, checksum] of this.#checksums) if (checksum !== null) wanted.add(key);

    const values = new Map<string, Value>();
    if (wanted.size === 0) return values;
    await readDescriptions(this.#files, {
      has: (key) => values.has(key),
      set: (key, value) => wanted.has(key) && values.set(key, value),
    });
    return values;
  }
}

/** Checks a stored value, and encodes it as this release does. @returns null if it is missing or undecodable */
export function toAnnounce(key: string, stored: Value | undefined): Value | null {
  const ids = parseHoldingKey(key);
  return (stored && ids ? ifReadable(() => encodeHolding(decodeHolding(ids, stored))) : stored) ?? null;
}
