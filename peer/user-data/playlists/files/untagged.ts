// Reads songs that a music server lists without tags. Servers fill the gaps with placeholders and the file's name, and
// Navidrome also makes up a path from those. Imports keep these names, since the ids of entries derive from them.
import type { PlaylistEntry } from '../../../../lib/music/playlist-entry.ts';
import { isUnknownArtist, keyBeforeBrackets, UNKNOWN_ALBUM } from '../../../../storage/scanner/tags/path-words.ts';
import { partsOf, withoutEnding } from './path-ends.ts';
import type { Meaning } from './readings.ts';
import { isGenericTitle } from './store-title.ts';

export const isPlaceholder = (name = ''): boolean =>
  /^(?:\[.*\]|unknown (?:artist|album))$/i.test(name) &&
  (isUnknownArtist(name) || UNKNOWN_ALBUM.has(keyBeforeBrackets(name)) || name === '[non-album tracks]');

/** @returns the entry without what its server made up, or undefined if it has no placeholder */
export function withoutPlaceholders(entry: PlaylistEntry): PlaylistEntry | undefined {
  // Only servers give a size. In other exports, "Unknown Artist" without brackets is what the file's tag says.
  const placeholders = [entry.artist, entry.album].filter(
    (name) => (entry.sizeBytes || name?.startsWith('[')) && isPlaceholder(name),
  );
  if (placeholders.length === 0) return undefined;
  const { artist, album, title, path = '', ...rest } = entry;
  const parts = partsOf(path);
  const file = parts.at(-1) ?? '';
  const hasArtist = !placeholders.includes(artist);
  return {
    ...rest,
    ...(path && { path: parts.some((part) => placeholders.includes(part)) ? file : path }),
    ...(title && (hasArtist || title !== withoutEnding(file)) && title !== file && { title }),
    ...(artist && hasArtist && { artist }),
    ...(album && !placeholders.includes(album) && { album }),
  };
}

/** Whether the names, such as a lone "Track 01", could be those of many songs. */
export const isNameless = ({ artist, title, entry }: Meaning): boolean =>
  !(artist && entry.album) && (isGenericTitle(title) || (artist === '' && !/\p{L}/u.test(title)));
