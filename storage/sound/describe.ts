// Decodes pieces of a song with the decoder for its format, and computes the 32 numbers that describe its sound.
import type { Samples } from './bands.ts';
import { decodeByFfmpeg, Unsupported } from './decode-by-ffmpeg.ts';
import { decodeFlac } from './decode-flac.ts';
import { decodeMp3 } from './decode-mp3.ts';
import { decodeOpus, decodeVorbis } from './decode-ogg.ts';
import { decodeWav, wavFormat } from './decode-wav.ts';
import type { SoundAnswer } from './messages.ts';
import type { FeatureExtractor } from './feature-extractor.ts';
import type { SongBytes } from './pieces.ts';

/** The pieces of a song, one after the other. */
function decode(song: SongBytes): AsyncIterable<Samples> | Iterable<Samples> {
  const { codec, suffix, prefixBytes } = song.file;
  switch (`${suffix}/${codec}`) {
    case 'mp3/mp3':
      return decodeMp3(song);
    case 'flac/flac':
      return decodeFlac(song);
    case 'wav/wav': {
      const format = wavFormat(song.prefix());
      return format ? decodeWav(song, format) : decodeByFfmpeg(song);
    }
    // The prefix holds the codec's headers. A file without one, such as one with several streams, is left to ffmpeg.
    case 'ogg/vorbis':
      return prefixBytes > 0 ? decodeVorbis(song) : decodeByFfmpeg(song);
    case 'opus/opus':
      return prefixBytes > 0 ? decodeOpus(song) : decodeByFfmpeg(song);
    default:
      return decodeByFfmpeg(song);
  }
}

/** @throws errors of the decoder and of the disk */
export async function describeSound(song: SongBytes, collected: FeatureExtractor): Promise<SoundAnswer> {
  try {
    for await (const piece of decode(song)) collected.add(piece);
  } catch (error) {
    if (error instanceof Unsupported) return { kind: 'unsupported' };
    throw error;
  }
  const sound = collected.numbers();
  return sound === undefined ? { kind: 'silent' } : { kind: 'described', sound };
}
