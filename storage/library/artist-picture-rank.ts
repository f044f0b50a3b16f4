// Ranks the artist pictures that the files of one song name. A picture's place is where it was found, such as the
// artist's folder or the tags. A guest picture shows one of the song's other artists.
import { ARTIST_PICTURE_PLACES, type ArtistPicture, type GuestPicture } from '../../lib/music/file-details.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { artistIdOf, picturedArtist } from './names.ts';

/** The text under which the song table finds an artist's pictures from one place. */
export const pictureKeyOf = (artist: string, place: ArtistPicture['place'] | 'guest'): string =>
  `${place} ${artistIdOf(artist)}`;

const rankOf = ({ place, id }: ArtistPicture): string => `${ARTIST_PICTURE_PLACES.indexOf(place)} ${id}`;

/** The description with the best artist picture; undefined if none has one. */
export function bestPictured(files: readonly FileDescription[]): FileDescription | undefined {
  let best: { readonly file: FileDescription; readonly rank: string } | undefined;
  for (const file of files) {
    const rank = file.details.artistPicture && rankOf(file.details.artistPicture);
    if (rank && (!best || rank < best.rank)) best = { file, rank };
  }
  return best?.file;
}

/** The texts for the columns `artistPicture` and `picturedArtist` of an entry with these files. */
export function pictureTextsOf(files: readonly FileDescription[]): readonly [picture: string, artist: string] {
  const file = bestPictured(files);
  const picture = file?.details.artistPicture;
  return picture ? [picture.id, pictureKeyOf(picturedArtist(file, picture.place), picture.place)] : ['', ''];
}

/** Takes the lowest id, so that every computer chooses the same picture. */
export const guestPictureOf = (files: readonly FileDescription[]): GuestPicture | undefined =>
  files.flatMap(({ details }) => details.guestPicture ?? []).sort((a, b) => (a.id < b.id ? -1 : 1))[0];
