// Writes the songs of songs.ts as MP3 files, with a folder for each artist and album.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { randomFrames } from '../songs.ts';
import { songAt } from './songs.ts';

export const SMALL_BYTES = 4_000;

export interface SongRange {
  readonly first?: number;
  readonly count: number;
  readonly soundBytes: number;
}

const folderName = (tag: string): string => tag.replaceAll(/[^\p{L}\p{N}]+/gu, '_').slice(0, 60) || 'Unknown';

export function pathOf(root: string, index: number): string {
  const { tags } = songAt(index);
  return join(root, folderName(tags.albumArtist), folderName(tags.album), `${index}.mp3`);
}

/** @returns the paths of the files */
export function writeMusic(root: string, { first = 0, count, soundBytes }: SongRange): string[] {
  return Array.from({ length: count }, (_, i) => {
    const index = first + i;
    const { tags } = songAt(index);
    const path = pathOf(root, index);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, Buffer.concat([id3v2({ ...tags, genre: tags.genre.join() }), randomFrames(index, soundBytes)]));
    return path;
  });
}
