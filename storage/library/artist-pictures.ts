// Chooses an artist's picture among those that their songs name. The choice depends on the catalog alone, so every
// computer makes the same one.
import { ARTIST_PICTURE_PLACES } from '../../lib/music/file-details.ts';
import { mostUsed, tally } from '../../lib/music/most-used.ts';
import type { Artist, LibrarySong } from './album-artist-genre.ts';
import { pictureKeyOf } from './artist-picture-rank.ts';
import { COLUMN } from './table/columns.ts';
import type { SongTable } from './table/song-table.ts';

/** The places where a picture can be found, best first. `guest` is a picture of one of a song's further artists. */
const PLACES = [...ARTIST_PICTURE_PLACES, 'guest'] as const;

/** The picture that most songs name, among those from the best place. It only visits songs that have a picture.
 *  @returns its number among the table's covers; 0 without one */
export function pictureOf(artist: Artist, name: string, table: SongTable): number {
  const { texts, covers } = table.columns;
  // Artists may share a name, and songs without files stay in the table.
  const isTheirs = (song: LibrarySong): boolean =>
    song.exists && [...song.artists, ...song.albumArtists].some(({ of }) => of === artist);
  for (const place of PLACES) {
    const [key, column] =
      place === 'guest'
        ? (['picturedGuest', COLUMN.guestPicture] as const)
        : (['picturedArtist', COLUMN.artistPicture] as const);
    const counts = new Map<string, number>();
    for (const song of table.having(key, texts.find(pictureKeyOf(name, place))))
      if (isTheirs(song)) tally(counts, covers.at(song.cell(column)));
    if (counts.size > 0) return covers.find(mostUsed(counts));
  }
  return 0;
}
