// The rules of a smart playlist in plain words: 'Songs that you like and that you have not played for 60 days.'
import type { VNode } from 'preact';
import { number } from '../../locales/format.ts';
import { STRONG, strong } from '../../locales/shared/strong.ts';
import { language } from '../../locales/language.ts';
import { smartRules } from '../../locales/later-texts.ts';
import { libraryName } from '../../state/library/library-name.ts';
import type { Condition, Rule, Rules } from './rules.ts';
import { isCondition, jointOf, orderName, rulesIn } from './rules.ts';

/** Person whose stars and plays count; null for the one who reads. */
type Who = string | null;

const lists = {
  all: new Intl.ListFormat(language, { type: 'conjunction' }),
  any: new Intl.ListFormat(language, { type: 'disjunction' }),
};

function valuesOf({ value, field }: Condition): string[] {
  if (field === 'library') return [libraryName(String(value))];
  return [value].flat().map((one) => (typeof one === 'number' && field !== 'year' ? number(one) : String(one)));
}

function clauseOf(rule: Rule, who: Who): string {
  if (!isCondition(rule)) {
    const inner = rulesIn(rule).map((one) => clauseOf(one, who));
    const joint = jointOf(rule);
    return inner.length === 1 ? (inner[0] as string) : smartRules.together[joint](lists[joint].format(inner));
  }

  const { fields, operators, units, days } = smartRules;
  const unit = rule.op === 'inTheLast' || rule.op === 'notInTheLast' ? days : units[rule.field];
  const value = [valuesOf(rule).join(smartRules.and), unit].filter(Boolean).join(' ');
  const whose = smartRules.whose(fields[rule.field], operators[rule.op], strong(value));
  return smartRules.clause(rule, valuesOf(rule), who) ?? whose;
}

const capital = (text: string): string => text.charAt(0).toLocaleUpperCase(language) + text.slice(1);

/** Description of a smart playlist, in a sentence or two. */
export function inWords(rules: Rules, who: Who): VNode {
  const clauses = lists[jointOf(rules)].format(rulesIn(rules).map((rule) => clauseOf(rule, who)));

  const name = orderName(rules.order);
  const order = name === undefined ? '' : smartRules.orders[name];
  const { limit } = rules;
  const most = limit == null ? undefined : 'songs' in limit ? number(limit.songs) : `${limit.percent} %`;
  const all = order === '' ? '' : `${capital(order)}.`;
  const rest = most === undefined ? all : smartRules.atMost(most, order).replace(', .', '.');

  const parts = `${smartRules.songs} ${clauses}. ${rest}`.split(STRONG);
  return <>{parts.map((part, i) => (i % 2 === 1 ? <b key={i}>{part}</b> : part))}</>;
}
