// Writes MP3 songs of real size that decoders can play. Only one minute of sound is encoded, and each song is a
// different sequence of excerpts from that minute.
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { integerBetween, type Random, seededRandom } from '../../lib/random.ts';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { pathOf } from '../scale/music-folder.ts';
import { songAt } from '../scale/songs.ts';

const BITS_PER_SECOND = 192_000;
const SAMPLE_RATE = 44_100;
/** A frame is one byte longer if its header has the padding bit. */
const FRAME_BYTES = Math.floor((144 * BITS_PER_SECOND) / SAMPLE_RATE);
/** About a second. */
const EXCERPT_FRAMES = 38;
const EXCERPTS_MIN = 210;
const EXCERPTS_MAX = 270;

export interface Music {
  readonly folder: string;
  readonly paths: readonly string[];
  readonly bytes: number;
}

/** Without the bit reservoir, no frame needs bytes of the frame before it, so frames can be played in any order. */
export function encodeFrames(): Buffer[] {
  const noise = (seed: number): string => `anoisesrc=color=pink:r=${SAMPLE_RATE}:a=0.5:d=60:seed=${seed}`;
  const source = ['-filter_complex', `${noise(1)}[l];${noise(2)}[r];[l][r]amerge,tremolo=f=2:d=0.7`];
  const format = `-b:a ${BITS_PER_SECOND} -reservoir 0 -write_xing 0 -id3v2_version 0 -f mp3`.split(' ');
  const sound = execFileSync('ffmpeg', ['-v', 'error', ...source, ...format, 'pipe:1'], { maxBuffer: 2 ** 24 });
  const frames: Buffer[] = [];
  for (let start = 0; start < sound.length;) {
    const padding = (sound.readUInt8(start + 2) >> 1) & 1;
    const end = start + FRAME_BYTES + padding;
    frames.push(sound.subarray(start, end));
    start = end;
  }
  return frames;
}

/** The frames of so many excerpts, each about a second long. */
export const randomExcerpts = (frames: readonly Buffer[], random: Random, count: number): Buffer[] =>
  Array.from({ length: count }, () => {
    const first = integerBetween(random, 0, frames.length - EXCERPT_FRAMES);
    return frames.slice(first, first + EXCERPT_FRAMES);
  }).flat();

function songFile(index: number, frames: readonly Buffer[]): Buffer {
  const random = seededRandom(index + 1);
  const excerpts = randomExcerpts(frames, random, integerBetween(random, EXCERPTS_MIN, EXCERPTS_MAX));
  const { tags } = songAt(index);
  // The number keeps two songs with the same tags from being merged.
  const tag = id3v2({ ...tags, title: `${tags.title} ${index}`, genre: tags.genre.join() });
  return Buffer.concat([tag, ...excerpts]);
}

export function writeRealSongs(folder: string, count: number): Music {
  const frames = encodeFrames();
  const paths: string[] = [];
  let bytes = 0;
  for (let index = 0; index < count; index++) {
    const path = pathOf(folder, index);
    const file = songFile(index, frames);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, file);
    paths.push(path);
    bytes += file.length;
  }
  // Otherwise the kernel would write these files during the first measurement.
  execFileSync('sync', ['--file-system', folder]);
  return { folder, paths, bytes };
}
