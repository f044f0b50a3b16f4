// Sizes as people type them: '10GB', '500M', '1.5 GiB', '10%'.
import { PeerError } from '../../lib/errors.ts';

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  ...Object.fromEntries(['k', 'm', 'g', 't'].flatMap((unit, index) => [[unit, 1000 ** (index + 1)], [`${unit}b`, 1000 ** (index + 1)], [`${unit}ib`, 1024 ** (index + 1)]])),
};

/** @param whole what a percentage is of, in bytes
 *  @returns whole bytes. Throws BAD_USAGE. */
export function parseSize(text: string, whole: number): number {
  const match = /^(\d+(?:\.\d+)?)\s*([a-z]*|%)$/i.exec(text.trim());
  const number = Number(match?.[1]);
  const unit = match?.[2]?.toLowerCase() ?? '';
  const bytes = unit === '%' ? (number / 100) * whole : number * (UNITS[unit] ?? Number.NaN);
  if (!Number.isFinite(bytes) || (unit === '%' && number > 100) || bytes > Number.MAX_SAFE_INTEGER) {
    throw new PeerError('BAD_USAGE', `invalid size '${text}'; use a value such as 10GB, 500M or 10%`);
  }
  return Math.floor(bytes);
}

/** Parses a rate such as '5Mbit' or '500 kbit/s'. @returns bytes per second @throws PeerError BAD_USAGE */
export function parseRate(text: string, { min, max }: { readonly min: number; readonly max: number }): number {
  const match = /^(\d+(?:\.\d+)?)\s*([kmg])(?:bit(?:\/s)?|bps)$/i.exec(text.trim());
  const rate = Math.round((Number(match?.[1]) * (UNITS[match?.[2]?.toLowerCase() ?? ''] ?? Number.NaN)) / 8);
  if (rate >= min && rate <= max) return rate;
  const range = `from ${(min * 8) / 1e6}Mbit to ${(max * 8) / 1e6}Mbit`;
  throw new PeerError('BAD_USAGE', `invalid rate '${text}'; use a value ${range}, such as 5Mbit`);
}
