// Decides what a conversion writes, and which old files it removes. Nothing here touches the disk: convert.ts does that.
//
// A conversion turns the copies that releases 0.4 and 0.5 kept on a backup disk into ordinary files.
import type { FileId, PayloadId } from '../../lib/ids.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import type { IndexEntry } from '../../storage/backup-disk/entry.ts';
import { namesOfSongs, payloadOfName } from '../../storage/cache/stored-copies.ts';
import { bytesToWrite, hasSidecars, type Placement } from './placer.ts';

/** An old copy's files are named after its payload. `chunks` has the audio, `edges` has the tags of one file, and
 *  `label` has the names and descriptions. */
const SONG_FILE = /^[0-9a-f]{32}\.(?:chunks|label|[0-9a-f]{32}\.(?:edges|uses))$/;
const TEMPORARY_FILE = /^[0-9a-f]{32}.*\.(?:new|transcoded(?:\.\d+)?)$/;
/** Besides its bytes, a song needs blocks for its folders, its hashes and both copies of the index. */
const EXTRA_BLOCKS = 8;

export const temporaryFiles = (names: readonly string[]): string[] => names.filter((name) => TEMPORARY_FILE.test(name));

/** Sorting puts a label after its audio and tags, so that it still explains them after an interrupted removal. */
export const songFiles = (names: readonly string[]): string[] => names.filter((name) => SONG_FILE.test(name)).sort();

/** Songs that can't play from anywhere else come first, and deleted ones last. */
export const rankOf = ({ isDeleted }: Pick<Placement, 'isDeleted'>, owners: number): number =>
  isDeleted ? 2 : Math.sign(owners);

export const spaceFor = (paths: readonly Placement[], blockBytes: number): number =>
  paths.reduce((sum, path) => sum + bytesToWrite(path) + EXTRA_BLOCKS * blockBytes, 0);

/** The paths at which a file still has to be written, since an interrupted conversion may have written some. If the
 *  index has the file under any other name, the file has moved since, and none is written. */
export function unplaced<T extends Pick<Placement, 'name'>>(
  index: BackupIndex,
  file: FileId,
  paths: readonly T[],
): T[] {
  const written = index.versionsOf(file);
  if (written.some((entry) => !paths.some(({ name }) => name === entry.name))) return [];
  return paths.filter(({ name }) => !written.some((entry) => entry.name === name));
}

/** The new files that replace an old one, or undefined if its tags, its audio or a sidecar is known to be unusable. */
export function replacementsOf(index: BackupIndex, { payload, file }: Placement['layout']): IndexEntry[] | undefined {
  if (index.versionsOf(file).length === 0 || index.songsWith(payload).length === 0) return undefined;
  const keys = index.versionsOf(file).flatMap(({ sidecars }) => sidecars);
  const sidecars = keys.flatMap((key) => index.entries.get(key) ?? []);
  return sidecars.some(({ fault }) => fault) ? undefined : [...index.versionsOf(payload), ...sidecars];
}

export interface OldAudio {
  /** The files that share this audio. There are none if it was retagged, or has lost its tags. */
  readonly files: readonly FileId[];
  /** The files whose converted form was read back intact from the disk. */
  readonly readBack: ReadonlySet<FileId>;
  /** Whether another version of its song was read back. */
  readonly hasSuccessor: boolean;
}

/** Whether old audio may be removed. Audio without files may still be all that is left of a song, so it needs a
 *  successor. */
export const isConverted = ({ files, readBack, hasSuccessor }: OldAudio): boolean =>
  files.length > 0 ? files.every((file) => readBack.has(file)) : hasSuccessor;

/** The covers and lyrics that neither an old song nor a converted one still needs. */
export function spareCompanions(
  index: BackupIndex,
  names: readonly string[],
  unconverted: ReadonlySet<PayloadId>,
): string[] {
  const needed = new Set(namesOfSongs(names, unconverted));
  const areCoversComplete = index.songs.every((entry) => hasSidecars(entry, index));
  return names
    .filter((name) => name.endsWith('.companion') && !needed.has(name))
    .filter((name) => areCoversComplete || index.sidecarsWith(payloadOfName(name)).length > 0);
}
