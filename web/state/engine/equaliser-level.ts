// Estimates how much louder or quieter an equaliser setting makes music as a whole.
import { type GainsDb, PEAK_MAX } from './equaliser.ts';
import { BANDS, coefficientsOf, type Filter, filterFor, peakGainOf } from './filters.ts';

const SAMPLE_RATE = 44_100;
/** Half octaves from 60 Hz to 11 kHz. Music has about the same energy in each. */
const HERTZ = Array.from({ length: 16 }, (_, i) => 60 * 2 ** (i / 2));

function powerGainAt(filter: Filter, hertz: number): number {
  const angle = (2 * Math.PI * hertz) / SAMPLE_RATE;
  const powerOf = ([a, b, c]: readonly [number, number, number]): number =>
    a * a + b * b + c * c + 2 * b * (a + c) * Math.cos(angle) + 2 * a * c * Math.cos(2 * angle);
  const [numerator, denominator] = coefficientsOf(filter, SAMPLE_RATE);
  return powerOf(numerator) / powerOf(denominator);
}

/** @returns a factor like a volume, which includes what is taken off to prevent clipping; 1 for a flat setting */
export function levelOf(gains: GainsDb): number {
  const filters = BANDS.filter((band) => gains[band] !== 0).map((band) => filterFor(band, gains[band], SAMPLE_RATE));
  if (filters.length === 0) return 1;

  const powers = HERTZ.map((hertz) => filters.reduce((power, filter) => power * powerGainAt(filter, hertz), 1));
  const meanPower = powers.reduce((sum, power) => sum + power) / powers.length;
  return (Math.sqrt(meanPower) * PEAK_MAX) / peakGainOf(filters, SAMPLE_RATE);
}
