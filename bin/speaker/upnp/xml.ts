// Reads and writes the XML of UPnP. Devices disagree about namespaces, so elements are matched by their local name.
import type { Element } from '@xmldom/xmldom';
import { RENDERER_XML_NODES_MAX } from '../../../lib/limits.ts';
import { badResponse, type Target } from './http.ts';

export type { Element };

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
  const xml = repair(text);
  if (/<!(DOCTYPE|ENTITY)/i.test(xml)) throw badResponse(from, 'XML with a DTD');
  if (xml.split(/<|=\s*["']/).length > RENDERER_XML_NODES_MAX) throw badResponse(from, 'too large');
  // Most networks have no renderer, and their computers never need to load the parser.
  const { DOMParser, onErrorStopParsing } = await import('@xmldom/xmldom');
  try {
    const root = new DOMParser({ onError: onErrorStopParsing }).parseFromString(xml, 'text/xml').documentElement;
    if (root !== null) return root;
  } catch {
    // The parser's message quotes the device's text, which doesn't belong in a terminal.
  }
  throw badResponse(from, 'broken XML');
}

export const descendants = (parent: Element, name: string): Element[] => [...parent.getElementsByTagNameNS('*', name)];

export const children = (parent: Element | undefined, name: string): Element[] =>
  [...(parent?.children ?? [])].filter((element) => element.localName === name);

export const child = (parent: Element | undefined, name: string): Element | undefined => children(parent, name)[0];

/** The text of a child element; empty if there is no such child. */
export const textOf = (parent: Element | undefined, name: string): string =>
  child(parent, name)?.textContent?.trim() ?? '';
