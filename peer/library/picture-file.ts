// Reads a cover straight from the music folders, and verifies it by its id alone. The picture process uses this too,
// which spares the peer passing megabytes on. Nothing is reported from here: after any failure, the peer takes the full
// route (artwork.ts), which notices damage and tries copies and other computers.
import { dirname } from 'node:path';
import { TAG_READ_BYTES_MAX } from '../../lib/limits.ts';
import type { Cover } from '../../lib/music/file-details.ts';
import { coverId } from '../../lib/music/sidecars.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { open } from '../../storage/gate/fs.ts';
import { readAt } from '../../storage/open-files.ts';
import { FolderCovers } from '../../storage/scanner/covers/folder-covers.ts';
import { namesIn } from '../../storage/scanner/tags/beside-music.ts';
import { picturesIn } from '../../storage/scanner/tags/details.ts';
import { likelyPictures } from '../../storage/scanner/tags/likely-pictures.ts';
import { surroundingTags } from '../../storage/scanner/tags/surrounding-tags.ts';

/** A cover that the last scan found in or beside one of this computer's music files. */
export interface LocalCover extends Cover {
  readonly songPath: string;
  readonly layout: Pick<FileDescription, 'payloadBytes' | 'prefixBytes' | 'suffix' | 'suffixBytes'>;
}

/** @returns undefined unless a picture with the cover's id is still there */
export async function readLocalCover(cover: LocalCover): Promise<Uint8Array | undefined> {
  const pictures = cover.place === 'tags' ? embeddedPictures(cover) : folderPictures(cover);

  try {
    for await (const picture of pictures) if (coverId(picture) === cover.id) return picture;
  } catch {
    // The peer meets the same error when it reads the file, and reports it to the scanner.
  }
  return undefined;
}

async function* folderPictures({ songPath }: LocalCover): AsyncGenerator<Uint8Array> {
  const folder = dirname(songPath);
  yield* new FolderCovers(folder, await namesIn(folder)).picturesOf(songPath);
}

async function* embeddedPictures({ songPath, layout }: LocalCover): AsyncGenerator<Uint8Array> {
  const { prefixBytes, payloadBytes, suffixBytes } = layout;
  // Formats such as Ogg keep their tags in the payload, which only the peer reads.
  const edgeBytes = prefixBytes + suffixBytes;
  if (edgeBytes === 0 || edgeBytes > TAG_READ_BYTES_MAX) return;

  await using file = await open(pathOnDisk(songPath));
  const prefix = await readAt(file, 0, prefixBytes);
  yield* likelyPictures(prefix);

  const suffix = await readAt(file, prefixBytes + payloadBytes, suffixBytes);
  const { parsed } = await surroundingTags(layout, { prefix, suffix });
  for (const { data } of picturesIn(parsed)) yield data;
}
