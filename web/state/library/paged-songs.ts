// Fetches and plays a list of songs that the API sends page by page.
import type { SongJson } from '../../../lib/api/songs.ts';
import { HTTP_PAGE_SONGS_MAX as limit, PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { showToast } from '../../components/toast.tsx';
import { number } from '../../locales/format.ts';
import { songs as words } from '../../locales/texts.ts';
import { type PlayRequest, playWhenLoaded } from '../player/player.ts';
import type { Source } from '../player/queue.ts';

/** @param shuffle whether the songs may be drawn from anywhere in the list */
export type LoadSongs = (
  page: { readonly offset: number; readonly limit: number },
  shuffle?: boolean,
) => Promise<{ readonly total: number; readonly songs: readonly SongJson[] }>;

/** Fetches as many of a list's songs as a queue or a playlist holds. */
export async function fetchSongs(load: LoadSongs): Promise<SongJson[]> {
  const all: SongJson[] = [];
  for (let offset = 0, end = 1; offset < end; offset += limit) {
    const { total, songs } = await load({ offset, limit });
    all.push(...songs);
    end = Math.min(total, PLAYLIST_ITEMS_MAX);
  }
  return all;
}

/** Starts with one page of songs, and adds the others when they have arrived. */
async function requestFor(load: LoadSongs, source: Source, isShuffled: boolean): Promise<PlayRequest> {
  const { songs, total } = await load({ offset: 0, limit }, isShuffled);
  const isTooLong = total > PLAYLIST_ITEMS_MAX;
  // Filling the queue from the start of a list that doesn't fit would make its shuffle one-sided.
  const hasRest = total > limit && !(isShuffled && isTooLong);
  if (isTooLong) showToast(words.queuedSome(number(hasRest ? PLAYLIST_ITEMS_MAX : songs.length)));

  const queued = new Set(songs.map(({ id }) => id));
  const rest = async () => (await fetchSongs(load)).flatMap(({ id }) => (queued.has(id) ? [] : id));
  return { songs, source, isShuffled, ...(hasRest && { rest }) };
}

export const playAll = (load: LoadSongs, source: Source, isShuffled: boolean): Promise<void> =>
  playWhenLoaded(requestFor(load, source, isShuffled));
