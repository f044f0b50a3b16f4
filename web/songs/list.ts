// The long list of songs: its order, its filters, and which songs are selected.
import { computed, signal } from '@preact/signals';
import type { SongListJson } from '../../lib/api/song-list.ts';
import { api, type QueryOf } from '../api/client.ts';
import { profile } from '../api/session.ts';
import { Pages } from '../components/pages.ts';

type SongsQuery = QueryOf<'GET /api/songs'>;
export type Order = NonNullable<SongsQuery['order']>;
export type Only = NonNullable<SongsQuery['only']>;
export type ListedSong = SongListJson['songs'][number];

export const words = signal('');
export const order = signal<{ readonly by: Order; readonly isDescending: boolean }>({
  by: 'title',
  isDescending: false,
});
export const only = signal<Only | null>(null);
/** Length of all songs in the list. */
export const lengthMs = signal(0);

export const query = computed((): SongsQuery => ({
  q: words.value.trim(),
  order: order.value.by,
  descending: order.value.isDescending,
  only: only.value ?? undefined,
  profile: profile.value,
}));

/** Identifies one state of the list, so that rows don't shift while somebody scrolls. */
let version: number | undefined;

/** All songs that match, in their order. */
export const pages = computed(() => {
  const wanted = query.value;
  version = undefined;
  return new Pages<ListedSong>(async (offset, limit) => {
    const asked = version;
    const answer = await api('GET /api/songs', { query: { ...wanted, version: asked, offset, limit } });
    const { total, durationMs, songs } = answer;
    // An answer that was on its way when the list changed must not lead back.
    if (version === asked) version = answer.version;
    lengthMs.value = durationMs;
    return { total, items: songs };
  });
});

/** Shows the songs that have come or gone since. */
export function refreshSongs(): void {
  version = undefined;
  pages.peek().refresh();
}

/** Orders by a column, or turns the order round. Plays and days begin with the most and the latest. */
export function orderBy(by: Order): void {
  const isFirstDescending = by === 'plays' || by === 'added';
  order.value = { by, isDescending: by === order.value.by ? !order.value.isDescending : isFirstDescending };
}

/** The ids of as many songs of the list as a queue should get at once. */
export const idsFrom = (offset: number): Promise<{ readonly total: number; readonly songs: readonly string[] }> =>
  api('GET /api/songs/ids', { query: { ...query.value, version, offset } });

// --- selection

interface Selected {
  readonly song: ListedSong;
  /** Place in the list when it was selected. */
  readonly index: number;
}

/** Selected songs by their ids, since their places change with the library. */
export const selected = signal<ReadonlyMap<string, Selected>>(new Map());

/** Selected songs in the order of the list. */
export const selectedSongs = computed(() =>
  [...selected.value.values()].sort((a, b) => a.index - b.index).map(({ song }) => song),
);

/** Place from which Shift selects. */
let anchor = 0;
export const selectFrom = (index: number): void => void (anchor = index);

export const clearSelection = (): void => void (selected.value = new Map());

export function toggleSelected(index: number, song: ListedSong): void {
  const now = new Map(selected.value);
  if (!now.delete(song.id)) now.set(song.id, { song, index });
  anchor = index;
  selected.value = now;
}

/** Selects all songs between the last one that was chosen and this one. */
export async function selectTo(index: number): Promise<void> {
  const [first, last] = [Math.min(anchor, index), Math.max(anchor, index)];
  const songs = await pages.value.slice(first, last - first + 1);
  selected.value = new Map(songs.map((song, i) => [song.id, { song, index: first + i }]));
}
