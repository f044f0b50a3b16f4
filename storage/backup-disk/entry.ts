// What a backup's index says about one file. A disk may come from anywhere, so every field is checked.
import { isId, type SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import { type FileName, parseFileNames } from '../cache/file-name.ts';
import type { StoredLayout } from '../cache/stored-copies.ts';
import { type ExtraFields, isValidExtra } from './extra-entry.ts';
import { DELETED, MUSIC, OLD_TAGS } from './layout.ts';

/** `held`: deleted together with most other songs, so it stays and still restores until a person confirms.
 *  `retagged`: the backup also has a later version of the file. */
const STATES = ['current', 'held', 'deleted', 'retagged'] as const;
/** An edited file belongs to whoever edited it, and is never moved or removed. */
const FAULTS = ['edited', 'damaged'] as const;

export interface IndexedFile {
  /** Stays the same when the file moves. */
  readonly key: string;
  /** Where it is, relative to the backup's root and with slashes. */
  readonly path: string;
  /** Where it may be instead, because a move was interrupted. */
  readonly movingTo?: string | undefined;
  /** Its old path, if an interrupted move has left it there too. */
  readonly alsoAt?: string | undefined;
  /** The path that it takes as soon as that is free. Until then its name has a number, as in "Song (2).mp3". */
  readonly wantedPath?: string | undefined;
  /** Its true path in a music folder, without the numbers and replaced characters that `path` may have. */
  readonly name: string;
  /** The size and time that the disk reported after writing it. */
  readonly bytes: number;
  readonly mtimeMs: number;
  readonly state: (typeof STATES)[number];
  /** When it stopped being current. */
  readonly sinceMs?: WallClock | undefined;
  readonly fault?: (typeof FAULTS)[number] | undefined;
}

export interface IndexedSong extends IndexedFile, StoredLayout {
  readonly kind: 'song';
  readonly song: SongId;
  /** Its date added in the library; 0 or missing if unknown. */
  readonly addedMs?: WallClock;
  /** What each computer calls it. `name` comes from the first, or from the tags if there is none. */
  readonly names: readonly FileName[];
  /** The id of a music folder that turned out to be inside this backup, so that a name from there means this very file. */
  readonly sharedFolder?: string;
  /** The keys of its cover, artist picture, lyrics and cue sheet. */
  readonly sidecars: readonly string[];
  /** Its position in the file of chunk hashes. */
  readonly hashesAt: number;
}

export interface IndexedSidecar extends IndexedFile {
  readonly kind: 'sidecar';
  /** The id that `isCompanion` checks. */
  readonly content: string;
}

export type IndexedExtra = IndexedFile & ExtraFields;

export type IndexEntry = IndexedSong | IndexedSidecar | IndexedExtra;

/** Whether a file holds only what came before and after the audio. Another entry with its payload has the rest. */
export const isTagsOnly = ({ path }: IndexedFile): boolean => path.startsWith(`${OLD_TAGS}/`);

/** Whether it belongs in the Music folder, and in a restore without deleted songs. */
export const isInMusic = ({ state }: IndexedFile): boolean => state === 'current' || state === 'held';

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;

const isInside = (path: unknown): path is string =>
  typeof path === 'string' && !path.includes('\0') && !path.split(/[/\\]/).includes('..');

export const isBackupPath = (path: unknown): boolean =>
  isInside(path) && [MUSIC, DELETED, OLD_TAGS].some((folder) => path.startsWith(`${folder}/`));

export function parseEntry(value: unknown): IndexEntry | undefined {
  const entry = Object(value) as IndexEntry;
  const isValid =
    [entry.path, entry.movingTo, entry.alsoAt, entry.wantedPath].every((path) => isBackupPath(path ?? entry.path)) &&
    typeof entry.name === 'string' &&
    [entry.bytes, entry.sinceMs ?? 0].every(isCount) &&
    Number.isFinite(entry.mtimeMs) &&
    STATES.includes(entry.state) &&
    (entry.fault === undefined || FAULTS.includes(entry.fault));
  if (!isValid) return undefined;
  if (entry.kind === 'sidecar') return isId(entry.content) ? entry : undefined;
  if (entry.kind === 'extra') return isValidExtra(entry) ? entry : undefined;

  const isSong =
    entry.kind === 'song' &&
    [entry.song, entry.file, entry.payload].every(isId) &&
    [entry.prefixBytes, entry.payloadBytes, entry.suffixBytes, entry.hashesAt, entry.addedMs ?? 0].every(isCount) &&
    Array.isArray(entry.sidecars);
  return isSong ? { ...entry, names: parseFileNames(entry.names) } : undefined;
}
