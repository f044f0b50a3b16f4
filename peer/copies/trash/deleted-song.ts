// Describes a song in the trash from the deletion records of its files.
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { type FileDescription, sizeOf } from '../../../lib/music/song.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Holding } from '../../../storage/library/song-view.ts';
import type { GoneFile, HeldFile } from '../../../storage/library/table/holder-table.ts';
import type { Deletion } from './emptyings.ts';

export interface DeletedSong {
  readonly id: SongId;
  readonly deletedAtMs: WallClock;
  readonly bytes: number;
  /** The computers that have a complete copy. */
  readonly copiers: readonly PeerId[];
  /** This computer has a copy on a disk that is unplugged. */
  readonly isUnplugged?: boolean;
  /** The number of songs that left the library: 0 if another encoding remains, several for a cue sheet's image. */
  readonly vanished: number;
  /** Its last file was not deleted, but is no longer shared. */
  readonly isLeftOut?: boolean;
  /** The previous tags, if the song is still in the library and only they were wiped. */
  readonly wipedTags?: FileDescription['tags'] | undefined;
}

export const hasCopy = ({ copiers, isUnplugged = false }: DeletedSong): boolean => copiers.length > 0 || isUnplugged;

export type DeletedFile = GoneFile & Deletion;

/** Records of a file that are this close in time describe one deletion. Release 0.3 may add a record of its own when it
 *  sees a file go, which never says that the file was left out. */
const SAME_DELETION_MS: Millis = 86_400_000;

/** All deletion records of an encoding, even if it still has other files. */
export const recordsOf = (library: Library, song: SongId): DeletedFile[] =>
  library.holders.deletedFilesOf(song).map((file) => ({ ...file, song }));

/** The deleted files of an encoding; none while it has an original left. */
export const deletionsOf = (library: Library, song: SongId): DeletedFile[] =>
  library.entry(song)?.exists ? [] : recordsOf(library, song);

export function describeDeleted(
  library: Library,
  id: SongId,
  files: readonly HeldFile[],
  deletedAtMs: WallClock,
): DeletedSong {
  const copiers = files.flatMap(({ file, payload }) =>
    library.holders.copiesOf(payload).flatMap(({ peer, files: whole }) => (whole.includes(file) ? peer : [])),
  );

  // A cue sheet's image is in the library as its tracks.
  const tracks = library.cueTracksOf(id).map((entry) => entry.id);
  const vanished = (tracks.length > 0 ? tracks : [id]).filter((song) => !library.song(song)).length;
  return { id, deletedAtMs, bytes: Math.max(...files.map(sizeOf)), copiers: [...new Set(copiers)], vanished };
}

/** Whether the last of a song's files to go was left out, rather than deleted. */
function wasLeftOut(holdings: readonly Holding[]): boolean {
  const files = holdings.map(({ description }) => description).filter(({ excerpt }) => !excerpt);
  const [last] = files.sort((a, b) => (b.goneAtMs ?? 0) - (a.goneAtMs ?? 0));
  const sinceMs = (last?.goneAtMs ?? 0) - SAME_DELETION_MS;
  return files.some(({ file, isLeftOut, goneAtMs = 0 }) => isLeftOut && file === last?.file && goneAtMs >= sinceMs);
}

/** The computers that had a song which is no longer shared; undefined if it was deleted instead.
 *  @param deleters those whose records are known to be of their own files (see stored-deletions.ts). Any other record,
 *  such as that of an outdated copy, doesn't say why the file went. */
export function formerSharersIn(holdings: readonly Holding[], deleters: readonly PeerId[]): PeerId[] | undefined {
  const records = deleters.length > 0 ? holdings.filter(({ origin }) => deleters.includes(origin)) : holdings;
  return wasLeftOut(records) ? records.map(({ origin }) => origin) : undefined;
}
