// Tags come from strangers, so every text is cleaned and cut, and every number is checked.
import { TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';

const CONTROL = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\ufeff]+/g;

export function cleanText(value: unknown, charactersMax = TAG_CHARACTERS_MAX): string {
  if (typeof value !== 'string') return '';
  // Cut first, so that a text of megabytes costs nothing; the cut may halve a surrogate pair.
  return value
    .slice(0, charactersMax)
    .replace(/\p{Surrogate}/gu, '')
    .replace(CONTROL, ' ')
    .trim();
}

export const cleanNumber = (value: unknown, max: number): number =>
  typeof value === 'number' && Number.isInteger(value) && value > 0 && value <= max ? value : 0;
