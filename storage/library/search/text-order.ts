// Sorts a large number of texts without blocking the event loop for long. Texts are compared word by word. Most differ
// in their first word, so a numeric sort does most of the work, and only texts with the same start are compared.
import { setImmediate } from 'node:timers/promises';
import { grown } from './arena.ts';
import { NAMELESS } from '../../../lib/music/letters.ts';
import type { Texts } from './texts.ts';
import type { Vocabulary } from './vocabulary.ts';

/** The radix sort takes three passes over 32 bits. */
const DIGIT_BITS = 11;
const DIGIT_MAX = 2 ** DIGIT_BITS - 1;
/** The number of texts to compare before yielding to the event loop: about 5 ms of work. */
const TEXTS_PER_TURN = 8_192;
const WORDS_OF_MOST_TEXTS = 6;

/** An array of `numberOf(i)` for each index. Several times faster than `Uint32Array.from`. */
export function numbersOf(length: number, numberOf: (index: number) => number): Uint32Array {
  const numbers = new Uint32Array(length);
  for (let i = 0; i < length; i++) numbers[i] = numberOf(i);
  return numbers;
}

/**
 * Sorts the indexes from 0 to `length - 1` by their values. The sort is stable.
 * @param valueOf returns an integer below 2^32
 */
export function indexesBy(length: number, valueOf: (index: number) => number): Uint32Array {
  const values = numbersOf(length, valueOf);
  let order = new Uint32Array(length);
  let spare = new Uint32Array(length);
  for (let i = 0; i < length; i++) order[i] = i;
  for (let shift = 0; shift < 32; shift += DIGIT_BITS) {
    sortByDigit(values, shift, { from: order, to: spare });
    [order, spare] = [spare, order];
  }
  return order;
}

function sortByDigit(values: Uint32Array, shift: number, { from, to }: Record<'from' | 'to', Uint32Array>): void {
  const starts = new Uint32Array(DIGIT_MAX + 2);
  for (let i = 0; i < values.length; i++) (starts[(((values[i] as number) >>> shift) & DIGIT_MAX) + 1] as number)++;
  for (let digit = 1; digit <= DIGIT_MAX; digit++) (starts[digit] as number) += starts[digit - 1] as number;
  for (let i = 0; i < from.length; i++) {
    const index = from[i] as number;
    to[(starts[((values[index] as number) >>> shift) & DIGIT_MAX] as number)++] = index;
  }
}

export interface TextSource {
  readonly texts: Texts;
  readonly vocabulary: Vocabulary;
}

/** The index in LETTERS under which a text is listed. */
export function letterOfText(id: number, { texts, vocabulary }: TextSource): number {
  const first = texts.sortWords(id)[0];
  return first === undefined ? NAMELESS : vocabulary.letterOf(first);
}

/** Compares two texts in the order of `sortTexts`. */
export function compareTexts(a: number, b: number, { texts, vocabulary }: TextSource): number {
  if (a === b) return 0;
  // `sortWords` reuses one buffer, so the first result is copied before the second call overwrites it.
  const one = texts.sortWords(a).slice();
  const other = texts.sortWords(b);
  if (one.length === 0 || other.length === 0) return other.length - one.length;
  for (let i = 0; i < one.length && i < other.length; i++) {
    const x = one[i] as number;
    const y = other[i] as number;
    if (x !== y) return vocabulary.letterOf(x) - vocabulary.letterOf(y) || vocabulary.compare(x, y);
  }
  return one.length - other.length;
}

export interface SortedTexts {
  readonly ids: Uint32Array;
  /** Index in LETTERS of each text, in the same order. */
  readonly letters: Uint32Array;
}

/**
 * Sorts texts in the order that users expect in a list. The sort is stable. Texts that change during the sort may end
 * up in their old position.
 */
export async function sortTexts(ids: Uint32Array, { texts, vocabulary }: TextSource): Promise<SortedTexts> {
  const unpacked = await unpackWords(ids, texts);

  await setImmediate();
  const { places, letters: letterOfWord } = vocabulary.places();
  const letters = firstLetters(unpacked, letterOfWord);
  replaceWordsWithRanks(unpacked, places);

  await setImmediate();
  const order = await orderByRanks(unpacked);

  return {
    ids: numbersOf(ids.length, (i) => ids[order[i] as number] as number),
    letters: numbersOf(ids.length, (i) => letters[order[i] as number] as number),
  };
}

/** The words of all texts in one array, because comparing them packed takes several times as long. */
interface UnpackedTexts {
  /** The number of texts. */
  readonly length: number;
  readonly words: Uint32Array;
  /** Text `i` has the words from `starts[i]` up to `starts[i + 1]`. */
  readonly starts: Uint32Array;
}

async function unpackWords(ids: Uint32Array, texts: Texts): Promise<UnpackedTexts> {
  const { length } = ids;
  let words = new Uint32Array(length * WORDS_OF_MOST_TEXTS) as Uint32Array;
  const starts = new Uint32Array(length + 1);
  for (let i = 0; i < length; i++) {
    if (i % TEXTS_PER_TURN === TEXTS_PER_TURN - 1) await setImmediate();
    const some = texts.sortWords(ids[i] as number);
    const start = starts[i] as number;
    words = grown(words, start + some.length);
    words.set(some, start);
    starts[i + 1] = start + some.length;
  }
  return { length, words, starts };
}

/** The index in LETTERS of each text. */
function firstLetters({ length, words, starts }: UnpackedTexts, letterOfWord: Uint8Array): Uint32Array {
  return numbersOf(length, (i) => {
    const start = starts[i] as number;
    const isEmpty = start === starts[i + 1];
    return isEmpty ? NAMELESS : (letterOfWord[words[start] as number] as number);
  });
}

/** Ranks start at 1, so that 0 can stand for the end of a text. */
function replaceWordsWithRanks({ length, words, starts }: UnpackedTexts, places: Uint32Array): void {
  const end = starts[length] as number;
  for (let i = 0; i < end; i++) words[i] = (places[words[i] as number] as number) + 1;
}

/** The indexes of the texts in sorted order. Their words must have been replaced with ranks. */
async function orderByRanks({ length, words, starts }: UnpackedTexts): Promise<Uint32Array> {
  const lengthOf = (i: number): number => (starts[i + 1] as number) - (starts[i] as number);
  /** The rank of a text's word in the vocabulary, or 0 past the end of the text. */
  const wordAt = (i: number, word: number): number =>
    word < lengthOf(i) ? (words[(starts[i] as number) + word] as number) : 0;

  const compare = (a: number, b: number): number => {
    const startA = starts[a] as number;
    const startB = starts[b] as number;
    const lengthA = lengthOf(a);
    const lengthB = lengthOf(b);
    for (let i = 0; i < lengthA && i < lengthB; i++) {
      const difference = (words[startA + i] as number) - (words[startB + i] as number);
      if (difference !== 0) return difference;
    }
    return lengthA - lengthB || a - b;
  };

  // Texts without words go last.
  const order = indexesBy(length, (i) => wordAt(i, 0) || 2 ** 32 - 1);

  let compared = 0;
  /** Sorts each run of texts whose words before `word` are equal. */
  const refine = async (from: number, until: number, word: number): Promise<void> => {
    for (let start = from, next = from; start < until; start = next) {
      const first = wordAt(order[start] as number, word - 1);
      for (next = start + 1; next < until && wordAt(order[next] as number, word - 1) === first;) next++;
      if (next - start === 1 || first === 0) continue;

      const same = order.subarray(start, next);
      if (same.length <= TEXTS_PER_TURN) same.sort(compare);
      else {
        // This run is too long to compare in one turn, so it is divided by its next word.
        const before = same.slice();
        const sorted = indexesBy(before.length, (i) => wordAt(before[i] as number, word));
        for (let i = 0; i < sorted.length; i++) same[i] = before[sorted[i] as number] as number;
        await setImmediate();
        await refine(start, next, word + 1);
      }

      compared += same.length;
      if (compared < TEXTS_PER_TURN) continue;
      compared = 0;
      await setImmediate();
    }
  };

  await refine(0, length, 1);
  return order;
}
