// Reads the pictures and lyrics beside the files in this computer's music folders, given the music file that they
// belong to. They are read on request. A picture that was changed since the scan has another id, and is not returned
// for the old one.
import { dirname } from 'node:path';
import { PICTURE_BYTES_MAX } from '../../lib/limits.ts';
import { isCompanion } from '../../lib/music/sidecars.ts';
import type { FileId } from '../../lib/ids.ts';
import { firstToRead, diskSource, type Race } from './first-to-read.ts';
import { gateOf } from '../gate/gates.ts';
import type { LocalIndex } from '../local-files.ts';
import { FolderCovers } from '../scanner/covers/folder-covers.ts';
import { artistFilesNear, namedFilesNear } from '../scanner/folders/artist-files-near.ts';
import type { ArtistFile } from '../scanner/folders/artist-files.ts';
import { lyricsFor, namesIn, readUpTo } from '../scanner/tags/beside-music.ts';
import { lyricsAmong } from '../scanner/tags/companion-names.ts';

export class CompanionFiles {
  readonly #index: Pick<LocalIndex, 'pathsOfFile'>;

  constructor(index: Pick<LocalIndex, 'pathsOfFile'>) {
    this.#index = index;
  }

  /** @returns null if no picture or lyrics with this id are beside that file on this computer */
  async read(id: string, file: FileId, race?: Race): Promise<Uint8Array | null> {
    const sources = (await this.#index.pathsOfFile(file)).map(({ path }) =>
      diskSource(path, async () => {
        for await (const bytes of besides(path)) if (isCompanion(id, bytes)) return bytes;
        return null;
      }),
    );
    return firstToRead(sources, race);
  }
}

/** The artist pictures that may belong to a song. Folders outside the music folders are skipped, because calls there
 *  have no deadline. */
async function* artistFilesOf(song: string): AsyncGenerator<Pick<ArtistFile, 'path'>> {
  const isShared = (folder: string): boolean => !gateOf(song) || gateOf(folder) !== undefined;
  yield* artistFilesNear(song, isShared);
  yield* namedFilesNear(song, isShared);
}

/** The lyrics and the pictures that may belong to a file, the smallest first. */
async function* besides(path: string): AsyncGenerator<Uint8Array> {
  const folder = dirname(path);
  const names = await namesIn(folder);
  const lyrics = await lyricsFor(path, lyricsAmong(names));
  if (lyrics !== undefined) yield lyrics;
  yield* new FolderCovers(folder, names).picturesOf(path);
  for await (const file of artistFilesOf(path)) {
    const picture = await readUpTo(file.path, PICTURE_BYTES_MAX);
    if (picture !== undefined) yield picture;
  }
}
