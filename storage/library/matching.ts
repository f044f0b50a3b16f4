// Albums, artists and genres by words. Each word has to begin one of theirs, as a search for songs takes them: "rem"
// finds R.E.M., "acdc" AC/DC, and "simon and garfunkel" Simon & Garfunkel.
import { plainName } from './names.ts';
import { isAnd, wordsOf } from './search/words.ts';

interface Findable {
  /** Words by which it is found, with a space before each. */
  readonly words: string;
  readonly name: string;
}

/** Words of texts, and those that are also written in one. */
export const findableWords = (...texts: readonly string[]): string =>
  texts
    .flatMap((text) => [...wordsOf(text).words, ...wordsOf(text).joined.map(({ word }) => word)])
    .map((word) => ` ${word}`)
    .join('');

/** The things of a list, in their order, under the first two letters of each of their words. */
interface Index {
  readonly version: number;
  readonly byPrefix: ReadonlyMap<number, readonly Findable[]>;
}

/** Indexes of lists that are searched again and again. */
const indexes = new WeakMap<readonly Findable[], Index>();

/** A hash of the two letters after a space, small enough to be an unboxed integer. */
const prefixAt = (words: string, space: number): number =>
  (words.charCodeAt(space + 1) << 14) ^ words.charCodeAt(space + 2);

function indexOf(things: readonly Findable[], version: number): Index {
  const known = indexes.get(things);
  if (known?.version === version) return known;
  const byPrefix = new Map<number, Findable[]>();
  for (const thing of things) {
    const { words } = thing;
    for (let space = words.indexOf(' '); space >= 0; space = words.indexOf(' ', space + 1)) {
      const prefix = prefixAt(words, space);
      const having = byPrefix.get(prefix);
      if (having === undefined) byPrefix.set(prefix, [thing]);
      else if (having.at(-1) !== thing) having.push(thing);
    }
  }
  const index = { version, byPrefix };
  indexes.set(things, index);
  return index;
}

/** The shortest list that includes all things with these words. */
function candidates<T extends Findable>(things: readonly T[], words: readonly string[], version: number): readonly T[] {
  let shortest = things;
  for (const word of words) {
    if (word.length < ' ab'.length) continue;
    const having = (indexOf(things, version).byPrefix.get(prefixAt(word, 0)) ?? []) as readonly T[];
    if (having.length < shortest.length) shortest = having;
  }
  return shortest;
}

/** In their order, but for those of that very name, and those whose names begin with the words: they come first.
 *  @param version grows when one of the things changes */
export function matching<T extends Findable>(things: readonly T[], query: string, version: number): readonly T[] {
  const typed = wordsOf(query).words;
  if (typed.length === 0) return things;
  const said = typed.filter((word) => !isAnd(word));
  const words = (said.length > 0 ? said : typed).map((word) => ` ${word}`);
  const plain = plainName(query);
  const ranks: [T[], T[], T[]] = [[], [], []];
  for (const thing of candidates(things, words, version)) {
    if (!words.every((word) => thing.words.includes(word))) continue;
    // Of the thousands that one letter finds, few begin with it, and plain names take a third of the search.
    const mayBegin = thing.words.startsWith(` ${plain[0]}`) || thing.words.startsWith(' the ');
    const name = mayBegin ? plainName(thing.name) : '';
    ranks[name === plain ? 0 : name.startsWith(plain) ? 1 : 2].push(thing);
  }
  return ranks[0].concat(ranks[1], ranks[2]);
}
