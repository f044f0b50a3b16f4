// Declares the value of a register: a CBOR list whose elements have names. Fields may only be added at the end.
import { decode, encode } from '../codec.ts';
import { VALUE_BYTES_MAX } from '../limits.ts';
import type { Value } from '../protocol/operation.ts';
import { type Codec, failingAs, type FieldCodecs, tuple } from './codecs.ts';

export interface ValueFormat<T> {
  readonly encode: (record: T) => Value;
  /** @throws PeerError BAD_OPERATION */
  readonly decode: (value: Value) => T;
}

export interface ListFormat<T, Name> extends ValueFormat<T> {
  /** A field's position in the list, for code that replaces it without decoding the others. */
  readonly positionOf: (name: Name) => number;
}

/** The elements after the required fields, as they were stored. An edit writes them back. */
export interface WithRest {
  readonly rest: readonly unknown[];
}

export interface OpenFormat<T, Later> extends ListFormat<Readonly<T> & WithRest, keyof T | keyof Later> {
  /** @returns undefined if the field is missing, null or unreadable */
  readonly readLater: <Name extends keyof Later>(record: WithRest, name: Name) => Later[Name] | undefined;
  /** Replaces some later fields, and keeps all others as they are. Null clears a field, and fills any gap before it. */
  readonly withLater: <Of extends WithRest>(
    record: Of,
    fields: { readonly [Name in keyof Later]?: Later[Name] | null | undefined },
  ) => Of;
}

/** A value of any shape, such as a single number or a list of records. */
export const valueOf = <T>(codec: Codec<T>, { bytesMax = VALUE_BYTES_MAX } = {}): ValueFormat<T> => ({
  encode: (record) => encode(codec.encode(record)),
  decode: (value) => failingAs('BAD_OPERATION', () => codec.decode(decode(value, { bytesMax, code: 'BAD_OPERATION' }))),
});

/** A value that is always replaced whole, so that the fields of a newer version are ignored.
 *  @param least refuses a shorter list, even if the missing fields would accept that
 *  @param bytesMax refuses a larger value, including any newer fields */
export function defineValue<T extends object>(
  fields: FieldCodecs<T>,
  { least = 0, bytesMax = VALUE_BYTES_MAX } = {},
): ListFormat<Readonly<T>, keyof T> {
  const names = Object.keys(fields) as (keyof T)[];
  return { ...valueOf(tuple(fields, { least }), { bytesMax }), positionOf: (name) => names.indexOf(name) };
}

/** A value that several releases may edit in turn, so that an edit must keep the fields that it doesn't know.
 *  @param later the fields after `fields`, which older releases don't write. They stay in `rest` until they are read,
 *  so a damaged one never hides the record. */
export function defineOpenValue<T extends object, Later extends object = object>(
  fields: FieldCodecs<T>,
  {
    least = 0,
    later = {} as FieldCodecs<Later>,
  }: { readonly least?: number; readonly later?: FieldCodecs<Later> } = {},
): OpenFormat<T, Later> {
  const required = tuple(fields, { least });
  const requiredNames = Object.keys(fields) as (keyof T | keyof Later)[];
  const laterNames = Object.keys(later) as (keyof Later)[];
  const names = [...requiredNames, ...laterNames];
  return {
    ...valueOf<Readonly<T> & WithRest>({
      encode: (record) => [...required.encode(record), ...record.rest],
      decode: (wire) => Object.assign(required.decode(wire), { rest: (wire as unknown[]).slice(requiredNames.length) }),
    }),
    positionOf: (name) => names.indexOf(name),
    readLater({ rest }, name) {
      const element = rest[laterNames.indexOf(name)];
      if (element === undefined || element === null) return undefined;
      try {
        return later[name].decode(element);
      } catch {
        return undefined;
      }
    },
    withLater(record, changes) {
      const rest = [...record.rest];
      for (const [position, name] of laterNames.entries()) {
        const change = changes[name];
        if (change === undefined) continue;
        for (let before = 0; before < position; before++) rest[before] ??= null;
        rest[position] = change === null ? null : later[name].encode(change);
      }
      return { ...record, rest };
    },
  };
}
