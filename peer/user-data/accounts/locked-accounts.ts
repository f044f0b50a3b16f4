// Computers that can't reach each other may each accept the same invitation. If that gave two accounts one profile,
// nobody can tell which of them is the invited person, so both are locked for good.
import { comparable } from '../../../lib/typed-names.ts';
import type { Profile } from '../base/profile.ts';
import type { AccountId, AccountRecord } from './account-records.ts';

/** Maps each locked account to the profile that it shared.
 *  @param accounts includes removed accounts, so that removing one doesn't unlock the other */
export function lockedAccounts(accounts: ReadonlyMap<AccountId, AccountRecord>): ReadonlyMap<AccountId, Profile> {
  const firstUses = new Map<string, AccountId>();
  const locked = new Map<AccountId, Profile>();
  for (const [id, { invitation, name }] of accounts) {
    if (invitation === undefined) continue;
    const profile = comparable(name) as Profile;
    const use = `${invitation}/${profile}`;
    const first = firstUses.get(use);
    if (first === undefined) firstUses.set(use, id);
    else locked.set(first, profile).set(id, profile);
  }
  return locked;
}
