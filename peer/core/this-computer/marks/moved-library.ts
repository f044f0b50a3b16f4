// Finds the folder that a library's songs have moved to. A wrong guess would show a child other music, so a folder has
// to hold the library's songs and no other known ones, and no second folder may fit as well.
import { basename, dirname, join, relative } from 'node:path';
import type { SongId } from '../../../../lib/ids.ts';
import type { FileStore } from '../../../../storage/file-store.ts';
import { foldersAround, foldersUpFrom } from '../../../../storage/files/folders-around.ts';
import { isBelow } from '../../../../storage/scanner/folders/is-below.ts';
import { libraryPrefixOf } from './directory-registers.ts';

/** A song that was in a library's folder. Its directory is only known by its keyed hash. */
export interface ListedSong {
  readonly song: SongId;
  /** See `libraryPrefixOf`. */
  readonly prefix: string;
}

export interface Search {
  readonly files: Pick<FileStore, 'pathsOfSong' | 'songsIn'>;
  readonly secret: string;
  /** Whether the house first saw a song in the scan that found the move. */
  readonly isNewSong: (song: SongId) => boolean;
  /** Whether a folder may become the library at all. */
  readonly isEligible: (folder: string) => boolean;
}

type Paths = Pick<Search, 'files' | 'secret'>;

/** The folders that have a song in the same subfolder as `folder` had it. */
export async function counterpartsOf(folder: string, { song, prefix }: ListedSong, search: Paths): Promise<string[]> {
  const directories = (await search.files.pathsOfSong(song)).map(dirname);
  return directories.flatMap((directory) =>
    foldersUpFrom(directory).filter(
      (above) => libraryPrefixOf(join(folder, relative(above, directory)), search) === prefix,
    ),
  );
}

/** @returns how many of the songs a folder holds; 0 if it also holds another known song */
async function countIn(folder: string, songs: ReadonlySet<SongId>, { files, isNewSong }: Search): Promise<number> {
  const found = new Set<SongId>();
  for await (const [, inDirectory] of files.songsIn(folder, { isDeep: true })) {
    for (const { song } of inDirectory) {
      if (songs.has(song)) found.add(song);
      else if (!isNewSong(song)) return 0;
    }
  }
  return found.size;
}

/** @param folder the library's path, at which there is no folder any more
 *  @param listed the songs that were in it and below it */
export async function movedLibrary(
  folder: string,
  listed: readonly ListedSong[],
  search: Search,
): Promise<string | undefined> {
  const bySong = new Map(listed.map((one) => [one.song, one]));
  const songs = new Set(bySong.keys());

  const counterparts = new Set<string>();
  const around = await foldersAround([...songs], async (song) => {
    for (const one of await counterpartsOf(folder, bySong.get(song)!, search)) counterparts.add(one);
    return search.files.pathsOfSong(song);
  });

  // The subfolders show where the library's albums went. If that is a folder with other music, none of the albums in
  // it must be taken for the library.
  const eligible = [...around].filter((one) => one !== folder && search.isEligible(one));
  const withSameLayout = eligible.filter((one) => counterparts.has(one));
  const counts = new Map<string, number>();
  for (const candidate of withSameLayout.length > 0 ? withSameLayout : eligible) {
    // Songs that were moved up out of their folder have left the library.
    if (!isBelow(folder, candidate)) counts.set(candidate, await countIn(candidate, songs, search));
  }

  // Up to half of the songs may have been deleted or taken out.
  const most = Math.max(1, songs.size / 2, ...counts.values());
  const fitting = [...counts.keys()].filter((one) => counts.get(one) === most);
  const namesakes = fitting.filter((one) => basename(one) === basename(folder));
  const best = namesakes.length > 0 ? namesakes : fitting;
  const innermost = best.filter((outer) => !best.some((inner) => isBelow(inner, outer)));
  return innermost.length === 1 ? innermost[0] : undefined;
}
