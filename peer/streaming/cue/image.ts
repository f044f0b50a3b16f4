// An image is the one audio file that a cue sheet divides into tracks.
import type { FileDescription } from '../../../lib/music/song.ts';
import type { PcmFormat } from './format.ts';

export interface ImageRange {
  /** Positions in the file: the first byte, and the one after the last. */
  readonly start: number;
  readonly end: number;
  /** How far ahead of the reader to cache. */
  readonly aheadBytes: number;
  readonly signal: AbortSignal;
}

/** The bytes of an image, from whichever computer has them. */
export interface ImageFile {
  readonly file: FileDescription;
  read(range: ImageRange): AsyncIterable<Uint8Array>;
}

/** The decoded audio of an image. It holds nothing open between calls. */
export interface Image {
  readonly format: PcmFormat;
  /** The length of the whole image in samples. */
  length(signal: AbortSignal): Promise<number>;
  /** Interleaved little-endian samples, beginning exactly at `start`. They may run past `end`, and stop before it only
   *  where the image does. */
  samples(range: { readonly start: number; readonly end: number }, signal: AbortSignal): AsyncIterable<Uint8Array>;
}

/** Some passages compress less well than the image's average. */
const ESTIMATE_MARGIN = 1.25;

/** Roughly how many bytes of an image hold this many samples. */
export function bytesFor(samples: number, { samplesPerSecond }: PcmFormat, file: FileDescription): number {
  const share = (samples * 1_000) / samplesPerSecond / Math.max(1, file.durationMs);
  return Math.ceil(file.payloadBytes * Math.min(1, share * ESTIMATE_MARGIN));
}
