// Makes the strictest privacy setting win when the data of two networks comes together. The logical times of
// two networks say nothing about which write was last, or which writes it had seen.
import type { PeerId } from '../../../../lib/ids.ts';
import type { Lamport } from '../../../../lib/lamport.ts';
import { kindOf } from '../../../../lib/protocol/kinds.ts';
import type { Value } from '../../../../lib/protocol/operation.ts';
import type { Replica } from '../../../replication/replica.ts';
import type { Winners } from '../../../user-data/base/merge.ts';
import { encodeChoice, mergeChoices, type Scale } from '../../../user-data/base/privacy-choice.ts';
import { HISTORY, mergeHistory } from '../../../user-data/history.ts';
import { VISIBILITY_SCALE } from '../../../user-data/playlists/playlist-details.ts';
import { parsePrivacyKey, SWITCH_SCALE } from '../../../user-data/privacy.ts';
import { type Registers, winnersByKey } from './stored-people.ts';

/** The registers whose first field is a privacy setting, with its values from the default to the strictest. */
const LEVELS: ReadonlyMap<string, Scale> = new Map<string, Scale>([
  ['privacy', SWITCH_SCALE],
  ['history', [true, false]],
  ['visibility', VISIBILITY_SCALE],
]);

export interface PrivacySetting {
  /** 0 is the default, and higher is stricter. */
  readonly level: number;
  /** The time of the latest write, which may have lost to a stricter one. */
  readonly lamport: Lamport;
  /** When and where the winning choice was made. */
  readonly chosenAt: Lamport;
  readonly chosenOn?: PeerId | undefined;
  readonly winners: Winners;
}
export type PrivacySettings = ReadonlyMap<string, PrivacySetting>;

export const isPrivacySetting = (key: string): boolean =>
  LEVELS.has(kindOf(key)) && (key.split('/').length === 2 || parsePrivacyKey(key) !== undefined);

export async function privacySettingsIn(store: Registers): Promise<PrivacySettings> {
  const settings = new Map<string, PrivacySetting>();
  for (const [kind, levels] of LEVELS) {
    for (const [key, winners] of await winnersByKey(store, `${kind}/`)) {
      if (!isPrivacySetting(key)) continue;
      const { level = 0, lamport: chosenAt = 0, origin: chosenOn } = mergeChoices(winners, levels)?.winner ?? {};
      const lamport = Math.max(...winners.map((winner) => winner.lamport));
      settings.set(key, { level, lamport, chosenAt, chosenOn, winners });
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
    if (strict.chosenAt > lax.lamport) return [];
    replica.clock.catchUp(Math.max(lax.lamport, strict.lamport));
    return { key, value: valueAt(strict, key, [...own.winners, ...other.winners], replica.self) };
  });
  if (changes.length > 0) await replica.write(changes);
}

/** Encodes the register value that repeats the stricter setting. */
function valueAt(strict: PrivacySetting, key: string, winners: Winners, self: PeerId): Value {
  // The new value replaces this computer's register, which may hold the only record of a clearing.
  const history = kindOf(key) === 'history' ? mergeHistory(winners) : undefined;
  if (history) return HISTORY.encode({ ...history, counts: false });
  const scale = LEVELS.get(kindOf(key)) ?? [];
  const known = mergeChoices(winners, scale);
  // The note of a person's setting names the libraries that they are limited to, which a lifted limit doesn't have.
  const noted = kindOf(key) === 'privacy' ? mergeChoices(strict.winners, scale) : known;
  const setting = scale[strict.level] ?? scale.at(-1);
  return encodeChoice(known, { self, scale, setting, note: noted?.winner.stored.note });
}
