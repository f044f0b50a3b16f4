// Turns a playlist into a given list of songs, for apps that send the whole list after each change. Items that stay
// keep their ids, and as few as possible move. So two machines that sort the same list do not have every song twice
// afterwards.
import type { ItemId, SongId } from '../../../lib/ids.ts';
import type { Placed } from './placing.ts';
import { type Position, positionsBetween } from './position.ts';

export interface PlacedSong extends Placed {
  readonly song: SongId;
}

export interface Arrangement {
  readonly moved: ReadonlyMap<ItemId, Position>;
  readonly added: readonly { readonly song: SongId; readonly position: Position }[];
  readonly removed: readonly ItemId[];
}

interface Slot {
  readonly song: SongId;
  /** Index of the item that stays for this song; undefined for a new one. */
  readonly from: number | undefined;
}

/** @param items all items in the order of the list @param songs the wanted list */
export function arrange(items: readonly PlacedSong[], songs: readonly SongId[]): Arrangement {
  const unused = new Map<SongId, number[]>();
  for (const [i, { song }] of items.entries()) unused.set(song, [...(unused.get(song) ?? []), i]);
  const slots = songs.map((song): Slot => ({ song, from: unused.get(song)?.shift() }));
  const staying = longestRising(slots.flatMap(({ from }) => from ?? []));
  const positions =
    positionsOf(items, slots, staying) ?? (positionsBetween(null, null, slots.length) as readonly Position[]);

  const moved = new Map<ItemId, Position>();
  const added: { song: SongId; position: Position }[] = [];
  for (const [i, { song, from }] of slots.entries()) {
    const position = positions[i] as Position;
    const item = from === undefined ? undefined : items[from];
    if (item === undefined) added.push({ song, position });
    else if (item.position !== position) moved.set(item.id, position);
  }
  return { moved, added, removed: [...unused.values()].flat().map((i) => (items[i] as PlacedSong).id) };
}

/** @returns undefined when there is no room between two items that would stay */
function positionsOf(
  items: readonly PlacedSong[],
  slots: readonly Slot[],
  staying: ReadonlySet<number>,
): readonly Position[] | undefined {
  const positions: Position[] = [];
  let waiting = 0;
  const fill = (after: Position | null): boolean => {
    // Neighbours with equal positions may stay: their ids order them.
    if (waiting === 0) return true;
    const found = positionsBetween(positions.at(-1) ?? null, after, waiting);
    positions.push(...(found ?? []));
    waiting = 0;
    return found !== undefined;
  };
  for (const { from } of slots) {
    if (from === undefined || !staying.has(from)) {
      waiting += 1;
      continue;
    }
    const { position } = items[from] as PlacedSong;
    if (!fill(position)) return undefined;
    positions.push(position);
  }
  return fill(null) ? positions : undefined;
}

/** The longest increasing subsequence. The items at these indexes are already in order, so they need not move. */
function longestRising(numbers: readonly number[]): ReadonlySet<number> {
  /** Smallest last number of a rising row, by the length of the row. */
  const ends: number[] = [];
  const before = new Map<number, number | undefined>();
  for (const number of numbers) {
    let low = 0;
    let high = ends.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((ends[middle] as number) < number) low = middle + 1;
      else high = middle;
    }
    before.set(number, ends[low - 1]);
    ends[low] = number;
  }
  const rising = new Set<number>();
  for (let number = ends.at(-1); number !== undefined; number = before.get(number)) rising.add(number);
  return rising;
}
