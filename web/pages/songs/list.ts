// The long list of songs: its order and its filters.
import { computed, signal } from '@preact/signals';
import type { SongListJson } from '../../../lib/api/song-list.ts';
import { api, askDownloads, type QueryOf } from '../../api/client.ts';
import { ownerChanges } from '../../api/offline.ts';
import { profile } from '../../api/session.ts';
import { Pages } from '../../components/lists/pages.ts';
import { chosenComputer } from '../../state/library/computer-filter.ts';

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
export const isDownloadedOnly = signal(false);
/** The list also shows all results of a search, which covers every computer. */
export const isSearch = signal(false);
export const computer = computed(() => (isSearch.value ? undefined : chosenComputer.value));
/** Length of all songs in the list. */
export const lengthMs = signal(0);

export const query = computed((): SongsQuery => ({
  q: words.value.trim(),
  order: order.value.by,
  descending: order.value.isDescending,
  only: only.value ?? undefined,
  profile: profile.value,
  computer: computer.value,
}));

const NO_SONGS = { total: 0, durationMs: 0, version: 0, songs: [] };

/** Identifies one state of the list, so that rows don't shift while somebody scrolls. */
let version: number | undefined;

/** All songs that match, in their order. */
export const pages = computed(() => {
  const wanted = query.value;
  void ownerChanges.value;
  const isLocal = isDownloadedOnly.value;
  version = undefined;
  return new Pages<ListedSong>(async (offset, limit) => {
    const asked = version;
    const input = { query: { ...wanted, version: asked, offset, limit } };
    const answer = (await (isLocal ? askDownloads('GET /api/songs', input) : api('GET /api/songs', input))) ?? NO_SONGS;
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
export async function idsFrom(offset: number): Promise<{ readonly total: number; readonly songs: readonly string[] }> {
  const input = { query: { ...query.value, version, offset } };
  if (!isDownloadedOnly.value) return api('GET /api/songs/ids', input);
  return (await askDownloads('GET /api/songs/ids', input)) ?? NO_SONGS;
}
