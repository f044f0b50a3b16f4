// MP3, by mpg123 as WebAssembly.
import { MPEGDecoder } from 'mpg123-decoder';
import type { Samples } from './bands.ts';
import type { SongBytes } from './pieces.ts';

/** The first frames of a piece refer to bytes in front of it, or are mixed with the end of the last piece. */
const SAMPLES_WITHOUT_PAST = 6 * 1152;

export async function* decodeMp3(song: SongBytes): AsyncGenerator<Samples> {
  // All pieces share a decoder, because creating one takes as long as decoding a second of audio.
  const decoder = new MPEGDecoder();
  await decoder.ready;
  for (const { bytes, first } of song.pieces()) {
    const { channelData, sampleRate } = decoder.decode(bytes);
    const channels = first ? channelData : channelData.map((samples) => samples.subarray(SAMPLES_WITHOUT_PAST));
    yield { channels, samplesPerSecond: sampleRate };
  }
  decoder.free();
}
