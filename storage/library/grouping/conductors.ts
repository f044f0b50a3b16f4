// Classical recordings often name the composer as their artist, so only the conductor tells two performances apart. The
// narrator does the same for two readings of a book.
import { fold } from '../../../lib/music/fold.ts';
import { NOT_IN_NAMES } from '../../../lib/music/names.ts';
import type { Row } from '../table/row.ts';

const isInitial = (word: string): boolean => /^[a-z]?$/.test(word);

const wordsOf = (name: string): string[] =>
  fold(name)
    .split(NOT_IN_NAMES)
    .filter((word) => !isInitial(word));

/** "Karajan" and "Karajan, H. von" are Herbert von Karajan, but Carlos Kleiber isn't Erich Kleiber. */
function areOnePerson(a: string, b: string): boolean {
  const first = wordsOf(a);
  const second = wordsOf(b);
  return first.every((word) => second.includes(word)) || second.every((word) => first.includes(word));
}

/** A missing tag is no evidence. */
export function haveOtherConductors({ albumTags: a }: Row, { albumTags: b }: Row): boolean {
  const names = a.narrators ?? a.conductors;
  const others = b.narrators ?? b.conductors;
  if (!names || !others) return false;
  return !names.some((name) => others.some((other) => name === other || areOnePerson(name, other)));
}
