// Records the ids that a song's album and artists have before and after an edit, so that whatever refers to them follows any
// number of renames (storage/library/former-ids/ids-before-edits.ts). Undoing the edit leaves these records in place.
//
// Frozen: see storage/library/former-ids/README.md.
import type { SongId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, idPart, oneOfPart, type PartsOf } from '../../lib/records/keys.ts';
import { defineOpenValue } from '../../lib/records/values.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { digitsOf, type FormerId, ROLES } from '../../storage/library/former-ids/ids-before-edits.ts';
import type { Field } from './correction-records.ts';

export const FORMER_ID_KEY = defineKey('renamed', {
  song: idPart<SongId>(),
  role: oneOfPart(ROLES),
  id: idPart<string>(),
});
export type FormerIdParts = PartsOf<typeof FORMER_ID_KEY>;

export const FORMER_ID = defineOpenValue({
  position: codec.count,
  /** The stable id of the album track, as in a correction. */
  madeFor: codec.binaryId<SongId>(),
});

export type FormerIdRecord = FormerIdParts & Pick<codec.Decoded<typeof FORMER_ID>, 'position' | 'madeFor'>;

const RENAMES_ARTISTS: readonly Field[] = ['artist', 'albumArtist', 'edition'];
/** The year is in the id of an album that shares its name with another. */
const RENAMES_ALBUM: readonly Field[] = [...RENAMES_ARTISTS, 'album', 'year'];

/** The ids that a track may lose when this field changes. */
export function idsAtRisk(track: LibrarySong, field: Field): FormerId[] {
  const idsOf = (role: FormerId['role'], things: readonly { readonly of: { readonly id: string } }[]): FormerId[] =>
    things.map(({ of }, position) => ({ role, id: digitsOf(of.id), position }));

  return [
    ...(RENAMES_ALBUM.includes(field) && track.album ? idsOf('album', [track.album]) : []),
    ...(field === 'artist' ? idsOf('artist', track.artists) : []),
    ...(RENAMES_ARTISTS.includes(field) ? idsOf('albumArtist', track.albumArtists) : []),
  ];
}
