// Names for restored files. They come from tags, so they are made safe for Windows, macOS, Linux and FAT disks alike.
import { posix } from 'node:path';
import type { FileDescription } from '../../lib/music/song.ts';
import { displayPath } from '../../lib/system/path-bytes.ts';
import { fromMacSpelling } from '../../storage/backup-disk/backup-index.ts';
import { type Shelf, shelfFor } from '../../storage/library/spoken/shelves.ts';
import type { NamingTags } from '../../storage/scanner/scan-file.ts';

/** Leaves room for a number and an extension within the 143 bytes that encrypted home folders allow. */
export const NAME_BYTES_MAX = 120;
/** The characters that Windows forbids, control and unassigned ones, lone surrogates, those for private use, line
 *  separators, and those that override the direction of text. */
const FORBIDDEN = /[<>:"/\\|?*\p{Cc}\p{Cs}\p{Co}\p{Cn}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
/** Matches the empty start of a name that Windows reserves, such as `nul.mp3`, so that a replacement adds a prefix. */
const WINDOWS_DEVICE = /^(?=(?:con|prn|aux|nul|com[\d¹²³]|lpt[\d¹²³]|conin\$|conout\$) *(?:\.|$))/i;

export interface SongPath {
  /** The folder above the artist's, for a book or podcast. */
  readonly shelf?: Shelf | undefined;
  readonly folders: readonly [artist: string, album: string, ...disc: string[]];
  readonly stem: string;
  readonly extension: string;
}

function truncated(name: string): string {
  let kept = '';
  let bytes = 0;
  for (const character of name) {
    if ((bytes += Buffer.byteLength(character)) > NAME_BYTES_MAX) break;
    kept += character;
  }
  return kept;
}

/** A leading dot would hide the file from the scanner, and Windows drops trailing dots and spaces. */
export function safeName(text: string, fallback: string): string {
  const name = truncated(text.normalize('NFC').replace(FORBIDDEN, '_').trim());
  return (
    name
      .replace(/^\./, '_')
      .replace(/[.\s]+$/, '')
      .replace(WINDOWS_DEVICE, '_') || fallback
  );
}

export const isWindowsName = (name: string): boolean =>
  !/[<>:"/\\|?*\p{Cc}]|[. ]$/u.test(name) && !WINDOWS_DEVICE.test(name);

/** Spells a name so that every system can read it, as a backup disk does. */
export function portableName(original: string): string {
  const name = fromMacSpelling(displayPath(original)).normalize('NFC');
  if (isWindowsName(name) && name.isWellFormed()) return name;
  const extension = /\.\w{1,8}$/.exec(name)?.[0] ?? '';
  return safeName(name.slice(0, name.length - extension.length), '_') + extension;
}

export const portablePath = (path: string): string => path.split('/').map(portableName).join('/');

export const pathText = ({ shelf, folders, stem, extension }: SongPath): string =>
  posix.join(shelf ?? '', ...folders, `${stem}.${extension}`);

/** `Artist/Album/NN Title.ext`, below Audiobooks or Podcasts if it is one. The image of a cue sheet is named after
 *  its album.
 *  @param tracks the file's cue tracks, if it has any */
export function songPathOf(file: NamingTags, tracks: readonly FileDescription[]): SongPath {
  const { tags, details } = tracks[0] ?? file;
  const artist = tags.albumArtist || (details.compilation ? 'Various Artists' : tags.artist);
  const disc = tags.disc > 1 || (tags.disc === 1 && details.discs > 1) ? tags.disc : 0;
  const number = tags.track > 0 ? `${disc ? `${disc}-` : ''}${String(tags.track).padStart(2, '0')} ` : '';
  const stem = tracks.length > 0 ? `${tags.album}${disc ? ` CD${disc}` : ''}` : number + tags.title;
  return {
    shelf: shelfFor(tags.genre),
    folders: [safeName(artist, 'Unknown Artist'), safeName(tags.album, 'Unknown Album')],
    stem: safeName(stem, 'Untitled'),
    extension: /^[a-z\d]{1,8}$/.test(file.suffix) ? file.suffix : 'audio',
  };
}
