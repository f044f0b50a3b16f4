// Chooses the cutter that divides a file into slices of a few seconds, and decodes and trims those slices.
import { textAt, type Cut, type Cutter, NotCut, type Slice } from './cutters/cutter.ts';
import { cutFlac } from './cutters/flac.ts';
import { cutM4a } from './cutters/m4a.ts';
import { cutMp3 } from './cutters/mp3.ts';
import { cutOgg } from './cutters/ogg.ts';
import { cutWav } from './cutters/wav.ts';
import type { Bytes } from './cutters/cutter.ts';

/** How APE, WavPack, DSF, AIFF, Musepack and Matroska begin. Their data could be mistaken for MP3 frames. */
const UNCUT = ['MAC ', 'wvpk', 'DSD ', 'FORM', 'MPCK', '\x1a\x45\xdf\xa3'];

/** Finds the cutter for a file by its first bytes. The cutters are loaded with the page and not on demand, because the
 *  computer that serves it may fail at any time. */
export async function cutSong(bytes: Bytes, seconds: number): Promise<Cut> {
  const head = await bytes.read(0, 12);
  if (UNCUT.includes(textAt(head, 0))) throw new NotCut('no cutter for this format');
  const cutters: Record<string, Cutter> = { fLaC: cutFlac, OggS: cutOgg, RIFF: cutWav };
  const cutter = textAt(head, 4) === 'ftyp' ? cutM4a : (cutters[textAt(head, 0)] ?? cutMp3);
  try {
    return await cutter(bytes, seconds);
  } catch (error) {
    // The offsets in a damaged file can point outside its tables.
    throw error instanceof RangeError ? new NotCut(error.message) : error;
  }
}

/** Decodes a slice and keeps what belongs to it.
 *  @param skip samples that are left out at its start
 *  @returns undefined if nothing is left */
export async function decode(context: BaseAudioContext, slice: Slice, skip = 0): Promise<AudioBuffer | undefined> {
  const decoded = await context.decodeAudioData(slice.file.buffer);
  const end = decoded.length - slice.after;
  const start = Math.max(0, end - slice.samples) + skip;
  if (start >= end) return undefined;
  const kept = context.createBuffer(decoded.numberOfChannels, end - start, decoded.sampleRate);
  for (let channel = 0; channel < kept.numberOfChannels; channel += 1) {
    kept.copyToChannel(decoded.getChannelData(channel).subarray(start, end), channel);
  }
  return kept;
}
