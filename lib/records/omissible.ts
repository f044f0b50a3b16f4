// Declares fields that a value leaves out when they are empty, so that the fields after them move up. A reader can only
// recognise them by their shape. New formats should use the `later` fields of values.ts instead.
import { type Codec, failingAs } from './codecs.ts';
import type { ValueFormat, WithRest } from './values.ts';

export interface OmissibleField<T> {
  readonly codec: Codec<T>;
  /** Whether the next element of the value is this field. */
  readonly isPresent: (element: unknown) => boolean;
}

type WithFields<T, Fields> = T & { readonly [Name in keyof Fields]?: Fields[Name] | undefined };

/** Adds omissible fields after those of a `defineOpenValue` format. `rest` then has only the elements that follow
 *  them. */
export function withOmissible<T extends WithRest, Fields extends object>(
  format: ValueFormat<T>,
  fields: { readonly [Name in keyof Fields]: OmissibleField<Fields[Name]> },
): ValueFormat<WithFields<T, Fields>> {
  const entries = Object.entries(fields) as [string, OmissibleField<unknown>][];
  return {
    encode(record) {
      const values: Readonly<Record<string, unknown>> = record;
      const present = entries.filter(([name]) => values[name] !== undefined);
      const elements = present.map(([name, { codec }]) => codec.encode(values[name]));
      return format.encode({ ...record, rest: [...elements, ...record.rest] });
    },
    decode(value) {
      const record = format.decode(value);
      const rest = [...record.rest];
      const found: Record<string, unknown> = {};
      for (const [name, { codec, isPresent }] of entries)
        if (isPresent(rest[0])) found[name] = failingAs('BAD_OPERATION', () => codec.decode(rest.shift()));
      return { ...record, ...(found as Partial<Fields>), rest };
    },
  };
}
