// Splits the text of a response into parts, so that its long lists are written only while it is being sent (body.ts).
import { LazyList } from '../../../lib/collections/lazy-list.ts';

/** A longer array is written in slices of this length. */
const ARRAY_SLICE_LENGTH = 128;

/** A text, or the texts of a list's items with a separator between them. */
export type Part = string | Buffer | { readonly texts: LazyList<string>; readonly separator: string };

/** The value of a field, already written in the response's format. In XML it includes the field's own elements. */
export class Written {
  readonly parts: readonly Part[];

  constructor(parts: readonly Part[]) {
    this.parts = parts;
  }

  /** @param texts one for each item */
  static list(texts: LazyList<string>, { isXml }: { readonly isXml: boolean }): Written {
    return new Written(isXml ? [{ texts, separator: '' }] : ['[', { texts, separator: ',' }, ']']);
  }
}

/** @returns undefined unless the value is a lazy list or a long array */
export function asLongList(value: unknown): LazyList<unknown> | undefined {
  if (value instanceof LazyList) return value;
  return Array.isArray(value) && hasParts(value) ? LazyList.from(value, ARRAY_SLICE_LENGTH) : undefined;
}

/** Whether a value is a long list or `Written`, or has such a field at any depth. The items of lists must have none. */
export function hasParts(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (value instanceof LazyList || value instanceof Written) return true;
  if (Array.isArray(value)) return value.length > ARRAY_SLICE_LENGTH;
  return Object.getPrototypeOf(value) === Object.prototype && Object.values(value).some(hasParts);
}

/** The same text as `JSON.stringify` gives if all lists are arrays. */
export function jsonParts(value: unknown): readonly Part[] {
  if (!hasParts(value)) return [JSON.stringify(value)];
  if (value instanceof Written) return value.parts;

  const texts = asLongList(value)?.mapSlices((some) => [JSON.stringify(some).slice(1, -1)]);
  if (texts) return Written.list(texts, { isXml: false }).parts;

  const fields = Object.entries(value as object).filter(([, field]) => field !== undefined);
  const members = fields.map(([name, field], i) => [
    `${i === 0 ? '{' : ','}${JSON.stringify(name)}:`,
    jsonParts(field),
  ]);
  return ([] as Part[]).concat(...members.flat(), '}');
}
