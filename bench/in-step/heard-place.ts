// Songs made of noise, of which any moment tells its place. So a recording shows which second was heard when.
import { seededRandom } from '../../lib/random.ts';
import { RATE } from '../../test/lab/sound-card.ts';

const LEVEL = 0.3;
/** Samples that noise is smoothed over. A place can be read between two samples then. */
const SMOOTH = 8;
/** Samples that are compared. */
export const WINDOW = 2_048;
/** Every so many samples count where nothing is known yet. */
const COARSE = 16;
/** Likeness of a piece of a song and its recording. */
const LIKE = 0.8;
/** Distance in samples from where a place was expected. */
const NEAR = 40;
/** Below it is silence. */
const SILENT = 0.01;

const smoothed = (samples: Float32Array, over: number): Float32Array => {
  const result = new Float32Array(samples.length);
  let sum = 0;
  for (let i = 0; i < samples.length; i += 1) {
    sum += (samples[i] as number) - (i < over ? 0 : (samples[i - over] as number));
    result[i] = sum / over;
  }
  return result;
};

/** Noise that a seed repeats. */
export function noise(seconds: number, seed: number): Float32Array {
  const random = seededRandom(seed);
  const raw = Float32Array.from({ length: Math.round(seconds * RATE) }, () => random() * 2 - 1);
  const soft = smoothed(smoothed(raw, SMOOTH), SMOOTH);
  const most = soft.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0);
  return soft.map((sample) => (sample * LEVEL) / most);
}

export const loudnessOf = (samples: Float32Array): number =>
  Math.sqrt(samples.reduce((sum, sample) => sum + sample * sample, 0) / samples.length);

const coarseOf = (samples: Float32Array): Float32Array => {
  const soft = smoothed(samples, COARSE);
  return Float32Array.from({ length: Math.floor(samples.length / COARSE) }, (_, i) => soft[i * COARSE] as number);
};

function productOf(a: Float32Array, b: Float32Array, at: number): number {
  let product = 0;
  for (let i = 0; i < a.length; i += 1) product += (a[i] as number) * (b[at + i] as number);
  return product;
}

/** Finds what is heard in songs that were played one after the other. */
export class HeardPlaces {
  readonly #songs: Float32Array;
  readonly #coarse: Float32Array;

  constructor(songs: Float32Array) {
    this.#songs = songs;
    this.#coarse = coarseOf(songs);
  }

  /** Place in samples of the songs at the middle of a window; undefined for silence, and for something else.
   *  @param expected place, if it is known roughly */
  at(heard: Float32Array, sample: number, expected?: number): number | undefined {
    const from = Math.round(sample) - WINDOW / 2;
    const window = heard.subarray(Math.max(0, from), from + WINDOW);
    if (window.length < WINDOW || loudnessOf(window) < SILENT) return undefined;
    const near = expected === undefined ? undefined : this.#near(window, Math.round(expected) - WINDOW / 2);
    const place = near ?? this.#near(window, this.#anywhere(window));
    return place === undefined ? undefined : place + WINDOW / 2;
  }

  /** True if some samples are those of the songs from a place on. */
  isPlayed(heard: Float32Array, place: number): boolean {
    const from = Math.max(0, Math.round(place));
    const song = this.#songs.subarray(from, from + heard.length);
    return productOf(heard, song, 0) > LIKE * heard.length * loudnessOf(heard) * loudnessOf(song);
  }

  #near(window: Float32Array, expected: number): number | undefined {
    const first = Math.max(0, expected - NEAR);
    const likely = Array.from({ length: 2 * NEAR + 1 }, (_, i) => productOf(window, this.#songs, first + i));
    const best = likely.reduce((best, product, i) => (product > (likely[best] as number) ? i : best), 0);
    const [before = NaN, most = NaN, after = NaN] = likely.slice(best - 1, best + 2);
    const song = this.#songs.subarray(first + best, first + best + WINDOW);
    if (!(most > LIKE * WINDOW * loudnessOf(window) * loudnessOf(song))) return undefined;
    // The top of a parabola through the best three.
    return first + best + (before - after) / (2 * (before - 2 * most + after));
  }

  #anywhere(window: Float32Array): number {
    const coarse = coarseOf(window);
    let most = 0;
    let at = 0;
    for (let i = 0; i < this.#coarse.length - coarse.length; i += 1) {
      const product = productOf(coarse, this.#coarse, i);
      if (product > most) [most, at] = [product, i];
    }
    return at * COARSE;
  }
}
