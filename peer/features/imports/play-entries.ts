// Turns the plays that an export lists for a song into entries of the import's record.
import type { SongId } from '../../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import {
  type CountEntry,
  type HistoryEntry,
  LISTED_PER_ENTRY,
  type MissingSong,
  type PlayEntry,
  slices,
  type WaitingPlayEntry,
} from '../../user-data/imports/entries.ts';
import { ENTRIES_BYTES_MAX } from '../../user-data/imports/past-imports.ts';
import { storedTags, whole } from '../../user-data/late-likes.ts';
import { calledBy } from '../../user-data/playlists/files/entries.ts';
import { type Collected, delayKey } from './collected.ts';

/** The room for a waiting entry's texts and plays, beside its field names and format. */
const ROOM_BYTES = ENTRIES_BYTES_MAX - 256;
/** The most that one play takes when encoded: a start, a length and a delay, of up to nine bytes each. */
const PLAY_BYTES_MAX = 27;

function* histories({ plays, delays: known }: Collected, size: number): Generator<Omit<HistoryEntry, 'type' | 'song'>> {
  for (const [format, all] of plays ?? [])
    for (const times of slices(all.map(whole), 2 * size)) {
      const delays = known && slices(times, 2).map(([at = 0]) => whole(known.get(delayKey(format, at)) ?? 0));
      yield { format, times, ...(delays?.some(Boolean) && { delays }) };
    }
}

const storedCount = ({ count, lastAt }: Pick<CountEntry, 'count' | 'lastAt'>) => ({
  count: whole(count),
  lastAt: whole(lastAt ?? 0) || undefined,
});

export function* playEntries(song: SongId, collected: Collected): Generator<PlayEntry> {
  for (const history of histories(collected, LISTED_PER_ENTRY)) yield { type: 'plays', song, ...history };
  if (collected.playCount) yield { type: 'playCount', song, ...storedCount(collected.playCount) };
}

/** Describes a song that the library lacks, so that it can be matched when it arrives. */
export function missingSong({ song }: Collected): MissingSong {
  const { path, track, advisory, sizeBytes } = song;
  return {
    tags: storedTags(calledBy(song)),
    ...(path && Buffer.byteLength(path) <= TAG_CHARACTERS_MAX && { path: path.toWellFormed() }),
    ...(track && { track: whole(track) }),
    ...(advisory && { advisory }),
    ...(sizeBytes && { sizeBytes }),
  };
}

export function* waitingPlayEntries(collected: Collected): Generator<WaitingPlayEntry> {
  const missing = missingSong(collected);
  const { tags } = missing;
  const textBytes = Buffer.byteLength(tags.artist + tags.title + tags.album + (missing.path ?? ''));
  for (const history of histories(collected, Math.floor((ROOM_BYTES - textBytes) / PLAY_BYTES_MAX)))
    yield { type: 'waitingPlays', ...missing, ...history };
  if (collected.playCount) yield { type: 'waitingCount', ...missing, ...storedCount(collected.playCount) };
}
