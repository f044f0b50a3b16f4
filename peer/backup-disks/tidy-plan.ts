// Decides which files of a backup move, and which are removed. Nothing here touches the disk: tidy.ts does that.
//
// A sidecar is a cover, artist picture, lyrics file or cue sheet. `isInMusic` means that an entry's state puts it in
// the disk's Music folder rather than in Deleted, wherever the file is at the moment.
import type { PayloadId, SongId } from '../../lib/ids.ts';
import { TRASH_KEPT_MS } from '../../lib/limits.ts';
import type { WallClock } from '../../lib/time.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import {
  type IndexedExtra,
  type IndexedSidecar,
  type IndexedSong,
  type IndexEntry,
  isInMusic,
  isTagsOnly,
} from '../../storage/backup-disk/entry.ts';
import { DELETED, MUSIC } from '../../storage/backup-disk/layout.ts';

export interface Shortage {
  readonly neededBytes: number;
  readonly nowMs: WallClock;
  readonly isInLibrary: (song: SongId) => boolean;
  /** Protects a song from a wrong clock in `nowMs`, because the trash counts its days without trusting the clock. */
  readonly isInTrash: (payload: PayloadId) => boolean;
}

const isExpired = (entry: IndexEntry, nowMs: WallClock): boolean =>
  !isInMusic(entry) && nowMs - (entry.sinceMs ?? nowMs) >= TRASH_KEPT_MS;

/** The songs that make way on a full disk: those deleted over 30 days ago, the oldest first, until enough is freed. */
export function expiredSongs(index: BackupIndex, shortage: Shortage): IndexedSong[] {
  const { neededBytes, nowMs, isInLibrary, isInTrash } = shortage;
  const isNeeded = ({ song }: IndexedSong): boolean => isInLibrary(song) && !index.songsWith(song).some(isInMusic);
  const expired = index.songs.filter(
    (entry) => isExpired(entry, nowMs) && !isNeeded(entry) && !isInTrash(entry.payload),
  );
  const chosen: IndexedSong[] = [];
  let freedBytes = 0;
  for (const entry of expired.sort((a, b) => (a.sinceMs ?? 0) - (b.sinceMs ?? 0))) {
    if (freedBytes >= neededBytes) break;
    chosen.push(entry);
    freedBytes += entry.bytes;
  }
  return chosen;
}

export const tagsWithoutAudio = (index: BackupIndex): IndexedSong[] =>
  index.songs.filter(({ payload }) => index.songsWith(payload).length === 0);

function sidecarsOf(index: BackupIndex, isWanted: (song: IndexedSong) => boolean): Set<string> {
  const entries = [...index.entries.values()];
  return new Set(entries.flatMap((entry) => (entry.kind === 'song' && isWanted(entry) ? entry.sidecars : [])));
}

function unusedSidecars(index: BackupIndex): IndexedSidecar[] {
  const used = sidecarsOf(index, () => true);
  return index.sidecars.filter(({ key }) => !used.has(key));
}

export function sidecarsLeftBy(index: BackupIndex, removed: readonly IndexedSong[]): IndexedSidecar[] {
  const theirs = new Set(removed.flatMap(({ sidecars }) => sidecars));
  return unusedSidecars(index).filter(({ key }) => theirs.has(key));
}

export const expiredSidecars = (index: BackupIndex, nowMs: WallClock): IndexedSidecar[] =>
  unusedSidecars(index).filter((entry) => isExpired(entry, nowMs));

/** An extra that left with its album stays for as long as the album's songs do. */
export const expiredExtras = (index: BackupIndex, nowMs: WallClock): IndexedExtra[] =>
  index.extras.filter(
    (entry) =>
      isExpired(entry, nowMs) &&
      entry.origins.every(({ songs }) => songs.every((song) => index.songsWith(song).length === 0)),
  );

export const duplicateSidecars = (index: BackupIndex): IndexedSidecar[] =>
  unusedSidecars(index).filter(({ content }) => index.sidecarsWith(content).some(isInMusic));

/** The sidecars whose state has to change. A sidecar stays in Music for as long as one of its songs does. */
export function sidecarStates(index: BackupIndex, nowMs: WallClock): IndexedSidecar[] {
  const used = sidecarsOf(index, (song) => isInMusic(song) && (!song.fault || index.songsWith(song.song).length === 0));
  return index.sidecars
    .filter((entry) => isInMusic(entry) !== used.has(entry.key))
    .map((entry) => ({ ...entry, state: used.has(entry.key) ? 'current' : 'deleted', sinceMs: nowMs }));
}

/** The damaged files that have an intact replacement, marked to move to Deleted. They aren't removed, because the
 *  damage may be an edit that kept the size and time. */
export function replacedDamage(index: BackupIndex, nowMs: WallClock): IndexEntry[] {
  const replacementsOf = (entry: IndexEntry): IndexEntry[] => {
    if (entry.kind === 'extra') return index.extrasWith(entry.file).filter(({ name }) => name === entry.name);
    return entry.kind === 'song' ? index.songsWith(entry.song) : index.sidecarsWith(entry.content);
  };
  return [...index.entries.values()]
    .filter((entry) => entry.fault === 'damaged' && isInMusic(entry) && replacementsOf(entry).length > 0)
    .map((entry) => ({ ...entry, state: 'retagged', sinceMs: nowMs }));
}

/** The files that have to move from Music to Deleted or back, with their new paths. */
export function misplaced(index: BackupIndex, nowMs: WallClock): IndexEntry[] {
  const today = new Date(nowMs).toISOString().slice(0, 10);
  return [...index.entries.values()].flatMap((entry) => {
    if (entry.fault === 'edited' || isTagsOnly(entry) || isInMusic(entry) === entry.path.startsWith(MUSIC)) return [];
    const parts = (entry.wantedPath ?? entry.path).split('/');
    // This drops the leading Music/ or Deleted/DATE/.
    const rest = parts.slice(parts[0] === MUSIC ? 1 : 2);
    return { ...entry, path: [...(isInMusic(entry) ? [MUSIC] : [DELETED, today]), ...rest].join('/') };
  });
}

/** The files that were written as "Name (2)" and whose own paths have become free in the index, with those paths. */
export function unnumbered(index: BackupIndex): IndexEntry[] {
  return [...index.entries.values()].flatMap((entry) => {
    const path = entry.fault || !isInMusic(entry) ? undefined : entry.wantedPath;
    return path && !index.at(path) ? { ...entry, path } : [];
  });
}

/** A file that has left Music, and the file in Music that has its audio too. */
export interface Succession {
  readonly entry: IndexedSong;
  readonly successor: IndexedSong;
}

function successorOf(index: BackupIndex, entry: IndexedSong): IndexedSong | undefined {
  if (isInMusic(entry)) return undefined;
  const others = index.songsWith(entry.payload).filter((one) => isInMusic(one) && one.payload === entry.payload);
  const same = others.find(({ file }) => file === entry.file);
  return same || isTagsOnly(entry)
    ? same
    : others.find(({ name }) => entry.state === 'retagged' || name === entry.name);
}

export function successions(index: BackupIndex): Succession[] {
  return index.songs.flatMap((entry) => {
    const successor = successorOf(index, entry);
    return successor ? { entry, successor } : [];
  });
}

/** The unfinished files that have left Music, each with the longer file that it grew into. */
export function outgrown(index: BackupIndex, longerSongsOf: (entry: IndexedSong) => readonly SongId[]): Succession[] {
  return index.songs.flatMap((entry) => {
    const longer = isInMusic(entry) ? [] : longerSongsOf(entry);
    const successor = longer.flatMap((song) => index.songsWith(song)).find(isInMusic);
    return successor ? { entry, successor } : [];
  });
}

/** The part of a replaced file to keep. Call this after its successor was read back from the disk. */
export function partToKeep(index: BackupIndex, { entry, successor }: Succession): 'all' | 'tags' | 'nothing' {
  const readBack = index.entries.get(successor.key);
  if (!readBack || readBack.fault) return 'all';
  // A fragment's tags are of no use without its audio.
  if (successor.payload !== entry.payload) return 'nothing';
  return successor.file !== entry.file && entry.bytes > entry.payloadBytes ? 'tags' : 'nothing';
}
