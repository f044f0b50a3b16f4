// The measured loudness of a song (EBU R128), as computers tell each other. It includes a histogram, because an album's
// loudness ignores the passages that are quiet for the album, and so can't be computed from one number for each song.
//
// `holding/loudness/<id>` -> [version, 40 bytes].
//
// The id is the SongId, or for a cue track a hash that includes its times.
//
// LUFS is the standard's unit of loudness, and LU a difference in it. One LU equals one decibel.
import { checker } from '../check.ts';
import { decodeTuple, encode } from '../codec.ts';
import { contentId, isId, type SongId } from '../ids.ts';
import { MEASURED_GAIN_DB_MAX } from '../limits.ts';
import type { Value } from '../protocol/operation.ts';
import type { Millis } from '../time.ts';
import type { Loudness } from './file-details.ts';
import { DOUBLED_DB } from './loudness.ts';
import type { Excerpt } from './song.ts';

export const LOUDNESS_PREFIX = 'holding/loudness/';
const VERSION = 1;

/** Loudness is measured in blocks of 400 ms, and one starts this often. */
export const BLOCK_STEP_MS: Millis = 100;
/** Quieter blocks count as silence. */
export const ABSOLUTE_GATE_LUFS = -70;
/** Blocks that are this much quieter than the average don't count towards the loudness. */
const RELATIVE_GATE_LU = -10;
/** The loudness that ReplayGain 2 brings songs to. */
const REFERENCE_LUFS = -18;

/** Bins are 1 LU wide, and this one is centred on the song's loudness. */
const CENTRE_BIN = 20;
const BINS = 32;
const BIN_MAX = 255;
const STEPS_PER_LU = 100;
const STEPS_OF_PEAK = 1_000;
/** The byte at which each field of a Measurement begins. */
const OFFSET = { blocks: 0, lufs: 4, peak: 6, bins: 8 };
export const MEASUREMENT_BYTES = OFFSET.bins + BINS;

/** The number of audible blocks, their loudness, the peak and the histogram. Silent and undecodable songs have no
 *  blocks. */
export type Measurement = Uint8Array;

/** A number of blocks with the same loudness. */
export interface Level {
  readonly lufs: number;
  readonly blocks: number;
}

const check = checker('BAD_OPERATION');

const viewOf = ({ buffer, byteOffset }: Measurement): DataView => new DataView(buffer, byteOffset, MEASUREMENT_BYTES);
const within = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));

/** The id of what is measured. Tags don't affect it, but the times in a cue sheet do. */
export const measurementId = (audio: SongId, excerpt: Omit<Excerpt, 'index'> | undefined): SongId =>
  excerpt ? contentId<SongId>('loudness', audio, `${excerpt.startFrames} ${excerpt.endFrames}`) : audio;

export const loudnessKey = (id: SongId): string => `${LOUDNESS_PREFIX}${id}`;

export function parseLoudnessKey(key: string): SongId | undefined {
  const id = key.startsWith(LOUDNESS_PREFIX) ? key.slice(LOUDNESS_PREFIX.length) : undefined;
  return isId(id) ? (id as string as SongId) : undefined;
}

export const encodeMeasurement = (measurement: Measurement): Value => encode([VERSION, measurement]);

/** Undefined for another version, and for a value that can't be read. */
export function decodeMeasurement(value: Value): Measurement | undefined {
  try {
    const [version, bytes] = decodeTuple(value, 2);
    return version === VERSION ? check.bytes(bytes, { exactly: MEASUREMENT_BYTES }) : undefined;
  } catch {
    return undefined;
  }
}

function meanAbove(gateLufs: number, levels: readonly Level[]): number {
  let energy = 0;
  let count = 0;
  for (const { lufs, blocks } of levels) {
    if (lufs < gateLufs) continue;
    energy += blocks * Math.exp((lufs * Math.LN10) / 10);
    count += blocks;
  }
  return 10 * Math.log10(energy / count);
}

/** The gated loudness of ITU-R BS.1770. NaN without any blocks. */
const integrated = (levels: readonly Level[]): number =>
  meanAbove(meanAbove(-Infinity, levels) + RELATIVE_GATE_LU, levels);

/** @param levels those above the absolute gate @param peak the highest sample, 1 at full scale */
export function toMeasurement(levels: readonly Level[], peak: number): Measurement {
  const measurement = new Uint8Array(MEASUREMENT_BYTES);
  const view = viewOf(measurement);
  view.setUint16(OFFSET.peak, within(Math.round(peak * STEPS_OF_PEAK), 0, 0xffff), true);

  const lufs = integrated(levels);
  if (Number.isNaN(lufs)) return measurement;

  const bins = Array.from({ length: BINS }, () => 0);
  for (const level of levels)
    (bins[within(CENTRE_BIN + Math.round(level.lufs - lufs), 0, BINS - 1)] as number) += level.blocks;
  const fullest = Math.max(...bins);
  // Square roots keep the precision of the rare loud blocks, which carry much of the energy.
  measurement.set(
    bins.map((blocks) => Math.round(BIN_MAX * Math.sqrt(blocks / fullest))),
    OFFSET.bins,
  );

  view.setUint32(
    OFFSET.blocks,
    bins.reduce((sum, blocks) => sum + blocks),
    true,
  );
  view.setInt16(OFFSET.lufs, Math.round(lufs * STEPS_PER_LU), true);
  return measurement;
}

export const peakOf = (measurement: Measurement): number =>
  viewOf(measurement).getUint16(OFFSET.peak, true) / STEPS_OF_PEAK;

const blocksOf = (measurement: Measurement): number => viewOf(measurement).getUint32(OFFSET.blocks, true);
const lufsOf = (measurement: Measurement): number => viewOf(measurement).getInt16(OFFSET.lufs, true) / STEPS_PER_LU;

/** Mono is measured and shared as one channel, which older releases rely on, but it is heard from two speakers. */
export function fromTwoSpeakers(mono: Measurement): Measurement {
  const doubled = Uint8Array.from(mono);
  viewOf(doubled).setInt16(OFFSET.lufs, Math.round((lufsOf(mono) + DOUBLED_DB) * STEPS_PER_LU), true);
  return doubled;
}

/** The histogram, shifted so that its rounding doesn't change the song's loudness. */
export function levelsOf(measurement: Measurement): readonly Level[] {
  const bins: Level[] = [];
  let total = 0;
  for (const [bin, root] of measurement.subarray(OFFSET.bins).entries()) {
    if (root > 0) bins.push({ lufs: bin, blocks: root ** 2 });
    total += root ** 2;
  }

  const shift = lufsOf(measurement) - integrated(bins);
  const scale = blocksOf(measurement) / total;
  return bins.map(({ lufs, blocks }) => ({ lufs: lufs + shift, blocks: blocks * scale }));
}

/** Stands in for the histogram of a song that only has a tag. */
export const levelOfTag = ({ gainDb }: Loudness, durationMs: Millis): Level => ({
  lufs: REFERENCE_LUFS - gainDb,
  blocks: durationMs / BLOCK_STEP_MS,
});

function loudnessAt(lufs: number, peak: number): Loudness | null {
  if (Number.isNaN(lufs)) return null;
  const gainDb = within(REFERENCE_LUFS - lufs, -MEASURED_GAIN_DB_MAX, MEASURED_GAIN_DB_MAX);
  return { gainDb: Math.round(gainDb * STEPS_PER_LU) / STEPS_PER_LU, peak };
}

/** Null for a song without audible blocks. */
export const trackLoudnessOf = (measurement: Measurement): Loudness | null =>
  blocksOf(measurement) === 0 ? null : loudnessAt(lufsOf(measurement), peakOf(measurement));

/** @param levels of all songs of an album */
export const albumLoudnessOf = (levels: readonly Level[], peak: number): Loudness | null =>
  loudnessAt(integrated(levels), peak);
