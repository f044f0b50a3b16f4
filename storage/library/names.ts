// Names of artists, albums and genres: which spellings are one name, and where a name stands in a list.
import { contentId } from '../../lib/ids.ts';
import type { Tags } from '../../lib/music/song.ts';
import { fold } from './search/fold.ts';

declare const brand: unique symbol;
export type AlbumId = string & { readonly [brand]: 'album' };
export type ArtistId = string & { readonly [brand]: 'artist' };
export type GenreId = string & { readonly [brand]: 'genre' };

/** Album artist of an album on which many artists sing. */
export const VARIOUS_ARTISTS = 'Various Artists';

const AND = /\s*&\s*|\s+\+\s+/g;
const NOT_IN_NAMES = /[^\p{L}\p{N}\p{M}]+/gu;
const LEADING_THE = /^the (?=\S)/;

/** Equal for spellings that a listener takes for one name: "Beyoncé" and "BEYONCE", "The Beatles" and "Beatles",
 *  "AC/DC" and "AC-DC", "Rock & Rye" and "Rock and Rye". A name of signs alone stays as it is. Ids are made of it:
 *  after a change here albums would have other ids than on machines of other versions, and than in people's apps. */
export function plainName(text: string): string {
  const folded = fold(text).replace(/\s+/g, ' ').trim();
  return folded.replace(LEADING_THE, '').replace(AND, ' and ').replace(NOT_IN_NAMES, '') || folded;
}

/** Other names that tags have for them, plain. */
const VARIOUS = new Set([
  'va',
  'various',
  'variousartist',
  'variousartists',
  'verschiedeneinterpreten',
  'artistesdivers',
  'variosartistas',
  'artistivari',
]);

export const isVarious = (artist: string): boolean => VARIOUS.has(plainName(artist));
const plainArtist = (name: string): string => (isVarious(name) ? plainName(VARIOUS_ARTISTS) : plainName(name));

/** "(Disc 2)" at the end of an album's name. A disc is a part of an album, and no album. */
const DISC = /(?:[\s,:-]+(?:cd|dis[ck])|\s*[([{](?:cd|dis[ck]|disque|disco)) ?#?(\d{1,2})[)\]}]*$/i;

export function splitDisc(album: string): { readonly album: string; readonly disc: number } {
  const found = DISC.exec(album);
  return found === null || found.index === 0
    ? { album, disc: 0 }
    : { album: album.slice(0, found.index), disc: Number(found[1]) };
}

const GUESTS = /[\s([]+(?:feat|ft|featuring)\b\.?.*$/i;

/** Artist without the guests of one song. */
export const withoutGuests = (artist: string): string => artist.replace(GUESTS, '') || artist;

/** Ids begin with a letter and hold nothing else than lower-case letters, digits and a hyphen: music apps cut other
 *  ids apart. */
export const albumIdOf = (artist: string, album: string): AlbumId =>
  `al-${contentId('album', plainArtist(artist), '\0', plainName(album))}` as AlbumId;

/** Albums that a file's tags may put it on, by their ids without the letters. Without an album artist other songs
 *  decide, and it may be a compilation. */
export function albumsOfTags({ album, albumArtist, artist }: Pick<Tags, 'album' | 'albumArtist' | 'artist'>): string[] {
  if (album === '') return [];
  const artists = albumArtist === '' ? [withoutGuests(artist), VARIOUS_ARTISTS] : [albumArtist];
  return artists.map((each) => albumIdOf(each, splitDisc(album).album).slice('al-'.length));
}

export const artistIdOf = (name: string): ArtistId => `ar-${contentId('artist', plainArtist(name))}` as ArtistId;
export const genreIdOf = (name: string): GenreId => `ge-${contentId('genre', plainName(name))}` as GenreId;

const ARTICLE = /^(?:the|el|la|los|las|le|les) (?=\S)/;

/** Text by which a list is ordered. @param sort what the tags want the name sorted as, if they say so */
export const sortText = (name: string, sort = ''): string =>
  fold(sort || name)
    .trim()
    .replace(ARTICLE, '');
