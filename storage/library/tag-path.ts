// A path made from a song's tags, which stands in for the real one: that never leaves its computer. Music apps save
// downloads under it, so no tag may lead outside their download folder.
import type { SongJson } from '../../lib/api/songs.ts';
import { OTHER_SONGS } from './names.ts';

export const UNKNOWN_ARTIST = 'Unknown artist';

type Tags = { readonly albumArtists?: readonly { readonly name: string }[] | undefined } & Pick<
  SongJson,
  'artist' | 'album' | 'disc' | 'track' | 'title' | 'suffix'
>;

/** Finds every name that the rules below change, and is much quicker than applying them. */
const MAY_BE_UNSAFE = /[/\\\p{Cc}]|^[.\s]|^.:/u;

/** Makes a name safe as one segment of a path. Windows ignores trailing dots and spaces, so ".. " is unsafe too, and
 *  it starts afresh at a drive letter. */
function segmentOf(name: string): string {
  if (!MAY_BE_UNSAFE.test(name)) return name;
  return name
    .replace(/[/\\\p{Cc}]/gu, '_')
    .replace(/^[.\s]+$/, '_')
    .replace(/^([a-z]):/i, '$1_');
}

/** A relative path of three segments, which is the same on every computer. */
export function pathOf({ albumArtists, artist, album, disc, track, title, suffix }: Tags): string {
  const number = track === 0 ? '' : `${disc > 1 ? `${disc}-` : ''}${String(track).padStart(2, '0')} - `;
  const file = `${number}${title}.${suffix ?? 'mp3'}`;
  const folder = segmentOf(albumArtists?.[0]?.name || artist || UNKNOWN_ARTIST);
  // A leading "~" can mean the home folder.
  return `${folder.replace(/^~/, '_')}/${segmentOf(album || OTHER_SONGS)}/${segmentOf(file)}`;
}
