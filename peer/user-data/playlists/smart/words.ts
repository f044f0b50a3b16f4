// Rules and orders as people type them: 'year from 1990 to 1999', 'most played'. One table of sentences serves for
// reading and for writing. So every rule that is shown can be typed again.
import { formatDuration } from '../../../../lib/text/duration-text.ts';
import { FIELD_NAMES, type FieldName, fieldOf } from './fields.ts';
import { type Condition, decodeCondition, type Order, quoted, refuse, type Rules } from './rules.ts';

// --- rules

interface Sentence {
  /** The sentence, with `…` in place of each value. */
  readonly words: string;
  readonly field: FieldName;
  readonly op: string;
  /** Value of a sentence without `…`. */
  readonly value?: boolean | number;
}

/** All sentences. When several mean the same rule, the first is shown. When several fit a typed text, the first
 *  counts: so 'is not' stands before 'is'. */
const SENTENCES: readonly Sentence[] = [
  { words: 'every song', field: 'plays', op: 'atLeast', value: 0 },
  { words: 'never played', field: 'plays', op: 'is', value: 0 },
  { words: 'never heard', field: 'plays', op: 'is', value: 0 },
  ...FIELD_NAMES.flatMap((name) => sentencesOf(name, fieldOf(name).words)),
  ...FIELD_NAMES.flatMap((name) => {
    const { also } = fieldOf(name);
    return also === undefined ? [] : sentencesOf(name, also);
  }),
];

function sentencesOf(name: FieldName, words: string): Sentence[] {
  const field = fieldOf(name);
  const say = (sentence: string, op: string, value?: boolean | number): Sentence => ({
    words: sentence,
    field: name,
    op,
    ...(value !== undefined && { value }),
  });
  const there = field.optional ? [say(`with ${words}`, 'exists', true), say(`without ${words}`, 'exists', false)] : [];

  switch (field.kind) {
    case 'flag':
      return [say(words, 'is', true), say(field.not, 'is', false)];
    case 'playlist':
      return [say(`${words} …`, 'is'), say(`not ${words} …`, 'isNot')];
    case 'library':
      return [say(`${words} is not …`, 'isNot'), say(`${words} is …`, 'is')];
    case 'text':
      return [
        ...there,
        say(`${words} is not …`, 'isNot'),
        say(`${words} is …`, 'is'),
        say(`${words} contains …`, 'contains'),
        say(`${words} does not contain …`, 'notContains'),
        say(`${words} starts with …`, 'startsWith'),
        say(`${words} ends with …`, 'endsWith'),
      ];
    case 'number':
      return [
        ...there,
        ...(field.zeroIsUnknown ? [say(`with ${words}`, 'isNot', 0), say(`without ${words}`, 'is', 0)] : []),
        say(`${words} is not …`, 'isNot'),
        say(`${words} is …`, 'is'),
        say(`${words} more than …`, 'moreThan'),
        say(`${words} less than …`, 'lessThan'),
        say(`${words} at least …`, 'atLeast'),
        say(`${words} at most …`, 'atMost'),
        say(`${words} from … to …`, 'between'),
        say(`${words} between … and …`, 'between'),
      ];
    case 'date': {
      const not = words.replace(/\S+$/, 'not $&');
      return [
        say(`${words} in the last …`, 'inTheLast'),
        ...(field.always ? [say(`${words} more than … ago`, 'notInTheLast')] : []),
        say(`${not} for …`, 'notInTheLast'),
        say(`${not} in the last …`, 'notInTheLast'),
        say(`${words} since …`, 'since'),
        say(`${words} before …`, 'before'),
        say(`${words} from … to …`, 'between'),
        say(`${words} between … and …`, 'between'),
      ];
    }
  }
}

/** @throws PeerError BAD_USAGE that says what is possible */
export function parseCondition(typed: string): Condition {
  const text = typed.trim();
  for (const { words, field, op, value } of SENTENCES) {
    const values = new RegExp(`^${words.replaceAll(' ', '\\s+').replaceAll('…', '(.+?)')}$`, 'isu')
      .exec(text)
      ?.slice(1);
    if (values === undefined) continue;
    const read = values.map((each) => parseValue(each, field, op));
    return decodeCondition({ field, op, value: value ?? (op === 'between' ? read : read[0]) });
  }

  const begun = FIELD_NAMES.filter((name) => text.toLowerCase().startsWith(fieldOf(name).words));
  const possible = begun.flatMap((name) => sentencesOf(name, fieldOf(name).words)).map(({ words }) => words);
  if (possible.length > 0) refuse(`${quoted(text)} is not a valid rule; try one of: ${possible.join(', ')}`);
  const beginnings = new Set(FIELD_NAMES.map((name) => fieldOf(name).words));
  return refuse(`${quoted(text)} is not a valid rule; a rule starts with one of: ${[...beginnings].join(', ')}`);
}

export function conditionWords(condition: Condition): string {
  const { field, op, value } = condition;
  const sentence = SENTENCES.find(
    (each) => each.field === field && each.op === op && (each.value === undefined || each.value === value),
  ) as Sentence;
  const values = [value].flat();
  return sentence.words.replace(/…/g, () => valueWords(values.shift() as string | number, field, op));
}

// --- values

/** Units by their names. The first letters are enough: 'min', 'h'. */
const SECONDS = { seconds: 1, minutes: 60, hours: 3_600 };
const DAYS = { days: 1, weeks: 7, months: 30, years: 365 };
const BYTES = { GB: 1e9, MB: 1e6, kB: 1e3, bytes: 1 };

const isAge = (op: string): boolean => op === 'inTheLast' || op === 'notInTheLast';

function parseValue(text: string, field: FieldName, op: string): string | number {
  const { kind } = fieldOf(field);
  if (isAge(op)) return amountOf(text, DAYS);
  if (kind === 'date') return text;
  if (kind !== 'number') return text.replace(/^"(.+)"$/su, '$1');

  const clock = /^(?:(\d+):)?(\d+):(\d\d)$/.exec(text);
  if (field === 'length' && clock !== null)
    return Number(clock[1] ?? 0) * 3_600 + Number(clock[2]) * 60 + Number(clock[3]);
  if (field === 'length') return amountOf(text, SECONDS);
  if (field === 'size') return amountOf(text, BYTES);

  const number = Number(text);
  return Number.isNaN(number) ? refuse(`${quoted(text)} is not a number`) : number;
}

/** Reads an amount such as '90 seconds', '5 min' or '1.5 GB'. A unit alone means one: 'week'. */
function amountOf(text: string, units: Readonly<Record<string, number>>): number {
  const [, number = '1', unit = ' '] = /^(-?[\d.]+(?:e-?\d+)?)? *(\p{L}+)$/iu.exec(text) ?? [];
  const [, factor = Number.NaN] =
    Object.entries(units).find(([name]) => name.toLowerCase().startsWith(unit.toLowerCase())) ?? [];
  const amount = Number(number) * factor;
  return Number.isNaN(amount) ? refuse(`${quoted(text)} must be a number of ${Object.keys(units).join(', ')}`) : amount;
}

function valueWords(value: string | number, field: FieldName, op: string): string {
  // quotes keep a value that begins with 'not' apart from the operator 'is not'
  if (typeof value === 'string') return /^(?:not\s|["\s])|["\s]$/i.test(value) ? `"${value}"` : value;
  if (isAge(op)) return `${value} ${value === 1 ? 'day' : 'days'}`;
  if (field === 'length')
    return Number.isInteger(value) && value > 0 ? formatDuration(value * 1_000) : `${value} seconds`;
  if (field !== 'size') return String(value);
  const [unit, bytes] = Object.entries(BYTES).find(([, factor]) => value !== 0 && value % factor === 0) ?? ['bytes', 1];
  return `${value / bytes} ${unit}`;
}

// --- orders

/** Orders by their names. When an order has several names, the last one is shown. */
const ORDERS = new Map<string, Order>();
for (const by of FIELD_NAMES) {
  const { kind, words, also = words } = fieldOf(by);
  if (by === 'playlist' || by === 'library') continue;
  const up = { by, descending: false };
  const down = { by, descending: true };
  if (kind === 'date') ORDERS.set(`last ${also}`, down).set(`last ${words}`, down).set(`${words} longest ago`, up);
  else if (kind === 'flag') ORDERS.set(`${words} first`, down).set(`${words} last`, up);
  else ORDERS.set(words, up).set(`${words} descending`, down);
}
ORDERS.set('newest', { by: 'added', descending: true }).set('oldest', { by: 'added', descending: false });
ORDERS.set('most played', { by: 'plays', descending: true }).set('random', { by: 'random', descending: false });

const COMMON_ORDERS = 'newest, most played, last heard, random, artist, year, title and year descending';

/** @param typed one order, or several with commas between them
 *  @throws PeerError BAD_USAGE that says what is possible */
export function parseOrder(typed: string): Rules['order'] {
  const orders = typed.split(',').map((part) => {
    const words = part.trim().toLowerCase().replace(/\s+/g, ' ');
    return ORDERS.get(words) ?? refuse(`${quoted(part.trim())} is not a valid order; examples are ${COMMON_ORDERS}`);
  });
  return orders as [Order, ...Order[]];
}

export function orderWords(orders: Rules['order']): string {
  const known = [...ORDERS].reverse();
  const wordsOf = ({ by, descending }: Order): string | undefined =>
    known.find(([, order]) => order.by === by && order.descending === descending)?.[0];
  return orders.map(wordsOf).join(', ');
}
