// EBML (RFC 8794), the syntax of Matroska and WebM: nested elements, each with an id, a size and a body.
import { CONTAINER_PARTS_MAX, TAG_READ_BYTES_MAX } from '../../../lib/limits.ts';
import type { ByteSource, Range } from '../byte-source.ts';

const ID_BYTES_MAX = 4;
const SIZE_BYTES_MAX = 8;
export const ELEMENT_HEADER_BYTES_MAX = ID_BYTES_MAX + SIZE_BYTES_MAX;

export interface Element {
  readonly id: number;
  /** May extend past the end of a truncated file. Live recorders leave the size unknown, which gives `Infinity`. */
  readonly body: Range;
}

/** The length of a variable-length integer, which its first byte gives by its leading zeros. */
export const vintBytes = (firstByte: number): number => Math.clz32(firstByte) - 23;

const bigEndian = (bytes: Uint8Array, high = 0): number => bytes.reduce((sum, byte) => sum * 256 + byte, high);

/** @returns undefined if no complete, valid element header is at this offset */
export function elementAt(source: ByteSource, start: number): Element | undefined {
  const header = source.read(start, ELEMENT_HEADER_BYTES_MAX);
  const idBytes = vintBytes(header[0] ?? 0);
  const first = header[idBytes] ?? 0;
  const sizeBytes = vintBytes(first);
  if (idBytes > ID_BYTES_MAX || sizeBytes > SIZE_BYTES_MAX || idBytes + sizeBytes > header.byteLength) return undefined;

  const mask = 0xff >> sizeBytes;
  const rest = header.subarray(idBytes + 1, idBytes + sizeBytes);
  const isUnknown = (first & mask) === mask && rest.every((byte) => byte === 0xff);
  const bodyAt = start + idBytes + sizeBytes;
  const end = isUnknown ? Infinity : bodyAt + bigEndian(rest, first & mask);
  return { id: bigEndian(header.subarray(0, idBytes)), body: { start: bodyAt, end } };
}

/** The elements in a range, up to the first one that is invalid, doesn't fit, or has the id `until`. */
export function elementsIn(source: ByteSource, { start, end }: Range, until?: number): Element[] {
  const elements: Element[] = [];
  for (let at = start; at < end && elements.length < CONTAINER_PARTS_MAX;) {
    const element = elementAt(source, at);
    if (element === undefined || element.id === until || element.body.end > Math.min(end, source.size)) break;
    elements.push(element);
    at = element.body.end;
  }
  return elements;
}

/** The children of an element, by id. A value that is missing or malformed is undefined or empty. */
export class Fields {
  readonly #source: ByteSource;
  readonly #elements: readonly Element[];

  constructor(source: ByteSource, elements: readonly Element[]) {
    this.#source = source;
    this.#elements = elements;
  }

  all(id: number): Fields[] {
    return this.#elements.filter((element) => element.id === id).map(({ body }) => this.#fieldsIn(body));
  }

  first(id: number): Fields {
    return this.#fieldsIn(this.#bodyOf(id) ?? { start: 0, end: 0 });
  }

  bytes(id: number): Buffer | undefined {
    const body = this.#bodyOf(id);
    if (body === undefined || body.end - body.start > TAG_READ_BYTES_MAX) return undefined;
    return this.#source.read(body.start, body.end - body.start);
  }

  /** Texts may be padded with zeros. */
  text(id: number): string {
    return this.bytes(id)?.toString('utf8').split('\0', 1)[0] ?? '';
  }

  integer(id: number): number | undefined {
    const bytes = this.bytes(id);
    return bytes !== undefined && bytes.byteLength <= 8 ? bigEndian(bytes) : undefined;
  }

  float(id: number): number | undefined {
    const bytes = this.bytes(id);
    if (bytes?.byteLength === 4) return bytes.readFloatBE();
    return bytes?.byteLength === 8 ? bytes.readDoubleBE() : undefined;
  }

  #bodyOf(id: number): Range | undefined {
    return this.#elements.find((element) => element.id === id)?.body;
  }

  #fieldsIn(body: Range): Fields {
    return new Fields(this.#source, elementsIn(this.#source, body));
  }
}
