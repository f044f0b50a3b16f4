// Reads and writes the XML of UPnP. Devices disagree about namespaces, so elements are matched by their local name.
import { RENDERER_XML_DEPTH_MAX, RENDERER_XML_ELEMENTS_MAX } from '../../../lib/limits.ts';
import { isHarmlessXmlError } from '../../../lib/text/xml-errors.ts';
import { badResponse, type Target } from './http.ts';

export interface Element {
  /** Without a namespace prefix. */
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: Element[];
  text: string;
}

/** Characters that XML 1.0 doesn't allow, even as character references. */
const FORBIDDEN = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;
const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&apos;',
};
const CDATA_OR_BARE_AMPERSAND = /<!\[CDATA\[[^]*?(?:\]\]>|$)|&(?!(?:amp|lt|gt|quot|apos|#\d+|#x[\da-fA-F]+);)/g;

export const escapeXml = (text: string): string =>
  text.replace(FORBIDDEN, '').replace(/[&<>"']/g, (character) => ENTITIES[character] ?? '');

/** Repairs common mistakes: padding around the document, control characters, and an unescaped & in a name or a URL. */
const repair = (text: string): string =>
  text
    .slice(text.indexOf('<'), text.lastIndexOf('>') + 1)
    .replace(FORBIDDEN, '')
    .replace(CDATA_OR_BARE_AMPERSAND, (match) => (match === '&' ? '&amp;' : match));

/** Parses a device's response and returns the root element. */
export async function parseXml(from: Target, text: string): Promise<Element> {
  // Most networks have no renderer, and their computers never need to load the parser.
  const { default: sax } = await import('sax');
  const parser = sax.parser(true, { position: false });
  const document: Element = { name: '', attributes: {}, children: [], text: '' };
  const ancestors: Element[] = [];
  let current = document;
  let count = 0;
  const reject = (reason: string): never => {
    throw badResponse(from, reason);
  };

  // The parser's own message quotes the device's text, which doesn't belong in a terminal.
  parser.onerror = (error) => (isHarmlessXmlError(error) ? parser.resume() : reject('broken XML'));
  parser.ondoctype = () => reject('XML with a DTD');
  parser.onopentag = ({ name, attributes }) => {
    count += 1;
    if (count > RENDERER_XML_ELEMENTS_MAX || ancestors.length >= RENDERER_XML_DEPTH_MAX) reject('too large');
    const localName = name.slice(name.indexOf(':') + 1);
    const element: Element = { name: localName, attributes, children: [], text: '' };
    current.children.push(element);
    ancestors.push(current);
    current = element;
  };
  parser.onclosetag = () => void (current = ancestors.pop() ?? document);
  parser.ontext = parser.oncdata = (part) => void (current.text += part);
  parser.write(repair(text)).close();
  return document.children[0] ?? reject('broken XML');
}

export const descendants = (parent: Element, name: string): Element[] =>
  parent.children.flatMap((element) => [...(element.name === name ? [element] : []), ...descendants(element, name)]);

export const children = (parent: Element | undefined, name: string): Element[] =>
  parent?.children.filter((element) => element.name === name) ?? [];

export const child = (parent: Element | undefined, name: string): Element | undefined => children(parent, name)[0];

/** The text of a child element; empty if there is no such child. */
export const textOf = (parent: Element | undefined, name: string): string => child(parent, name)?.text.trim() ?? '';
