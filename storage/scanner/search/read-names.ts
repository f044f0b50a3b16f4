// Reads the names in a file's tags ahead of its scan, without hashing its audio.
import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { FileSource } from '../byte-source.ts';
import { readNamingTags } from '../scan-file.ts';

/** An untagged file takes its title from its name, and this one has no words. */
const NAMELESS = '_';

/** The title, artist, album and album artist. @throws if the file can't be read */
export async function readNames(path: string): Promise<string[]> {
  const descriptor = openSync(pathOnDisk(path), constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  try {
    const tags = (await readNamingTags(new FileSource(descriptor, fstatSync(descriptor).size), NAMELESS))?.tags;
    if (!tags) return [];

    const names = [tags.title, tags.artist, tags.album, tags.albumArtist];
    return [...new Set(names)].filter((name) => name !== '' && name !== 'Untitled');
  } finally {
    closeSync(descriptor);
  }
}
