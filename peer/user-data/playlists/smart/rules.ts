// The rules of a smart playlist: which songs, in which order, and how many. Rules are plain data, for CBOR and for
// JSON:
//
//   { "all": [{ "field": "genre", "op": "is", "value": "jazz" }, { "any": [ … ] }],
//     "order": [{ "by": "plays", "descending": true }], "limit": { "songs": 100 } }
//
// A newer version may know more fields, operators or keys. Ignoring such a rule would show other songs here than on
// the newer machine. So this version refuses the whole playlist, and names what it does not know. Store the original
// rules and not the decoded ones: a rename must not lose what only newer versions know.
import { inspect } from 'node:util';
import { encode } from '../../../../lib/codec.ts';
import { PeerError } from '../../../../lib/errors.ts';
import { SMART_DEPTH_MAX, SMART_RULES_BYTES_MAX, TAG_CHARACTERS_MAX } from '../../../../lib/limits.ts';
import { type Field, type FieldName, type FieldOf, fieldOf, FIELDS } from './fields.ts';

/** A day such as '2024-12-31'. Days are in UTC, so that all machines mean the same hours. */
export type Day = string;

export type TextCondition = {
  readonly field: FieldOf<'text'>;
  readonly op: 'is' | 'isNot' | 'contains' | 'notContains' | 'startsWith' | 'endsWith';
  readonly value: string;
};
export type NumberCondition =
  | {
      readonly field: FieldOf<'number'>;
      readonly op: 'is' | 'isNot' | 'moreThan' | 'lessThan' | 'atLeast' | 'atMost';
      readonly value: number;
    }
  | { readonly field: FieldOf<'number'>; readonly op: 'between'; readonly value: readonly [number, number] };
export type DateCondition =
  /** The value is a number of days. `notInTheLast` also holds when the thing never happened. */
  | { readonly field: FieldOf<'date'>; readonly op: 'inTheLast' | 'notInTheLast'; readonly value: number }
  /** The day itself belongs to `since`, and not to `before`. */
  | { readonly field: FieldOf<'date'>; readonly op: 'before' | 'since'; readonly value: Day }
  | { readonly field: FieldOf<'date'>; readonly op: 'between'; readonly value: readonly [Day, Day] };
type FlagCondition = { readonly field: FieldOf<'flag'>; readonly op: 'is'; readonly value: boolean };
type PlaylistCondition = { readonly field: 'playlist'; readonly op: 'is' | 'isNot'; readonly value: string };
/** The value is a name, as in a person's limit, so the rule applies again if a library of that name returns. */
type LibraryCondition = { readonly field: 'library'; readonly op: 'is' | 'isNot'; readonly value: string };
/** Asks whether a song has the field at all. */
type ExistsCondition = { readonly field: FieldOf<'text' | 'number'>; readonly op: 'exists'; readonly value: boolean };
export type Condition =
  | TextCondition
  | NumberCondition
  | DateCondition
  | FlagCondition
  | PlaylistCondition
  | LibraryCondition
  | ExistsCondition;

/** A group of rules, with at least one in it. */
export type Group = { readonly all: readonly Rule[] } | { readonly any: readonly Rule[] };
export type Rule = Group | Condition;

export interface Order {
  readonly by: Exclude<FieldName, 'playlist' | 'library'> | 'random';
  readonly descending: boolean;
}

export type Rules = Group & {
  /** Fields to sort by. The first one counts most. */
  readonly order: readonly [Order, ...Order[]];
  readonly limit: { readonly songs: number } | { readonly percent: number } | null;
};

/** Order for rules without one. Sorting by artist also keeps albums together (see `FOLLOWERS` in evaluate.ts). */
const DEFAULT_ORDER: Rules['order'] = [{ by: 'artist', descending: false }];

const DAYS_MAX = 100_000;

/** @throws PeerError BAD_USAGE with one line that names what is wrong, or what only a newer version knows */
export function decodeRules(value: unknown): Rules {
  const { order, limit, ...group } = record(value, 'the rules');
  const rules = { ...decodeGroup(group, 1), order: decodeOrder(order), limit: decodeLimit(limit) };
  const { byteLength } = encode(rules);
  if (byteLength > SMART_RULES_BYTES_MAX)
    refuse(`these rules take up ${byteLength} bytes, but the limit is ${SMART_RULES_BYTES_MAX}`);
  return rules;
}

function decodeGroup({ all, any, ...rest }: Readonly<Record<string, unknown>>, depth: number): Group {
  refuseMore(rest, 'a group of rules');
  if (all !== undefined && any !== undefined)
    refuse('all and any cannot be in the same group; nest one inside the other');
  if (depth > SMART_DEPTH_MAX) refuse(`groups of rules can be nested at most ${SMART_DEPTH_MAX} deep`);
  const rules = all ?? any;
  if (!Array.isArray(rules) || rules.length === 0)
    return refuse('a group must have a list named all or any with at least one rule');
  const decoded = rules.map((rule) => decodeRule(rule, depth));
  return all === undefined ? { any: decoded } : { all: decoded };
}

function decodeRule(value: unknown, depth: number): Rule {
  const rule = record(value, 'a rule');
  return Object.hasOwn(rule, 'all') || Object.hasOwn(rule, 'any')
    ? decodeGroup(rule, depth + 1)
    : decodeCondition(rule);
}

type Check = (value: unknown) => boolean;

const isText: Check = (value) =>
  typeof value === 'string' &&
  value.length <= TAG_CHARACTERS_MAX &&
  value.trim() !== '' &&
  !/[\p{Cc}\p{Cs}]/u.test(value);
const isNumber: Check = (value) => typeof value === 'number' && Math.abs(value) <= Number.MAX_SAFE_INTEGER;
const isFlag: Check = (value) => typeof value === 'boolean';
const isDays: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= DAYS_MAX;
const isRangeOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.length === 2 && value.every(check) && value[0] <= value[1];

const isDay: Check = (value) => {
  if (typeof value !== 'string' || !/^\d{4}-\d\d-\d\d$/.test(value)) return false;
  const time = Date.parse(value);
  // some JavaScript engines read 30 February as 1 March
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(value);
};

const TEXT = { check: isText, what: `text of 1 to ${TAG_CHARACTERS_MAX} characters` };
const NUMBER = { check: isNumber, what: 'a number' };
const FLAG = { check: isFlag, what: 'true or false' };
const DAYS = { check: isDays, what: 'a number of days' };
const DAY = { check: isDay, what: 'a date such as 2024-12-31' };

/** Operators of each kind of field, with the value that each needs. */
const OPERATORS: Readonly<Record<Field['kind'], Readonly<Record<string, typeof TEXT>>>> = {
  text: { is: TEXT, isNot: TEXT, contains: TEXT, notContains: TEXT, startsWith: TEXT, endsWith: TEXT },
  number: {
    is: NUMBER,
    isNot: NUMBER,
    moreThan: NUMBER,
    lessThan: NUMBER,
    atLeast: NUMBER,
    atMost: NUMBER,
    between: { check: isRangeOf(isNumber), what: 'two numbers, the smaller one first' },
  },
  date: {
    inTheLast: DAYS,
    notInTheLast: DAYS,
    before: DAY,
    since: DAY,
    between: { check: isRangeOf(isDay), what: 'two dates such as 2024-12-31, the earlier one first' },
  },
  flag: { is: FLAG },
  playlist: { is: TEXT, isNot: TEXT },
  library: { is: TEXT, isNot: TEXT },
};

/** @throws PeerError BAD_USAGE */
export function decodeCondition({ field: name, op, value, ...rest }: Readonly<Record<string, unknown>>): Condition {
  refuseMore(rest, 'a rule');
  const field = fieldOf(oneOf(FIELDS, name, 'field'));
  const operators = { ...OPERATORS[field.kind], ...(field.optional && { exists: FLAG }) };
  const { check, what } = operators[oneOf(operators, op, 'operator')] as typeof TEXT;
  if (!check(value)) refuse(`${name} ${op} needs ${what}, not ${quoted(value)}`);
  return { field: name, op, value } as Condition;
}

const { playlist: _playlist, library: _library, ...SORTED_BY } = { random: true, ...FIELDS };

function decodeOrder(value: unknown): Rules['order'] {
  if (value === undefined) return DEFAULT_ORDER;
  if (!Array.isArray(value) || value.length === 0) return refuse('the order must be a list of one or more fields');
  const orders = value.map((each): Order => {
    const { by, descending = false, ...rest } = record(each, 'an order');
    refuseMore(rest, 'an order');
    if (typeof descending !== 'boolean') refuse('descending must be true or false');
    const field = oneOf(SORTED_BY, by, 'order');
    return { by: field, descending: field !== 'random' && descending === true };
  });
  return orders as [Order, ...Order[]];
}

function decodeLimit(value: unknown): Rules['limit'] {
  if (value === undefined || value === null) return null;
  const { songs, percent, ...rest } = record(value, 'the limit');
  refuseMore(rest, 'the limit');
  const isWhole = (number: unknown, most: number): number is number =>
    Number.isSafeInteger(number) && (number as number) >= 1 && (number as number) <= most;
  if (percent === undefined && isWhole(songs, Number.MAX_SAFE_INTEGER)) return { songs };
  if (songs === undefined && isWhole(percent, 100)) return { percent };
  return refuse('the limit must be a whole number of songs (1 or more) or a percentage from 1 to 100');
}

function record(value: unknown, what: string): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Record<string, unknown>)
    : refuse(`cannot read ${what}: ${quoted(value)}`);
}

function refuseMore(rest: object, what: string): void {
  const [name] = Object.keys(rest);
  if (name !== undefined) refuse(`this version does not support ${quoted(name)} in ${what}`);
}

function oneOf<T extends object>(known: T, name: unknown, what: string): keyof T & string {
  if (typeof name === 'string' && Object.hasOwn(known, name)) return name as keyof T & string;
  return refuse(
    `this version does not support the ${what} ${quoted(name)}; use one of ${Object.keys(known).join(', ')}`,
  );
}

/** A value as somebody wrote it, on one line. */
export const quoted = (value: unknown): string =>
  inspect(value, { depth: 1, compact: true, breakLength: Infinity }).slice(0, 48);

export function refuse(message: string): never {
  throw new PeerError('BAD_USAGE', message);
}
