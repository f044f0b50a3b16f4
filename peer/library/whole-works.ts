// Keeps works whole in a list that takes its songs from all over the library.
import { piecesOf } from '../../lib/playback/shuffle-list.ts';
import type { Album, LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { inPlayingOrder } from '../../storage/library/track-order.ts';

function trackOf({ title, furtherDetails: { works, movements } }: LibrarySong) {
  return { title, works, movements };
}

/** A work's first movement brings the others with it, and those are left out elsewhere. So the pages of a list still
 *  have each song once, and a long work is no more likely to be on a page than a song.
 *  @param listedOn the songs of an album that the whole list has */
export function withWholeWorks(
  page: readonly LibrarySong[],
  listedOn: (album: Album) => readonly LibrarySong[],
): LibrarySong[] {
  const pieces = new Map<Album, LibrarySong[][]>();
  return page.flatMap((song) => {
    const album = song.album?.of;
    const { works, movements } = song.furtherDetails;
    if (!album || works.length + movements.length === 0) return song;

    const ofAlbum = pieces.getOrInsertComputed(album, () => piecesOf(inPlayingOrder(listedOn(album)), trackOf));
    const piece = ofAlbum.find((some) => some.some(({ id }) => id === song.id)) ?? [song];
    return piece[0]?.id === song.id ? piece : [];
  });
}
