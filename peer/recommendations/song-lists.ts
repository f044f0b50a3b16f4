// Many lists of songs in typed arrays, indexed by song. Half a million plays take 4 MB this way.
import type { SongId } from '../../lib/ids.ts';

/** Follows the last song of each list. */
export const END = 0xffff_ffff;

export interface PackedLists {
  readonly songs: readonly SongId[];
  /** The lists one after the other, as indexes into `songs`. */
  readonly members: Uint32Array;
}

/** Leaves out lists of one song, which relate it to nothing. @param lists each without duplicates */
export function packLists(lists: Iterable<readonly SongId[]>): PackedLists {
  const rows = new Map<SongId, number>();
  const members: number[] = [];
  for (const list of lists) {
    if (list.length < 2) continue;
    for (const song of list) {
      const row = rows.getOrInsert(song, rows.size);
      members.push(row);
    }
    members.push(END);
  }
  return { songs: [...rows.keys()], members: new Uint32Array(members) };
}

interface Index {
  readonly rows: ReadonlyMap<SongId, number>;
  /** The offset of each song's first entry in `positions`. */
  readonly starts: Uint32Array;
  /** Positions in `members`, grouped by song. */
  readonly positions: Uint32Array;
}

function indexOf({ songs, members }: PackedLists): Index {
  const rows = new Map<SongId, number>();
  songs.forEach((song, row) => rows.set(song, row));
  const starts = new Uint32Array(songs.length + 1);
  for (let at = 0; at < members.length; at++) if (members[at] !== END) (starts[members[at] as number] as number)++;
  for (let row = 1; row < starts.length; row++) (starts[row] as number) += starts[row - 1] as number;
  const positions = new Uint32Array(starts[songs.length] as number);
  for (let at = members.length - 1; at >= 0; at--)
    if (members[at] !== END) positions[--(starts[members[at] as number] as number)] = at;
  return { rows, starts, positions };
}

export class SongLists {
  readonly packed: PackedLists;
  /** Built on first use, because for mixes the main thread only passes the lists on. */
  #index: Index | undefined;

  constructor(packed: PackedLists) {
    this.packed = packed;
  }

  /** The number of lists that contain a song. */
  count(song: SongId): number {
    const { rows, starts } = (this.#index ??= indexOf(this.packed));
    const row = rows.get(song);
    return row === undefined ? 0 : (starts[row + 1] as number) - (starts[row] as number);
  }

  /** Visits the songs that are at most `reach` places away from a song, once for each list that has both. */
  forEachNear(song: SongId, reach: number, visit: (other: SongId) => void): void {
    const { rows, starts, positions } = (this.#index ??= indexOf(this.packed));
    const row = rows.get(song);
    if (row === undefined) return;
    const { songs, members } = this.packed;
    for (const at of positions.subarray(starts[row], starts[row + 1])) {
      let first = at;
      while (first > at - reach && (members[first - 1] ?? END) !== END) first--;
      for (let i = first; i <= at + reach && (members[i] ?? END) !== END; i++)
        if (i !== at) visit(songs[members[i] as number] as SongId);
    }
  }
}
