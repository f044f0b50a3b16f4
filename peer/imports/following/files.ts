// Finds and reads the playlist files in this computer's music folders that playlists can follow.
import { basename, dirname, join } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { contentId } from '../../../lib/ids.ts';
import { PLAYLIST_FILE_BYTES_MAX } from '../../../lib/limits.ts';
import { readdir, readFile, stat } from '../../../storage/gate/fs.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { isAudioExtension } from '../../../storage/scanner/formats/formats.ts';
import { playlistsBelow } from '../../library/playlist-files.ts';
import { calledBy } from '../../user-data/playlists/files/entries.ts';
import { textOf } from '../../user-data/playlists/files/file-text.ts';
import { type PlaylistFile, readPlaylistFile } from '../../user-data/playlists/files/read.ts';
import type { FileSource } from '../../user-data/playlists/follow-records.ts';
import { contentHash, isFollowable, nameHash } from './file-ref.ts';

export interface FollowableFilesOptions {
  /** The real paths of the music folders. */
  readonly roots: () => Promise<readonly string[]>;
  /** Keeps other computers from guessing a path from its hash. */
  readonly secret: () => string;
}

export interface ReadFile extends PlaylistFile {
  readonly path: string;
  readonly source: FileSource;
  readonly mtimeMs: number;
  readonly describe: typeof calledBy;
}

/** File systems without stable inode numbers count up from 1, so small numbers identify no folder. */
const TELLING_INODE_MIN = 65_536n;

/** Whether a file ends in the middle of a line or an element, or in the zeros of space that was only reserved. */
function isCutOff(text: string): boolean {
  if (text.endsWith('\0')) return true;
  if (/^\s*</.test(text)) return !/<\/(?:[\w.-]+:)?(?:playlist|smil)\s*>/i.test(text);
  const last = text.slice(Math.max(text.lastIndexOf('\n'), text.lastIndexOf('\r')) + 1).trim();
  if (last.startsWith('#')) return /^#EXTINF/i.test(last);
  const isOtherLine = /\.cue$|^(?:(?!file:)\w+:\/\/|(?:title\d+|length\d+|numberofentries|version)\s*=)/i.test(last);
  return last !== '' && !isOtherLine && !isAudioExtension(/\.([\w+]+)"?$/.exec(last)?.[1] ?? '');
}

export class FollowableFiles {
  readonly #options: FollowableFilesOptions;
  /** The files that have been seen, by their readers. One that has gone stays, because it may return. */
  readonly #paths = new Map<string, string>();

  constructor(options: FollowableFilesOptions) {
    this.#options = options;
  }

  get paths(): readonly string[] {
    return [...this.#paths.values()];
  }

  pathOf(reader: string): string | undefined {
    return this.#paths.get(reader);
  }

  readerOf(path: string): string {
    return contentId('follow', JSON.stringify([this.#options.secret(), path]));
  }

  /** @param folders the folders to list, without their subfolders. Default: all music folders, with theirs. */
  async search(folders?: Iterable<string>): Promise<void> {
    const list = async (folder: string): Promise<string[]> =>
      folders ? (await readdir(folder).catch(() => [])).map((name) => join(folder, name)) : playlistsBelow(folder);
    const known = new Set(this.#paths.values());
    for (const folder of folders ?? (await this.#options.roots()))
      for (const path of await withGate(folder, () => list(folder)))
        if (isFollowable(path) && !known.has(path)) this.#paths.set(this.readerOf(path), path);
  }

  /** Forgets the files of music folders that are no longer shared. */
  async forgetUnshared(): Promise<void> {
    const roots = (await this.#options.roots()).map((root) => join(root, '/'));
    for (const [reader, path] of this.#paths)
      if (!roots.some((root) => path.startsWith(root))) this.#paths.delete(reader);
  }

  async placeOf(path: string): Promise<string | null> {
    const { ino, birthtimeMs } = await withGate(path, () => stat(dirname(path), { bigint: true }));
    const isTelling = birthtimeMs > 0n || ino >= TELLING_INODE_MIN;
    return isTelling ? contentId('follow', `${ino} ${birthtimeMs} ${nameHash(path)}`) : null;
  }

  /** @throws PeerError if it is no complete playlist, or the file system's error */
  async read(path: string): Promise<ReadFile> {
    const name = basename(path);
    const stats = await withGate(path, () => stat(path));
    if (!stats.isFile()) throw new PeerError('BAD_USAGE', `${name} is not a playlist file`);
    if (stats.size > PLAYLIST_FILE_BYTES_MAX) throw new PeerError('TOO_LARGE', `${name} is too large for a playlist`);
    const bytes = await withGate(path, () => readFile(path));
    const file = readPlaylistFile(bytes, path);
    if (file.entries.length === 0) throw new PeerError('BAD_USAGE', `${name} contains no songs`);
    if (isCutOff(textOf(bytes)))
      throw new PeerError('BAD_USAGE', `${name} looks incomplete; save it again, with a line break at its end`);
    const place = await this.placeOf(path);
    const source = { reader: this.readerOf(path), name: nameHash(path), place, content: contentHash(path, bytes) };
    return { ...file, path, source, mtimeMs: stats.mtimeMs, describe: calledBy };
  }

  /** Undefined if the file is gone, unreadable, incomplete or on a disk that doesn't respond. */
  tryRead(path: string): Promise<ReadFile | undefined> {
    return this.read(path).catch(() => undefined);
  }
}
