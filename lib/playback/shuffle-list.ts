// Shuffles a list. Neighbouring movements of a work move as one, so that a symphony still plays in its order.
import { type EntryList, type Listed, nextInQueue, shuffle } from '../music/queue-edits.ts';
import { worksOf } from '../music/works.ts';

export type Track = Parameters<typeof worksOf>[0][number] & {
  readonly albumId?: string | null | undefined;
  /** The book that it is a part of. A book moves as one too. */
  readonly book?: string | undefined;
};
/** Returns undefined for a song that isn't known. */
export type TrackOf<Item> = (item: Item) => Track | undefined;

/** Splits a list into what a shuffle moves: single songs, and the movements of one recording of a work. */
export function piecesOf<Item>(items: readonly Item[], trackOf: TrackOf<Item>): Item[][] {
  const tracks = items.map((item): Track => trackOf(item) ?? { title: '' });
  const works = worksOf(tracks).map((work, i) => tracks[i]?.book ?? work);
  const pieces: Item[][] = [];
  for (const [i, item] of items.entries()) {
    const continues = works[i] && works[i] === works[i - 1] && tracks[i]?.albumId === tracks[i - 1]?.albumId;
    if (continues) pieces.at(-1)?.push(item);
    else pieces.push([item]);
  }
  return pieces;
}

export const shuffledSongs = <Song extends Track>(songs: readonly Song[]): Song[] =>
  shuffle(piecesOf(songs, (song) => song)).flat();

/** The entry of the list that is playing, or that the songs which were added by hand have interrupted. */
const lastOfList = <Entry extends Listed>({ entries, index }: EntryList<Entry>): Entry | undefined =>
  entries.findLast(({ isAdded }, i) => i <= index && !isAdded);

/** Shuffles the entries that follow `anchor`, beginning with the rest of its work.
 *  @returns those, and the movements of that work up to `anchor` */
function shuffledAfter<Entry extends Listed>(
  anchor: Entry | undefined,
  entries: readonly Entry[],
  trackOf: TrackOf<Entry>,
): { readonly played: readonly Entry[]; readonly upcoming: readonly Entry[] } {
  const pieces = piecesOf(entries, trackOf);
  const own = pieces.find((piece) => anchor && piece.includes(anchor)) ?? [];
  const at = own.findIndex((entry) => entry === anchor) + 1;
  const others = shuffle(pieces.filter((piece) => piece !== own)).flat();
  return { played: own.slice(0, at), upcoming: [...own.slice(at), ...others] };
}

/** Starts with the current song or its work. The upcoming songs that were added by hand follow that song, and then the
 *  rest of the list, shuffled. Added songs that come before the current one are dropped. */
export function shuffled<Entry extends Listed>(list: EntryList<Entry>, trackOf: TrackOf<Entry>): EntryList<Entry> {
  const { entries, index } = list;
  const ofList = entries.filter(({ isAdded }) => !isAdded);
  const { played, upcoming } = shuffledAfter(lastOfList(list), ofList, trackOf);
  const added = entries.slice(index).filter(({ isAdded }) => isAdded);
  const all = [...played, ...added, ...upcoming];
  return { entries: all, index: Math.max(0, all.indexOf(entries[index] as Entry)) };
}

/** Shuffles the upcoming songs, except the added ones that play next. This mixes in a list that arrives in parts. */
export function withUpcomingShuffled<Entry extends Listed>(
  list: EntryList<Entry>,
  trackOf: TrackOf<Entry>,
): EntryList<Entry> {
  const ahead = list.index + 1 + nextInQueue(list).length;
  const anchor = lastOfList(list);
  const inOrder = [...(anchor ? [anchor] : []), ...list.entries.slice(ahead)].sort((a, b) => a.id - b.id);
  const { played, upcoming } = shuffledAfter(anchor, inOrder, trackOf);
  return { entries: [...list.entries.slice(0, ahead), ...upcoming, ...played.slice(0, -1)], index: list.index };
}

/** Continues in the order that the list had before it was shuffled, from the current song. */
export function unshuffled<Entry extends Listed>(list: EntryList<Entry>): EntryList<Entry> {
  const { entries, index } = list;
  const inOrder = entries.filter(({ isAdded }) => !isAdded).sort((a, b) => a.id - b.id);
  const added = entries.slice(index).filter(({ isAdded }) => isAdded);
  const at = inOrder.indexOf(lastOfList(list) as Entry) + 1;
  const all = [...inOrder.slice(0, at), ...added, ...inOrder.slice(at)];
  return { entries: all, index: Math.max(0, all.indexOf(entries[index] as Entry)) };
}
