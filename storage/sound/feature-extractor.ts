// Computes the 32 numbers that describe a song's sound. Songs sound alike when the dot product of their numbers is
// large. The matrices come from weights.json.
// 1. The logarithms of each frame's band powers (bands.ts) are reduced to 16 coefficients.
// 2. Their mean, their covariance and their changes between frames summarise the song.
// 3. The summary is projected onto 32 numbers, which are scaled to a fixed length.
import { BANDS, BandPowers, type Samples } from './bands.ts';
import { appendFactor, Moments, multiply, sumOf } from './matrices.ts';
import weights from './weights.json' with { type: 'json' };

const SOUND_NUMBERS = 32;

/** The number of decorrelated coefficients that describe one frame. */
const COEFFICIENTS = 16;
/** For this many of the first coefficients, the changes from frame to frame count too. */
const CHANGING = 8;
const MEAN_WEIGHT = 1.5;
/** Keeps the logarithm of an empty band finite. */
const FLOOR = 1e-5;
/** Frames below this share of the song's mean power are silence. */
const SILENCE = 1e-4;
/** Below this mean power nobody hears anything: a tone of a ten-thousandth of full scale. */
const INAUDIBLE = 1e-8;
/** About 2 s of audio. Less isn't enough to describe a song. */
const FRAMES_MIN = 98;
/** 50 s, which exceeds the longest song that is read whole. A file that is longer than it claims is cut off here. */
const FRAMES_MAX = 2_500;

const FRAME = Float64Array.from(weights.frame);
const MEAN = Float64Array.from(weights.mean);
const PROJECTION = Float64Array.from(weights.projection);

/** Collects the pieces of one song at a time. Its buffers are reused for the next song after `clear`. */
export class FeatureExtractor {
  readonly #bands = new BandPowers();
  readonly #powers = new Float32Array(FRAMES_MAX * BANDS);
  /** For each frame, whether a piece begins with it. */
  readonly #begins = new Uint8Array(FRAMES_MAX);
  #frames = 0;

  /** Adds a piece of the song. */
  add(piece: Samples): void {
    let begins = 1;
    this.#bands.read(piece, (powers) => {
      if (this.#frames === FRAMES_MAX) return;
      this.#powers.set(powers, this.#frames * BANDS);
      this.#begins[this.#frames++] = begins;
      begins = 0;
    });
  }

  /** Forgets the song. */
  clear(): void {
    this.#frames = 0;
  }

  /** @returns undefined where there is less than 2 s of sound */
  numbers(): Int16Array | undefined {
    const frames = this.#frames;
    const sum = sumOf(this.#powers.subarray(0, frames * BANDS));
    const isHeard = sum / frames > INAUDIBLE && Number.isFinite(sum);
    return frames >= FRAMES_MIN && isHeard ? this.#describe(frames, sum / frames) : undefined;
  }

  #describe(frames: number, reference: number): Int16Array | undefined {
    const levels = new Moments(COEFFICIENTS);
    const changes = new Moments(CHANGING);

    const logs = new Float64Array(BANDS);
    const change = new Float64Array(CHANGING);
    let now = new Float64Array(COEFFICIENTS);
    let before = new Float64Array(COEFFICIENTS);
    // Whether this frame directly follows an audible one. A change across silence or between pieces doesn't count.
    let follows = false;

    for (let frame = 0; frame < frames; frame++) {
      const powers = this.#powers.subarray(frame * BANDS, (frame + 1) * BANDS);
      if (this.#begins[frame] === 1) follows = false;
      const isSilent = sumOf(powers) < SILENCE * reference;
      if (!isSilent) {
        for (let i = 0; i < BANDS; i++) logs[i] = Math.log((powers[i] as number) / reference + FLOOR);
        [now, before] = [before, now];
        multiply(FRAME, logs, now);
        levels.add(now);
        for (let i = 0; i < CHANGING; i++) change[i] = (now[i] as number) - (before[i] as number);
        if (follows) changes.add(change);
      }
      follows = !isSilent;
    }

    if (levels.count < FRAMES_MIN) return undefined;
    const numbers = Array.from(levels.mean(), (value) => MEAN_WEIGHT * value);
    appendFactor(numbers, levels.covariance(), COEFFICIENTS);
    appendFactor(numbers, changes.meanProducts(), CHANGING);
    return project(numbers);
  }
}

function project(numbers: readonly number[]): Int16Array {
  const made = new Float64Array(SOUND_NUMBERS);
  multiply(
    PROJECTION,
    Float64Array.from(numbers, (value, i) => value - (MEAN[i] as number)),
    made,
  );
  const length = Math.hypot(...made);
  return Int16Array.from(made, (value) => Math.round((value / length) * 32_767));
}
