// Decodes FLAC with libFLAC as WebAssembly. Frames are independent, so a piece of a song may begin anywhere.
import { FLACDecoder } from '@wasm-audio-decoders/flac';
import { FLAC_HEADER_BYTES_MAX, parseFlacFrame } from '../scanner/formats/flac-length.ts';
import type { Samples } from './bands.ts';
import type { SongBytes } from './pieces.ts';

/** Finds all frames that are whole. @param bytes may begin and end in the middle of a frame */
function framesIn(bytes: Buffer, samplesPerSecond: number): Buffer[] {
  const starts: number[] = [];
  const last = bytes.byteLength - FLAC_HEADER_BYTES_MAX;
  for (let at = bytes.indexOf(0xff); at >= 0 && at <= last; at = bytes.indexOf(0xff, at + 1)) {
    if (parseFlacFrame(bytes.subarray(at, at + FLAC_HEADER_BYTES_MAX), samplesPerSecond)) starts.push(at);
  }
  return starts.slice(1).map((end, i) => bytes.subarray(starts[i], end));
}

export async function* decodeFlac(song: SongBytes): AsyncGenerator<Samples> {
  const prefix = song.prefix();
  // The first block, STREAMINFO, has the rate in 20 bits.
  const samplesPerSecond = prefix.readUIntBE(prefix.indexOf('fLaC') + 18, 3) >>> 4;
  const decoder = new FLACDecoder();
  await decoder.ready;
  for (const { bytes } of song.pieces()) {
    const { channelData } = await decoder.decodeFrames(framesIn(bytes, samplesPerSecond));
    yield { channels: channelData, samplesPerSecond };
  }
  decoder.free();
}
