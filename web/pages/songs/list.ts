// The long list of songs: its order and its filters.
import { computed, signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import type { LetterOffset } from '../../../lib/music/letters.ts';
import type { SongListJson } from '../../../lib/api/song-list.ts';
import { api, askDownloads, type QueryOf } from '../../api/client.ts';
import { downloaded, ownerChanges } from '../../api/offline.ts';
import { useQuery } from '../../api/use-query.ts';
import { profile } from '../../api/session.ts';
import { Pages } from '../../components/lists/pages.ts';
import { chosenComputer } from '../../state/library/computer-filter.ts';
import { EVERY_LIBRARY, inLibrary } from '../../api/chosen-library.ts';

type SongsQuery = QueryOf<'GET /api/songs'>;
export type Order = NonNullable<SongsQuery['order']>;
export type Only = NonNullable<SongsQuery['only']>;
export type ListedSong = SongListJson['songs'][number];

export const words = signal('');
/** An order as the address names it: `-added` is descending. */
export type Sorting = Order | `-${Order}`;
export const sorting = signal<Sorting>('title');
export const order = computed(() => ({
  by: sorting.value.replace('-', '') as Order,
  isDescending: sorting.value[0] === '-',
}));
export const only = signal<Only | null>(null);
export const isDownloadedOnly = signal(false);
/** The list also shows all results of a search, which covers every computer and library. */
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
  ...(isSearch.value ? EVERY_LIBRARY : inLibrary({})),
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

/** A press on the current column reverses the order. Plays and days begin with the most and the latest. */
export function sortingAfter(by: Order): Sorting {
  const isDescending = by === order.value.by ? !order.value.isDescending : by === 'plays' || by === 'added';
  return isDescending ? `-${by}` : by;
}

const ALPHABETICAL = ['title', 'artist', 'album'] as const;

export function useLetters(): readonly LetterOffset[] | undefined {
  const by = ALPHABETICAL.find((one) => one === order.value.by);
  const input = by ? { query: { ...query.value, order: by } } : null;
  const isLocal = isDownloadedOnly.value;
  const { value } = useQuery('GET /api/songs/letters', isLocal ? null : input).value;

  const [stored, setStored] = useState<typeof value>();
  useEffect(() => {
    if (isLocal && input) askDownloads('GET /api/songs/letters', input).then(setStored, console.warn);
  }, [isLocal, query.value, downloaded.value]);
  return by && (isLocal ? stored : value)?.letters;
}

/** The ids of as many songs of the list as a queue should get at once. */
export async function idsFrom(offset: number): Promise<{ readonly total: number; readonly songs: readonly string[] }> {
  const input = { query: { ...query.value, version, offset } };
  if (!isDownloadedOnly.value) return api('GET /api/songs/ids', input);
  return (await askDownloads('GET /api/songs/ids', input)) ?? NO_SONGS;
}
