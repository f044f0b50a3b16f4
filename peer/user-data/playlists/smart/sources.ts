// The personal data that a smart playlist's rules depend on. Its songs reveal that data to anyone who can open it.
import type { FieldName } from './fields.ts';
import { decodeRules, type Rule, type Rules } from './rules.ts';

const LISTENING_FIELDS: ReadonlySet<string> = new Set<FieldName>([
  ...(['plays', 'albumPlays', 'artistPlays', 'skips', 'heard', 'albumHeard', 'artistHeard'] as const),
  ...(['rating', 'starred', 'starredAt', 'albumRating', 'albumStarred', 'artistStarred'] as const),
]);

export interface RuleSources {
  /** Whether the rules or the order use the owner's plays, likes or ratings. */
  readonly usesListening: boolean;
  /** Names of the playlists that the rules refer to. */
  readonly playlists: readonly string[];
}

const conditionsOf = (rule: Rule): readonly Extract<Rule, { readonly field: string }>[] =>
  'field' in rule ? [rule] : ('all' in rule ? rule.all : rule.any).flatMap(conditionsOf);

const fieldsOf = (rules: Rules): readonly string[] => [
  ...conditionsOf(rules).map(({ field }) => field),
  ...rules.order.map(({ by }) => by),
];

/** Whether the rules or the order use one of these fields. */
export const usesAny = (rules: Rules, ...fields: readonly FieldName[]): boolean =>
  fields.some((field) => fieldsOf(rules).includes(field));

/** Whether a play of one song can affect the other songs of its album or artist. */
export const usesTotals = (rules: Rules): boolean =>
  usesAny(rules, 'albumPlays', 'albumHeard', 'artistPlays', 'artistHeard');

/** Whether the rules or the order use likes or ratings of albums or artists. */
export const usesGroupMarks = (rules: Rules): boolean => usesAny(rules, 'albumStarred', 'artistStarred', 'albumRating');

/** The names of the libraries that the rules refer to. */
export const librariesIn = (rules: Rules): readonly string[] =>
  conditionsOf(rules).flatMap((condition) => (condition.field === 'library' ? condition.value : []));

export function sourcesOf(stored: unknown): RuleSources {
  try {
    const rules = decodeRules(stored);
    const conditions = conditionsOf(rules);
    return {
      usesListening: fieldsOf(rules).some((field) => LISTENING_FIELDS.has(field)),
      playlists: conditions.flatMap((condition) => (condition.field === 'playlist' ? condition.value : [])),
    };
  } catch {
    // Rules from a newer version select no songs here.
    return { usesListening: false, playlists: [] };
  }
}
