// Writes albums with covers of the usual size. The first few have full-length songs, and the rest one short song.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { SMALL_BYTES } from '../scale/music-folder.ts';
import { randomFrames } from '../songs.ts';
import { picture } from '../years/media.ts';

/** Their covers are more than the program keeps in memory. */
const ALBUMS = 100;
export const LONG_ALBUMS = 2;
const TRACKS = 10;
const SOUND_BYTES = 6_000_000;
const COVER_PIXELS = 1_000;
/** Keeps the sound apart from that of the small songs. */
const FIRST_SOUND = 1_000_000;

export interface FullSizeAlbum {
  readonly name: string;
  readonly cover: Buffer;
  readonly isCoverEmbedded: boolean;
  readonly songs: readonly { readonly title: string; readonly bytes: number; readonly checksum: number }[];
}

export async function writeFullSizeAlbums(music: string): Promise<FullSizeAlbum[]> {
  const jpeg = await picture(COVER_PIXELS);
  return Array.from({ length: ALBUMS }, (_, index) => {
    const name = `Full size ${index}`;
    // Bytes after a picture's end make it a different cover.
    const cover = Buffer.concat([jpeg, Buffer.from(name)]);
    const isCoverEmbedded = index % 2 === 1;
    mkdirSync(join(music, name), { recursive: true });
    if (!isCoverEmbedded) writeFileSync(join(music, name, 'cover.jpg'), cover);

    const isLong = index < LONG_ALBUMS;
    const songs = Array.from({ length: isLong ? TRACKS : 1 }, (_, i) => {
      const title = `Noise ${index}.${i}`;
      const tags = id3v2({ title, artist: 'Static', album: name, track: i + 1, ...(isCoverEmbedded && { cover }) });
      const file = Buffer.concat([
        tags,
        randomFrames(FIRST_SOUND + index * TRACKS + i, isLong ? SOUND_BYTES : SMALL_BYTES),
      ]);
      writeFileSync(join(music, name, `${title}.mp3`), file);
      return { title, bytes: file.byteLength, checksum: crc32(file) };
    });
    return { name, cover, isCoverEmbedded, songs };
  });
}
