// Fits the songs of a newer export into the playlist that an earlier import created.
import type { ItemId, SongId } from '../../../lib/ids.ts';
import type { SavedItem } from '../../user-data/playlists/playlist-line.ts';
import type { Item } from '../../user-data/playlists/contents.ts';
import { type CalledSong, calledSongOf } from '../../user-data/playlists/playlist-records.ts';
import { positionsBetween } from '../../user-data/playlists/position.ts';
import { counter } from './step.ts';

type Entry = { readonly id: ItemId; readonly song: SongId; readonly tags?: CalledSong | undefined };

interface Placing {
  /** The items that the playlist has now. */
  readonly present: readonly Item[];
  /** The ids of the items that are not added if the playlist lacks them. */
  readonly skipped: ReadonlySet<ItemId>;
  /** Equal for items with the same song. */
  readonly identityOf: (entry: Entry) => SongId;
}

/** Finds the index of each listed item in the playlist: by its id, or else by its song. */
function indexesOf(
  listed: readonly Entry[],
  present: readonly Entry[],
  identityOf: Placing['identityOf'],
): (number | undefined)[] {
  const keysOf = (items: readonly Entry[], others: readonly Entry[]): string[] => {
    const sharedIds = new Set(others.map(({ id }) => id));
    const count = counter();
    return items.map((item) => {
      if (sharedIds.has(item.id)) return item.id;
      const song = identityOf(item);
      return `${song} ${count(song)}`;
    });
  };

  const indexes = new Map(keysOf(present, listed).map((key, index) => [key, index]));
  return keysOf(listed, present).map((key) => indexes.get(key));
}

/** Puts each new song before the song that follows it in the export, or at the end. The existing songs don't move. */
export function placeItems(
  listed: readonly SavedItem[],
  { present, skipped, identityOf }: Placing,
): { items: SavedItem[]; alreadyThere: Item[] } {
  if (present.length === 0) return { items: listed.filter(({ id }) => !skipped.has(id)), alreadyThere: [] };

  const described = present.map((item) => ({ id: item.id, song: item.song, tags: calledSongOf(item) }));
  const indexes = indexesOf(listed, described, identityOf);
  const items: SavedItem[] = [];
  const waiting: SavedItem[] = [];

  const placeBefore = (index: number): void => {
    const before = present[index - 1]?.position ?? null;
    const after = present[index]?.position ?? null;
    const positions = positionsBetween(before, after, waiting.length);
    items.push(...waiting.splice(0).map((item, i) => ({ ...item, position: positions?.[i] ?? item.position })));
  };

  for (const [i, item] of listed.entries()) {
    const index = indexes[i];
    if (index === undefined) {
      if (!skipped.has(item.id)) waiting.push(item);
    } else {
      placeBefore(index);
      items.push({ ...item, id: (present[index] as Item).id });
    }
  }
  placeBefore(present.length);

  const found = new Set(indexes);
  return { items, alreadyThere: present.filter((_, index) => found.has(index)) };
}
