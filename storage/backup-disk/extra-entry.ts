// What a backup knows about an extra, which is a file that belongs to an album but that no song uses, such as a
// booklet. Extras have an index of their own, so that release 0.10 takes them for somebody's files and leaves them alone.
import { isId, type PeerId, type SongId } from '../../lib/ids.ts';
import { PICTURE } from '../../lib/pictures/picture-type.ts';
import { fieldsOf, isPath } from '../cache/file-name.ts';
import type { StoredLayout } from '../cache/stored-copies.ts';
import { isPurchaseName } from '../scanner/formats/unsupported.ts';

/** Where a computer has an extra. Paths are relative to the music folder, with slashes. */
export interface ExtraOrigin {
  readonly computer: PeerId;
  /** As in `FileName`. */
  readonly folderId: string;
  readonly folder: string;
  readonly changedMs: number;
  readonly path: string;
  /** The folder of its album, which is the extra's own folder or one above it. */
  readonly album: string;
  /** Tells the album's folder from one that was created later under the same path, as by a restore. */
  readonly albumMark: string;
  /** A few of the album's songs, whose fate it shares. Empty if the album has only protected purchases, and after the
   *  extra itself was deleted. */
  readonly songs: readonly SongId[];
  /** Changes with the file's path, size and time. */
  readonly stamp: string;
}

/** The fields of an extra's entry. Its layout takes the whole file for audio, so that it is verified like a song. */
export interface ExtraFields extends StoredLayout {
  readonly kind: 'extra';
  /** One for each computer that has this file under this name. */
  readonly origins: readonly ExtraOrigin[];
}

const FURTHER_PICTURE = /\.(?:tiff?|heic|jxl|svg)$/i;
/** An Audible purchase can't be played without its voucher. */
const TEXT = /\.(?:pdf|txt|text|md|rtf|nfo|html?|lrc|srt|vtt|cue|toc|opf|voucher)$/i;
const LOG = /\.(?:log|accurip|md5|sfv|ffp|st5|sha1|sha256)$/i;
const PLAYLIST = /\.(?:m3u8?|pls|xspf|wpl|zpl|nsp)$/i;

/** Whether a file of this name can be an extra. One that is named like audio must also be a protected purchase. */
export const isExtraName = (name: string): boolean =>
  [PICTURE, FURTHER_PICTURE, TEXT, LOG, PLAYLIST].some((kind) => kind.test(name)) || isPurchaseName(name);

function isOrigin(value: unknown): value is ExtraOrigin {
  const { computer, folderId, folder, changedMs, path, album, albumMark, songs, stamp } = fieldsOf(value);
  return (
    [computer, folderId].every(isId) &&
    [folder, albumMark, stamp].every((text) => typeof text === 'string') &&
    Number.isSafeInteger(changedMs) &&
    isPath(album) &&
    isPath(path) &&
    path.startsWith(`${album}/`) &&
    isExtraName(path) &&
    Array.isArray(songs) &&
    songs.every(isId)
  );
}

/** Checks the fields that only an extra has. Its paths must stay inside a restore's target, and name no program. */
export const isValidExtra = (entry: ExtraFields & { readonly name: string; readonly bytes: number }): boolean =>
  [entry.file, entry.payload].every(isId) &&
  entry.prefixBytes === 0 &&
  entry.suffixBytes === 0 &&
  entry.payloadBytes === entry.bytes &&
  isPath(entry.name) &&
  isExtraName(entry.name) &&
  Array.isArray(entry.origins) &&
  entry.origins.length > 0 &&
  entry.origins.every(isOrigin);
