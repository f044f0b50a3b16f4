// Decodes pieces of Ogg Vorbis and Opus songs, with libvorbis and libopus as WebAssembly. The codecs' headers are in
// the file's prefix, the bytes before the audio.
import { OggVorbisDecoder } from '@wasm-audio-decoders/ogg-vorbis';
import { OpusDecoder } from 'opus-decoder';
import type { Samples } from './bands.ts';
import { packetsIn } from './ogg-packets.ts';
import type { SongBytes } from './pieces.ts';

/** The samples to drop from the start of a piece, where the decoder overlaps it with the previous piece. */
const VORBIS_OVERLAP = 4_096;
/** The samples to drop for Opus, whose decoder needs 80 ms to converge after a jump (RFC 7845, section 4.6). */
const OPUS_OVERLAP = 1_920;
/** Decoding Opus at this rate costs half as much as at its full 48 kHz. */
const OPUS_RATE = 24_000;

const without = (channels: readonly Float32Array[], samples: number): Float32Array[] =>
  channels.map((channel) => channel.subarray(samples));

type OggPages = Parameters<OggVorbisDecoder['decodeOggPages']>[0];

export async function* decodeVorbis(song: SongBytes): AsyncGenerator<Samples> {
  const [data, , vorbisSetup] = packetsIn(song.prefix());
  const decoder = new OggVorbisDecoder();
  await decoder.ready;
  for (const { bytes } of song.pieces()) {
    // This imitates a parsed Ogg page, with just the fields that the decoder uses. It reads the headers once.
    const codecFrames = packetsIn(bytes).map((packet) => ({ data: packet, header: { vorbisSetup } }));
    const { channelData, sampleRate } = await decoder.decodeOggPages([{ data, codecFrames }] as unknown as OggPages);
    yield { channels: without(channelData, VORBIS_OVERLAP), samplesPerSecond: sampleRate };
  }
  decoder.free();
}

export async function* decodeOpus(song: SongBytes): AsyncGenerator<Samples> {
  const [head] = packetsIn(song.prefix()) as [Buffer];
  const channels = head[9] as number;
  const [family, streamCount = 0, coupledStreamCount = 0, ...channelMappingTable] = head.subarray(18, 21 + channels);
  // The table is there for more than two channels (RFC 7845, section 5.1).
  const table = family === 0 ? {} : { streamCount, coupledStreamCount, channelMappingTable };
  const decoder = new OpusDecoder({ sampleRate: OPUS_RATE, channels, ...table });
  await decoder.ready;
  for (const { bytes } of song.pieces()) {
    const { channelData } = decoder.decodeFrames(packetsIn(bytes));
    yield { channels: without(channelData, OPUS_OVERLAP), samplesPerSecond: OPUS_RATE };
  }
  decoder.free();
}
