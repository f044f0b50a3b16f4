// The names with which accounts were created, which determine their profiles. Of two accounts that were given one name at
// the same time, the first keeps it and the other gets a number.
import type { Lamport } from '../../../lib/lamport.ts';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { comparable } from '../../../lib/typed-names.ts';
import type { Profile } from '../base/profile.ts';
import type { AccountId, AccountRecord } from './account-records.ts';

interface AllAccounts {
  readonly accounts: ReadonlyMap<AccountId, AccountRecord>;
  readonly removed: ReadonlyMap<AccountId, Lamport>;
}

/** Appends a number, as in `Anna-2`. A long name loses its last letters, so that the result isn't too long. */
export function numbered(name: string, number: number): string {
  const letters = [...name];
  const withNumber = (): string => `${letters.join('')}-${number}`;
  while (Math.max(withNumber().length, comparable(withNumber()).length) > PROFILE_CHARACTERS_MAX) letters.pop();
  return withNumber();
}

/** The names of all accounts, including removed ones, the oldest first. A numbered account keeps its number when its
 *  namesake is removed, because the plain name would lead to that person's playlists and likes. Only an account that is
 *  created after the removal can have the freed name. */
export function accountNames({ accounts: all, removed }: AllAccounts): ReadonlyMap<AccountId, string> {
  const takenUntil = new Map<string, Lamport>();
  const names = new Map<AccountId, string>();
  const byBirth = [...all].sort(([a, one], [b, other]) => one.born - other.born || (a < b ? -1 : 1));
  for (const [id, { name, born }] of byBirth) {
    let free = name;
    for (let n = 2; (takenUntil.get(comparable(free)) ?? 0) > born; n++) free = numbered(name, n);
    takenUntil.set(comparable(free), removed.get(id) ?? Infinity);
    names.set(id, free);
  }
  return names;
}

/** Undefined if the profile has never had an account. */
export const firstAccountName = (all: AllAccounts, profile: Profile): string | undefined =>
  [...accountNames(all).values()].find((name) => comparable(name) === profile);
