// Fetches the list of playlists. Counting smart playlists can take seconds, so their totals come in a second request.
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { PLAYLIST_TOPICS, type Topic } from '../../api/live.ts';
import { type QueryResult, useQuery } from '../../api/use-query.ts';

interface Wanted {
  /** Each playlist says whether it has this song. */
  readonly song?: string | undefined;
  /** Whether the counts or covers of smart playlists are shown. */
  readonly countSmart?: boolean;
  readonly topics?: readonly Topic[];
}

export function usePlaylists({ song, countSmart = false, topics = PLAYLIST_TOPICS }: Wanted = {}): QueryResult<
  readonly PlaylistJson[]
> {
  const quick = useQuery('GET /api/playlists', { query: { song, countSmart: false } }, topics).value;
  const needsFull = countSmart && quick.value?.some(({ uncounted }) => uncounted);
  const full = useQuery('GET /api/playlists', needsFull ? { query: { song } } : null, topics).value;
  const withTotals = (playlist: PlaylistJson): PlaylistJson => {
    const counted = playlist.uncounted && full.value?.find(({ id }) => id === playlist.id);
    return counted ? { ...playlist, uncounted: false, songs: counted.songs, covers: counted.covers } : playlist;
  };
  return { value: quick.value?.map(withTotals), error: quick.error };
}
