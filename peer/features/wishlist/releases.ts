// The releases that a person's imports name: one for each artist and album, and one for an artist's other songs.
import { remembering } from '../../../lib/collections/remembering.ts';
import { contentId } from '../../../lib/ids.ts';
import { withoutEdition } from '../../../storage/library/names.ts';
import { mainArtistKey } from '../../user-data/playlists/files/artist-names.ts';
import { nameInIds } from '../../user-data/playlists/files/match-name.ts';
import { plainAlbum } from '../../user-data/playlists/files/store-title.ts';
import type { CalledSong } from '../../user-data/playlists/playlist-records.ts';

export interface Song {
  title: string;
  plays: number;
  liked: boolean;
  playlistEntries: number;
}

export interface Release {
  /** "Not wanted" is stored with this id, so the way it is derived must not change. */
  readonly id: string;
  readonly artistKey: string;
  artist: string;
  album: string;
  liked: boolean;
  /** A recording has the same key on every release. */
  readonly songs: Map<string, Song>;
}

export const byText = (a: string, b: string): number => Number(a > b) - Number(a < b);
/** The shorter of two spellings is the one without guests or notes. */
export const plainer = (a: string, b: string): string => ((a.length - b.length || byText(a, b)) <= 0 ? a : b);

export function songIn(songs: Map<string, Song>, key: string, title: string): Song {
  const song = songs.getOrInsertComputed(key, () => ({ title, plays: 0, liked: false, playlistEntries: 0 }));
  song.title = plainer(song.title, title);
  return song;
}

export class Releases {
  /** Some exports credit a song's guests too, which must not split its album. */
  readonly mainArtistOf = remembering(mainArtistKey);
  readonly byKey = new Map<string, Release>();
  readonly #albumOf = remembering((text) => {
    // A name may have two notes, as in "(Deluxe Edition) [Remastered]".
    const name = withoutEdition(withoutEdition(text));
    return { name: plainAlbum(name), key: nameInIds(name) };
  });

  of({ artist, album: text }: Pick<CalledSong, 'artist' | 'album'>): Release {
    const album = this.#albumOf(text);
    const artistKey = text === '' ? nameInIds(artist) : this.mainArtistOf(artist);
    const key = text === '' ? artistKey : `${artistKey}\n${album.key}`;
    let release = this.byKey.get(key);
    if (release === undefined) {
      const id = contentId('wishlist', key);
      release = { id, artistKey, artist, album: album.name, liked: false, songs: new Map() };
      this.byKey.set(key, release);
    }
    release.artist = plainer(release.artist, artist);
    release.album = plainer(release.album, album.name);
    return release;
  }
}
