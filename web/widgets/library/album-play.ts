// Plays a whole album.
import type { AlbumJson, TrackJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { showError } from '../../components/toast.tsx';
import { isBook } from '../../state/library/book-progress.ts';
import { type PlayRequest, playSongs, playWhenLoaded } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { readList } from '../../state/player/read-list.ts';

export const sourceOf = ({ id, name }: Pick<AlbumJson, 'id' | 'name'>): Source => ({ name, href: `/albums/${id}` });

/** A chapter to start with, in place of the listener's place in the book. */
interface Chosen {
  readonly song?: TrackJson | undefined;
  readonly seconds?: number | undefined;
}

/** An album or book plays in its order. */
function albumRequest(source: Source, tracks: readonly TrackJson[], chosen: Chosen = {}): PlayRequest {
  const { song, seconds } = chosen;
  return { songs: tracks, source, isShuffled: false, at: song && tracks.indexOf(song), seconds };
}

export function playBook(album: AlbumJson, tracks: readonly TrackJson[], chosen?: Chosen): void {
  const { songs, ...start } = albumRequest(sourceOf(album), tracks, chosen);
  playSongs(songs, start);
}

/** Plays an album of which only the cover is on the page. */
export const playAlbum = (album: Pick<AlbumJson, 'id' | 'name'>, first?: SongJson): Promise<void> =>
  playWhenLoaded(
    readList(sourceOf(album).href, 'GET /api/albums/:id', { params: { id: album.id } }).then(({ tracks }) =>
      albumRequest(sourceOf(album), tracks, { song: tracks.find(({ id }) => id === first?.id) }),
    ),
  );

/** Plays a book from one of its files on. @returns undefined for music */
export function playInItsBook(song: SongJson): Promise<void> | undefined {
  if (!song.albumId || !isBook([song])) return undefined;
  return playAlbum({ id: song.albumId, name: song.album ?? '' }, song).catch(showError);
}
