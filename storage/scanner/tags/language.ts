// A character bigram model of a language, trained on a sample. It scores a text by its cost in bits. Text in the
// language is cheap. The same bytes decoded with the wrong code page give rare characters and pairs, and are expensive.

/** The cost of an ASCII character after another. It is equal in all languages, since ASCII reveals no code page. */
const ASCII_BITS = 4.5;
/** The highest cost of a symbol that all languages share, such as a quotation mark. */
const MARK_BITS = 8;
/** The penalty for a symbol in the middle of a word, or among other symbols. */
const MARK_INSIDE_BITS = 6;
/** The penalty for a capital after a lowercase letter, or a lowercase letter after several capitals. */
const MIXED_CASE_BITS = 7;
/** The penalty for consecutive capitals. Titles in capitals exist, but are less common. */
const CAPITALS_BITS = 1;
/** The penalty for a Latin letter next to one of another script. This is common in Chinese, Japanese and Korean. */
const MIXED_SCRIPT_BITS = { alphabet: 12, characters: 5 };
/** The total probability of the characters that a language hardly uses, and their number. */
const UNUSUAL = { share: 0.05, count: 10_000 };
/** Smoothing: pair counts dominate from about this many samples, and single-character counts below that. */
const PAIRS_ENOUGH = 5;

const MARKS = new Set('“”„‘’«»–—…•·№™©®°€£¥§¡¿ªº±²³½×÷µ´¨†、。・「」『』（）《》【】！？：；～');
const NEVER_INSIDE = new Set('«»„¡¿№€£¥§±×÷µ½²³ªº°™®©´¨†');

const isAscii = (character: string): boolean => character < '\u0080';
const isLatin = (character: string): boolean => /[a-z]/i.test(character);
/** Leaves out i, because Ukrainian tags often have the Latin letter in place of their own, which looks the same. */
const isOnlyLatin = (character: string): boolean => /[a-hj-z]/i.test(character);
const isLetter = (character: string): boolean => /\p{L}/u.test(character);
const isDense = (character: string): boolean => isLetter(character) || NEVER_INSIDE.has(character);
const isCapital = (character: string): boolean => character !== character.toLowerCase();
const isSmall = (character: string): boolean => character !== character.toUpperCase();

/** Normalises a character for the model: lowercase, with ASCII punctuation, digits and spaces as word boundaries. */
const asNeighbour = (character: string): string =>
  isAscii(character) && !isLatin(character) ? ' ' : character.toLowerCase();

const countIn = (counts: ReadonlyMap<string, number>, key: string): number => counts.get(key) ?? 0;

export class Language {
  readonly #characters = new Map<string, number>();
  readonly #pairs = new Map<string, number>();
  readonly #usual: ReadonlySet<string>;
  readonly #mixedScriptBits: number;
  #length = 0;

  /** @param usual common characters that the sample may lack. Only scripts with thousands of characters need this. */
  constructor(sample: string, usual = '') {
    let before = ' ';
    for (const character of sample.replace(/\s+/g, ' ')) {
      const now = asNeighbour(character);
      this.#characters.set(now, countIn(this.#characters, now) + 1);
      this.#pairs.set(before + now, countIn(this.#pairs, before + now) + 1);
      this.#length++;
      before = now;
    }
    this.#usual = new Set([...this.#characters.keys(), ...usual]);
    this.#mixedScriptBits = this.#characters.has('a') ? 0 : MIXED_SCRIPT_BITS[usual === '' ? 'alphabet' : 'characters'];
  }

  /** The surprisal of `now` after `before`. Each estimate reserves some probability for what the sample lacks. */
  #surprise(before: string, now: string): number {
    const kinds = this.#characters.size;
    const anywhere = this.#usual.has(now) ? (1 - UNUSUAL.share) / this.#usual.size : UNUSUAL.share / UNUSUAL.count;
    const alone = (countIn(this.#characters, now) + kinds * anywhere) / (this.#length + kinds);
    return -Math.log2(
      (countIn(this.#pairs, before + now) + PAIRS_ENOUGH * alone) / (countIn(this.#characters, before) + PAIRS_ENOUGH),
    );
  }

  /** The cost in bits; lower is a better fit. Comparable across languages and code pages for the same bytes. */
  costOf(text: string): number {
    let bits = 0;
    let capitals = 0;
    let earlier = ' ';
    let before = ' ';
    for (const now of `${text} `) {
      if (isAscii(now) && isAscii(before)) bits += ASCII_BITS;
      else {
        const surprise = this.#surprise(asNeighbour(before), asNeighbour(now));
        bits += MARKS.has(now) ? Math.min(surprise, MARK_BITS) : surprise;
        if (isCapital(now) && isSmall(before)) bits += MIXED_CASE_BITS;
        else if (isCapital(now) && capitals > 0) bits += CAPITALS_BITS;
        else if (isSmall(now) && capitals > 1) bits += MIXED_CASE_BITS;
        if (NEVER_INSIDE.has(before) && isDense(earlier) && isDense(now)) bits += MARK_INSIDE_BITS;
        if (isOnlyLatin(now) ? isLetter(before) : isOnlyLatin(before) && isLetter(now)) bits += this.#mixedScriptBits;
      }
      capitals = isCapital(now) ? capitals + 1 : 0;
      [earlier, before] = [before, now];
    }
    return bits;
  }
}
