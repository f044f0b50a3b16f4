// An album whose sound says which song is playing and where, so that a recording shows every gap, jump and restart.
// The left channel is a tone whose pitch is the song's number. The right channel is the left one, scaled by the
// position. Neither the pitch nor the ratio depends on the volume.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { seededRandom } from '../../lib/random.ts';
import { RATE, type SoundCard } from './sound-card.ts';

const SONGS_MAX = 12;
/** The position at which both channels are equally loud. No song may be longer. */
const FULL_SCALE_SECONDS = 200;
const TONE = 0.5;
/** Noise gives a FLAC file the bit rate of real music. Without it a renderer would buffer whole songs. */
const NOISE = 0.03;
const SILENT = 0.0005;
const FRAME_BYTES = 4;
export const WINDOW_MS = 10;
const WINDOW_FRAMES = (RATE * WINDOW_MS) / 1_000;
export const WINDOW_BYTES = WINDOW_FRAMES * FRAME_BYTES;
/** A window whose position is further than this from the expected one starts a new passage. */
const JUMP_SECONDS = 0.1;

/** One window of each song's tone, which has a whole number of periods. */
const TONES = Array.from({ length: SONGS_MAX }, (_, index) => {
  const angle = (frame: number): number => (2 * Math.PI * (4 + 2 * index) * frame) / WINDOW_FRAMES;
  const wave = (shape: (angle: number) => number): Float64Array =>
    Float64Array.from({ length: WINDOW_FRAMES }, (_, frame) => shape(angle(frame)));
  return { sin: wave(Math.sin), cos: wave(Math.cos) };
});

export interface CodedSong {
  /** From 1. It is also the track number, and unique among all albums of a test. */
  readonly number: number;
  readonly seconds: number;
  /** A lossless format that ffmpeg writes. Default: FLAC */
  readonly format?: { readonly extension: string; readonly codec: string };
}

export function writeCodedAlbum(folder: string, album: string, songs: readonly CodedSong[]): void {
  for (const { number, seconds, format = { extension: 'flac', codec: 'flac' } } of songs) {
    const random = seededRandom(number);
    const { sin } = TONES[number - 1] as (typeof TONES)[number];
    const samples = new Int16Array(2 * seconds * RATE);
    for (let frame = 0; frame < seconds * RATE; frame += 1) {
      const left = 32_767 * (TONE * (sin[frame % WINDOW_FRAMES] as number) + NOISE * (random() - 0.5));
      samples[2 * frame] = Math.round(left);
      samples[2 * frame + 1] = Math.round((left * frame) / RATE / FULL_SCALE_SECONDS);
    }
    // The title has characters that XML must escape.
    const tags = { title: `Song ${number} <Salt & Pepper>`, artist: 'Nora Feld', album, track: number };
    const metadata = Object.entries(tags).flatMap(([name, value]) => ['-metadata', `${name}=${value}`]);
    const input = ['-f', 's16le', '-ar', String(RATE), '-ac', '2', '-i', '-'];
    const output = ['-c:a', format.codec, '-write_id3v2', '1', join(folder, `${number}.${format.extension}`)];
    execFileSync('ffmpeg', ['-v', 'error', ...input, ...metadata, ...output], { input: samples });
  }
}

/** A part of one song that was played without a gap or a jump. */
export interface Passage {
  readonly song: number;
  /** Positions in the song. */
  readonly fromSeconds: number;
  toSeconds: number;
  /** Times in the recording. */
  readonly startMs: number;
  endMs: number;
  /** The gain at its end; 1 is the level of the file. */
  gain: number;
}

/** Decodes a recording, one window at a time. */
export class Transcript {
  readonly #passages: Passage[] = [];
  #nowMs = 0;

  /** The length of the recording so far. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** Leaves out passages of one or two windows, which are the mixed windows at the edges of others. */
  passages(sinceMs = 0): Passage[] {
    return this.#passages
      .filter(({ startMs, endMs }) => endMs > sinceMs && endMs - startMs > 2 * WINDOW_MS)
      .map((passage) => ({ ...passage }));
  }

  follow(card: SoundCard): void {
    let rest = Buffer.alloc(0);
    card.monitor().stdout.on('data', (part: Buffer) => {
      rest = Buffer.concat([rest, part]);
      for (; rest.byteLength >= WINDOW_BYTES; rest = rest.subarray(WINDOW_BYTES)) this.add(rest);
    });
  }

  add(window: Buffer): void {
    const startMs = this.#nowMs;
    this.#nowMs += WINDOW_MS;
    const heard = decode(window);
    if (heard === undefined) return;
    const { song, seconds, gain } = heard;
    const end = { toSeconds: seconds + WINDOW_MS / 2_000, endMs: this.#nowMs, gain };
    const last = this.#passages.at(-1);
    const continues =
      last?.song === song && last.endMs === startMs && Math.abs(seconds - last.toSeconds) < JUMP_SECONDS;
    if (continues) Object.assign(last, end);
    else this.#passages.push({ song, fromSeconds: seconds - WINDOW_MS / 2_000, startMs, ...end });
  }
}

function decode(window: Buffer): { song: number; seconds: number; gain: number } | undefined {
  const left = new Float64Array(WINDOW_FRAMES);
  const right = new Float64Array(WINDOW_FRAMES);
  for (let frame = 0; frame < WINDOW_FRAMES; frame += 1) {
    left[frame] = window.readInt16LE(frame * FRAME_BYTES) / 32_768;
    right[frame] = window.readInt16LE(frame * FRAME_BYTES + 2) / 32_768;
  }
  const energy = dot(left, left);
  const amplitude = Math.sqrt((2 * energy) / WINDOW_FRAMES);
  if (amplitude < SILENT) return undefined;
  const strengths = TONES.map(({ sin, cos }) => Math.hypot(dot(left, sin), dot(left, cos)));
  return {
    song: strengths.indexOf(Math.max(...strengths)) + 1,
    seconds: (FULL_SCALE_SECONDS * dot(left, right)) / energy,
    gain: amplitude / TONE,
  };
}

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i += 1) sum += (a[i] as number) * (b[i] as number);
  return sum;
}

export interface Break {
  readonly silentMs: number;
  /** The length of the music that was left out; negative if some was repeated. Undefined between two songs. */
  readonly skippedSeconds: number | undefined;
}

/** The transitions between consecutive passages. */
export const breaksOf = (passages: readonly Passage[]): Break[] =>
  passages.slice(1).map((next, index) => {
    const before = passages[index] as Passage;
    return {
      silentMs: next.startMs - before.endMs,
      skippedSeconds: next.song === before.song ? next.fromSeconds - before.toSeconds : undefined,
    };
  });

/** The songs that were heard, in order. */
export const songsOf = (passages: readonly Passage[]): number[] =>
  passages.map(({ song }) => song).filter((song, index, songs) => song !== songs[index - 1]);

/** The breaks at which the music jumped. A stutter on a busy computer only drops the music that it silences. */
export const jumpsOf = (passages: readonly Passage[]): Break[] =>
  breaksOf(passages).filter(
    ({ silentMs, skippedSeconds = 0 }) =>
      skippedSeconds < -JUMP_SECONDS || skippedSeconds > silentMs / 1_000 + JUMP_SECONDS,
  );

/** For logs and failure messages: "#1 0.00-8.00 s, 120 ms of silence, #2 0.00-3.10 s". */
export const describe = (passages: readonly Passage[]): string =>
  passages
    .map(({ song, fromSeconds, toSeconds, startMs }, index) => {
      const silentMs = startMs - (passages[index - 1]?.endMs ?? startMs);
      const silence = silentMs > 0 ? `${silentMs} ms of silence, ` : '';
      return `${silence}#${song} ${fromSeconds.toFixed(2)}-${toSeconds.toFixed(2)} s`;
    })
    .join(', ');
