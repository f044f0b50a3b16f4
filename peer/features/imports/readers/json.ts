// Streams selected values out of JSON or JSON Lines.
import { JSONParser } from '@streamparser/json';
import { JsonLimits } from '../../../../lib/text/json-limits.ts';
import { IMPORT_ITEM_CHARACTERS_MAX } from '../../../../lib/limits.ts';
import { type Fields, fieldsOf } from './fields.ts';
import { type Source, textIn } from './source.ts';

/** Whether the beginning of a file looks like JSON, and has all of these keys at any depth. */
export const isJsonWith = (head: string, ...keys: readonly string[]): boolean =>
  /^\s*[[{]/.test(head) && keys.every((key) => new RegExp(`(?<!\\\\)"${key}"\\s*:`).test(head));

export interface JsonItem {
  /** The top-level key that the item is under. */
  readonly section: unknown;
  readonly item: Fields;
}

/** @param paths selectors such as `$.tracks.*` */
export async function* jsonItems(source: Source, paths: string[]): AsyncGenerator<JsonItem> {
  const parser = new JSONParser({ paths, keepStack: false, separator: '' });
  const items: JsonItem[] = [];
  parser.onValue = ({ value, stack }) => void items.push({ section: stack[1]?.key, item: fieldsOf(value) });
  const limits = new JsonLimits({ charactersMax: IMPORT_ITEM_CHARACTERS_MAX });
  for await (const text of textIn(source)) {
    limits.check(text);
    try {
      parser.write(text);
    } catch {
      // The parser's message quotes the file, which may be private.
      throw new Error('it is not valid JSON');
    }
    if (items.length > 0) limits.nextEntry();
    yield* items.splice(0);
  }
  try {
    parser.end();
  } catch {
    throw new Error('it ends too early');
  }
}
