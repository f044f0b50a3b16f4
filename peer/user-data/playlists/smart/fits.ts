// Tests whether a song fits the rules of a smart playlist. Accents, capitals and typographic signs do not count when
// texts are compared. For whole names, hyphens and spaces do not count either: "Hip-Hop" is "hip hop".
import type { WallClock } from '../../../../lib/time.ts';
import { plainName } from '../../../../lib/music/names.ts';
import { fold } from '../../../../lib/music/fold.ts';
import { libraryIdOf } from '../../../../lib/music/libraries.ts';
import { type Facts, fieldOf } from './fields.ts';
import { remembering } from '../../../../lib/collections/remembering.ts';
import type { Condition, DateCondition, Day, NumberCondition, Rule, TextCondition } from './rules.ts';

export type Test = (facts: Facts) => boolean;

const DAY_MS = 86_400_000;
/** Days since 1970, in UTC, since machines may have different time zones. */
export const dayOf = (time: WallClock): number => Math.floor(time / DAY_MS);

export function testOf(rule: Rule, today: number): Test {
  if ('all' in rule) {
    const tests = rule.all.map((each) => testOf(each, today));
    return (facts) => tests.every((test) => test(facts));
  }
  if ('any' in rule) {
    const tests = rule.any.map((each) => testOf(each, today));
    return (facts) => tests.some((test) => test(facts));
  }
  return conditionOf(rule, today);
}

function conditionOf(condition: Condition, today: number): Test {
  const field = fieldOf(condition.field);
  switch (field.kind) {
    case 'flag':
      return (facts) => field.of(facts) === condition.value;
    case 'date': {
      const test = dateTest(condition as DateCondition, today);
      return (facts) => test(field.of(facts));
    }
    case 'number': {
      if (condition.op === 'exists') return (facts) => Number.isNaN(field.of(facts)) !== condition.value;
      const test = numberTest(condition as NumberCondition);
      const isLess = condition.op === 'lessThan' || condition.op === 'atMost';
      return (facts) => {
        const value = field.of(facts);
        return test(value) && !(isLess && field.zeroIsUnknown && value === 0);
      };
    }
    case 'library': {
      const id = libraryIdOf(condition.value as string);
      return (facts) => field.of(facts).includes(id) === (condition.op === 'is');
    }
    case 'text':
    case 'playlist': {
      if (condition.op === 'exists') return (facts) => field.of(facts).some((text) => text !== '') === condition.value;
      const { op, value } = condition as TextCondition;
      const test = textTest(op, value);
      const isWanted = op !== 'isNot' && op !== 'notContains';
      return (facts) => field.of(facts).some(test) === isWanted;
    }
  }
}

/** Tests a time. Time 0 means never, which is in no range of days. */
function dateTest(condition: DateCondition, today: number): (time: WallClock) => boolean {
  const [first, last] = daysOf(condition, today);
  const isWanted = condition.op !== 'notInTheLast';
  return (time) => (time > 0 && dayOf(time) >= first && dayOf(time) <= last) === isWanted;
}

function daysOf({ op, value }: DateCondition, today: number): readonly [first: number, last: number] {
  const dayIn = (text: Day): number => dayOf(Date.parse(text));
  switch (op) {
    case 'inTheLast':
    case 'notInTheLast':
      return [today - value, Number.POSITIVE_INFINITY];
    case 'since':
      return [dayIn(value), Number.POSITIVE_INFINITY];
    case 'before':
      return [Number.NEGATIVE_INFINITY, dayIn(value) - 1];
    case 'between':
      return [dayIn(value[0]), dayIn(value[1])];
  }
}

function numberTest({ op, value }: NumberCondition): (number: number) => boolean {
  switch (op) {
    case 'is':
      return (number) => number === value;
    case 'isNot':
      return (number) => number !== value;
    case 'moreThan':
      return (number) => number > value;
    case 'lessThan':
      return (number) => number < value;
    case 'atLeast':
      return (number) => number >= value;
    case 'atMost':
      return (number) => number <= value;
    case 'between':
      return (number) => number >= value[0] && number <= value[1];
  }
}

/** Tests one text. For `isNot` and `notContains` the test finds the texts that must not be there. */
export function textTest(op: TextCondition['op'], value: string): (text: string) => boolean {
  const typed = asTyped(value);
  switch (op) {
    case 'is':
    case 'isNot': {
      const plain = plainName(value);
      // many songs have the same artist or genre
      return remembering((text) => plainName(text) === plain);
    }
    case 'contains':
    case 'notContains':
      return (text) => asTyped(text).includes(typed);
    case 'startsWith':
      return (text) => asTyped(text).startsWith(typed);
    case 'endsWith':
      return (text) => asTyped(text).endsWith(typed);
  }
}

const TYPEWRITTEN = /^[\0-\x7f]*$/;
/** The latest answer of `asTyped`, since many rules may ask for the same title in a row. */
let last = { text: '', typed: '' };

/** A text as people type it: in lower case, without accents, and with plain quotes and hyphens. Tags have many curly
 *  quotes and long dashes, which keyboards lack. */
function asTyped(text: string): string {
  if (TYPEWRITTEN.test(text)) return text.toLowerCase();
  if (text !== last.text) {
    const plain = text
      .replace(/[\u2018\u2019\u02bc\u00b4]/g, "'")
      .replace(/[\u201c-\u201e]/g, '"')
      .replace(/[\u2010-\u2015]/g, '-');
    last = { text, typed: fold(plain) };
  }
  return last.typed;
}
