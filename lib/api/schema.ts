// Builders for JSON Schema. Each returns a plain schema object that also carries the TypeScript type of the values it accepts.
// To add a keyword to a schema, spread it: `{ ...count, description: 'Number of songs' }`.
//
// TypeBox offers the same, but loading it would add 120 ms and 20 MB to every start.
import type { LaterValue } from './later-values.ts';

declare const TYPE: unique symbol;

type JsonType = 'array' | 'boolean' | 'integer' | 'null' | 'number' | 'object' | 'string';

/** The keywords that the API uses. */
export interface Schema<T = unknown> {
  /** Exists only for the compiler. */
  readonly [TYPE]?: { readonly value: T };
  readonly type?: JsonType | readonly JsonType[];
  readonly description?: string;
  readonly anyOf?: readonly Schema[];
  readonly enum?: readonly string[];
  readonly 'x-extensible'?: true;
  readonly const?: boolean;
  readonly pattern?: string;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Schema;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly properties?: Properties;
  readonly required?: readonly string[];
  readonly additionalProperties?: boolean | Schema;
}

/** The type of a value that has passed validation, with branded ids. */
export type Parsed<S> = S extends { readonly [TYPE]?: { readonly value: infer T } } ? T : never;

/** The type of the JSON on the wire, where ids are plain strings. */
export type Infer<S> = Unbranded<Parsed<S>>;

type Unbranded<T> = T extends { readonly __brand: string }
  ? string
  : T extends object
    ? { readonly [Key in keyof T]: Unbranded<T[Key]> }
    : T;

type Properties = Readonly<Record<string, Schema>>;
type Keywords<Names extends keyof Schema> = Pick<Schema, Names | 'description'>;
type Flatten<T> = { [Key in keyof T]: T[Key] } & {};
type ObjectOf<Required, Optional> = Flatten<
  { readonly [Key in keyof Required]: Parsed<Required[Key]> } & {
    readonly [Key in keyof Optional]?: Parsed<Optional[Key]>;
  }
>;

/** @template T a branded id, which a value becomes by matching the pattern */
export const string = <T extends string = string>(
  keywords: Keywords<'pattern' | 'minLength' | 'maxLength'> = {},
): Schema<NoInfer<T>> => ({
  type: 'string',
  ...keywords,
});

export const integer = <T extends number = number>(
  keywords: Keywords<'minimum' | 'maximum'> = {},
): Schema<NoInfer<T>> => ({
  type: 'integer',
  ...keywords,
});

export const number = (keywords: Keywords<'maximum' | 'minimum'> = {}): Schema<number> => ({
  type: 'number',
  ...keywords,
});

export const flag: Schema<boolean> = { type: 'boolean' };

export const alwaysTrue: Schema<true> = { const: true };

/** One of a fixed list of words, in a response. Later releases must not add to it. */
export const oneOf = <const T extends string>(words: readonly T[]): Schema<T> => ({ enum: words });

/** One of a list of words to which later releases may add, in a response. Clients read it with `entryFor`. */
export const extensible = <const T extends string>(words: readonly T[]): Schema<T | LaterValue> => ({
  enum: words,
  'x-extensible': true,
});

/** One of a few words, in a request. */
export const choice = <const T extends string>(words: readonly T[]): Schema<T> =>
  string<T>({ pattern: `^(${words.join('|')})$` });

/** A value or null, in a response. */
export const nullable = <T>(schema: Schema<T>): Schema<T | null> => ({ anyOf: [schema, { type: 'null' }] });

/** A string, number or null, as a list of types. Requests support only this form. */
export const orNull = <T extends string | number>(schema: Schema<T>): Schema<T | null> => ({
  ...schema,
  type: [schema.type as JsonType, 'null'],
});

export const array = <T>(items: Schema<T>, keywords: Keywords<'minItems' | 'maxItems'> = {}): Schema<readonly T[]> => ({
  type: 'array',
  items,
  ...keywords,
});

export const record = <T>(values: Schema<T>): Schema<Readonly<Record<string, T>>> => ({
  type: 'object',
  additionalProperties: values,
});

/** An object whose contents the handler checks. */
export const anyObject: Schema<object> = { type: 'object', additionalProperties: true };

/** An object in a response. Later versions may add fields. */
export function object<Required extends Properties, Optional extends Properties = {}>(
  required: Required,
  optional?: Optional,
): Schema<ObjectOf<Required, Optional>> {
  const names = Object.keys(required);
  return { type: 'object', ...(names.length > 0 && { required: names }), properties: { ...required, ...optional } };
}

/** The path parameters, query or body of a request. Unknown fields are refused. */
export const input = <Required extends Properties, Optional extends Properties = {}>(
  required: Required,
  optional?: Optional,
): Schema<ObjectOf<Required, Optional>> => ({ ...object(required, optional), additionalProperties: false });

/** An object with more fields. */
export function extend<Base extends object, Required extends Properties, Optional extends Properties = {}>(
  base: Schema<Base>,
  required: Required,
  optional?: Optional,
): Schema<Flatten<Base & ObjectOf<Required, Optional>>> {
  return {
    type: 'object',
    required: [...(base.required ?? []), ...Object.keys(required)],
    properties: { ...base.properties, ...required, ...optional },
  };
}
