// Plays a playlist of any length: the first songs at once, and the others as they come.
import type { ItemJson, PlaylistJson } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { shuffle } from '../../../lib/music/queue-edits.ts';
import { withVersion } from '../../../lib/playback/source-version.ts';
import { api, isNotDownloaded } from '../../api/client.ts';
import { isHidden } from '../../state/library/marks.ts';
import { filteredSource } from '../../state/player/filtered-source.ts';
import { playWhenLoaded, type PlayRequest } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { readList } from '../../state/player/read-list.ts';
import type { View, ViewedPlaylist } from './view.ts';
import { loadedItems } from './use-playlist.ts';
import { showToast } from '../../components/toast.tsx';
import { playlists as words } from '../../locales/later-texts.ts';

type Playable = Pick<ViewedPlaylist, 'id' | 'name' | 'songs' | 'view' | 'matching'>;

/** The most that one response holds. */
const PAGE = 1_000;

const pageAt = (id: string, offset: number, view?: View) => ({
  params: { id },
  query: { ...view, offset, limit: PAGE },
});

const itemsFrom = async (id: string, offset: number, view?: View): Promise<readonly ItemJson[]> =>
  (await api('GET /api/playlists/:id', pageAt(id, offset, view))).items;

/** All items of a playlist, or of its view if it has one. */
export async function allItems({ id, songs, view, matching = songs }: Omit<Playable, 'name'>): Promise<ItemJson[]> {
  const items: ItemJson[] = [];
  for (let offset = 0; offset < matching; offset += PAGE) items.push(...(await itemsFrom(id, offset, view)));
  return items;
}

const songsOf = (items: readonly ItemJson[]): SongJson[] => items.flatMap(({ song }) => song ?? []);

export const sourceOf = ({ id, name }: Pick<PlaylistJson, 'id' | 'name'>): Source => ({
  name,
  href: `/playlists/${id}`,
});

/** The songs of one page, with the index of the chosen one. */
function wishOf(items: readonly ItemJson[], chosen?: ItemJson): Omit<PlayRequest, 'source'> {
  const songs = songsOf(items);
  return chosen?.song ? { songs, at: items.filter(({ song }) => song).indexOf(chosen) } : { songs };
}

/** @param at index of the item to begin with, in the playlist's view */
export async function playPlaylist(
  { id, name, songs, view, matching = songs }: Playable,
  { at, isShuffled = false }: { readonly at?: number; readonly isShuffled?: boolean },
): Promise<void> {
  const whole = sourceOf({ id, name });
  const filtered = filteredSource(whole, view?.q);
  // A long playlist starts before all its songs are known.
  const source =
    matching > PAGE ? withVersion(filtered, JSON.stringify([matching, view?.sort, view?.descending])) : filtered;

  const offsets = Array.from({ length: Math.ceil(matching / PAGE) }, (_, i) => i * PAGE);
  // The page with the chosen song comes first, then what follows it. A mixed list may begin anywhere.
  const pending = isShuffled ? shuffle(offsets) : offsets.slice(Math.floor((at ?? 0) / PAGE));
  const rest = async (): Promise<string[]> => {
    const ids: string[] = [];
    for (const offset of pending) ids.push(...songsOf(await itemsFrom(id, offset, view)).map((song) => song.id));
    return ids;
  };
  const firstSongs = async (): Promise<PlayRequest> => {
    for (let first = pending.shift(); first !== undefined; first = pending.shift()) {
      const { items } = await readList(whole.href, 'GET /api/playlists/:id', pageAt(id, first, view));
      const start = at === undefined ? { ...wishOf(items), isShuffled } : wishOf(items, items[at - first]);
      // A page of hidden songs only starts the playlist if there is no other.
      const isLeftOut = start.at === undefined && pending.length > 0 && start.songs.every(isHidden);
      if (start.songs.length > 0 && !isLeftOut) return { ...start, source, rest };
    }
    showToast(words.nothingToPlay);
    return { songs: [], source };
  };
  // A playlist that isn't downloaded stays on screen away from home, and some of its songs may be stored.
  const songsOnScreen = (error: unknown): PlayRequest => {
    if (!isNotDownloaded(error)) throw error;
    const loaded = loadedItems(id);
    const items = loaded.filter((item) => item !== undefined);
    return { ...(at === undefined ? { ...wishOf(items), isShuffled } : wishOf(items, loaded[at])), source };
  };
  await playWhenLoaded(firstSongs().catch(songsOnScreen));
}
