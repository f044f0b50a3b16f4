// Choices of a person about their listening history: whether suggestions may use it, and up to when it is cleared.
//
// `history/<profile>` -> [may be used, cleared up to wall ms, …]
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { WallClock } from '../../lib/time.ts';
import { newest, readable, type Winners } from './merge.ts';
import { parseProfilePart, type Profile, profilePart } from './profile.ts';

export interface History {
  /** Whether suggestions and charts may use what this person hears. */
  readonly counts: boolean;
  /** Plays up to this time are forgotten. */
  readonly clearedAt: WallClock;
  /** Elements that a newer version wrote. An edit keeps them. */
  readonly rest: readonly unknown[];
}

export const NEVER_ASKED: History = { counts: true, clearedAt: 0, rest: [] };

const check = checker('BAD_OPERATION');

export const historyKey = (profile: Profile): string => `history/${profilePart(profile)}`;

export function parseHistoryKey(key: string): { readonly profile: Profile } | undefined {
  const [kind, part, more] = key.split('/');
  const profile = kind === 'history' && more === undefined ? parseProfilePart(part) : undefined;
  return profile && { profile };
}

export const encodeHistory = ({ counts, clearedAt, rest }: History): Value => encode([counts, clearedAt, ...rest]);

/** @throws PeerError BAD_OPERATION */
export function decodeHistory(value: Value): History {
  const [counts, clearedAt, ...rest] = check.list(
    decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }),
    2,
  );
  return { counts: counts !== false, clearedAt: check.count(clearedAt), rest };
}

/** The newest word counts. What one machine cleared stays cleared, whatever another one wrote meanwhile. */
export function mergeHistory(winners: Winners): History | undefined {
  const current = newest(winners, decodeHistory)?.record;
  if (current === undefined) return undefined;
  const cleared = winners.flatMap(({ value }) => (value && readable(value, decodeHistory)?.clearedAt) ?? []);
  return { ...current, clearedAt: Math.max(...cleared) };
}
