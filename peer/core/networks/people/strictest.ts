// Makes the strictest privacy setting win when the data of two networks comes together. Normally the last write wins,
// but the logical times of two networks say nothing about which write was last.
import { checker } from '../../../../lib/check.ts';
import { decode, encode } from '../../../../lib/codec.ts';
import type { Lamport } from '../../../../lib/lamport.ts';
import { VALUE_BYTES_MAX } from '../../../../lib/limits.ts';
import { kindOf } from '../../../../lib/protocol/kinds.ts';
import type { Value } from '../../../../lib/protocol/operation.ts';
import type { Replica } from '../../../replication/replica.ts';
import { newest, type Winners } from '../../../user-data/base/merge.ts';
import { encodeHistory, mergeHistory } from '../../../user-data/history.ts';
import { parsePrivacyKey } from '../../../user-data/privacy.ts';
import { type Registers, winnersByKey } from './stored-people.ts';

/** The registers whose first element is a privacy setting, with its values from the default to the strictest. */
const LEVELS: ReadonlyMap<string, readonly unknown[]> = new Map<string, unknown[]>([
  ['privacy', [false, true]],
  ['history', [true, false]],
  ['visibility', ['collaborative', 'visible', 'private']],
]);

export interface PrivacySetting {
  /** 0 is the default, and higher is stricter. */
  readonly level: number;
  readonly lamport: Lamport;
  readonly winners: Winners;
}
export type PrivacySettings = ReadonlyMap<string, PrivacySetting>;

const check = checker('BAD_OPERATION');

export const elementsOf = (value: Value): unknown[] =>
  check.list(decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }), 1);

export const isPrivacySetting = (key: string): boolean =>
  LEVELS.has(kindOf(key)) && (key.split('/').length === 2 || parsePrivacyKey(key) !== undefined);

export async function privacySettingsIn(store: Registers): Promise<PrivacySettings> {
  const settings = new Map<string, PrivacySetting>();
  for (const [kind, levels] of LEVELS) {
    for (const [key, winners] of await winnersByKey(store, `${kind}/`)) {
      if (!isPrivacySetting(key)) continue;
      const current = newest(winners, elementsOf);
      const known = current ? levels.indexOf(current.record[0]) : 0;
      const lamport = current?.lamport ?? Math.max(...winners.map((winner) => winner.lamport));
      settings.set(key, { level: known < 0 ? levels.length - 1 : known, lamport, winners });
    }
  }
  return settings;
}

/** Writes the stricter of two settings again wherever it would lose. Call this before the other data arrives. */
export async function keepStrictest(replica: Replica, ours: PrivacySettings, theirs: PrivacySettings): Promise<void> {
  const changes = [...ours].flatMap(([key, own]) => {
    const other = theirs.get(key);
    if (other === undefined || other.level === own.level) return [];
    const [strict, lax] = own.level > other.level ? [own, other] : [other, own];
    if (strict.lamport > lax.lamport) return [];
    replica.clock.catchUp(lax.lamport);
    return { key, value: valueAt(strict.level, key, [...own.winners, ...other.winners]) };
  });
  if (changes.length > 0) await replica.write(changes);
}

function valueAt(level: number, key: string, winners: Winners): Value {
  // The new value replaces this computer's register, which may hold the only record of a clearing.
  const history = kindOf(key) === 'history' ? mergeHistory(winners) : undefined;
  if (history) return encodeHistory({ ...history, counts: false });
  const levels = LEVELS.get(kindOf(key)) ?? [];
  return encode([levels[level] ?? levels.at(-1), ...(newest(winners, elementsOf)?.record.slice(1) ?? [])]);
}
