// Splits a text such as "Artist - Title" into its two parts. M3U and PLS playlists store both in one field.
import { isSame } from './fold.ts';

export interface Credit {
  readonly artist: string;
  readonly title: string;
}

export const SEPARATOR = / [-–—] /;

/** Whether a text is "Title - Artist", as Apple's programs write it. The artist's folder in the song's path shows which
 *  part is the artist: "Artist/Album/01 Title.m4a". */
function isReversed(first: string, last: string, path: string): boolean {
  const folder = path.split(/[\\/]/).at(-3) ?? '';
  return isSame(folder, last) && !isSame(folder, first);
}

/** Divides a text into artist and title.
 *  @param artist the artist from another line of the file; empty when that line says that there is none */
export function creditIn(
  text: string,
  { artist, path = '' }: { readonly artist?: string; readonly path?: string },
): Credit {
  if (artist === '') return { artist, title: text };
  if (artist !== undefined && text.startsWith(`${artist} - `)) return { artist, title: text.slice(artist.length + 3) };
  const parts = text.split(SEPARATOR);
  const first = parts[0] as string;
  const last = parts.at(-1) as string;
  if (parts.length === 1) return { artist: artist ?? '', title: text };
  if (isReversed(first, last, path)) return { artist: last, title: text.slice(0, -last.length - 3) };
  return { artist: first, title: text.slice(first.length + 3) };
}
