// Generates covers and songs of real size with ffmpeg.
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { randomFrames } from '../songs.ts';

export const GRID = { artist: 'Gallery', albums: 60 };
/** The lossless songs: one to warm up with, one to transcode alone, and one for each of six listeners. */
export const LOSSLESS = { album: 'Lossless', songs: 8, seconds: 120 };

async function ffmpeg(args: readonly string[]): Promise<Buffer> {
  const options = { encoding: 'buffer', maxBuffer: 2 ** 26 } as const;
  return (await promisify(execFile)('ffmpeg', ['-v', 'error', '-nostdin', '-y', ...args], options)).stdout;
}

/** Coarse noise survives scaling down, as a picture's subject does, and fine noise is the grain of a scan. */
export function picture(side: number): Promise<Buffer> {
  const coarse = 'color=gray:s=160x160,format=yuv444p,noise=alls=70:all_seed=1';
  const source = `${coarse},scale=${side}:${side}:flags=bicubic,noise=c0s=8`;
  return ffmpeg(['-f', 'lavfi', '-i', source, ...'-frames:v 1 -pix_fmt yuvj420p -q:v 2 -f mjpeg pipe:1'.split(' ')]);
}

/** Writes albums of one short song. Half of the covers are embedded, and half have 3,000 pixels instead of 1,400. */
export async function writeGrid(music: string): Promise<void> {
  const [small, large] = await Promise.all([picture(1_400), picture(3_000)]);
  for (let index = 0; index < GRID.albums; index++) {
    // Bytes after a picture's end make it a different cover that costs the same to decode.
    const cover = Buffer.concat([index % 4 < 2 ? small : large, Buffer.from(String(index))]);
    const isEmbedded = index % 2 === 0;
    const album = `Picture ${index}`;
    const tags = id3v2({ title: album, artist: GRID.artist, album, ...(isEmbedded && { cover }) });
    mkdirSync(join(music, album), { recursive: true });
    writeFileSync(join(music, album, 'song.mp3'), Buffer.concat([tags, randomFrames(1_000_000 + index, 4_000)]));
    if (!isEmbedded) writeFileSync(join(music, album, 'cover.jpg'), cover);
  }
}

/** Writes an album of FLAC songs in CD quality. */
export async function writeLossless(music: string): Promise<void> {
  mkdirSync(music, { recursive: true });
  const write = (track: number): Promise<Buffer> => {
    const noise = (seed: number): string => `anoisesrc=color=pink:r=44100:a=0.3:d=${LOSSLESS.seconds}:seed=${seed}`;
    const tags = [`title=Noise ${track}`, 'artist=Static', `album=${LOSSLESS.album}`, `track=${track}`];
    return ffmpeg([
      ...['-filter_complex', `${noise(2 * track)}[l];${noise(2 * track + 1)}[r];[l][r]amerge`],
      ...['-sample_fmt', 's16', '-compression_level', '0', ...tags.flatMap((tag) => ['-metadata', tag])],
      join(music, `${track}.flac`),
    ]);
  };
  await Promise.all(Array.from({ length: LOSSLESS.songs }, (_, index) => write(index + 1)));
}
