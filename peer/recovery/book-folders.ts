// Chooses the folders of books and shows in a restore that names files after their tags. Files that shared a folder
// share one again, even if their tags differ, and two readings of one book get a folder each.
import { keyOf } from '../../lib/music/fold.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { splitPart } from '../../storage/library/spoken/part-numbers.ts';
import type { SongPath } from './file-names.ts';

interface Book {
  /** Its tagged album without a part number. Empty for a show, and as long as none of its files has an album. */
  album: string;
  readonly artistFolder: string;
  readonly albumFolder: string;
  /** The audio at each position in its folder. */
  readonly parts: Map<string, string>;
}

const positionOf = ({ tags, details }: FileDescription): string =>
  JSON.stringify([keyOf(tags.album), tags.disc, tags.track, details.nameNumbers]);

export class BookFolders {
  /** The books by the id of the folder that they come from. */
  readonly #bySource = new Map<string, Book[]>();
  readonly #partsByPath = new Map<string, Book['parts']>();

  /** Call this for one file at a time, in the same order in every run. The path of a song stays as it is. */
  place(path: SongPath, file: FileDescription): SongPath {
    const { tags, details } = file;
    if (!path.shelf || !details.hasOwnFolder) return path;

    const hasAlbum = path.shelf === 'Audiobooks' && !details.guessed.includes('album');
    const album = hasAlbum ? keyOf(splitPart(tags.album).name) : '';
    const source = `${path.shelf} ${details.folder}`;
    const neighbours = this.#bySource.get(source) ?? [];
    let book = neighbours.find((other) => album === '' || other.album === '' || other.album === album);
    if (!book) {
      book = { album, ...this.#freeFolder(path, file) };
      this.#bySource.set(source, [...neighbours, book]);
    }

    book.album ||= album;
    book.parts.set(positionOf(file), file.song);
    const [, , ...disc] = path.folders;
    return { ...path, folders: [book.artistFolder, book.albumFolder, ...disc] };
  }

  /** A folder is only numbered if it has other audio at the file's position, because one book may also come from the
   *  folders of several computers. */
  #freeFolder({ shelf, folders: [artistFolder, name] }: SongPath, file: FileDescription): Omit<Book, 'album'> {
    for (let number = 1; ; number++) {
      const albumFolder = number === 1 ? name : `${name} (${number})`;
      const key = `${shelf}/${artistFolder}/${albumFolder}`.toLowerCase();
      const parts = this.#partsByPath.getOrInsertComputed(key, () => new Map<string, string>());
      if ((parts.get(positionOf(file)) ?? file.song) === file.song) return { artistFolder, albumFolder, parts };
    }
  }
}
