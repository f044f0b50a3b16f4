// The one place that turns values into bytes and back. CBOR (RFC 8949) by cbor-x, with tuples instead of maps: half of
// JSON's bytes. Shared structures are off, because two versions or libraries would have to agree on them.
import { Decoder, Encoder } from 'cbor-x';
import { checker } from './check.ts';
import { type ErrorCode, PeerError } from './errors.ts';
import { VALUE_BYTES_MAX } from './limits.ts';

const options = { useRecords: false, mapsAsObjects: true, tagUint8Array: false, structuredClone: false } as const;
const encoder = new Encoder(options);
const decoder = new Decoder(options);

export const encode = (value: unknown): Buffer => encoder.encode(value);

/** @throws PeerError with `code` when `bytes` are longer than `bytesMax` or are not exactly one CBOR item */
export function decode(bytes: Uint8Array, { bytesMax, code }: { readonly bytesMax: number; readonly code: ErrorCode }): unknown {
  if (bytes.byteLength > bytesMax) throw new PeerError(code, `more than ${bytesMax} bytes`);
  try {
    return decoder.decode(bytes as Buffer);
  } catch (cause) {
    throw new PeerError(code, 'not CBOR', { cause });
  }
}

const check = checker('BAD_OPERATION');

/** Decodes the value of an operation. */
export const decodeValue = (value: Uint8Array): unknown =>
  decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' });

/** Decodes the value of an operation as a list of at least `least` elements. Newer releases may add more. */
export const decodeTuple = (value: Uint8Array, least = 0): unknown[] => check.list(decodeValue(value), least);
