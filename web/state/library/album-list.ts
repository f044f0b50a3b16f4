// Plays several albums, one after the other.
import type { AlbumJson, TrackJson } from '../../../lib/api/library.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { songsToShuffle } from '../../../lib/playback/hidden-in-shuffle.ts';
import { isLeftOutOfShuffle } from '../player/hidden-songs.ts';
import type { PlayRequest } from '../player/player.ts';
import type { Source } from '../player/queue.ts';
import { readList } from '../player/read-list.ts';
import { notSuggested } from './marks.ts';

/** Enough for a day of music. Each takes a request. */
const QUEUED_ALBUMS = 40;

/** The songs of as many albums as are queued at once. */
export async function tracksOfFirst(albums: readonly AlbumJson[]): Promise<TrackJson[]> {
  const read = ({ id }: AlbumJson) => readList(`/albums/${id}`, 'GET /api/albums/:id', { params: { id } });
  const pages = await Promise.all(albums.slice(0, QUEUED_ALBUMS).map(read));
  return pages.flatMap(({ tracks }) => tracks);
}

/** Hidden music plays only when it is chosen, so it is left out unless the list has nothing else. */
export async function albumByAlbum(albums: readonly AlbumJson[], source: Source): Promise<PlayRequest> {
  const tracks = await tracksOfFirst(songsToShuffle(albums, ({ id }) => notSuggested.peek().has(id)));
  const songs = songsToShuffle(tracks, ({ id }) => isLeftOutOfShuffle(id));
  return { songs: songs.slice(0, PLAYLIST_ITEMS_MAX), source, isShuffled: false };
}
