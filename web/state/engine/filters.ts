// Designs the equaliser's filters: a low shelf, a bell and a high shelf.

export const BANDS = ['bass', 'middle', 'treble'] as const;
export type Band = (typeof BANDS)[number];

type Quadratic = [number, number, number];
export type Filter = Required<Pick<BiquadFilterOptions, 'type' | 'frequency' | 'gain' | 'Q'>>;

const TYPES = { bass: 'lowshelf', middle: 'peaking', treble: 'highshelf' } as const;
const HERTZ = { bass: 200, middle: 1_000, treble: 4_000 };
/** Every filter has stopped ringing after this time. */
const RESPONSE_SECONDS = 0.1;

export function filterFor(band: Band, gain: number, sampleRate: number): Filter {
  // A filter only works below half the sample rate.
  return { type: TYPES[band], frequency: Math.min(HERTZ[band], sampleRate / 3), gain, Q: 2 / 3 };
}

/** Computes the coefficients that Web Audio specifies for a BiquadFilterNode, which doesn't expose them. */
export function coefficientsOf({ type, frequency, gain, Q }: Filter, sampleRate: number): [Quadratic, Quadratic] {
  const k = Math.tan((Math.PI * frequency) / sampleRate);
  // The bilinear transform turns the analogue polynomial as² + bs + c into digital coefficients.
  const digital = (a: number, b: number, c: number): Quadratic => [
    a + b * k + c * k * k,
    2 * (c * k * k - a),
    a - b * k + c * k * k,
  ];
  const root = 10 ** (gain / 40);
  if (type === 'peaking') return [digital(1, root / Q, 1), digital(1, 1 / root / Q, 1)];
  const [low, high] = type === 'lowshelf' ? [root, 1] : [1, root];
  return [digital(high, Math.sqrt(2 * root), low), digital(1 / high, Math.sqrt(2 / root), 1 / low)];
}

/** Returns the most that these filters can raise any signal's peak, which is the absolute sum of their impulse
 *  response. The largest boost is no such limit, because even a cut raises peaks by shifting phases. */
export function peakGainOf(filters: readonly Filter[], sampleRate: number): number {
  let response = new Float64Array(Math.ceil(RESPONSE_SECONDS * sampleRate)).fill(1, 0, 1);
  for (const [b, a] of filters.map((filter) => coefficientsOf(filter, sampleRate))) {
    let next = 0;
    let afterNext = 0;
    response = response.map((input) => {
      const output = (b[0] * input + next) / a[0];
      next = b[1] * input - a[1] * output + afterNext;
      afterNext = b[2] * input - a[2] * output;
      return output;
    });
  }
  return response.reduce((sum, sample) => sum + Math.abs(sample), 0);
}
