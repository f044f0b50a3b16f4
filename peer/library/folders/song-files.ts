// Lists the files of songs in the computers' music folders, with as much of their paths as the caller may see.
import { basename, dirname, join } from 'node:path';
import type { SongFileJson } from '../../../lib/api/songs.ts';
import { groupBy } from '../../../lib/collections/group-by.ts';
import type { FileId, PeerId, SongId } from '../../../lib/ids.ts';
import { sizeOf } from '../../../lib/music/song.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import { lookUpRealPath } from '../../../storage/gate/look-up.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { OriginalFile } from '../../../storage/library/table/holder-table.ts';
import type { Members } from '../../members/members.ts';
import type { LibraryScope } from '../libraries.ts';
import { songWithin } from '../scope.ts';
import type { FolderTree, ShownPath } from './folder-tree.ts';

interface SongFilesSession {
  readonly catalog: Pick<Catalog, 'library'>;
  readonly folderTree: Pick<FolderTree, 'pathsOf'>;
  readonly members: Pick<Members, 'isOnline'>;
  readonly replica: { readonly self: PeerId };
}

interface SongFilesOptions {
  readonly session: () => Promise<SongFilesSession>;
  readonly nameOf: (peer: PeerId) => string;
  readonly files: Pick<FileStore, 'copiesOf'>;
}

interface PathAccess {
  /** Only for a caller with this computer's login. */
  readonly withFullPaths: boolean;
  /** A limited person gets no paths. A library lists files and not their folders, so a copy of one of its files in
   *  another folder can't be told from it. */
  readonly limit?: LibraryScope | undefined;
}

type Place = Pick<SongFileJson, 'path' | 'location'>;

const keyOf = ({ computer, file }: OriginalFile | ShownPath): string => computer + file;

/** The paths of a file in shown folders, and a place without a name for each further time that it is stored. */
function publicPlacesOf({ timesStored }: OriginalFile, shown: readonly ShownPath[] = []): Place[] {
  const locations = shown.map(({ path }) => path.join('/')).sort();
  const hidden = Array.from({ length: Math.max(0, timesStored - locations.length) }, () => ({}));
  return [...locations.map((location) => ({ location })), ...hidden];
}

/** A file's real path, if it was scanned through a link to its folder. A file that is a link keeps its own name. */
async function locationOf(path: string): Promise<string> {
  const folder = await lookUpRealPath(dirname(path), { group: 'song files' });
  return displayPath(folder === undefined ? path : join(folder, basename(path)));
}

export class SongFiles {
  readonly #options: SongFilesOptions;

  constructor(options: SongFilesOptions) {
    this.#options = options;
  }

  /** One item for each path, in the order of the songs. The same recording on another album is not included. */
  async of(songs: readonly SongId[], { withFullPaths, limit }: PathAccess): Promise<SongFileJson[]> {
    const { catalog, folderTree, members, replica } = await this.#options.session();
    const library = await catalog.library();

    // The library is read without a pause, because it may change while paths are looked up.
    const allowed = [...new Set(songs)].filter((song) => songWithin(library, limit, song) === song);
    const originals = allowed.flatMap((song) => {
      const encodings = [song, ...library.recordings.versionsOf(song)].flatMap((id) => library.song(id) ?? []);
      return encodings.flatMap((entry) => {
        const { codec, suffix } = entry.format;
        const isCueImage = entry.is('cueTrack') || entry.is('image');
        const files = library.originalFilesOf(entry).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
        return files.map((original) => ({
          original,
          audio: entry.audio,
          song,
          encoding: entry.id,
          codec,
          suffix,
          isCueImage,
        }));
      });
    });

    const shownPaths = limit ? [] : await folderTree.pathsOf(originals.map(({ audio }) => audio));
    const shownByFile = groupBy(shownPaths, keyOf);

    const listed: SongFileJson[] = [];
    for (const { original, audio: _, ...ofSong } of originals) {
      const { computer, file } = original;
      const ofComputer = { computer, computerName: this.#options.nameOf(computer), online: members.isOnline(computer) };
      const places =
        computer === replica.self && withFullPaths && !limit
          ? await this.#fullPathsOf(file)
          : publicPlacesOf(original, shownByFile.get(keyOf(original)));
      for (const place of places)
        listed.push({ ...ofSong, ...ofComputer, file, sizeBytes: sizeOf(original), ...place });
    }
    return listed;
  }

  async #fullPathsOf(file: FileId): Promise<Place[]> {
    const known = await this.#options.files.copiesOf(file);
    const places: Place[] = [];
    for (const { path } of known) places.push({ path, location: await locationOf(path) });
    return places;
  }
}
