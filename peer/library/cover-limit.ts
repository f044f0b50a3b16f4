// Decides whether a cover or an artist's picture belongs to music outside a person's limit.
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import type { People } from '../user-data/user-data.ts';
import { type LibraryScope, within } from './libraries.ts';
import { songWithin } from './scope.ts';

interface Sources {
  readonly library: Library;
  readonly people: Pick<People, 'lookup' | 'playlists'>;
}

const artistsShownAs = (song: LibrarySong, picture: string) =>
  [...song.artists, ...song.albumArtists].map(({ of }) => of).filter((artist) => artist.picture === picture);

/** Whether a picture is shown with a song: as its cover or its album's, or as one of its artists'. */
export const showsCover = (song: LibrarySong | undefined, cover: string): boolean =>
  song !== undefined &&
  (song.cover === cover || song.album?.of.cover === cover || artistsShownAs(song, cover).length > 0);

/** An album or artist that is partly within the limit may take its picture from a file outside it. */
export function isCoverOutside(cover: string, limit: LibraryScope, { library, people }: Sources): boolean {
  const isWithin = within(library, limit);
  const isShownThrough = (song: LibrarySong | undefined): boolean =>
    song !== undefined &&
    (songWithin(library, limit, song.id) === song.id ||
      (song.album?.of.cover === cover && isWithin.album(song.album.of)) ||
      artistsShownAs(song, cover).some(isWithin.artist));
  if (library.songsWithCover(cover).some((id) => isShownThrough(library.song(id)))) return false;

  for (const [id, found] of people.lookup.foundCovers()) {
    const album = found.cover === cover ? library.album(id) : undefined;
    if (album && isWithin.album(album)) return false;
  }
  return !people.playlists.all().some((playlist) => playlist.cover === cover);
}
