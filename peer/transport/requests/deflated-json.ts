// A codec for requests and responses that are too large to send uncompressed.
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { type Codec, check } from '../../../lib/records/codecs.ts';

/** Bounds the memory that one response can take, both before and after inflating it. */
export const RESPONSE_BYTES_MAX = 32 * 2 ** 20;

function inflate(wire: unknown): unknown {
  const deflated = check.bytes(wire, { atMost: RESPONSE_BYTES_MAX });
  try {
    return JSON.parse(inflateRawSync(deflated, { maxOutputLength: RESPONSE_BYTES_MAX }).toString());
  } catch {
    return check.fail('compressed JSON');
  }
}

export const deflatedJson = <T>(codec: Codec<T>): Codec<T, Uint8Array> => ({
  encode: (value) => deflateRawSync(JSON.stringify(codec.encode(value))),
  decode: (wire) => codec.decode(inflate(wire)),
});
