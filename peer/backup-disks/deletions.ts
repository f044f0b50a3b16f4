// Decides which songs of a backup are deleted, and which may go for good. A song that the library merely doesn't know,
// as after the loss of a database, always stays.
import type { SongId } from '../../lib/ids.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import { type IndexedSong, isInMusic, isTagsOnly } from '../../storage/backup-disk/entry.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Holding } from '../../storage/library/song-view.ts';
import type { HeldFile } from '../../storage/library/table/holder-table.ts';
import type { Trash } from '../copies/trash/trash.ts';
import type { Nesting } from '../recovery/nesting.ts';

const WEEK_MS: Millis = 7 * 86_400_000;

/** A backed-up file's state in the library. A `nested` file was mistaken for deleted by release 0.6. */
export type Verdict = 'stays' | 'nested' | 'retagged' | 'deleted' | 'emptied';

/** The files that a song has now. Those of forgotten computers only count if there are no others. */
export function liveFilesOf(song: SongId, library: Library): Holding<HeldFile>[] {
  const all = library.holders.filesOf(song);
  const owned = all.filter(({ forgotten }) => !forgotten);
  return owned.length > 0 ? owned : all;
}

/** The ever longer songs that an unfinished file grew into. There are none if anybody has deleted such a file. */
export function longerSongsOf({ song, file }: Pick<IndexedSong, 'file' | 'song'>, library: Library): SongId[] {
  const { holders } = library;
  const records = holders
    .deletedFilesOf(song)
    .filter((record) => record.file === file || liveFilesOf(song, library).length === 0);
  if (!records.every(({ grewInto }) => grewInto)) return [];
  const songs = new Set(records.flatMap(({ grewInto }) => grewInto ?? []));
  for (const longer of songs)
    for (const { grewInto } of holders.deletedFilesOf(longer)) if (grewInto) songs.add(grewInto);
  return [...songs];
}

/** @returns the function that judges each file of this backup */
export function judgeOf(
  index: BackupIndex,
  library: Library,
  trash: Pick<Trash, 'isEmptied'>,
  nesting: Nesting,
): (entry: IndexedSong) => Verdict {
  const isLive = ({ song, file }: IndexedSong): boolean =>
    liveFilesOf(song, library).some(({ description }) => description.file === file);
  const waiting = index.songs.filter((entry) => entry.wantedPath && isInMusic(entry) && isLive(entry));
  const successors = new Map(waiting.map((entry) => [entry.wantedPath, entry]));

  /** A fragment stays until its finished song is on the disk, and is then replaced like a retagged file. */
  const judgeFragment = (longer: readonly SongId[]): Verdict => {
    if (longer.some((song) => index.songsWith(song).some(isInMusic))) return 'retagged';
    const deletions = longer.flatMap((song) =>
      library.holders.deletedFilesOf(song).flatMap((record) => (record.grewInto ? [] : { ...record, song })),
    );
    if (deletions.length === 0 || longer.some((song) => liveFilesOf(song, library).length > 0)) return 'stays';
    return deletions.every((deletion) => trash.isEmptied(deletion)) ? 'emptied' : 'deleted';
  };

  return (entry) => {
    const { song } = entry;
    if (isLive(entry)) return 'stays';
    const live = liveFilesOf(song, library);
    // Earlier tags are better than no song.
    if (live.length > 0 && !index.songsWith(song).some(isLive)) return 'stays';
    const longer = longerSongsOf(entry, library);
    if (longer.length > 0) return judgeFragment(longer);
    const records = library.holders.deletedFilesOf(song).filter(({ file }) => live.length === 0 || file === entry.file);
    if ((live.length === 0 || records.length > 0) && !isTagsOnly(entry) && nesting.includes(entry)) return 'nested';
    if (records.length > 0)
      return records.every((record) => trash.isEmptied({ ...record, song })) ? 'emptied' : 'deleted';
    const isReplaced = successors.get(entry.wantedPath ?? entry.path)?.name === entry.name;
    if (live.length === 0) return isReplaced ? 'deleted' : 'stays';
    const hasSameOwner = entry.names.some(({ computer }) => live.some(({ origin }) => origin === computer));
    return isReplaced || hasSameOwner || entry.names.length === 0 ? 'retagged' : 'stays';
  };
}

/** The entries whose state has to change. If over half of the songs are deleted within a week, they are held instead.
 *  @param wasThere false for a song that has only just been written, and so must not make the loss look smaller */
export function newStates(
  verdicts: ReadonlyMap<IndexedSong, Verdict>,
  nowMs: WallClock,
  wasThere: (song: SongId) => boolean = () => true,
): IndexedSong[] {
  const remaining = new Set<SongId>();
  for (const [entry, verdict] of verdicts) if (verdict === 'stays' && isInMusic(entry)) remaining.add(entry.song);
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
    if (isMassDeletion && isRecentLoss(entry)) return 'held';
    if (verdict === 'stays' || !isInMusic(entry)) return entry.state;
    if (verdict === 'deleted' && entry.state === 'held' && !remaining.has(entry.song)) return 'held';
    return verdict === 'retagged' ? 'retagged' : 'deleted';
  };
  return [...verdicts].flatMap(([entry, verdict]) => {
    const state = stateOf(entry, verdict);
    const sinceMs = state === 'current' ? undefined : (entry.sinceMs ?? nowMs);
    return state === entry.state ? [] : { ...entry, state, sinceMs };
  });
}
