// Computes a mel spectrogram: the power in 40 frequency bands, for 50 frames in each second of audio. The buffers are
// reused, since thousands of songs are analysed in a row.
import FFT from 'fft.js';

export const BANDS = 40;
const LOW_HZ = 40;
const HIGH_HZ = 8_000;
const HOPS_PER_SECOND = 50;
const WINDOW_SECONDS = 0.0213;
const FFT_SAMPLES = 512;
/** A higher sample rate is halved until it is no higher than this. */
const RATE_MAX = 24_000;
/** Audio with a lower sample rate is ignored. Damaged files report such a rate, or none. */
const RATE_MIN = 8_000;

export interface Samples {
  /** The samples of each channel, as decoders return them. */
  readonly channels: readonly Float32Array[];
  readonly samplesPerSecond: number;
}

interface Band {
  /** The first bin of the spectrum that counts. */
  readonly first: number;
  readonly weights: Float64Array;
}

/** The values that depend on the sample rate. `hop` is the number of samples from one frame to the next. */
interface Plan {
  readonly hop: number;
  readonly window: Float64Array;
  readonly bands: readonly Band[];
}

const melOf = (hz: number): number => 1127 * Math.log(1 + hz / 700);

function planFor(rate: number): Plan {
  const samples = Math.round(rate * WINDOW_SECONDS);
  const hann = (i: number): number => (1 - Math.cos((2 * Math.PI * (i + 0.5)) / samples)) / samples;
  const window = Float64Array.from({ length: samples }, (_, i) => hann(i));

  const step = (melOf(HIGH_HZ) - melOf(LOW_HZ)) / (BANDS + 1);
  const bands = Array.from({ length: BANDS }, (_, i) => {
    const middle = melOf(LOW_HZ) + (i + 1) * step;
    const weights: number[] = [];
    let first = 0;
    for (let bin = 0; bin <= FFT_SAMPLES / 2; bin++) {
      const weight = 1 - Math.abs(melOf((bin * rate) / FFT_SAMPLES) - middle) / step;
      if (weight <= 0) continue;
      if (weights.length === 0) first = bin;
      weights.push(weight);
    }
    return { first, weights: Float64Array.from(weights) };
  });

  return { hop: rate / HOPS_PER_SECOND, window, bands };
}

/** Halves the sample rate in place, with a low-pass filter against aliasing. @returns the new number of samples */
function halve(samples: Float32Array, count: number): number {
  let made = 0;
  for (let at = 4; at + 3 < count; at += 2) {
    const near = (samples[at - 1] as number) + (samples[at + 1] as number);
    const far = (samples[at - 3] as number) + (samples[at + 3] as number);
    samples[made++] = 0.5 * (samples[at] as number) + 0.28125 * near - 0.03125 * far;
  }
  return made;
}

export class BandPowers {
  readonly #fft = new FFT(FFT_SAMPLES);
  readonly #input = new Float64Array(FFT_SAMPLES);
  readonly #spectrum = new Float64Array(2 * FFT_SAMPLES);
  readonly #powers = new Float64Array(BANDS);
  readonly #plans = new Map<number, Plan>();
  #samples = new Float32Array(0);

  /** Calls `onFrame` with the 40 powers of each frame. The array is the same each time. */
  read({ channels, samplesPerSecond }: Samples, onFrame: (powers: Float64Array) => void): void {
    if (samplesPerSecond < RATE_MIN) return;

    let count = this.#mix(channels);
    let rate = samplesPerSecond;
    for (; rate > RATE_MAX; rate /= 2) count = halve(this.#samples, count);

    const { hop, window, bands } = this.#planFor(rate);
    const samples = this.#samples;
    const input = this.#input;
    // The window of the last song may have been longer.
    input.fill(0);

    for (let frame = 0; ; frame++) {
      const start = Math.round(frame * hop);
      if (start + window.length > count) return;
      for (let i = 0; i < window.length; i++) input[i] = (samples[start + i] as number) * (window[i] as number);
      this.#fft.realTransform(this.#spectrum, input);
      for (let i = 0; i < BANDS; i++) this.#powers[i] = powerIn(this.#spectrum, bands[i] as Band);
      onFrame(this.#powers);
    }
  }

  /** Adds all channels up. @returns how many samples there are */
  #mix(channels: Samples['channels']): number {
    const count = channels[0]?.length ?? 0;
    if (this.#samples.length < count) this.#samples = new Float32Array(count);

    const samples = this.#samples;
    samples.set(channels[0] ?? []);
    // The sum isn't divided by the number of channels, because the features compare powers with the song's mean.
    for (const channel of channels.slice(1)) {
      for (let i = 0; i < count; i++) samples[i] = (samples[i] as number) + (channel[i] as number);
    }
    return count;
  }

  #planFor(rate: number): Plan {
    return this.#plans.getOrInsertComputed(rate, planFor);
  }
}

function powerIn(spectrum: Float64Array, { first, weights }: Band): number {
  let power = 0;
  for (let i = 0; i < weights.length; i++) {
    const real = spectrum[2 * (first + i)] as number;
    const imaginary = spectrum[2 * (first + i) + 1] as number;
    power += (weights[i] as number) * (real * real + imaginary * imaginary);
  }
  return power;
}
