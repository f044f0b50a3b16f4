// Reads the tags and texts of an XML file, from left to right. Some programs write files that are not quite XML, so
// nothing is refused. Declarations are skipped, so a file cannot define entities. Without entities the text cannot
// grow, and cannot include other files.

export type XmlPart =
  | {
      readonly kind: 'open' | 'close';
      /** In small letters, without its namespace. */
      readonly name: string;
      /** The whole tag, for `attributesIn`. */
      readonly tag: string;
    }
  | { readonly kind: 'text'; readonly text: string };

const CDATA = '<![CDATA[';
/** Parts that are no tags, by their beginnings and ends. */
const SPANS = [
  [CDATA, ']]>'],
  ['<!--', '-->'],
  ['<?', '?>'],
  ['<!', '>'],
] as const;
const NAME = /^<(\/?)(?:[^\s:/>]*:)?([^\s:/>]+)/;
const NAME_CHARACTERS_MAX = 128;

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

function decoded(text: string): string {
  if (!text.includes('&')) return text;
  return text.replace(/&(?:#(\d{1,7})|#x([\da-f]{1,6})|(amp|lt|gt|quot|apos));/gi, (_, decimal, hex, name) => {
    if (name !== undefined) return ENTITIES[name.toLowerCase()] as string;
    const code = decimal === undefined ? Number.parseInt(hex, 16) : Number(decimal);
    return code <= 0x10ffff ? String.fromCodePoint(code) : '';
  });
}

const ATTRIBUTE = /\s([\w:.-]{1,64})\s{0,8}=\s{0,8}(?:"([^"]*)"|'([^']*)')/g;

/** The attributes of a tag, by their names in small letters. */
export function attributesIn(tag: string): ReadonlyMap<string, string> {
  const attributes = new Map<string, string>();
  for (const [, name = '', double, single] of tag.matchAll(ATTRIBUTE))
    attributes.set(name.toLowerCase(), decoded(double ?? single ?? ''));
  return attributes;
}

export function* xmlParts(xml: string): Generator<XmlPart> {
  // A "<" before anything else is text: "I <3 You".
  const tag = /<(?=[/!?_\p{L}])/gu;
  for (let at = 0; at < xml.length;) {
    tag.lastIndex = at;
    const start = tag.exec(xml)?.index ?? xml.length;
    if (start > at) yield { kind: 'text', text: decoded(xml.slice(at, start)) };
    if (start === xml.length) return;

    const [begin, end] = SPANS.find(([begin]) => xml.startsWith(begin, start)) ?? ['', '>'];
    const found = xml.indexOf(end, start);
    at = found < 0 ? xml.length : found + end.length;
    if (begin === CDATA) yield { kind: 'text', text: xml.slice(start + begin.length, found < 0 ? at : found) };
    if (begin !== '') continue;

    const [, slash, name = ''] = NAME.exec(xml.slice(start, start + NAME_CHARACTERS_MAX)) ?? [];
    const element = { name: name.toLowerCase(), tag: xml.slice(start, at) };
    yield { kind: slash === '/' ? 'close' : 'open', ...element };
    if (xml[at - 2] === '/') yield { kind: 'close', ...element };
  }
}
