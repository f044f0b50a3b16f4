// Lists the playlist files in this machine's music folders, and matches their entries to songs.
import { dirname, resolve } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { lookUpRealPath } from '../../storage/gate/look-up.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { isWithin } from '../../storage/scanner/folders/folder-look.ts';
import type { Scanner } from '../../storage/scanner/scanner.ts';
import type { PlaylistEntry } from '../user-data/playlists/files/entries.ts';
import { knownSongs, type KnownSongsOptions } from '../user-data/playlists/files/known-songs.ts';
import { inTurns, matchEntries } from '../user-data/playlists/files/match.ts';
import { namesBeside, readPlaylistBytes } from './playlist-bytes.ts';

export interface PlaylistFilesOptions {
  /** Music folders. */
  readonly folders: () => readonly string[];
  readonly scanner: Pick<Scanner, 'givenPathsOf' | 'playlistPaths'>;
  readonly files: Pick<FileStore, 'get' | 'paths' | 'pathsOfFile' | 'pathsWithCue'>;
  readonly catalog: () => Promise<Pick<Catalog, 'library' | 'search' | 'song'>>;
}

/** Finds the song for each entry; undefined if nobody has it. */
export async function matchSongs(
  entries: readonly PlaylistEntry[],
  among: KnownSongsOptions,
  folder = '',
): Promise<readonly (SongId | undefined)[]> {
  return (await matchEntries(entries, { songs: await knownSongs(among), folder })).map(({ song }) => song);
}

/** Matches each name on its own, so that its result doesn't depend on how many other songs are missing. */
export async function* matchNames(
  names: Iterable<[SongId, PlaylistEntry]>,
  among: KnownSongsOptions,
): AsyncGenerator<[stored: SongId, match: SongId | undefined]> {
  const known = await knownSongs(among);
  const { index } = await among.catalog.library();
  // A search that finds nothing is slow, because it goes on to try other spellings.
  const songs = { ...known, search: async (words: string) => (index.hasWords(words) ? known.search(words) : []) };
  for await (const [stored, name] of inTurns(names)) yield [stored, (await matchEntries([name], { songs }))[0]?.song];
}

export class PlaylistFiles {
  readonly #options: PlaylistFilesOptions;

  constructor(options: PlaylistFilesOptions) {
    this.#options = options;
  }

  /** Paths of the playlist files in the music folders. @param folder a real path that the scanner looks at first */
  async offered(folder?: string): Promise<string[]> {
    const { scanner } = this.#options;
    const { paths } = await scanner.playlistPaths(folder);
    // A music folder may be inside another one.
    return [...new Set(paths.flatMap((path) => scanner.givenPathsOf(path)))].sort();
  }

  /** Content of one of these files. Throws NOT_FOUND for any other file. */
  async read(path: string): Promise<Uint8Array> {
    if (!(await this.#isOffered(path)))
      throw new PeerError('NOT_FOUND', `there is no playlist ${path} in this computer's music folders`);
    return (await readPlaylistBytes(path)).bytes;
  }

  /** The scanner may not have seen a file yet that another computer has just put on a share. */
  async #isOffered(path: string): Promise<boolean> {
    if ((await this.offered()).includes(path)) return true;
    const folder = this.#isInMusicFolder(path) ? await lookUpRealPath(dirname(resolve(path))) : undefined;
    return folder !== undefined && (await this.offered(folder)).includes(path);
  }

  #isInMusicFolder(path: string): boolean {
    return isWithin(dirname(resolve(path)), new Set(this.#options.folders()));
  }

  /** The names in a playlist file's folder; undefined outside the music folders. */
  async namesBeside(path: string): Promise<string[] | undefined> {
    return this.#isInMusicFolder(path) ? namesBeside(resolve(path)).catch(() => undefined) : undefined;
  }

  /** Finds the song for each entry; undefined if nobody has it.
   *  @param folder folder of the playlist file, if it is on this machine */
  async match(entries: readonly PlaylistEntry[], folder?: string): Promise<readonly (SongId | undefined)[]> {
    return matchSongs(entries, { files: this.#options.files, catalog: await this.#options.catalog() }, folder);
  }

  /** Path of a song on this machine, in any encoding; undefined if the song is not here. A track of a cue sheet has
   *  none, because other players would play the whole file. */
  async pathOf(song: SongId): Promise<string | undefined> {
    const catalog = await this.#options.catalog();
    const { recordings } = await catalog.library();
    for (const id of new Set([song, ...recordings.encodingsOf(song)])) {
      const known = await catalog.song(id);
      if (known === undefined || known.shown.description.excerpt) continue;
      for (const { description } of [known.shown, ...known.files]) {
        const [file] = await this.#options.files.pathsOfFile(description.file);
        if (file) return file.path;
      }
    }
    return undefined;
  }
}
