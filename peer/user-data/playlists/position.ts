// The position of an item in its playlist: a text that sorts between those of its neighbours. So an insert writes one
// register and leaves all others alone. The scheme is fractional indexing (David Greenspan, "Implementing Fractional
// Indexing", 2020), from the package of that name. Positions from other machines are checked here first, since the
// package throws on bad ones or returns junk.
import { generateNKeysBetween } from 'fractional-indexing';
import { POSITION_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { check, checked, type Codec } from '../../../lib/records/codecs.ts';

export type Position = string & { readonly __brand: 'Position' };

/** A position begins with an integer, and the first character gives its length: `a` two, `b` three, … and `Z` two, `Y`
 *  three, …. */
const FORM = /^[A-Za-z][0-9A-Za-z]*$/;
/** The smallest integer. No item could be put before this position, so it is refused. */
const SMALLEST = `A${'0'.repeat(26)}`;

const integerLength = (head: string): number => (head >= 'a' ? head.charCodeAt(0) - 'a'.charCodeAt(0) : 'Z'.charCodeAt(0) - head.charCodeAt(0)) + 2;

export function isPosition(text: unknown): text is Position {
  if (typeof text !== 'string' || text.length > POSITION_CHARACTERS_MAX || !FORM.test(text) || text === SMALLEST) return false;
  const integer = integerLength(text[0] as string);
  return text.length === integer || (text.length > integer && !text.endsWith('0'));
}

export const positionField: Codec<Position> = checked((wire) => (isPosition(wire) ? wire : check.fail('a position')));

/** Makes `count` sorted positions between two neighbours. Null stands for an end of the list.
 *  @returns undefined when there is no room: the neighbours are equal, or the positions would become too long */
export function positionsBetween(before: Position | null, after: Position | null, count: number): readonly Position[] | undefined {
  if (before !== null && after !== null && before >= after) return undefined;
  let found: readonly string[];
  try {
    found = generateNKeysBetween(before, after, count);
  } catch {
    return undefined; // beyond the smallest or the greatest integer
  }
  return found.every(isPosition) ? found : undefined;
}
