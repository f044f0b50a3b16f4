// The index of a connected backup, in memory.
import type { FileId, PayloadId, SongId } from '../../lib/ids.ts';
import { type IndexedExtra, type IndexedSidecar, type IndexedSong, type IndexEntry, isTagsOnly } from './entry.ts';
import type { IndexChange } from './index-file.ts';

/** On FAT and SMB, macOS replaces the characters that Windows forbids with private-use ones from U+F001 on: first the
 *  control codes, and then these, in this order. */
const MAC_REPLACED = '"*:<>?\\| .';

export const fromMacSpelling = (path: string): string =>
  path.replace(/[\uf001-\uf029]/g, (character) => {
    const code = character.charCodeAt(0) - 0xf000;
    return MAC_REPLACED[code - 0x20] ?? String.fromCharCode(code);
  });

/** A key that is equal for paths that name one file on Windows, macOS or a FAT disk. */
export const foldedPath = (path: string): string => fromMacSpelling(path).normalize('NFC').toLowerCase();

function idsOf(entry: IndexEntry): Set<string> {
  if (entry.kind === 'song') return new Set([entry.song, entry.payload, entry.file]);
  return new Set([entry.kind === 'extra' ? entry.file : entry.content]);
}

export class BackupIndex {
  onChange: (payload: PayloadId) => void = () => undefined;
  readonly #entries = new Map<string, IndexEntry>();
  readonly #byPath = new Map<string, IndexEntry>();
  readonly #byId = new Map<string, readonly IndexEntry[]>();

  get entries(): ReadonlyMap<string, IndexEntry> {
    return this.#entries;
  }

  /** The songs that aren't known to be damaged or edited. */
  get songs(): IndexedSong[] {
    return [...this.#entries.values()].filter((entry): entry is IndexedSong => entry.kind === 'song' && !entry.fault);
  }

  get sidecars(): IndexedSidecar[] {
    return [...this.#entries.values()].filter((entry) => entry.kind === 'sidecar').filter(({ fault }) => !fault);
  }

  get extras(): IndexedExtra[] {
    return [...this.#entries.values()].filter((entry) => entry.kind === 'extra').filter(({ fault }) => !fault);
  }

  at(path: string): IndexEntry | undefined {
    return this.#byPath.get(foldedPath(path));
  }

  /** The intact files with this id, including those that hold only tags. */
  versionsOf(id: SongId | PayloadId | FileId): IndexedSong[] {
    return (this.#byId.get(id) ?? []).filter((entry) => entry.kind === 'song');
  }

  /** The intact, whole files with this id. */
  songsWith(id: SongId | PayloadId | FileId): IndexedSong[] {
    return this.versionsOf(id).filter((entry) => !isTagsOnly(entry));
  }

  sidecarsWith(content: string): IndexedSidecar[] {
    return (this.#byId.get(content) ?? []).filter((entry) => entry.kind === 'sidecar');
  }

  extrasWith(file: FileId): IndexedExtra[] {
    return (this.#byId.get(file) ?? []).filter((entry) => entry.kind === 'extra');
  }

  apply([key, after]: IndexChange): void {
    const before = this.#entries.get(key);
    if (before) this.#delete(before);
    if (after) this.#add(after);
    const changed = after ?? before;
    if (changed?.kind === 'song') this.onChange(changed.payload);
  }

  #add(entry: IndexEntry): void {
    this.#entries.set(entry.key, entry);
    this.#byPath.set(foldedPath(entry.path), entry);
    if (!entry.fault) for (const id of idsOf(entry)) this.#byId.set(id, (this.#byId.get(id) ?? []).concat(entry));
  }

  #delete(entry: IndexEntry): void {
    this.#entries.delete(entry.key);
    if (this.at(entry.path) === entry) this.#byPath.delete(foldedPath(entry.path));
    for (const id of idsOf(entry)) {
      const others = this.#byId.get(id)?.filter((other) => other !== entry) ?? [];
      if (others.length > 0) this.#byId.set(id, others);
      else this.#byId.delete(id);
    }
  }
}
