// A file of a book or show may lie in several folders, as when another computer has half of the book. It counts as a
// file of each, so that a copy takes nothing out of its folder, and it follows the folder with the most files.
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import type { SongTable } from '../table/song-table.ts';
import type { LibrarySong } from '../album-artist-genre.ts';
import { type JoinedAlbum, joinedAlbumsIn } from './joined-folder.ts';

/** The folders that stand for an entry's book or show, sorted. */
function foldersOf(song: Row): string[] {
  const cell = song.cell(COLUMN.spokenFolders);
  return cell === 0 ? [] : song.columns.texts.at(cell).split('\n');
}

interface Folder {
  readonly songs: readonly LibrarySong[];
  readonly size: number;
  readonly joined: ReadonlyMap<LibrarySong, JoinedAlbum | undefined>;
}

export class SpokenFolders {
  readonly #table: SongTable;
  /** The values of `spokenFolders` that name each folder. It is filled at first use, as snapshots don't have it. */
  #cells: Map<string, Set<number>> | undefined;
  readonly #changed = new Set<string>();
  /** The folders that `joins` has read since they last changed. */
  readonly #known = new Map<string, Folder>();

  constructor(table: SongTable) {
    this.#table = table;
  }

  /** Notes the folders of an entry that comes or goes. */
  touch(song: Row): void {
    for (const folder of foldersOf(song)) {
      this.#changed.add(folder);
      this.#known.delete(folder);
    }
    if (this.#cells) index(this.#cells, song);
  }

  /** Yields the entries of each changed folder, with the albums that their folders give them. */
  *joins(): Generator<Map<LibrarySong, JoinedAlbum | undefined>> {
    for (const changed of this.#changed) {
      this.#changed.delete(changed);
      yield new Map(this.#folder(changed).songs.map((song) => [song, this.#albumOf(song)]));
    }
    this.#known.clear();
  }

  #albumOf(song: LibrarySong): JoinedAlbum | undefined {
    const folders = foldersOf(song).map((name) => this.#folder(name));
    return folders.reduce((best, folder) => (folder.size > best.size ? folder : best)).joined.get(song);
  }

  #folder(name: string): Folder {
    return this.#known.getOrInsertComputed(name, () => this.#read(name));
  }

  #read(folder: string): Folder {
    if (!this.#cells) {
      this.#cells = new Map();
      for (const song of this.#table.havingAny('spokenFolders')) index(this.#cells, song);
    }
    const songs = [...(this.#cells.get(folder) ?? [])].flatMap((cell) => this.#table.having('spokenFolders', cell));
    return { songs, size: songs.filter((song) => song.exists).length, joined: joinedAlbumsIn(songs) };
  }
}

function index(cells: Map<string, Set<number>>, song: Row): void {
  for (const folder of foldersOf(song))
    cells.getOrInsertComputed(folder, () => new Set<number>()).add(song.cell(COLUMN.spokenFolders));
}

/** Gives the folders that share a file the same name. It is empty for a file outside a book's own folder.
 *  @param songs files with one artist and album name */
export function linkedFoldersOf(songs: readonly Row[]): (song: Row) => string {
  const links = new Map<string, string>();
  const rootOf = (folder: string): string => {
    while (links.has(folder)) folder = links.get(folder) as string;
    return folder;
  };

  for (const song of songs) {
    const [first = '', ...rest] = new Set(foldersOf(song).map(rootOf));
    for (const other of rest) links.set(other, first);
  }
  return (song) => rootOf(foldersOf(song)[0] ?? '');
}
