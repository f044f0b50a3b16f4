// Fits the songs of a newer export into the playlist that an earlier import created.
import type { ItemId, SongId } from '../../../lib/ids.ts';
import type { SavedItem, PlaylistLine } from '../../user-data/playlists/playlist-line.ts';
import type { Item, PlaylistContents } from '../../user-data/playlists/contents.ts';
import { positionsBetween } from '../../user-data/playlists/position.ts';
import { counter } from './step.ts';

type Entry = { readonly id: ItemId; readonly song: SongId };

/** Finds the index of each listed item in the playlist: by its id, or else by its recording. */
function indexesOf(
  listed: readonly Entry[],
  present: readonly Entry[],
  contents: PlaylistContents,
): (number | undefined)[] {
  const keysOf = (items: readonly Entry[], others: readonly Entry[]): string[] => {
    const sharedIds = new Set(others.map(({ id }) => id));
    const count = counter();
    return items.map(({ id, song }) => {
      if (sharedIds.has(id)) return id;
      const recording = contents.recordingOf(song);
      return `${recording} ${count(recording)}`;
    });
  };

  const indexes = new Map(keysOf(present, listed).map((key, index) => [key, index]));
  return keysOf(listed, present).map((key) => indexes.get(key));
}

/** Puts each new song before the song that follows it in the export, or at the end. The existing songs don't move. */
export function placeItems(
  record: PlaylistLine,
  present: readonly Item[],
  contents: PlaylistContents,
): { items: SavedItem[]; alreadyThere: Item[] } {
  if (present.length === 0) return { items: [...record.items], alreadyThere: [] };

  const indexes = indexesOf(record.items, present, contents);
  const items: SavedItem[] = [];
  const waiting: SavedItem[] = [];

  const placeBefore = (index: number): void => {
    const before = present[index - 1]?.position ?? null;
    const after = present[index]?.position ?? null;
    const positions = positionsBetween(before, after, waiting.length);
    items.push(...waiting.splice(0).map((item, i) => ({ ...item, position: positions?.[i] ?? item.position })));
  };

  for (const [i, item] of record.items.entries()) {
    const index = indexes[i];
    if (index === undefined) {
      waiting.push(item);
    } else {
      placeBefore(index);
      items.push(item);
    }
  }
  placeBefore(present.length);

  const found = new Set(indexes);
  return { items, alreadyThere: present.filter((_, index) => found.has(index)) };
}
