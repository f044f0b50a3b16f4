// Songs on no album, gathered into one album for each artist. Most music apps show nothing but albums, so nobody could
// reach these songs there.
import type { SongId } from '../../lib/ids.ts';
import { Album, type LibrarySong } from './album-artist-genre.ts';
import type { Library } from './library.ts';
import { ALBUM_ORDERS, type AlbumOrder } from './listings.ts';
import { type AlbumId, artistIdOf, sortText } from './names.ts';
import { perVersion } from './per-version.ts';

export const OTHER_SONGS = 'Other songs';

/** Id under which albums and songs are found that name no artist. */
export const NO_ARTIST = artistIdOf('');

/** The album has the id of its artist under other letters. So one leads to the other, and machines agree on it. */
export const otherSongsIdOf = (artist: string = NO_ARTIST): AlbumId => `al-${artist.slice('ar-'.length)}` as AlbumId;

class OtherSongs extends Album {
  override get name(): string {
    return OTHER_SONGS;
  }

  override get sort(): string {
    return sortText(OTHER_SONGS);
  }
}

function gather(songs: Iterable<LibrarySong>): ReadonlyMap<string, Album> {
  const albums = new Map<string, Album>();
  for (const song of songs) {
    if (song.album !== undefined) continue;
    const id = otherSongsIdOf(song.artists[0]?.of.id);
    const album = albums.get(id) ?? new OtherSongs(id);
    const [listing] = album.songs.listings;
    if (listing) listing.songs.push(song);
    else album.songs.listings.push({ songs: [song] });
    albums.set(id, album);
  }
  return albums;
}

/** An album by its id, or the other songs of an artist. */
export function albumOrOthers(library: Library, id: string): Album | undefined {
  if (id === otherSongsIdOf()) return othersOf(library).get(id);
  const album = library.album(id);
  const artist = album ? undefined : library.artist(`ar-${id.slice('al-'.length)}`);
  return artist ? gather(artist.songs).get(otherSongsIdOf(artist.id)) : album;
}

const othersOf = perVersion((library: Library) => gather(library.songs));

/** The album of a song, or the other songs of its artist. */
export function albumOrOthersWith(library: Library, id: SongId): Album | undefined {
  const song = library.song(id);
  return song && (song.album?.of ?? othersOf(library).get(otherSongsIdOf(song.artists[0]?.of.id)));
}

/** All albums in order, with those of other songs among them. */
export function albumsAndOthers(library: Library, order: AlbumOrder): readonly Album[] {
  const others = othersOf(library);
  const albums = library.albums(order);
  return others.size === 0 ? albums : [...albums, ...others.values()].sort(ALBUM_ORDERS[order]);
}
