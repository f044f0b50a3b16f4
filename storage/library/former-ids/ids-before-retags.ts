// Albums and artists get their ids from their names, and apps keep those ids. So a file whose names change, because it
// was retagged or because this version reads its tags better, lists the ids that it had before.
//
// Frozen: see README.md in this folder.
import { FORMER_ALBUMS_MAX, TAG_VALUES_MAX } from '../../../lib/limits.ts';
import type { FileDetails } from '../../../lib/music/file-details.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { splitDisc } from '../../../lib/music/names.ts';
import { digitsOf } from './ids-before-edits.ts';
import { albumIdOf, artistIdOf, otherSongsIdOf, VARIOUS_ARTISTS } from '../names.ts';

type Described = Pick<FileDescription, 'tags' | 'details' | 'excerpt'>;

/** The suffixes that release 0.2 removed from album and artist names to make their ids. These must never change. */
const RELEASED_DISC = /(?<=.)(?:[\s,:-]+(?:cd|dis[ck])|\s*[([{](?:cd|dis[ck]|disque|disco)) ?#?\d{1,2}[)\]}]*$/i;
const RELEASED_GUESTS = /[\s([]+(?:feat|ft|featuring)\b\.?.*$/i;

const songArtistsOf = ({ tags: { artist }, details }: Described): readonly string[] =>
  details.artists.length > 0 ? details.artists : [artist.replace(RELEASED_GUESTS, '') || artist];

/** Without an album artist the other songs of the folder decide whether the album is a compilation. */
function albumsOf(file: Described): string[] {
  const { album, albumArtist } = file.tags;
  if (album === '') return [];
  const artists = albumArtist === '' ? [songArtistsOf(file)[0] as string, VARIOUS_ARTISTS] : [albumArtist];
  const names = [album.replace(RELEASED_DISC, ''), splitDisc(album).album];
  return artists.flatMap((artist) => names.map((name) => digitsOf(albumIdOf(artist, name))));
}

function artistsOf(file: Described): string[] {
  const { tags, details } = file;
  const ofAlbum = details.albumArtists.length > 0 ? details.albumArtists : [tags.albumArtist];
  const names = [...songArtistsOf(file), ...(tags.album === '' ? [] : ofAlbum)];
  return names.filter((name) => name !== '').map((name) => digitsOf(artistIdOf(name)));
}

/** A song that had no album was among its artist's other songs, until one was found in its path or a cue sheet. */
const otherSongsOf = (before: Described, after: Described): string[] =>
  before.tags.album === '' && (after.details.guessed.includes('album') || (after.excerpt && !before.excerpt))
    ? [digitsOf(otherSongsIdOf(artistIdOf(songArtistsOf(before)[0] as string)))]
    : [];

/** A song without an album artist may have been on a compilation, if the album now turns out to be someone else's. */
function compilersOf(before: Described, after: Described): string[] {
  const { album, albumArtist } = before.tags;
  const isGuest = after.tags.albumArtist !== '' && !songArtistsOf(after).includes(after.tags.albumArtist);
  return album !== '' && albumArtist === '' && isGuest ? [digitsOf(artistIdOf(VARIOUS_ARTISTS))] : [];
}

const without = (ids: readonly string[], current: readonly string[]): string[] =>
  [...new Set(ids)].filter((id) => !current.includes(id));

/** The ids that a file had and no longer has, the latest first. */
export function formerIdsOf({
  before,
  after,
}: {
  readonly before: Described;
  readonly after: Described;
}): Pick<FileDetails, 'formerAlbums' | 'formerArtists'> {
  const { formerAlbums, formerArtists } = before.details;
  const albums = [...albumsOf(before), ...otherSongsOf(before, after), ...formerAlbums];
  const artists = [...artistsOf(before), ...compilersOf(before, after), ...formerArtists];
  return {
    formerAlbums: without(albums, albumsOf(after)).slice(0, FORMER_ALBUMS_MAX),
    formerArtists: without(artists, artistsOf(after)).slice(0, TAG_VALUES_MAX),
  };
}
