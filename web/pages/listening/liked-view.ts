// Filters and sorts Liked Songs, which the page has in full.
import type { PlaylistSort } from '../../../lib/api/playlists.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { discOf, positionOf } from '../../../lib/music/song-position.ts';
import { containsWords } from '../../components/search-matches.ts';

const { compare } = new Intl.Collator(undefined, { numeric: true, sensitivity: 'base' });

const ORDERS: Record<PlaylistSort, (a: SongJson, b: SongJson) => number> = {
  added: () => 0,
  title: (a, b) => compare(a.title, b.title),
  artist: (a, b) => compare(a.artist, b.artist) || ORDERS.album(a, b),
  album: (a, b) => compare(a.album, b.album) || discOf(a) - discOf(b) || positionOf(a) - positionOf(b),
  duration: (a, b) => a.durationMs - b.durationMs,
};

/** @param songs most recently liked first */
export const viewOfLiked = (songs: readonly SongJson[], filter: string, sort: PlaylistSort): SongJson[] =>
  songs.filter(({ title, artist, album }) => containsWords(`${title} ${artist} ${album}`, filter)).sort(ORDERS[sort]);
