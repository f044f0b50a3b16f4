// Streams the entries of an XML property list's top-level collections, such as each track under "Tracks".
import sax from 'sax';
import { entryTooLarge, nestedTooDeeply } from '../../../../lib/text/json-limits.ts';
import { isHarmlessXmlError } from '../../../../lib/text/xml-errors.ts';
import {
  IMPORT_ITEM_CHARACTERS_MAX,
  PARSED_DEPTH_MAX,
  PARSED_VALUE_CHARACTERS_MAX,
  PARSED_VALUES_MAX,
} from '../../../../lib/limits.ts';
import { type Fields, fieldsOf } from './fields.ts';
import { type Source, textIn } from './source.ts';

export interface PlistEntry {
  readonly section: string;
  /** Numbers and dates are left as text. */
  readonly item: Fields;
}

interface Container {
  readonly value: Record<string, unknown> | unknown[];
  key: string;
}

/** The root, a section, and then its entries. */
const ENTRY_DEPTH = 2;
/** The list of a whole library takes some 80 characters for each song, so it may be far larger than other items. */
const ENTRY_CHARACTERS_MAX = 4 * IMPORT_ITEM_CHARACTERS_MAX;

/** The parser neither loads the DOCTYPE's address nor expands entities that a file defines. */
export async function* plistEntries(source: Source): AsyncGenerator<PlistEntry> {
  const parser = sax.parser(true);
  const open: Container[] = [];
  const entries: PlistEntry[] = [];
  let text = '';
  let depth = 0;
  let entryCharacters = 0;
  let entryValues = 0;
  let lastTagAt = 0;

  const add = (value: unknown): void => {
    entryValues = open.length > ENTRY_DEPTH ? entryValues + 1 : 0;
    if (entryValues > PARSED_VALUES_MAX) throw entryTooLarge();
    const parent = open.at(-1);
    if (open.length === ENTRY_DEPTH) entries.push({ section: open[0]?.key ?? '', item: fieldsOf(value) });
    else if (Array.isArray(parent?.value)) parent.value.push(value);
    else if (parent && open.length > ENTRY_DEPTH) parent.value[parent.key] = value;
  };

  // oxlint-disable-next-line unicorn/prefer-add-event-listener
  parser.onerror = (error) => {
    if (!isHarmlessXmlError(error)) throw new Error(`the XML is invalid at line ${parser.line + 1}`);
    parser.resume();
  };
  parser.ontext = parser.oncdata = (more) => void (text += more);
  parser.onopentag = ({ name }) => {
    text = '';
    lastTagAt = parser.position;
    if (++depth > PARSED_DEPTH_MAX) throw nestedTooDeeply();
    if (name === 'dict' || name === 'array') open.push({ value: name === 'dict' ? {} : [], key: '' });
  };
  parser.onclosetag = (name) => {
    depth -= 1;
    const parent = open.at(-1);
    if (name === 'dict' || name === 'array') add(open.pop()?.value);
    else if (name === 'key' && parent) parent.key = text.trim();
    else add(name === 'true' || name === 'false' ? name === 'true' : text);
    text = '';
  };

  for await (const piece of textIn(source)) {
    parser.write(piece);
    entryCharacters = entries.length > 0 ? 0 : entryCharacters + piece.length;
    // The distance from the last tag limits texts, comments and lists of attributes alike.
    if (entryCharacters > ENTRY_CHARACTERS_MAX || parser.position - lastTagAt > PARSED_VALUE_CHARACTERS_MAX)
      throw entryTooLarge();
    yield* entries.splice(0);
  }

  if (depth > 0) throw new Error('it ends too early');
  parser.close();
}
