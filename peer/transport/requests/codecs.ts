// Codecs for the parameters and responses of requests between peers.
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { checker } from '../../../lib/check.ts';
import { idToBytes, isId } from '../../../lib/ids.ts';
import { FRAME_BYTES_MAX } from '../../../lib/limits.ts';

export interface Codec<Value, Wire = unknown> {
  encode(value: Value): Wire;
  /** @throws PeerError BAD_MESSAGE */
  decode(wire: unknown): Value;
}

/** Bounds the memory that one response can take, both before and after inflating it. */
export const RESPONSE_BYTES_MAX = 32 * 2 ** 20;

const check = checker('BAD_MESSAGE');

/** A value that is sent as it is, and checked on arrival. */
export const checked = <T>(decode: (wire: unknown) => T): Codec<T> => ({ encode: (value) => value, decode });

export const nothing: Codec<null> = checked(() => null);
export const flag: Codec<boolean> = checked((wire) => wire === true);
/** A flag that is sent as 0 or 1. */
export const bit: Codec<boolean> = { encode: Number, decode: (wire) => wire === 1 };
export const number: Codec<number> = checked((wire) => (Number.isFinite(wire) ? Number(wire) : check.fail('a number')));
export const count: Codec<number> = checked((wire) => check.count(wire));
export const bytes: Codec<Uint8Array> = checked((wire) => check.bytes(wire, { atMost: FRAME_BYTES_MAX }));
export const text = (charactersMax: number): Codec<string> => checked((wire) => check.text(wire, charactersMax));
export const binaryId = <T extends string>(): Codec<T> => ({ encode: idToBytes, decode: check.id<T> });
export const hexId = <T extends string>(): Codec<T> =>
  checked((wire) => (isId(wire) ? (wire as T) : check.fail('an id')));

export const oneOf = <T>(values: readonly T[]): Codec<T> =>
  checked((wire) => values.find((value) => value === wire) ?? check.fail('an unknown value'));

export const nullable = <T>(codec: Codec<T>): Codec<T | null> => ({
  encode: (value) => (value === null ? null : codec.encode(value)),
  decode: (wire) => (wire === null ? null : codec.decode(wire)),
});

export const list = <T>(codec: Codec<T>, { least = 0, most = Infinity } = {}): Codec<T[]> => ({
  encode: (values) => values.map((value) => codec.encode(value)),
  decode(wire) {
    const items = check.list(wire, least);
    return items.length > most ? check.fail('too many items') : items.map((item) => codec.decode(item));
  },
});

/** An object that is sent as a list, in the order of `fields`. Any further items come from a newer version. */
export function tuple<T extends object>(fields: { readonly [Name in keyof T]: Codec<T[Name]> }): Codec<T> {
  const names = Object.keys(fields) as (keyof T)[];
  return {
    encode: (value) => names.map((name) => fields[name].encode(value[name])),
    decode(wire) {
      const items = check.list(wire);
      return Object.fromEntries(names.map((name, i) => [name, fields[name].decode(items[i])])) as T;
    },
  };
}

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
