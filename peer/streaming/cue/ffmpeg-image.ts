// Decodes any part of a cue sheet's audio file (its image) in a format that needs ffmpeg, such as APE, WavPack or MP3.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { sizeOf } from '../../../lib/music/song.ts';
import type { Ffmpeg } from '../ffmpeg/ffmpeg.ts';
import { ffmpegArguments } from '../ffmpeg/formats.ts';
import { blockBytesOf, type PcmFormat } from './format.ts';
import { bytesFor, type Image, type ImageFile } from './image.ts';

/** A lossy frame depends on the ones before it, so decoding starts at least this much too early. */
const LEAD_IN_SECONDS = 1;
/** ffmpeg cannot seek to an exact sample in these, so they are always decoded from the start. A WAV only gets
 *  here if it is compressed, and its header can then state a wrong bit rate. */
const INEXACT_SUFFIXES = ['wma', 'mka', 'webm', 'mpc', 'wav'];
/** To find its exact length, an image is decoded from this long before its stated end. */
const TAIL_SECONDS = 2;

export function ffmpegImage(source: ImageFile, format: PcmFormat, ffmpeg: Ffmpeg): Image {
  const { samplesPerSecond, channels, sampleBytes } = format;
  const pcm = sampleBytes === 1 ? 'u8' : `s${Math.min(32, sampleBytes * 8)}le`;
  const output = { options: ['-ar', String(samplesPerSecond), '-ac', String(channels), '-f', pcm] };
  const canSeek = !INEXACT_SUFFIXES.includes(source.file.suffix);

  async function* samples({ start, end }: { start: number; end: number }, signal: AbortSignal) {
    // Whole seconds are whole samples at any rate, so ffmpeg has nothing to round.
    const fromSeconds = canSeek ? Math.max(0, Math.floor(start / samplesPerSecond) - LEAD_IN_SECONDS) : 0;
    let skip = (start - fromSeconds * samplesPerSecond) * blockBytesOf(format);
    const input = await serve(source, bytesFor(end - start, format, source.file));
    try {
      const options = ffmpegArguments({ input: input.url, fromSeconds, output });
      const demands = [{ client: undefined, kind: 'stream' } as const];
      for await (const part of ffmpeg.run(options, { demands, signal: AbortSignal.any([signal, input.failed]) })) {
        if (skip < part.byteLength) yield part.subarray(skip);
        skip = Math.max(0, skip - part.byteLength);
      }
    } catch (error) {
      input.failed.throwIfAborted();
      if (codeOf(error) !== 'UNREADABLE') throw error;
      throw new PeerError('BAD_FILE', 'ffmpeg cannot decode this file; it may be damaged', { cause: error });
    } finally {
      input.close();
    }
  }

  async function length(signal: AbortSignal): Promise<number> {
    const stated = Math.round((source.file.durationMs * samplesPerSecond) / 1_000);
    const start = Math.max(0, stated - TAIL_SECONDS * samplesPerSecond);
    let bytes = 0;
    for await (const part of samples({ start, end: stated }, signal)) bytes += part.byteLength;
    return start + Math.floor(bytes / blockBytesOf(format));
  }

  return { format, length, samples };
}

interface Input {
  readonly url: string;
  /** Aborts with the reason if the image could not be read. ffmpeg would take that for the end of the file. */
  readonly failed: AbortSignal;
  close(): void;
}

/** ffmpeg has to seek, which a pipe does not allow. So it reads the image from a secret URL on the loopback interface,
 *  which exists only while it runs. */
export async function serve({ file, read }: ImageFile, aheadBytes: number): Promise<Input> {
  const path = `/${randomBytes(24).toString('hex')}`;
  const failed = new AbortController();
  const end = sizeOf(file);
  const server = createServer(({ url, headers }, response) => {
    if (url !== path) return void response.writeHead(404).end();
    const start = Number(/^bytes=(\d+)-/.exec(headers.range ?? '')?.[1] ?? 0);
    if (start >= end) return void response.writeHead(416).end();
    const gone = new AbortController();
    response.once('close', () => gone.abort());
    response.writeHead(206, { 'content-range': `bytes ${start}-${end - 1}/${end}`, 'content-length': end - start });
    async function* parts(): AsyncGenerator<Uint8Array> {
      try {
        yield* read({ start, end, aheadBytes, signal: gone.signal });
      } catch (error) {
        if (!gone.signal.aborted) failed.abort(error);
        throw error;
      }
    }
    // ffmpeg hangs up whenever it seeks.
    pipeline(parts, response).catch(() => undefined);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`,
    failed: failed.signal,
    close: () => server.close().closeAllConnections(),
  };
}
