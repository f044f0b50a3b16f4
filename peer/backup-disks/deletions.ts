// Decides which songs of a backup are deleted, and which may go for good. It changes nothing: tidy.ts does that.
//
// A file only leaves the disk's Music folder on evidence: a record of its deletion, or a later file that has taken its
// place. A song that the library merely doesn't know, as after the loss of a database, always stays.
//
// 1. `DeletionJudge` compares each file on the disk with the library, and gives it a verdict.
// 2. `newStates` turns all verdicts into states for the disk's index, and distrusts a deletion of most of the songs.
//
// A *song* is some audio, and its *files* differ in their tags. A file is *live* if a computer has it in a music folder.
import type { SongId } from '../../lib/ids.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import { type IndexedSong, isInMusic, isTagsOnly } from '../../storage/backup-disk/entry.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Holding } from '../../storage/library/song-view.ts';
import type { GoneFile, HeldFile } from '../../storage/library/table/holder-table.ts';
import type { Deletion } from '../copies/trash/emptyings.ts';
import type { Trash } from '../copies/trash/trash.ts';
import type { Nesting } from '../recovery/nesting.ts';

const WEEK_MS: Millis = 7 * 86_400_000;

export type Verdict =
  /** The file keeps the state that it has. */
  | 'stays'
  /** Release 0.6 mistook it for deleted. It belongs in Music. */
  | 'nested'
  /** The disk has a later version of it. Its audio is dropped once that version has been read back. */
  | 'retagged'
  /** It moves to the Deleted folder, from which it can still be restored. */
  | 'deleted'
  /** Someone has emptied it from the trash, so it is removed for good. */
  | 'emptied';

type FileOfSong = Pick<IndexedSong, 'file' | 'song'>;

/** The files that a song has now. Those of forgotten computers only count if there are no others. */
export function liveFilesOf(song: SongId, library: Library): Holding<HeldFile>[] {
  const all = library.holders.filesOf(song);
  const owned = all.filter(({ forgotten }) => !forgotten);
  return owned.length > 0 ? owned : all;
}

const isSongLive = (song: SongId, library: Library): boolean => liveFilesOf(song, library).length > 0;

const isFileLive = ({ song, file }: FileOfSong, library: Library): boolean =>
  liveFilesOf(song, library).some(({ description }) => description.file === file);

/** The deletion records that apply to a file. While its song is live, those are only its own. Once the whole song is
 *  gone, the records of its other files apply too, because the disk may have it with earlier tags. */
function deletionRecordsOf({ song, file }: FileOfSong, library: Library): readonly GoneFile[] {
  const records = library.holders.deletedFilesOf(song);
  return isSongLive(song, library) ? records.filter((record) => record.file === file) : records;
}

/** The ever longer songs that an unfinished file grew into, as when a stalled download continues. There are none if
 *  anybody has deleted such a file. */
export function longerSongsOf(fragment: FileOfSong, library: Library): SongId[] {
  const songs = new Set<SongId>();
  for (const { grewInto } of deletionRecordsOf(fragment, library)) {
    if (!grewInto) return [];
    songs.add(grewInto);
  }
  // The loop also visits the songs that it adds, so it follows a file that grew several times.
  for (const longer of songs) {
    for (const { grewInto } of library.holders.deletedFilesOf(longer)) if (grewInto) songs.add(grewInto);
  }
  return [...songs];
}

export interface DeletionEvidence {
  /** What the disk holds. */
  readonly index: BackupIndex;
  readonly library: Library;
  readonly trash: Pick<Trash, 'isEmptied'>;
  readonly nesting: Pick<Nesting, 'includes'>;
}

/** Judges the files of one backup. Make a new one when its index or the library has changed. */
export class DeletionJudge {
  readonly #evidence: DeletionEvidence;
  /** The live files that were written as "Name (2)" because their path was taken, by the path that they wait for. */
  readonly #waitingForPath = new Map<string, IndexedSong>();

  constructor(evidence: DeletionEvidence) {
    this.#evidence = evidence;
    for (const entry of evidence.index.songs) {
      if (entry.wantedPath && isInMusic(entry) && isFileLive(entry, evidence.library))
        this.#waitingForPath.set(entry.wantedPath, entry);
    }
  }

  /** The first rule that applies decides. */
  verdictOn(entry: IndexedSong): Verdict {
    const { library } = this.#evidence;
    const { song } = entry;

    // 1. A computer still has this very file, even if another one has deleted it.
    if (isFileLive(entry, library)) return 'stays';

    // 2. The song's present file hasn't reached the disk yet, and earlier tags are better than no song.
    if (this.#isAwaitingLiveFile(song)) return 'stays';

    // 3. The file was unfinished and has grown. That leaves a deletion record, although nobody has deleted anything.
    const longerSongs = longerSongsOf(entry, library);
    if (longerSongs.length > 0) return this.#verdictOnFragment(longerSongs);

    // 4. Nobody has deleted this file either, so it must outlast an emptied trash and a full disk.
    const records = deletionRecordsOf(entry, library);
    if (this.#wasLostByNesting(entry, records)) return 'nested';

    // 5. Someone has deleted it.
    if (records.length > 0) return this.#verdictOnDeletions(records.map((record) => ({ ...record, song })));

    // 6. The library knows nothing about the song. That is no evidence, unless other audio has overwritten its file.
    if (!isSongLive(song, library)) return this.#isOverwritten(entry) ? 'deleted' : 'stays';

    // 7. The song is live with other tags, and the disk has it with those (see rule 2).
    return this.#isEarlierVersion(entry) ? 'retagged' : 'stays';
  }

  /** Whether the song is live, but the disk has no intact copy of any of its live files. */
  #isAwaitingLiveFile(song: SongId): boolean {
    const { index, library } = this.#evidence;
    return isSongLive(song, library) && !index.songsWith(song).some((version) => isFileLive(version, library));
  }

  /** A fragment stands in for the song that it grew into, and shares that song's fate until the disk has it. */
  #verdictOnFragment(longerSongs: readonly SongId[]): Verdict {
    const { index, library } = this.#evidence;

    // It makes way like a retagged file, so that growing never counts towards a mass deletion.
    const isLongerOnDisk = longerSongs.some((song) => index.songsWith(song).some(isInMusic));
    if (isLongerOnDisk) return 'retagged';

    // The beginning of a song is better than nothing, even if some computer has deleted the longer one.
    const isLongerLive = longerSongs.some((song) => isSongLive(song, library));
    if (isLongerLive) return 'stays';

    // Growing further is no deletion. Without a real one, the library merely doesn't know the longer song.
    const deletions = longerSongs.flatMap((song) => {
      const records = library.holders.deletedFilesOf(song).filter(({ grewInto }) => !grewInto);
      return records.map((record) => ({ ...record, song }));
    });
    return deletions.length > 0 ? this.#verdictOnDeletions(deletions) : 'stays';
  }

  /** Every deletion must have been emptied, because a song that was deleted again afterwards is back in the trash. */
  #verdictOnDeletions(deletions: readonly Deletion[]): Verdict {
    return deletions.every((deletion) => this.#evidence.trash.isEmptied(deletion)) ? 'emptied' : 'deleted';
  }

  /** While a backup was shared as music, release 0.6 backed it up into itself again and again, until its files were too
   *  deep to be scanned and passed for deleted. */
  #wasLostByNesting(entry: IndexedSong, records: readonly GoneFile[]): boolean {
    const { library, nesting } = this.#evidence;
    const looksDeleted = records.length > 0 || !isSongLive(entry.song, library);
    // Earlier tags that are kept without their audio can't return to Music.
    return looksDeleted && !isTagsOnly(entry) && nesting.includes(entry);
  }

  /** Whether a live file waits for this file's path on the disk, and has the same name in its music folder too. The path
   *  alone proves nothing, because a disk replaces some characters and may ignore case. */
  #isOverwritten(entry: IndexedSong): boolean {
    const successor = this.#waitingForPath.get(entry.wantedPath ?? entry.path);
    return successor?.name === entry.name;
  }

  /** Whether a live file of the same song has replaced this one. The same audio alone doesn't show that: this may be a
   *  lost computer's file, whose audio another computer has on a different album. */
  #isEarlierVersion(entry: IndexedSong): boolean {
    const owners = entry.names.map(({ computer }) => computer);
    const isOwnerUnknown = owners.length === 0;
    const liveFiles = liveFilesOf(entry.song, this.#evidence.library);
    const ownerHasAnotherFile = liveFiles.some(({ origin }) => owners.includes(origin));
    return this.#isOverwritten(entry) || ownerHasAnotherFile || isOwnerUnknown;
  }
}

/** The entries whose state has to change. If over half of the songs are deleted within a week, as when a music folder is
 *  wiped, they are *held* instead: they stay in Music and still restore, until someone empties the trash.
 *  @param wasThere false for a song that has only just been written, and so must not make the loss look smaller */
export function newStates(
  verdicts: ReadonlyMap<IndexedSong, Verdict>,
  nowMs: WallClock,
  wasThere: (song: SongId) => boolean = () => true,
): IndexedSong[] {
  const remaining = new Set<SongId>();
  for (const [entry, verdict] of verdicts) if (verdict === 'stays' && isInMusic(entry)) remaining.add(entry.song);

  // Earlier versions are no loss, and neither is a file whose song remains in another one.
  const isRecentLoss = (entry: IndexedSong): boolean =>
    verdicts.get(entry) === 'deleted' &&
    entry.state !== 'retagged' &&
    !isTagsOnly(entry) &&
    !remaining.has(entry.song) &&
    nowMs - (entry.sinceMs ?? nowMs) < WEEK_MS;
  const lost = new Set([...verdicts.keys()].filter(isRecentLoss).map(({ song }) => song));
  const isMassDeletion = lost.size > [...remaining].filter(wasThere).length;

  const stateOf = (entry: IndexedSong, verdict: Verdict): IndexedSong['state'] => {
    if (verdict === 'nested') return 'current';
    // This also takes back the songs that moved to Deleted earlier in the week.
    if (isMassDeletion && isRecentLoss(entry)) return 'held';
    // Otherwise, no verdict brings back or changes a file that has already left Music.
    if (verdict === 'stays' || !isInMusic(entry)) return entry.state;
    // Time confirms nothing, so a held song is still held when its week is over.
    if (verdict === 'deleted' && entry.state === 'held' && !remaining.has(entry.song)) return 'held';
    return verdict === 'retagged' ? 'retagged' : 'deleted';
  };
  return [...verdicts].flatMap(([entry, verdict]) => {
    const state = stateOf(entry, verdict);
    const sinceMs = state === 'current' ? undefined : (entry.sinceMs ?? nowMs);
    return state === entry.state ? [] : { ...entry, state, sinceMs };
  });
}
