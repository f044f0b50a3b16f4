// Parses the rules of a smart playlist from options, and formats them for display.
import { PeerError } from '../../lib/errors.ts';
import { isNamedLibrary, libraryIdOf } from '../../lib/music/libraries.ts';
import { decodeRules, type Rule, type Rules } from '../../peer/user-data/playlists/smart/rules.ts';
import { librariesIn } from '../../peer/user-data/playlists/smart/sources.ts';
import { conditionWords, orderWords, parseCondition, parseOrder } from '../../peer/user-data/playlists/smart/words.ts';
import type { Client } from '../client.ts';
import { wholeNumber } from './whole-number.ts';

export interface RuleOptions {
  readonly rule?: readonly string[] | undefined;
  /** A song only has to match one of the rules. */
  readonly any?: boolean | undefined;
  readonly order?: string | undefined;
  readonly limit?: string | undefined;
}

/** @returns undefined for a playlist without rules
 *  @throws PeerError BAD_USAGE */
export function rulesFrom({ rule, any = false, order, limit }: RuleOptions): Rules | undefined {
  if (rule === undefined) {
    if (any || order !== undefined || limit !== undefined)
      throw new PeerError('BAD_USAGE', '--any, --order and --limit require --rule');
    return undefined;
  }
  return decodeRules({
    [any ? 'any' : 'all']: rule.map(parseCondition),
    ...(order !== undefined && { order: parseOrder(order) }),
    ...(limit !== undefined && { limit: { songs: wholeNumber('--limit', limit, 1) } }),
  });
}

/** Refuses a mistyped library, because 'library is not Kidz' would match every song. @throws PeerError NOT_FOUND */
export async function checkLibraries(client: Client, rules: Rules): Promise<void> {
  const typed = librariesIn(rules).filter((name) => isNamedLibrary(libraryIdOf(name)));
  if (typed.length === 0) return;

  const { libraries } = await client.api('GET /api/libraries');
  const unknown = typed.find((name) => !libraries.some(({ id }) => id === libraryIdOf(name)));
  if (unknown === undefined) return;
  const known = libraries.map(({ name }) => name).join(', ');
  throw new PeerError('NOT_FOUND', `there is no library named ${unknown}; choose from: ${known}`);
}

/** One line: 'genre is jazz, and starred or rating at least 4; most plays; at most 50 songs'. */
export function rulesLine(value: unknown): string {
  try {
    const rules = decodeRules(value);
    const { limit } = rules;
    const most = limit === null ? [] : [`at most ${'songs' in limit ? `${limit.songs} songs` : `${limit.percent}%`}`];
    return [ruleWords(rules), orderWords(rules.order), ...most].join('; ');
  } catch {
    return 'These rules need a newer version of spotify-peer';
  }
}

function ruleWords(rule: Rule): string {
  if ('all' in rule) return rule.all.map(ruleWords).join(', and ');
  return 'any' in rule ? rule.any.map(ruleWords).join(' or ') : conditionWords(rule);
}
