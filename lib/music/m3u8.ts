// Writes a playlist as M3U8, the format that most players read. M3U8 is UTF-8, with a line that describes each song.
import { creditIn } from './credit.ts';
import type { PlaylistEntry } from './playlist-entry.ts';
import { SCHEME, tidy, UNESCAPED, unquoted, wellFormed } from './playlist-syntax.ts';

/** Characters that would break the line, or that a terminal would act on. */
const CONTROL = /[\p{Cc}\u2028\u2029]/u;

/** The line with a song's path. A path that readers or terminals would misinterpret is written as a URL. */
function pathLine(path: string): string {
  const line = path.startsWith('#') ? `./${path}` : path;
  // A path with a "%" passes for an escaped URL, unless it also has a character that a URL would have escaped.
  const looksLikeUrl = SCHEME.test(path) || (path.includes('%') && !UNESCAPED.test(path));
  if (!looksLikeUrl && unquoted(path) === path && !CONTROL.test(path)) return line;
  const escaped = encodeURIComponent(wellFormed(path)).replaceAll('%2F', '/');
  const drive = /^[a-z]%3A/i;
  return path.startsWith('/')
    ? `file://${escaped}`
    : drive.test(escaped)
      ? `file:///${escaped.replace('%3A', ':')}`
      : escaped;
}

/** The lines of one song. A song without a path has only its description, which other players ignore. */
function linesOf({ path = '', title = '', artist = '', album = '', durationMs = 0, songId }: PlaylistEntry): string[] {
  const credit = { artist: tidy(artist), title: tidy(title) };
  const text = credit.artist && credit.title ? `${credit.artist} - ${credit.title}` : credit.title;
  const read = creditIn(text, { path });
  return [
    `#EXTINF:${durationMs > 0 ? Math.round(durationMs / 1_000) : -1},${text}`,
    // A name with a hyphen could be divided in the wrong place, so the artist gets a line of its own.
    ...(read.artist === credit.artist && read.title === credit.title ? [] : [`#EXTART:${credit.artist}`]),
    ...(album === '' ? [] : [`#EXTALB:${tidy(album)}`]),
    // Tags can't tell apart the parts of a work that have one title and length.
    ...(songId === undefined ? [] : [`#SPOTIFY-PEER-SONG:${songId}`]),
    ...(path === '' ? [] : [pathLine(path)]),
  ];
}

/** Writes a playlist file. Lengths are in whole seconds, since many players read no others. The format has no place for
 *  track numbers. */
export function writeM3u8({
  name,
  entries,
}: {
  readonly name: string;
  readonly entries: readonly PlaylistEntry[];
}): string {
  return ['#EXTM3U', `#PLAYLIST:${tidy(name)}`, ...entries.flatMap(linesOf), ''].join('\n');
}
