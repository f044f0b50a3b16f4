// Checks JSON text before it reaches a parser. A parser needs some 70 bytes for each `[` or `{}`, so a limit on the
// length of the text doesn't protect the heap.
import { PeerError } from '../errors.ts';
import {
  PARSED_BLANK_CHARACTERS_MAX,
  PARSED_DEPTH_MAX,
  PARSED_VALUE_CHARACTERS_MAX,
  PARSED_VALUES_MAX,
} from '../limits.ts';

const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const OPEN_ARRAY = 0x5b;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

export const entryTooLarge = (): PeerError => new PeerError('TOO_LARGE', 'one of its entries is too large');
export const nestedTooDeeply = (): PeerError => new PeerError('TOO_LARGE', 'it is nested too deeply');

/** Limits of one entry, which is whatever a reader holds in memory at once. */
export interface EntryLimits {
  readonly charactersMax: number;
  /** Default: PARSED_VALUES_MAX. */
  readonly valuesMax?: number;
}

/** Follows a text piece by piece. Whether it is valid JSON is left to the parser. */
export class JsonLimits {
  readonly #charactersMax: number;
  readonly #valuesMax: number;
  #characters = 0;
  #values = 0;
  #depth = 0;
  #valueCharacters = 0;
  #isInString = false;
  #isEscaped = false;

  constructor({ charactersMax, valuesMax = PARSED_VALUES_MAX }: EntryLimits) {
    this.#charactersMax = charactersMax;
    this.#valuesMax = valuesMax;
  }

  /** Call this when the reader has let go of the text so far. */
  nextEntry(): void {
    this.#characters = 0;
    this.#values = 0;
  }

  /** @throws PeerError TOO_LARGE */
  check(piece: string): void {
    this.#characters += piece.length;
    if (this.#characters > this.#charactersMax) throw entryTooLarge();
    for (let at = 0; at < piece.length; at++) {
      const code = piece.charCodeAt(at);
      if (++this.#valueCharacters > PARSED_VALUE_CHARACTERS_MAX) throw entryTooLarge();
      if (this.#isEscaped) this.#isEscaped = false;
      else if (code === QUOTE) this.#isInString = !this.#isInString;
      else if (this.#isInString) this.#isEscaped = code === BACKSLASH;
      else this.#checkOutsideString(code);
    }
  }

  #checkOutsideString(code: number): void {
    const opens = code === OPEN_ARRAY || code === OPEN_OBJECT;
    if (opens && ++this.#depth > PARSED_DEPTH_MAX) throw nestedTooDeeply();
    if (code === CLOSE_ARRAY || code === CLOSE_OBJECT) this.#depth = Math.max(0, this.#depth - 1);
    if (opens || code === COMMA || code === COLON) this.#valueCharacters = 0;
    if ((opens || code === COMMA) && ++this.#values > this.#valuesMax) throw entryTooLarge();
  }
}

export interface JsonLine {
  /** Counted from 1, including empty lines. */
  readonly number: number;
  readonly text: string;
}

/** Splits JSON Lines into those that are not empty. A line beyond the limits is refused before the rest of it is read.
 *  @throws PeerError TOO_LARGE */
export async function* jsonLines(pieces: AsyncIterable<string>, charactersMax: number): AsyncGenerator<JsonLine> {
  let limits = new JsonLimits({ charactersMax });
  let line = '';
  let number = 1;
  let read = 0;
  let inEntries = 0;
  for await (const piece of pieces) {
    for (const [i, part] of piece.split('\n').entries()) {
      if (i > 0 && line !== '') {
        // Trimming also removes the byte order mark and carriage returns that editors add.
        const text = line.trim();
        inEntries += text.length;
        if (text !== '') yield { number, text };
        [line, limits] = ['', new JsonLimits({ charactersMax })];
      }
      if (i > 0) number += 1;
      limits.check(part);
      line += part;
    }
    read += piece.length;
    const blank = read - inEntries - line.length;
    if (blank > inEntries + PARSED_BLANK_CHARACTERS_MAX) throw new PeerError('TOO_LARGE', 'it is mostly blank lines');
  }
  if (line.trim() !== '') yield { number, text: line.trim() };
}
