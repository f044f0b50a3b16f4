// Finds and reads the playlist files in this computer's music folders that playlists can follow.
import { basename, dirname } from 'node:path';
import { codeOf, PeerError } from '../../../../lib/errors.ts';
import { contentId } from '../../../../lib/ids.ts';
import { pathOnDisk } from '../../../../lib/system/path-bytes.ts';
import { readText } from '../../../../lib/text/decode.ts';
import type { FileProblem } from '../../../../lib/user-data/file-problems.ts';
import { stat } from '../../../../storage/gate/fs.ts';
import { withGate } from '../../../../storage/gate/gates.ts';
import type { PlaylistPaths } from '../../../../storage/scanner/folders/playlist-paths.ts';
import { isAudioExtension } from '../../../../storage/scanner/formats/formats.ts';
import { namesBeside, readPlaylistBytes } from '../../../library/playlist-bytes.ts';
import { endsInTrack } from '../../../user-data/playlists/files/location.ts';
import { calledBy } from '../../../user-data/playlists/files/entries.ts';
import { type PlaylistFile, readPlaylistFile } from '../../../user-data/playlists/files/read.ts';
import type { FileSource } from '../../../user-data/playlists/follow-records.ts';
import { contentHash, isFollowable, nameHash } from './file-ref.ts';

export interface FollowableFilesOptions {
  /** As `Scanner.playlistPaths`. */
  readonly playlistPaths: (folder?: string) => Promise<PlaylistPaths>;
  /** Keeps other computers from guessing a path from its hash. */
  readonly secret: () => string;
}

export interface ReadFile extends PlaylistFile {
  readonly path: string;
  readonly source: FileSource;
  readonly mtimeMs: number;
  readonly bytes: Uint8Array;
  readonly describe: typeof calledBy;
  /** A folder may have more songs than these while it is being scanned, or while a part of it is unreadable. */
  readonly isPartial?: boolean;
}

/** File systems without stable inode numbers count up from 1, so small numbers identify no folder. */
const TELLING_INODE_MIN = 65_536n;

/** Whether a file ends in the middle of a line or an element, or in the zeros of space that was only reserved. */
function isCutOff(text: string): boolean {
  if (text.endsWith('\0')) return true;
  if (/^\s*</.test(text)) return !/<\/(?:[\w.-]+:)?(?:playlist|smil)\s*>/i.test(text);
  const last = text.slice(Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1).trim();
  if (last.startsWith('#')) return /^#EXTINF/i.test(last);
  if (endsInTrack(last)) return false;
  // A cue sheet, a URL or a PLS field may end a complete file. Any other last entry must have an audio extension.
  const isOtherLine = /\.cue$|^(?:(?!file:)\w+:\/\/|(?:title\d+|length\d+|numberofentries|version)\s*=)/i.test(last);
  return last !== '' && !isOtherLine && !isAudioExtension(/\.([\w+]+)"?$/.exec(last)?.[1] ?? '');
}

/** A file that has gone since the last search has no problem yet, because the next search may find that it moved. */
export function problemFrom(error: unknown): FileProblem | null {
  const code = codeOf(error);
  if (code === 'ENOENT') return null;
  if (code === 'TOO_LARGE') return 'tooLarge';
  return code === 'BAD_USAGE' ? 'incomplete' : 'unreadable';
}

/** A hash of a file's name and its folder's identity, which stays the same wherever a share is mounted. Null if the
 *  file system doesn't identify the folder. */
export async function placeOf(folder: string, name: string): Promise<string | null> {
  const { ino, birthtimeMs } = await withGate(folder, () => stat(pathOnDisk(folder), { bigint: true }));
  const isTelling = birthtimeMs > 0n || ino >= TELLING_INODE_MIN;
  return isTelling ? contentId('follow', `${ino} ${birthtimeMs} ${name}`) : null;
}

export class FollowableFiles {
  readonly #options: FollowableFilesOptions;
  /** The files that the last search found, by their readers (see `readerOf`). */
  #paths = new Map<string, string>();
  #isAnyFolderAway = false;

  constructor(options: FollowableFilesOptions) {
    this.#options = options;
  }

  get paths(): readonly string[] {
    return [...this.#paths.values()];
  }

  pathOf(reader: string): string | undefined {
    return this.#paths.get(reader);
  }

  /** A reader is the hash that stands for one path on this computer in the replicated data. */
  readerOf(path: string): string {
    return contentId('follow', JSON.stringify([this.#options.secret(), path]));
  }

  /** Whether a music folder was unreadable or bare in the last search, as it is while its disk is unplugged. */
  get isAnyFolderAway(): boolean {
    return this.#isAnyFolderAway;
  }

  /** Takes over what the scanner knows. @param folder one that it should look at first */
  async search(folder?: string): Promise<void> {
    const { paths, isAnyFolderAway } = await this.#options.playlistPaths(folder);
    const readers = new Map(Array.from(this.#paths, ([reader, path]) => [path, reader]));
    this.#paths = new Map(paths.filter(isFollowable).map((path) => [readers.get(path) ?? this.readerOf(path), path]));
    this.#isAnyFolderAway = isAnyFolderAway;
  }

  /** @throws PeerError if it is no complete playlist, or the file system's error */
  async read(path: string): Promise<ReadFile> {
    const name = basename(path);
    const { bytes, mtimeMs } = await readPlaylistBytes(path);
    const file = readPlaylistFile(bytes, path, await namesBeside(path));
    if (file.entries.length === 0) throw new PeerError('BAD_USAGE', `${name} contains no songs`);
    if (isCutOff(readText(bytes)))
      throw new PeerError('BAD_USAGE', `${name} looks incomplete; save it again, with a line break at its end`);
    const place = await placeOf(dirname(path), nameHash(path));
    const source = { reader: this.readerOf(path), name: nameHash(path), place, content: contentHash(path, bytes) };
    return { ...file, path, source, bytes, mtimeMs, describe: calledBy };
  }

  /** Undefined if the file is gone, unreadable, incomplete or on a disk that doesn't respond. */
  tryRead(path: string): Promise<ReadFile | undefined> {
    return this.read(path).catch(() => undefined);
  }
}
