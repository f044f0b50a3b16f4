// Parts that all cutters share. A cutter takes slices of a few seconds out of a song, each a small file that a browser
// decodes to exactly the samples of the whole.

/** A file from which cutters read. */
export interface Bytes {
  /** Length of the file, known after the first read. */
  readonly size: number;
  /** Bytes from `start` up to `end`, or fewer where the file ends. */
  read(start: number, end: number): Promise<Uint8Array<ArrayBuffer>>;
}

export interface Slice {
  /** A file for decodeAudioData(), which detaches its buffer. */
  readonly file: Uint8Array<ArrayBuffer>;
  /** Place of the first kept sample in the song. */
  readonly at: number;
  /** Kept samples, counted from the end, because browsers drop different amounts at the start. */
  readonly samples: number;
  /** Samples after the kept ones, which are padding and not part of the song. */
  readonly after: number;
}

export interface Cut {
  readonly samplesPerSecond: number;
  /** Yields slices that follow each other without a gap. The first one holds the second `from`, or ends shortly before.
   *  @param length is called before each slice, and returns its wanted length in seconds */
  slices(bytes: Bytes, from: number, length: () => number): AsyncGenerator<Slice>;
}

/** @param seconds length of the song, for formats that do not tell it */
export type Cutter = (bytes: Bytes, seconds: number) => Promise<Cut>;

/** A file that cannot be cut. An audio element may still play it. */
export class NotCut extends Error {}

/** Longest part of a file that is searched for its first or next frame. */
export const SEARCH_BYTES = 64 * 1024;

export interface Placed {
  readonly file: Uint8Array<ArrayBuffer>;
  /** Samples of the song where the kept part of the file begins and ends. */
  readonly start: number;
  readonly end: number;
}

/** Slice without the encoder's delay before the song and its padding behind it. */
export function trimmed({ file, start, end }: Placed, total = Infinity): Slice {
  const at = Math.max(0, start);
  return { file, at, samples: Math.max(0, Math.min(end, total) - at), after: Math.max(0, end - total) };
}

export const textAt = (bytes: Uint8Array, at: number, length = 4): string =>
  String.fromCharCode(...bytes.subarray(at, at + length));

export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

/** A byte at which a known sample begins. */
export interface Point {
  readonly offset: number;
  readonly sample: number;
}

interface Between {
  readonly first: Point;
  readonly last: Point;
  /** The search ends at a point that is at most this many samples before the wanted one. */
  readonly near: number;
  /** Finds the next point from a byte offset on. */
  readonly after: (offset: number) => Promise<Point | undefined>;
}

/** Finds a point shortly before a sample, by interpolation search. */
export async function pointBefore(sample: number, { first, last, near, after }: Between): Promise<Point> {
  let low = first;
  let high = last;
  for (let guesses = 0; guesses < 20 && sample - low.sample > near && high.offset - low.offset > 1; guesses += 1) {
    const share = Math.max(0, sample - near / 2 - low.sample) / Math.max(1, high.sample - low.sample);
    // Every fourth guess bisects, in case a varying bitrate misleads the interpolation.
    const part = guesses % 4 === 3 ? 0.5 : Math.min(share, 0.99);
    const guess = low.offset + Math.max(1, Math.floor((high.offset - low.offset) * part));
    const point = await after(guess);
    if (point !== undefined && point.sample <= sample && point.offset < high.offset) low = point;
    else high = { offset: guess, sample: Math.min(high.sample, point?.sample ?? high.sample) };
  }
  return low;
}

export function joined(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
