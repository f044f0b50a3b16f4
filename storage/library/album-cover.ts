// Chooses an album's cover. That is the picture that most of its songs have, unless their pictures differ, as on a
// home-made compilation. Then only the cover file in its folder stands for all of them.
import { mostUsed, tally } from '../../lib/music/most-used.ts';
import { type LibrarySong, withVersions } from './album-artist-genre.ts';

/** @returns the id of a picture, or an empty text */
export function albumCoverOf(songs: readonly LibrarySong[]): string {
  const shown = new Map<string, number>();
  const chosen = new Set<string>();
  const files = new Map<string, number>();

  for (const song of songs) {
    // The best encoding is not always the one with the pictures.
    const encodings = withVersions(song);
    const pictured = encodings.find(({ cover }) => cover !== '');
    tally(shown, pictured?.cover);
    if (pictured?.is('chosenCover')) chosen.add(pictured.cover);
    if (song.album) tally(files, encodings.find(({ unusedCover }) => unusedCover !== '')?.unusedCover);
  }

  const usual = mostUsed(shown);
  const isChosenForAlbum = chosen.has(usual) && shown.get(usual) !== 1;
  const doPicturesDiffer = shown.size - chosen.size > 1;
  if (isChosenForAlbum || !doPicturesDiffer) return usual;

  // A file that goes with only one song is that song's picture.
  const uses = [...files].map(([file, count]) => [file, count + (shown.get(file) ?? 0)] as const);
  return mostUsed(uses.filter(([, count]) => count > 1)) || usual;
}
