// The ids that a song's album and artists had before edits. Ids are made from names, and likes, ratings, hidden marks,
// pins, alarms and downloads are stored under them. All of those find their subject through the library, which leads
// each former id to its heir (named-table.ts).
//
// Frozen: see README.md in this folder.
import type { FileDescription } from '../../../lib/music/song.ts';
import { hasWeakAlbumArtist } from '../edited-credits.ts';
import { albumsOfTags, artistIdOf, creditedArtists } from '../names.ts';

export const ROLES = ['album', 'artist', 'albumArtist'] as const;

export interface FormerId {
  readonly role: (typeof ROLES)[number];
  /** Without the `al-` or `ar-`. */
  readonly id: string;
  /** The artist's place in the credit, counted from 0. Whoever has that place now is the heir. */
  readonly position: number;
}

export const digitsOf = (id: string): string => id.slice(id.indexOf('-') + 1);

/** The ids that a file's own tags give, for edits that came without a record of them, as those of 0.9 do. */
function idsOfTags(file: FileDescription, shown: FileDescription): FormerId[] {
  const { tags, details } = file;
  const isOtherArtist = shown.tags.artist !== tags.artist;
  const isOtherAlbumArtist = shown.tags.albumArtist !== tags.albumArtist;
  const isMoved = isOtherArtist || isOtherAlbumArtist || shown.tags.album !== tags.album;

  const albums = isMoved ? albumsOfTags(tags) : [];
  if (isMoved && hasWeakAlbumArtist(file)) albums.push(...albumsOfTags({ ...shown.tags, albumArtist: '' }));
  const idsOf = (role: FormerId['role'], names: readonly string[]): FormerId[] =>
    names.flatMap((name, position) => (name === '' ? [] : { role, id: digitsOf(artistIdOf(name)), position }));
  const albumArtists = details.albumArtists.length > 0 ? details.albumArtists : [tags.albumArtist];
  return [
    ...albums.map((id) => ({ role: 'album' as const, id, position: 0 })),
    ...(isOtherArtist ? idsOf('artist', creditedArtists(file)) : []),
    ...(isOtherAlbumArtist ? idsOf('albumArtist', albumArtists) : []),
  ];
}

/** Each id once. @param shown the file with its edits @param recorded what the edits have recorded */
export function idsBeforeEdits(
  file: FileDescription,
  shown: FileDescription,
  recorded: readonly FormerId[] = [],
): FormerId[] {
  const all = [...idsOfTags(file, shown), ...recorded];
  return [...new Map(all.map((former) => [former.role + former.id, former])).values()];
}
