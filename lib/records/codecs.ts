// Codecs for the fields of what peers send and store. A declaration gives a format's type, its encoder and its checked
// decoder. values.ts turns declared fields into the value of a register, and keys.ts declares its key.
import { checker } from '../check.ts';
import { type ErrorCode, PeerError } from '../errors.ts';
import { idToBytes, isHalfId, isId } from '../ids.ts';
import type { Lamport } from '../lamport.ts';
import { FRAME_BYTES_MAX } from '../limits.ts';

export interface Codec<Value, Wire = unknown> {
  encode(value: Value): Wire;
  /** @throws PeerError BAD_MESSAGE */
  decode(wire: unknown): Value;
}

/** The type that a codec, a register's value or a backup's line decodes to. */
export type Decoded<Of> = Of extends { decode(wire: never): infer T } ? T : never;

/** A codec for each field of `T`. */
export type FieldCodecs<T> = { readonly [Name in keyof T]: Codec<T[Name]> };

/** The checks for writing a new codec. */
export const check = checker('BAD_MESSAGE');

/** Decodes something other than a message, whose faults have their own error code. */
export function failingAs<T>(code: ErrorCode, decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    if (cause instanceof PeerError && cause.code === 'BAD_MESSAGE') throw new PeerError(code, cause.message, { cause });
    throw cause;
  }
}

// Single values

/** A value that is written as it is, and checked when it is read. */
export const checked = <T>(decode: (wire: unknown) => T): Codec<T> => ({ encode: (value) => value, decode });

/** A field that accepts anything, because its reader ignores it or has a rule of its own. */
export const unchecked: Codec<unknown> = checked((wire) => wire);
export const nothing: Codec<null> = checked(() => null);
/** Refuses anything but true and false. */
export const boolean: Codec<boolean> = checked((wire) =>
  typeof wire === 'boolean' ? wire : check.fail('true or false'),
);
/** Reads anything but true as false. */
export const flag: Codec<boolean> = checked((wire) => wire === true);
/** A flag that is written as 0 or 1. */
export const bit: Codec<boolean> = { encode: Number, decode: (wire) => wire === 1 };
export const number: Codec<number> = checked((wire) => (Number.isFinite(wire) ? Number(wire) : check.fail('a number')));
export const count: Codec<number> = checked((wire) => check.count(wire));
export const lamport: Codec<Lamport> = checked(check.lamport);
export const bytes: Codec<Uint8Array> = checked((wire) => check.bytes(wire, { atMost: FRAME_BYTES_MAX }));
export const text = (charactersMax: number): Codec<string> => checked((wire) => check.text(wire, charactersMax));
export const binaryId = <T extends string>(): Codec<T> => ({ encode: idToBytes, decode: check.id<T> });
export const hexId = <T extends string>(): Codec<T> =>
  checked((wire) => (isId(wire) ? (wire as T) : check.fail('an ID')));
export const hexHalfId = <T extends string>(): Codec<T> =>
  checked((wire) => (isHalfId(wire) ? (wire as T) : check.fail('an ID')));

/** A whole number from `min` to `max`. */
export const between = (min: number, max: number): Codec<number> =>
  checked((wire) => {
    const value = check.count(wire, min);
    return value <= max ? value : check.fail(`${min} to ${max}`);
  });

export const oneOf = <T>(values: readonly T[]): Codec<T> =>
  checked((wire) => values.find((value) => value === wire) ?? check.fail('an unknown value'));

/** A value that is written as its position in `values`. */
export const indexIn = <T>(values: readonly T[]): Codec<T> => ({
  encode: (value) => values.indexOf(value),
  decode: (wire) => values[check.count(wire)] ?? check.fail('an unknown value'),
});

// Values that may be missing

/** May be null, but must be present. */
export const nullable = <T>(codec: Codec<T>): Codec<T | null> => ({
  encode: (value) => (value === null ? null : codec.encode(value)),
  decode: (wire) => (wire === null ? null : codec.decode(wire)),
});

/** Reads a missing field and null as undefined, and writes undefined as null. */
export const optional = <T>(codec: Codec<T>): Codec<T | undefined> => ({
  encode: (value) => (value === undefined ? null : codec.encode(value)),
  decode: (wire) => (wire === undefined || wire === null ? undefined : codec.decode(wire)),
});

/** Like `optional`, but a damaged field also reads as undefined, so that it never hides its record. */
export const lenient = <T>(codec: Codec<T>): Codec<T | undefined> => ({
  encode: (value) => (value === undefined ? null : codec.encode(value)),
  decode(wire) {
    try {
      return codec.decode(wire);
    } catch {
      return undefined;
    }
  },
});

/** Like `optional`, but refuses a missing field. */
export const nullAsUndefined = <T>(codec: Codec<T>): Codec<T | undefined> => ({
  encode: (value) => (value === undefined ? null : codec.encode(value)),
  decode: (wire) => (wire === null ? undefined : codec.decode(wire)),
});

/** A field that older releases don't write. */
export const withDefault = <T>(codec: Codec<T>, fallback: T): Codec<T> => ({
  encode: (value) => codec.encode(value),
  decode: (wire) => (wire === undefined ? fallback : codec.decode(wire)),
});

// Lists and records

export const list = <T>(codec: Codec<T>, { least = 0, most = Infinity } = {}): Codec<T[]> => ({
  encode: (values) => values.map((value) => codec.encode(value)),
  decode(wire) {
    const items = check.list(wire, least);
    return items.length > most ? check.fail('too many items') : items.map((item) => codec.decode(item));
  },
});

/** A map that is written as a list of pairs. */
export const pairs = <Key, Value>(keys: Codec<Key>, values: Codec<Value>): Codec<ReadonlyMap<Key, Value>> => ({
  encode: (map) => Array.from(map, ([key, value]) => [keys.encode(key), values.encode(value)]),
  decode(wire) {
    const rows = check.list(wire).map((row) => check.list(row, 2));
    return new Map(rows.map(([key, value]) => [keys.decode(key), values.decode(value)]));
  },
});

const entriesOf = <T>(fields: FieldCodecs<T>): [keyof T & string, Codec<T[keyof T & string]>][] =>
  Object.entries(fields) as [keyof T & string, Codec<T[keyof T & string]>][];

/** An object that is written as a list, in the order of `fields`. Any further items come from a newer version.
 *  @param least refuses a shorter list, even if the missing fields would accept that */
export function tuple<T extends object>(fields: FieldCodecs<T>, { least = 0 } = {}): Codec<T, unknown[]> {
  const entries = entriesOf(fields);
  return {
    encode: (value) => entries.map(([name, codec]) => codec.encode(value[name])),
    decode(wire) {
      const items = check.list(wire, least);
      const value = {} as T;
      let position = 0;
      for (const [name, codec] of entries) value[name] = codec.decode(items[position++]);
      return value;
    },
  };
}

/** An object that is written with the names of its fields, as in JSON. Fields of a newer version are dropped. */
export function object<T extends object>(fields: FieldCodecs<T>): Codec<T, Record<string, unknown>> {
  const entries = entriesOf(fields);
  return {
    encode: (value) => Object.fromEntries(entries.map(([name, codec]) => [name, codec.encode(value[name])])),
    decode(wire) {
      if (typeof wire !== 'object' || wire === null) return check.fail('an object');
      const value = {} as T;
      for (const [name, codec] of entries) value[name] = codec.decode((wire as Record<string, unknown>)[name]);
      return value;
    },
  };
}
