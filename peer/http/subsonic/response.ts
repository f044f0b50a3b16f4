// Subsonic responses: the envelope around every result and error, in XML or JSON.
import { httpErrorOf } from '../errors.ts';
import { type Part, Written } from './format/written.ts';
import { xmlOf } from './format/xml.ts';

/** The content of a response, without the envelope. Undefined fields are omitted. */
export type Content = Readonly<Record<string, unknown>>;

/** The protocol version reported to apps. Some reject anything but three integers. */
const PROTOCOL_VERSION = '1.16.1';

/** Subsonic's error codes. */
export const REFUSAL = {
  other: 0,
  parameterMissing: 10,
  wrongLogin: 40,
  twoLogins: 43,
  badKey: 44,
  notAllowed: 50,
  notFound: 70,
} as const;

export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly code: number;

  constructor(code: keyof typeof REFUSAL, message: string) {
    super(message);
    this.code = REFUSAL[code];
  }
}

/**
 * Converts an error for apps. They delete whatever is reported as not found, so that code is only used for things that
 * are permanently gone, and never for a song whose machine is offline.
 */
function errorOf(error: unknown): { readonly code: number; readonly message: string } {
  if (error instanceof Refusal) return { code: error.code, message: error.message };
  const { status, body } = httpErrorOf(error);
  const code = status === 404 ? 'notFound' : status === 403 ? 'notAllowed' : 'other';
  return { code: REFUSAL[code], message: body.error.message };
}

export interface SerializedResponse {
  readonly type: string;
  readonly text: string | Buffer;
}

export class Responses {
  /** Apps identify the server by these fields, so errors include them too. */
  readonly #about: Content;

  constructor(serverVersion: string) {
    this.#about = { version: PROTOCOL_VERSION, type: 'spotify-peer', serverVersion, openSubsonic: true };
  }

  success(content: Content, format: Format): SerializedResponse {
    return write({ status: 'ok', ...this.#about, ...content }, format);
  }

  failure(error: unknown, format: Format): SerializedResponse {
    return write({ status: 'failed', ...this.#about, error: errorOf(error) }, format);
  }
}

export interface Format {
  readonly kind: 'json' | 'jsonp' | 'xml';
  /** The name of the JSONP callback. */
  readonly callback?: string;
}

const CALLBACK = /^[\w$.]{1,100}$/;

export function formatOf(parameters: URLSearchParams): Format {
  const kind = parameters.get('f')?.toLowerCase();
  if (kind === 'json') return { kind };
  const callback = parameters.get('callback') ?? '';
  return kind === 'jsonp' && CALLBACK.test(callback) ? { kind, callback } : { kind: kind === 'jsonp' ? 'json' : 'xml' };
}

function write(response: Content, { kind, callback }: Format): SerializedResponse {
  if (kind === 'xml') return { type: 'text/xml; charset=utf-8', text: joined(xmlOf('subsonic-response', response)) };
  const parts = jsonOf(response);
  if (kind === 'json') return { type: 'application/json; charset=utf-8', text: joined(parts) };
  return { type: 'text/javascript; charset=utf-8', text: joined([`${callback}(`, ...parts, ');']) };
}

/** Serializes a response. Its last field is the result of the call, whose own fields may be `Written`: JSON that was
 *  serialized earlier, and is spliced in as it is. */
function jsonOf(response: Content): Part[] {
  const name = Object.keys(response).at(-1) as string;
  const fields = Object.entries(response[name] ?? {}).filter(([, value]) => value !== undefined);
  if (!fields.some(([, value]) => value instanceof Written)) return [JSON.stringify({ 'subsonic-response': response })];
  // These braces close the result, the envelope and the document. They are cut off, and put back after the fields.
  const end = '}}}';
  const parts: Part[] = [JSON.stringify({ 'subsonic-response': { ...response, [name]: {} } }).slice(0, -end.length)];
  for (const [field, value] of fields) {
    parts.push(`${parts.length > 1 ? ',' : ''}"${field}":`);
    for (const part of value instanceof Written ? value.parts : [JSON.stringify(value)]) parts.push(part);
  }
  parts.push(end);
  return parts;
}

function joined(parts: readonly Part[]): string | Buffer {
  if (parts.every((part) => typeof part === 'string')) return parts.join('');
  return Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : part)));
}
