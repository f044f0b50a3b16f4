// Subsonic responses: the envelope around every result and error, in XML or JSON.
import { httpErrorOf } from '../errors.ts';
import { jsonParts, type Part } from '../body/parts.ts';
import { xmlParts } from './format/xml.ts';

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
  readonly parts: readonly Part[];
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
  if (kind === 'xml') return { type: 'text/xml; charset=utf-8', parts: xmlParts('subsonic-response', response) };
  const parts = jsonParts({ 'subsonic-response': response });
  if (kind === 'json') return { type: 'application/json; charset=utf-8', parts };
  return { type: 'text/javascript; charset=utf-8', parts: [`${callback}(`, ...parts, ');'] };
}
