// Decodes the formats that have no built-in decoder, with this computer's ffmpeg. One process decodes all the pieces
// of a song that are analysed (pieces.ts).
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { codeOf } from '../../lib/errors.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { Samples } from './bands.ts';
import type { SoundFile } from './messages.ts';
import { isReadWhole, PIECE_SECONDS, PIECES, type SongBytes, WHOLE_SECONDS_MAX } from './pieces.ts';

/** This computer has no ffmpeg, or its ffmpeg has no decoder for the file. */
export class Unsupported extends Error {}

const RATE = 44_100;
const SAMPLE_BYTES = 4;
/** The CPU time after which ffmpeg exits by itself, in case no process is left to stop it. */
const CPU_SECONDS_MAX = 60;
/** Only what our scanner takes for music: a playlist in disguise could make ffmpeg open other files or addresses. */
export const DEMUXERS = 'mp3,aac,flac,ogg,mov,wav,aiff,asf,ape,wv,mpc,mpc8,dsf,matroska';
export const NO_DECODER = /no decoder found|decoder (\(codec \w+\) )?not found/i;

/** ffmpeg inherits the open file as descriptor 3. It uses this path if the file's name isn't valid UTF-8. */
const BY_DESCRIPTOR = '/proc/self/fd/3';

export function inputOf({ path }: SoundFile): string {
  const onDisk = pathOnDisk(path);
  return `file:${typeof onDisk === 'string' ? onDisk : BY_DESCRIPTOR}`;
}

function options({ file }: SongBytes): string[] {
  const input = inputOf(file);
  const whole = isReadWhole(file);
  const seconds = whole ? WHOLE_SECONDS_MAX : PIECE_SECONDS;
  const startOf = (piece: number): number => (((piece + 0.5) / PIECES) * file.durationMs) / 1000 - PIECE_SECONDS / 2;
  const starts = whole ? [0] : Array.from({ length: PIECES }, (_, piece) => startOf(piece));

  const guard = ['-protocol_whitelist', 'file', '-format_whitelist', DEMUXERS];
  const inputs = starts.flatMap((start) => [...guard, '-ss', start.toFixed(3), '-t', String(seconds), '-i', input]);
  const joined = `${starts.map((_, i) => `[${i}:a:0]`).join('')}concat=n=${starts.length}:v=0:a=1`;
  const output = ['-filter_complex', joined, '-ac', '1', '-ar', String(RATE), '-f', 'f32le', 'pipe:1'];
  return ['-nostdin', '-loglevel', 'error', '-timelimit', String(CPU_SECONDS_MAX), ...inputs, ...output];
}

/** @throws Unsupported */
export async function* decodeByFfmpeg(song: SongBytes): AsyncGenerator<Samples> {
  const stdio = ['ignore' as const, 'pipe' as const, 'pipe' as const, song.descriptor];
  const child = spawn('ffmpeg', options(song), { stdio, windowsHide: true });
  const ended = once(child, 'close').catch((error: unknown) => {
    throw codeOf(error) === 'ENOENT' ? new Unsupported() : error;
  });
  ended.catch(() => undefined); // The error is thrown by `await ended` below.

  let said = '';
  const { stdout, stderr } = child as ChildProcessByStdio<null, Readable, Readable>;
  stderr.setEncoding('utf8').on('data', (text: string) => (said = (said + text).slice(-4_096)));
  const parts: Buffer[] = [];
  for await (const part of stdout) {
    song.onProgress('decoding');
    parts.push(part as Buffer);
  }

  await ended;
  if (parts.length === 0 && NO_DECODER.test(said)) throw new Unsupported();

  const bytes = new Uint8Array(Buffer.concat(parts));
  const samples = new Float32Array(bytes.buffer, 0, Math.floor(bytes.byteLength / SAMPLE_BYTES));
  const length = RATE * (isReadWhole(song.file) ? WHOLE_SECONDS_MAX : PIECE_SECONDS);
  for (let at = 0; at < samples.length; at += length) {
    yield { channels: [samples.subarray(at, at + length)], samplesPerSecond: RATE };
  }
}
