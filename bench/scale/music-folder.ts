// Writes the songs of songs.ts as MP3 files, with a folder for each artist and album.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { randomFrames } from '../songs.ts';
import { songAt } from './songs.ts';

export const SMALL_BYTES = 4_000;
export const FULL_SIZE_BYTES = 4_000_000;

export interface SongRange {
  readonly first?: number;
  readonly count: number;
  readonly soundBytes: number;
}

const folderName = (tag: string): string => tag.replaceAll(/[^\p{L}\p{N}]+/gu, '_').slice(0, 60) || 'Unknown';

/** @returns the paths of the files */
export function writeMusic(root: string, { first = 0, count, soundBytes }: SongRange): string[] {
  return Array.from({ length: count }, (_, i) => {
    const index = first + i;
    const { tags } = songAt(index);
    const folder = join(root, folderName(tags.albumArtist), folderName(tags.album));
    const path = join(folder, `${index}.mp3`);
    mkdirSync(folder, { recursive: true });
    writeFileSync(path, Buffer.concat([id3v2({ ...tags, genre: tags.genre.join() }), randomFrames(index, soundBytes)]));
    return path;
  });
}
