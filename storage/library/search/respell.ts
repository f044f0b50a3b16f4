// Corrects the typos in a query against one name, with the same tolerance as the search for songs.
import { TypoPattern, typosAllowed } from './typos.ts';
import { isAnd, wordsOf } from './words.ts';

/** @returns a function that spells the query as a name does, or returns undefined if one of its words isn't there */
export function respeller(query: string): (name: string) => string | undefined {
  const typed = wordsOf(query)
    .words.filter((word) => !isAnd(word))
    .map((word) => {
      const allowed = typosAllowed(word);
      const pattern = allowed > 0 ? new TypoPattern(word) : undefined;
      const isNear = (bytes: Buffer): boolean => (pattern?.distance(bytes, 0, bytes.length) ?? Infinity) <= allowed;
      return { word, isNear };
    });
  return (name) => {
    const { words } = wordsOf(name);
    const found = typed.map(({ word, isNear }) =>
      words.some((each) => each.startsWith(word)) ? word : words.find((each) => isNear(Buffer.from(each))),
    );
    return found.length === 0 || found.includes(undefined) ? undefined : found.join(' ');
  };
}
