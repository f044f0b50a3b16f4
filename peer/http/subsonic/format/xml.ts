// The XML of an answer, made from the same object as its JSON. Single values are attributes, objects are elements, and
// a list is one element for each entry. The field `value` is the text of its element, except in a `cueLine`.
import { asLongList, hasParts, type Part, Written } from '../../body/parts.ts';

const NAMESPACE = 'http://subsonic.org/restapi';

/** Fields that only JSON has. DSub and Amperfy read XML, and take every <artist> element for an artist of the library,
 *  also those inside a song's contributors. */
const JSON_ONLY = new Set(['contributors']);

/** Single values that the schema makes elements. Apps that read XML don't find them as attributes. */
const ELEMENTS = new Set(['smallImageUrl', 'mediumImageUrl', 'largeImageUrl']);

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  '\t': '&#9;',
  '\n': '&#10;',
  '\r': '&#13;',
};
const SPECIAL = /[&<>"\t\n\r]/g;
/** Characters that XML cannot contain, in whatever form. One of them in a tag would make a whole answer unreadable. */
const IMPOSSIBLE = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|\p{Surrogate}/gu;

/** Finds everything that the two patterns above do. Most values have none of it. */
const UNUSUAL = /[\u0000-\u001f&<>"\ud800-\udfff\ufffe\uffff]/;

type Fields = Readonly<Record<string, unknown>>;

function escaped(value: unknown): string {
  if (typeof value !== 'string' || !UNUSUAL.test(value)) return String(value);
  return value.replace(IMPOSSIBLE, '').replace(SPECIAL, (sign) => ENTITIES[sign] as string);
}

const isText = (name: string, field: string): boolean => field === 'value' && name !== 'cueLine';

/** The start tag of an element, and the fields that go between its tags. */
function opening(name: string, fields: Fields): { readonly tag: string; readonly children: readonly string[] } {
  const children: string[] = [];
  let tag = `<${name}`;
  for (const field in fields) {
    const value = fields[field];
    if (value === undefined) continue;
    const isAttribute = typeof value !== 'object' && !isText(name, field) && !ELEMENTS.has(field);
    if (isAttribute) tag += ` ${field}="${escaped(value)}"`;
    else if (!JSON_ONLY.has(field)) children.push(field);
  }
  return { tag: `${tag}>`, children };
}

/** An element, or one for each item of an array. */
export function xmlElementOf(name: string, content: unknown): string {
  if (typeof content !== 'object' || content === null) return `<${name}>${escaped(content)}</${name}>`;
  if (Array.isArray(content)) return content.reduce((text: string, item) => text + xmlElementOf(name, item), '');

  const fields = content as Fields;
  const { tag, children } = opening(name, fields);
  let text = tag;
  for (const field of children)
    text += isText(name, field) ? escaped(fields[field]) : xmlElementOf(field, fields[field]);
  return `${text}</${name}>`;
}

/** Like `xmlElementOf`, for content that may have long lists. */
function elementParts(name: string, content: unknown): readonly Part[] {
  if (!hasParts(content)) return [xmlElementOf(name, content)];
  if (content instanceof Written) return content.parts;

  const texts = asLongList(content)?.mapSlices((some) => [xmlElementOf(name, some)]);
  if (texts) return Written.list(texts, { isXml: true }).parts;

  const fields = content as Fields;
  const { tag, children } = opening(name, fields);
  const inside = children.map((field) =>
    isText(name, field) ? escaped(fields[field]) : elementParts(field, fields[field]),
  );
  return ([tag] as Part[]).concat(...inside, `</${name}>`);
}

export const xmlParts = (name: string, content: Fields): readonly Part[] => [
  '<?xml version="1.0" encoding="UTF-8"?>\n',
  ...elementParts(name, { xmlns: NAMESPACE, ...content }),
];

/** Leaves out the fields that would become child elements. */
export function attributesOf(content: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const fields = Object.entries(content);
  return Object.fromEntries(fields.filter(([field, value]) => typeof value !== 'object' && !ELEMENTS.has(field)));
}
