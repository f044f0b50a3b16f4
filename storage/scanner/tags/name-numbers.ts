// The numbers in a file's name, which order an album whose tags don't. They depend on that one name alone, so adding a
// file to a folder never changes the descriptions of the others.
import { NAME_NUMBERS_MAX } from '../../../lib/limits.ts';
import type { Position } from './track-numbers.ts';

/** Longer runs of digits don't fit into an integer, and are read as several numbers. */
const NUMBER = /\d{1,15}/g;
const EXTENSION = /\.[^.]*$/;
/** The numbers before the first word: "03" in "03 - Title", and both in "1-03 Title". */
const LEADING_NUMBERS = /^[^\p{L}]*/u;

const numbersIn = (text: string): number[] => (text.match(NUMBER) ?? []).map(Number);

/** In "02_02 Chapter", the first number is more likely that of a part, even if the track number is 2. */
function beginsWithTrackNumber(stem: string, { disc, track }: Position): boolean {
  const leading = numbersIn(LEADING_NUMBERS.exec(stem)?.[0] ?? '').join();
  return track > 0 && (leading === `${track}` || leading === `${disc},${track}`);
}

/** Empty if the name begins with the track number, as most do, because it then adds nothing to the tags. */
export function nameNumbersOf(fileName: string, position: Position): number[] {
  // Normalising turns the wide digits of Japanese and Chinese names into ordinary ones.
  const stem = fileName.replace(EXTENSION, '').normalize('NFKC');
  return beginsWithTrackNumber(stem, position) ? [] : numbersIn(stem).slice(0, NAME_NUMBERS_MAX);
}
