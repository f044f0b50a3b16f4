// Reads the location of a song in a playlist file. Programs write a plain path, a `file:` URL, or a path with the
// escapes of a URL (VLC does). The result is always a plain path.
import { PATH_CHARACTERS_MAX } from '../../../../lib/limits.ts';
import { SCHEME, UNESCAPED, unquoted } from '../../../../lib/music/playlist-syntax.ts';
import { displayPath, pathFromBytes } from '../../../../lib/system/path-bytes.ts';

/** Schemes of files on this computer or on the LAN. All other schemes are web addresses. */
const FILE_SCHEMES = new Set(['file', 'smb', 'afp', 'nfs', 'sftp']);

/** The most that one character of a path takes when it is escaped: "%E5%A4%9C". */
const ESCAPED_LETTER_CHARACTERS = 9;

/** Decodes the escapes (%XX) in a text. They are the bytes of a file's name, and are read like a name on a disk. */
export function unescaped(text: string): string {
  if (!text.includes('%')) return text;
  return text.replace(/(?:%[\da-f]{2})+/gi, (escapes) =>
    displayPath(pathFromBytes(Buffer.from(escapes.replaceAll('%', ''), 'hex'))),
  );
}

/** The path in a URL, without the scheme. "///home/ann", "//localhost/home/ann" and "/home/ann" are the same path.
 *  "//nas/music" is on another computer, and keeps its slashes. */
const pathOfUrl = (rest: string): string =>
  unescaped(rest)
    .replace(/^\/\/(?:localhost)?(?=\/)/i, '')
    .replace(/^\/+(?=[a-z]:[\\/])/i, '');

/** The path that a location means. @returns undefined for a web address */
export function pathIn(location: string): string | undefined {
  const text = unquoted(location.slice(0, ESCAPED_LETTER_CHARACTERS * PATH_CHARACTERS_MAX).replaceAll('\0', ''));
  const scheme = SCHEME.exec(text)?.[1]?.toLowerCase();
  if (scheme !== undefined && !FILE_SCHEMES.has(scheme)) return undefined;
  const path =
    scheme !== undefined ? pathOfUrl(text.slice(scheme.length + 1)) : UNESCAPED.test(text) ? text : unescaped(text);
  return path
    .replace(/^(?:\.[\\/]+)+/, '')
    .slice(0, PATH_CHARACTERS_MAX)
    .toWellFormed();
}

/** The end of a URL like ".../Artist/Album/01 Title.mp3". Radio streams end in ".mp3" too, but have no track number. */
const SONG_IN_URL = /\/[^/]+\/[^/]+\/\d{1,2}[.-]? [^/]+\.(?:mp3|flac|m4a|ogg|opus|wav|wma)$/i;

/** The artist, album and file name in the URL of a song on a web server. The rest may hold a password. */
export function songPathInUrl(location: string): string | undefined {
  const url = unquoted(location.slice(0, PATH_CHARACTERS_MAX));
  return URL.canParse(url) ? SONG_IN_URL.exec(unescaped(new URL(url).pathname))?.[0] : undefined;
}

export const isSheetPath = (path: string): boolean => /\.cue$/i.test(path);

/** The end of a path that names a cue track: "/track0003" with its position, or "#20-34" with its seconds. */
export const TRACK_IN_PATH = /(?<=\.\w{2,4})(?:[\\/]track(\d{4})|#(\d+(?:\.\d+)?)-\d+(?:\.\d+)?)$/;

export const endsInTrack = (path: string): boolean => TRACK_IN_PATH.test(path);
