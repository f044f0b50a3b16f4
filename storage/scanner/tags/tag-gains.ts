// ReplayGain and R128 tags. Programs write their numbers with and without a unit, and some with a decimal comma.
import type { FileDetails, Loudness } from '../../../lib/music/file-details.ts';
import { type NativeTags, tagNames } from './native-tags.ts';
import type { ParsedTags } from './parse-tags.ts';

/** Opus gains are relative to -23 LUFS in steps of 1/256 dB (RFC 7845), those of ReplayGain 2 to -18. */
const R128_STEPS_PER_DB = 256;
const R128_TO_REPLAYGAIN_DB = 5;
/** Beyond this a gain is a typing error that would hurt somebody's ears. */
const GAIN_DB_MAX = 60;
const PEAK_MAX = 100;

const namesFor = (scope: string) => ({
  gain: tagNames(`REPLAYGAIN_${scope}_GAIN`),
  peak: tagNames(`REPLAYGAIN_${scope}_PEAK`),
  r128: tagNames(`R128_${scope}_GAIN`),
});
const TRACK = namesFor('TRACK');
const ALBUM = namesFor('ALBUM');

const NUMBER = /^([-+\u2212]?) ?(\d+(?:[.,]\d*)?|[.,]\d+)(e[-+]?\d+)? *(dB|LU)?$/i;

function parseNumber(text: string): { readonly value: number; readonly hasUnit: boolean } | undefined {
  const [, sign, digits, exponent = '', unit] = NUMBER.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const value = Number(digits.replace(',', '.') + exponent);
  return { value: sign === '' || sign === '+' ? value : 0 - value, hasUnit: unit !== undefined };
}

const parseGain = (text: string): number | undefined => parseNumber(text)?.value;

function parsePeak(text: string): number | undefined {
  const peak = parseNumber(text);
  return peak?.hasUnit ? 10 ** (peak.value / 20) : peak?.value;
}

const parseR128 = (text: string): number | undefined =>
  /^[+-]?\d+$/.test(text) ? Number(text) / R128_STEPS_PER_DB + R128_TO_REPLAYGAIN_DB : undefined;

/** Null without a plausible gain. */
export function loudness(gainDb: number | undefined, peak = 0): Loudness | null {
  if (gainDb === undefined || !(Math.abs(gainDb) <= GAIN_DB_MAX)) return null;
  return { gainDb, peak: peak > 0 && peak < PEAK_MAX ? peak : 0 };
}

function loudnessOf(tags: NativeTags, names: typeof TRACK, header: ParsedTags['format'] = {}): Loudness | null {
  const gainDb = tags.parse(names.gain, parseGain) ?? tags.parse(names.r128, parseR128) ?? header.trackGain;
  return loudness(gainDb, tags.parse(names.peak, parsePeak) ?? header.trackPeakLevel);
}

/** @param header the fields of the audio's own header, where the LAME encoder writes the track's gain */
export const gainsOf = (
  tags: NativeTags,
  header: ParsedTags['format'],
): Pick<FileDetails, 'trackLoudness' | 'albumLoudness'> => ({
  trackLoudness: loudnessOf(tags, TRACK, header),
  albumLoudness: loudnessOf(tags, ALBUM),
});
