// Finds the other spacings of a query that the library really has, such as "sun shine" for "sunshine" or the reverse.
// Nothing is stored for this: a joined word is looked up in the vocabulary, and a divided one in the texts that have
// its rarer half. Most queries cost a few lookups.
import { RESPACED_TEXTS_MAX, RESPACINGS_MAX } from '../../../lib/limits.ts';
import { type Spacing, spacingsOf } from '../../../lib/music/spacings.ts';
import type { Term } from './query.ts';
import { type Texts, WordNumbers } from './texts.ts';
import type { Vocabulary } from './vocabulary.ts';

/** A query with other spaces. */
export interface Respaced {
  readonly terms: readonly Term[];
  /** How it differs from what was typed. */
  readonly spacings: readonly KnownSpacing[];
}

export interface KnownSpacing extends Spacing {
  /** The two parts, if a word was divided. */
  readonly halves?: Halves;
}

/** A word that exists as typed isn't divided if that means reading more texts than this. An ordinary search for
 *  "into" shouldn't read thousands of titles for "in to". */
const TEXTS_FOR_KNOWN_WORD = 1_000;

const text = new WordNumbers();

/** The halves of a divided word. They only count side by side, or "heart" would find "Art Is What He Loves". */
export class Halves {
  readonly #head: number;
  readonly #tails: ReadonlySet<number>;

  constructor(head: number, tails: readonly number[]) {
    this.#head = head;
    this.#tails = new Set(tails);
  }

  /** Halves with only punctuation between them don't count, because "dont" finds "Don't" as it is typed. */
  areIn(texts: Texts, id: number): boolean {
    const { words, count, joined, joinedCount } = texts.read(id, text);
    for (let i = 0; i < count - 1; i++) {
      if (words[i] !== this.#head || !this.#tails.has(words[i + 1] as number)) continue;

      let isJoined = false;
      for (let j = 0; j < joinedCount * 3; j += 3) isJoined ||= joined[j] === i && (joined[j + 1] as number) > 1;
      if (!isJoined) return true;
    }
    return false;
  }
}

/** Looks up the spacings of one query. */
class SpacingLookup {
  readonly #vocabulary: Vocabulary;
  readonly #sources: readonly Texts[];
  #textsLeft = RESPACED_TEXTS_MAX;

  constructor(vocabulary: Vocabulary, sources: readonly Texts[]) {
    this.#vocabulary = vocabulary;
    this.#sources = sources;
  }

  find(spacing: Spacing): KnownSpacing | undefined {
    const [first, second] = spacing.words;
    if (second === undefined) return this.#textCount(this.#numbersOf(first, spacing)) > 0 ? spacing : undefined;

    const head = this.#vocabulary.find(first);
    const withHead = head < 0 ? 0 : this.#textCount([head]);
    if (withHead === 0) return undefined;

    const tails = this.#numbersOf(second, spacing);
    const withTail = this.#textCount(tails);
    const toRead = Math.min(withHead, withTail);
    if (toRead === 0 || toRead > this.#textsLeft) return undefined;
    if (toRead > TEXTS_FOR_KNOWN_WORD && this.#vocabulary.find(first + second) >= 0) return undefined;
    this.#textsLeft -= toRead;

    const halves = new Halves(head, tails);
    return this.#anyTextHas(halves, withHead <= withTail ? [head] : tails) ? { ...spacing, halves } : undefined;
  }

  #numbersOf(word: string, { isUnfinished }: Spacing): number[] {
    if (!isUnfinished) return [this.#vocabulary.find(word)].filter((number) => number >= 0);

    const numbers: number[] = [];
    this.#vocabulary.withPrefix(word, (number) => numbers.push(number));
    return numbers;
  }

  #textCount(words: readonly number[]): number {
    let count = 0;
    for (const { withWord } of this.#sources) for (const word of words) count += withWord.length(word);
    return count;
  }

  #anyTextHas(halves: Halves, rarer: readonly number[]): boolean {
    for (const texts of this.#sources) {
      for (const word of rarer) {
        for (let i = texts.withWord.length(word) - 1; i >= 0; i--)
          if (halves.areIn(texts, texts.withWord.get(word, i))) return true;
      }
    }
    return false;
  }
}

/** @param spacings in the order of the query. Of those that overlap, the first one is used. */
function rewrite(typed: readonly Term[], spacings: readonly KnownSpacing[]): Respaced {
  const terms: Term[] = [];
  const used: KnownSpacing[] = [];
  let next = 0;
  for (const spacing of spacings) {
    if (spacing.first < next) continue;
    terms.push(...typed.slice(next, spacing.first), ...spacing.words.map((word): Term => [word]));
    used.push(spacing);
    next = spacing.last + 1;
  }
  return { terms: [...terms, ...typed.slice(next)], spacings: used };
}

/** The query with each spacing that one of `sources` has, and then with all of them at once.
 *  @param typed a term for each word, in their order */
export function respace(typed: readonly Term[], vocabulary: Vocabulary, sources: readonly Texts[]): Respaced[] {
  const lookup = new SpacingLookup(vocabulary, sources);
  const known: KnownSpacing[] = [];
  for (const spacing of spacingsOf(typed.map(([word]) => word))) {
    const found = lookup.find(spacing);
    if (found && known.push(found) === RESPACINGS_MAX) break;
  }

  const singly = known.map((spacing) => rewrite(typed, [spacing]));
  const together = rewrite(typed, known);
  return together.spacings.length > 1 ? [...singly, together] : singly;
}
