// The ways to read a file from a backup disk. Each is a `FindCopy`, which touches the disk only when a restore tries it.
// It fails with SONG_UNAVAILABLE if that copy is of no use, and the restore then tries the next one.
//
// A song's file consists of a prefix, the audio and a suffix. Its tags are in the prefix and the suffix.
import { PICTURE_BYTES_MAX } from '../../../lib/limits.ts';
import { isCompanion } from '../../../lib/music/sidecars.ts';
import {
  type IndexedSidecar,
  type IndexedSong,
  type IndexEntry,
  isTagsOnly,
} from '../../../storage/backup-disk/entry.ts';
import { ignoreUnlessAway } from '../../../storage/disks/away.ts';
import {
  layoutAsItIs,
  readAsItIs,
  readSmallFile,
  readVerified,
  type SongParts,
  statRegular,
  unavailable,
} from '../../../storage/files/read-verified.ts';
import { findLayout } from '../../../storage/scanner/formats/layout.ts';
import { withSource } from '../../../storage/scanner/loaded-source.ts';
import type { BackupPaths } from './backup-paths.ts';
import type { DiskCopy, FindCopy } from './disk-file.ts';

/** FAT stores local time, so its files seem to change by a multiple of this in another time zone. */
const TIME_ZONE_STEP_MS = 15 * 60_000;

/** A file on the disk, and the entry of the index that describes it. */
interface Placed<Entry extends IndexEntry> {
  readonly entry: Entry;
  readonly path: string;
}

const locate = <Entry extends IndexEntry>(entries: readonly Entry[], paths: BackupPaths): Placed<Entry>[] =>
  entries.flatMap((entry) => paths.placesOf(entry).map((path) => ({ entry, path })));

/** Retagging leaves the earlier tags in a file without audio. */
const hasAudio = (entry: IndexedSong): boolean => !isTagsOnly(entry);

/** Joins the tags of one file and the audio of the same or another. Reading fails unless the result is exactly `song`. */
function joinedCopy(song: IndexedSong, from: Record<'tags' | 'audio', Placed<IndexedSong>>): FindCopy {
  const { tags, audio } = from;
  const suffixAt = song.prefixBytes + (hasAudio(tags.entry) ? song.payloadBytes : 0);
  const parts: SongParts = {
    prefix: [tags.path, 0],
    audio: [audio.path, audio.entry.prefixBytes],
    suffix: [tags.path, suffixAt],
  };
  return async (signal) => ({ layout: song, open: () => readVerified(parts, song, signal) });
}

export interface RelatedSongs {
  /** The entries with exactly the song's contents, including its own. */
  readonly twins: readonly IndexedSong[];
  /** The entries with its audio and any tags, including its own. */
  readonly versions: readonly IndexedSong[];
}

/** The copies that give a song back byte for byte. */
export function verifiedCopies(song: IndexedSong, { twins, versions }: RelatedSongs, paths: BackupPaths): FindCopy[] {
  // Any whole file with the same contents will do.
  const wholeFiles = locate(twins.filter(hasAudio), paths);
  const whole = wholeFiles.map((file) => joinedCopy(song, { tags: file, audio: file }));

  // If the song's own audio is damaged or was dropped, its tags are joined with the audio of another version.
  const otherVersions = versions.filter((entry) => entry !== song && hasAudio(entry));
  const otherAudio = locate(otherVersions, paths);
  const joined = locate([song], paths).flatMap((tags) => otherAudio.map((audio) => joinedCopy(song, { tags, audio })));

  return [...whole, ...joined];
}

/** The copies that give a picture, lyrics or a cue sheet back byte for byte.
 *  @param twins the entries with its contents, including its own */
export function verifiedSidecarCopies(
  sidecar: IndexedSidecar,
  twins: readonly IndexEntry[],
  paths: BackupPaths,
): FindCopy[] {
  return locate(twins, paths).map(({ path }) => async (signal) => {
    const bytes = await readSmallFile(path, PICTURE_BYTES_MAX);
    if (!isCompanion(sidecar.content, bytes)) throw unavailable();
    return { layout: await layoutAsItIs(path, signal), open: () => [bytes] };
  });
}

/** Whether someone has rewritten a file on the disk. One that differs although it has kept its time has rotted. */
function wasRewritten(entry: IndexEntry, mtimeMs: number): boolean {
  // The backup has already examined the file, and recorded which of the two has happened.
  if (entry.fault) return entry.fault === 'edited';
  // After an interrupted move, the index doesn't know which path holds the file, so a time proves nothing.
  if (entry.movingTo) return false;
  const shiftMs = Math.trunc(mtimeMs - entry.mtimeMs);
  return shiftMs % TIME_ZONE_STEP_MS !== 0;
}

/** The last resort: files that someone has rewritten on the disk, as they are now. A rotten file is never restored. */
export function rewrittenCopies(entries: readonly IndexEntry[], paths: BackupPaths): FindCopy[] {
  return locate(entries, paths).map(({ entry, path }) => async (signal) => {
    const { mtimeMs } = await statRegular(path);
    // Tags without their audio are no song, whatever has happened to them.
    if (!wasRewritten(entry, mtimeMs) || isTagsOnly(entry)) throw unavailable();
    // Only a song with intact audio was merely edited. Anything else may be ruined, and doesn't count as restored.
    const isAudioIntact = entry.kind === 'song' && (await payloadIn(path, signal)) === entry.payload;
    return unverifiedCopy(path, isAudioIntact ? 'edited' : 'changed', signal);
  });
}

/** A file as it is, with the reason why it can't be checked against the index. */
export async function unverifiedCopy(
  path: string,
  doubt: NonNullable<DiskCopy['doubt']>,
  signal: AbortSignal,
): Promise<DiskCopy> {
  const layout = await layoutAsItIs(path, signal);
  return { layout, doubt, open: () => readAsItIs(path, layout, signal) };
}

/** Hashes a file's audio, wherever its tags have moved it. @returns undefined if it has none @throws DiskAway */
export async function payloadIn(path: string, signal: AbortSignal): Promise<string | undefined> {
  const layout = await withSource(path, async (source) => findLayout(source)).catch(ignoreUnlessAway);
  return layout && (await layoutAsItIs(path, signal, layout.payload).catch(ignoreUnlessAway))?.payload;
}
