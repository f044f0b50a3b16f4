// How much a text looks like a language: the cost of its characters in bits, learnt from a sample. A text of the language costs
// few bits. The same bytes read in a wrong code page are rare characters in odd company, and cost many.

/** An ASCII character next to another one. All languages pay the same: such text says nothing about the code page. */
const ASCII_BITS = 4.5;
/** A mark that all languages share, such as a quotation mark. */
const MARK_BITS = 8;
/** A mark in the middle of a word, or among other marks. */
const MARK_INSIDE_BITS = 6;
/** A capital after small letters of the same word, or a small letter after several capitals. */
const MIXED_CASE_BITS = 7;
/** A capital after another one: titles in capitals exist, but are fewer. */
const CAPITALS_BITS = 1;
/** A Latin letter that touches a letter of another script. Titles in Chinese, Japanese and Korean do that often. */
const MIXED_SCRIPT_BITS = { alphabet: 12, characters: 5 };
/** Share of the characters that a language hardly uses, and how many they are. */
const UNUSUAL = { share: 0.05, count: 10_000 };
/** A pair of characters counts in full from about this many on; below, the single characters decide. */
const PAIRS_ENOUGH = 5;

const MARKS = new Set('“”„‘’«»–—…•·№™©®°€£¥§¡¿ªº±²³½×÷µ´¨†、。・「」『』（）《》【】！？：；～');
const NEVER_INSIDE = new Set('«»„¡¿№€£¥§±×÷µ½²³ªº°™®©´¨†');

const isAscii = (character: string): boolean => character < '\u0080';
const isLatin = (character: string): boolean => /[a-z]/i.test(character);
/** Ukrainian tags often have a Latin i, which looks the same. */
const isOnlyLatin = (character: string): boolean => /[a-hj-z]/i.test(character);
const isLetter = (character: string): boolean => /\p{L}/u.test(character);
const isDense = (character: string): boolean => isLetter(character) || NEVER_INSIDE.has(character);
const isCapital = (character: string): boolean => character !== character.toLowerCase();
const isSmall = (character: string): boolean => character !== character.toUpperCase();

/** A character as its neighbour sees it: ASCII marks, digits and spaces only end a word. */
const asNeighbour = (character: string): string =>
  isAscii(character) && !isLatin(character) ? ' ' : character.toLowerCase();

const countIn = (counts: ReadonlyMap<string, number>, key: string): number => counts.get(key) ?? 0;

export class Language {
  readonly #characters = new Map<string, number>();
  readonly #pairs = new Map<string, number>();
  readonly #usual: ReadonlySet<string>;
  readonly #mixedScriptBits: number;
  #length = 0;

  /** `usual` are characters to expect although the sample lacks them. Only languages with thousands of characters need it. */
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

  /** How surprising `now` is after `before`. Each estimate leaves a share for what the sample has not seen. */
  #surprise(before: string, now: string): number {
    const kinds = this.#characters.size;
    const anywhere = this.#usual.has(now) ? (1 - UNUSUAL.share) / this.#usual.size : UNUSUAL.share / UNUSUAL.count;
    const alone = (countIn(this.#characters, now) + kinds * anywhere) / (this.#length + kinds);
    return -Math.log2(
      (countIn(this.#pairs, before + now) + PAIRS_ENOUGH * alone) / (countIn(this.#characters, before) + PAIRS_ENOUGH),
    );
  }

  /** In bits; less is more like this language. Comparable between languages and code pages for the same bytes. */
  costOf(text: string): number {
    let bits = 0;
    let capitals = 0;
    let [earlier, before] = [' ', ' '];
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
