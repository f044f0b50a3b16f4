// Parameters of a call, read with their types. Unknown ones are ignored, since every app sends some of its own.
import { QUERY_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { Refusal } from './response.ts';

/** The spellings of a boolean. They are looked up in lower case, because Python apps write True. */
const FLAGS: ReadonlyMap<string, boolean> = new Map([
  ['true', true],
  ['1', true],
  ['false', false],
  ['0', false],
]);

export interface Bounds {
  readonly min?: number;
  readonly max?: number;
}

export class Parameters {
  readonly #given: URLSearchParams;

  constructor(given: URLSearchParams) {
    this.#given = given;
  }

  has(name: string): boolean {
    return this.#given.has(name);
  }

  /** Throws if the parameter is missing. */
  text(name: string): string {
    return this.maybeText(name) ?? missing(name);
  }

  maybeText(name: string): string | undefined {
    const value = this.#given.get(name);
    if (value === null) return undefined;
    if (value.length > QUERY_CHARACTERS_MAX) throw new Refusal('other', `${name} is too long`);
    return value;
  }

  /** Every value of a parameter that may come several times. */
  texts(name: string): readonly string[] {
    return this.#given.getAll(name);
  }

  /** Throws if the parameter is missing. */
  whole(name: string, bounds?: Bounds): number {
    return this.maybeWhole(name, bounds) ?? missing(name);
  }

  /** Reads a whole number. A value below `min` is refused, but one above `max` is reduced to `max`. */
  maybeWhole(name: string, { min = 0, max = Number.MAX_SAFE_INTEGER }: Bounds = {}): number | undefined {
    const text = this.maybeText(name);
    if (text === undefined || text === '') return undefined;
    const value = wholeNumber(name, text);
    if (value < min) throw new Refusal('other', `${name} must be at least ${min}`);
    return Math.min(value, max);
  }

  wholes(name: string): readonly number[] {
    return this.texts(name).map((text) => wholeNumber(name, text));
  }

  flag(name: string, otherwise: boolean): boolean {
    const text = this.maybeText(name);
    if (text === undefined || text === '') return otherwise;
    const value = FLAGS.get(text.toLowerCase());
    if (value === undefined) throw new Refusal('other', `${name} must be true or false`);
    return value;
  }
}

function missing(name: string): never {
  throw new Refusal('parameterMissing', `the parameter ${name} is missing`);
}

function wholeNumber(name: string, text: string): number {
  if (!/^-?\d{1,15}$/.test(text)) throw new Refusal('other', `${name} must be a whole number`);
  return Number(text);
}
