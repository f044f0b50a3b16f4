// Decodes any part of a FLAC image, the audio file that a cue sheet divides. Every frame states its position, so
// bisection finds the place to start after reading only a few chunks of the file.
import { setImmediate } from 'node:timers/promises';
import type { FLACDecodedAudio } from '@wasm-audio-decoders/flac';
import { PeerError } from '../../../lib/errors.ts';
import { CHUNK_BYTES } from '../../../lib/limits.ts';
import { type Frame, frameBytesMax, framesIn } from './flac-frames.ts';
import { blockBytesOf, type PcmFormat } from './format.ts';
import { bytesFor, type Image, type ImageFile } from './image.ts';

/** 'fLaC' and the header of the first metadata block, which is always STREAMINFO. */
const STREAMINFO_AT = 8;
const STREAMINFO_BYTES = 34;
/** The decoder returns 32-bit floats, which hold these sample sizes exactly. */
const BITS = [8, 16, 24];

/** @returns undefined if the decoder cannot handle this kind of FLAC */
export function flacImage(source: ImageFile, prefix: Buffer): Image | undefined {
  const at = prefix.indexOf('fLaC');
  if (at < 0 || at + STREAMINFO_AT + STREAMINFO_BYTES > prefix.byteLength) return undefined;

  const info = prefix.subarray(at + STREAMINFO_AT);
  // These 64 bits hold the sample rate (20), channels - 1 (3), bits per sample - 1 (5) and the length in samples (36).
  const fields = info.readBigUInt64BE(10);
  const bits = Number((fields >> 36n) & 31n) + 1;
  const format = {
    samplesPerSecond: Number(fields >> 44n),
    channels: Number((fields >> 41n) & 7n) + 1,
    sampleBytes: bits > 16 ? 3 : 2,
  };
  if (format.samplesPerSecond === 0 || !BITS.includes(bits)) return undefined;
  return new FlacImage(source, format, { bits, blockMax: info.readUInt16BE(2), length: Number(fields % 2n ** 36n) });
}

interface StreamInfo {
  readonly bits: number;
  /** Samples in the longest frame. */
  readonly blockMax: number;
  /** 0 if the encoder could not tell. */
  readonly length: number;
}

/** Frames are numbered from the first one, which need not have the number 0. */
const positionOf = (frame: Frame, first: Frame): number =>
  (frame.number - first.number) * (first.variable ? 1 : first.samples);

class FlacImage implements Image {
  readonly format: PcmFormat;
  readonly #source: ImageFile;
  readonly #info: StreamInfo;

  constructor(source: ImageFile, format: PcmFormat, info: StreamInfo) {
    this.format = format;
    this.#source = source;
    this.#info = info;
  }

  async length(signal: AbortSignal): Promise<number> {
    if (this.#info.length > 0) return this.#info.length;
    const first = await this.#firstFrame(signal);
    const tail = Math.max(0, this.#source.file.payloadBytes - 2 * frameBytesMax(this.#info.blockMax, this.format));
    let last = first;
    for await (const frame of this.#frames(tail, signal)) last = frame;
    return positionOf(last, first) + last.samples;
  }

  async *samples({ start, end }: { start: number; end: number }, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    const first = await this.#firstFrame(signal);
    const offset = await this.#offsetBefore(start, first, signal);
    const blockBytes = blockBytesOf(this.format);

    const { FLACDecoder } = await import('@wasm-audio-decoders/flac');
    const decoder = new FLACDecoder();
    await decoder.ready;

    try {
      let next = start;
      for await (const frame of this.#frames(offset, signal, bytesFor(end - start, this.format, this.#source.file))) {
        const position = positionOf(frame, first);
        if (position + frame.samples <= next) continue;

        // The decoder would fill a gap by itself, but only when it has seen the frame before.
        if (position > next) await decoder.reset();
        // Damaged frames become silence, so that everything after them stays in its place.
        while (next < Math.min(position, end)) {
          const silent = Math.min(position - next, this.format.samplesPerSecond);
          yield Buffer.alloc(silent * blockBytes);
          next += silent;
        }
        if (next >= end) return;

        const decoded = await decoder.decodeFrames([frame.bytes]);
        yield this.#interleave(decoded, frame.samples).subarray((next - position) * blockBytes);
        next = position + frame.samples;
        if (next >= end) return;

        // A frame takes well under a millisecond. Heartbeats get their turn between frames.
        await setImmediate();
      }
    } finally {
      decoder.free();
    }
  }

  #interleave({ channelData, samplesDecoded }: FLACDecodedAudio, samples: number): Buffer {
    const { channels, sampleBytes } = this.format;
    if (samplesDecoded !== samples || channelData.length !== channels)
      throw new PeerError('BAD_FILE', 'part of this FLAC file cannot be decoded; it may be damaged');

    // The decoder divides each sample by the highest positive value.
    const scale = 2 ** (this.#info.bits - 1) - 1;
    const shift = sampleBytes * 8 - this.#info.bits;
    const bytes = Buffer.allocUnsafe(samples * channels * sampleBytes);

    for (const [channel, data] of channelData.entries()) {
      for (let i = 0, at = channel * sampleBytes; i < samples; i++, at += channels * sampleBytes) {
        const value = Math.round((data[i] as number) * scale) << shift;
        bytes[at] = value;
        bytes[at + 1] = value >> 8;
        if (sampleBytes === 3) bytes[at + 2] = value >> 16;
      }
    }
    return bytes;
  }

  /** A position in the payload shortly before the frame that holds a sample. */
  async #offsetBefore(sample: number, first: Frame, signal: AbortSignal): Promise<number> {
    let low = 0;
    let high = sample === 0 ? 0 : Math.ceil(this.#source.file.payloadBytes / CHUNK_BYTES);
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      const frame = await this.#frameAfter(middle * CHUNK_BYTES, signal);
      if (frame && positionOf(frame, first) <= sample) low = middle;
      else high = middle;
    }
    return low * CHUNK_BYTES;
  }

  async #firstFrame(signal: AbortSignal): Promise<Frame> {
    const first = await this.#frameAfter(0, signal);
    if (!first) throw new PeerError('BAD_FILE', 'this FLAC file has no audio that can be decoded');
    return first;
  }

  async #frameAfter(offset: number, signal: AbortSignal): Promise<Frame | undefined> {
    for await (const frame of this.#frames(offset, signal)) return frame;
    return undefined;
  }

  #frames(offset: number, signal: AbortSignal, aheadBytes = 0): AsyncGenerator<Frame, void> {
    const { prefixBytes, payloadBytes } = this.#source.file;
    const range = { start: prefixBytes + offset, end: prefixBytes + payloadBytes };
    return framesIn(this.#source.read({ ...range, aheadBytes, signal }), this.format);
  }
}
