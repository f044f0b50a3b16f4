// Sorts and filters a playlist for display. The stored order does not change.
import type { PlaylistSort } from '../../../lib/api/playlists.ts';
import type { SongId } from '../../../lib/ids.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Library } from '../../../storage/library/library.ts';
import { findableWords, matching } from '../../../storage/library/matching.ts';
import type { CalledSong } from './playlist-records.ts';
import { remembering } from '../../../lib/collections/remembering.ts';
import { sortedRows } from '../../../lib/music/playlist-order.ts';

export interface View {
  readonly sort?: PlaylistSort | undefined;
  readonly descending?: boolean | undefined;
  /** Words that an item's title, artist or album must have. */
  readonly q?: string | undefined;
}

interface Entry {
  readonly song: SongId;
  readonly addedAt: WallClock;
  /** Names from an imported file, which count while the library lacks the song. */
  readonly called?: CalledSong | undefined;
}

interface Row extends CalledSong {
  readonly index: number;
  readonly addedAt: WallClock;
  readonly disc: number;
  readonly track: number;
}

const NAMELESS: CalledSong = { title: '', artist: '', album: '', durationMs: 0 };

function rowOf({ song: id, addedAt, called }: Entry, index: number, library: Library): Row {
  const song = library.song(id);
  const { title, artist, album } = song?.tags ?? called ?? library.recordings.missing(id) ?? NAMELESS;
  const { durationMs } = song ?? called ?? library.recordings.missing(id) ?? NAMELESS;
  return {
    index,
    addedAt,
    title,
    artist,
    album,
    disc: song?.shownDisc ?? 0,
    track: song?.position ?? 0,
    durationMs,
  };
}

function filtered(rows: readonly Row[], q: string): readonly Row[] {
  const wordsIn = remembering((text: string) => findableWords(text));
  const findable = rows.map((row) => ({
    row,
    name: '',
    words: wordsIn(row.title) + wordsIn(row.artist) + wordsIn(row.album),
  }));
  return matching(findable, q, 0).map(({ row }) => row);
}

/** The indexes of the entries that a view shows, in its order. */
export function indexesInView(
  entries: readonly Entry[],
  { sort, descending = false, q = '' }: View,
  library: Library,
): readonly number[] {
  if (sort === undefined && q === '') return [...entries.keys()];
  let rows: readonly Row[] = entries.map((entry, index) => rowOf(entry, index, library));
  if (q !== '') rows = filtered(rows, q);
  if (sort !== undefined) rows = sortedRows(rows, sort, descending);
  return rows.map(({ index }) => index);
}
