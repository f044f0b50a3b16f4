// Choices of a person about their listening history: whether suggestions may use it, and what is cleared.
//
// `history/<profile>` -> [may be used, cleared up to wall ms, clearing (clearing.ts), …]
import { checker } from '../../lib/check.ts';
import { decodeTuple, encode } from '../../lib/codec.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { WallClock } from '../../lib/time.ts';
import { type Clearing, clearingByTime, clearingFromTuple, clearingToTuple, mergeClearings } from './clearing.ts';
import { newest, readable, type Winners } from './base/merge.ts';
import { parseProfilePart, type Profile, profilePart } from './base/profile.ts';

export interface History {
  /** Whether suggestions and charts may use what this person hears. */
  readonly counts: boolean;
  /** Releases up to 0.3 hide the plays up to this time. No cleared play is later. */
  readonly clearedAt: WallClock;
  /** Absent if only those releases have cleared the history, or nobody has. */
  readonly clearing?: Clearing;
  /** Elements that a newer version wrote. An edit keeps them. */
  readonly rest: readonly unknown[];
}

export const DEFAULT_HISTORY: History = { counts: true, clearedAt: 0, rest: [] };

const check = checker('BAD_OPERATION');

export const historyKey = (profile: Profile): string => `history/${profilePart(profile)}`;

export function parseHistoryKey(key: string): { readonly profile: Profile } | undefined {
  const [kind, part, more] = key.split('/');
  const profile = kind === 'history' && more === undefined ? parseProfilePart(part) : undefined;
  return profile && { profile };
}

export const encodeHistory = ({ counts, clearedAt, clearing, rest }: History): Value =>
  encode([counts, clearedAt, ...(clearing ? [clearingToTuple(clearing)] : []), ...rest]);

export const clearingOf = ({ clearedAt, clearing }: History): Clearing => clearing ?? clearingByTime(clearedAt);

/** @throws PeerError BAD_OPERATION */
export function decodeHistory(value: Value): History {
  const [counts, clearedAt, ...rest] = decodeTuple(value, 2);
  const history = { counts: counts !== false, clearedAt: check.count(clearedAt), rest };
  return Array.isArray(rest[0]) ? { ...history, clearing: clearingFromTuple(rest[0]), rest: rest.slice(1) } : history;
}

/** Last write wins, except that cleared plays stay cleared whatever another computer wrote meanwhile. */
export function mergeHistory(winners: Winners): History | undefined {
  const current = newest(winners, decodeHistory)?.record;
  if (current === undefined) return undefined;
  const all = winners.flatMap(({ value }) => (value && readable(value, decodeHistory)) ?? []);
  const clearedAt = Math.max(...all.map((history) => history.clearedAt));
  const clearings = all.flatMap(({ clearing }) => clearing ?? []);
  if (clearings.length === 0) return { ...current, clearedAt };
  const byOlderReleases = all
    .filter((history) => !clearings.some(({ atMs }) => atMs === history.clearedAt))
    .map((history) => clearingByTime(history.clearedAt));
  return { ...current, clearedAt, clearing: [...clearings, ...byOlderReleases].reduce(mergeClearings) };
}
