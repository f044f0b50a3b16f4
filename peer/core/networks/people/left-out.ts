// Opening a network leaves accounts and private data behind, and they normally return when it is made private again.
// Computers that joined while it was open may be strangers', as in a shared flat, so then a person has to agree first.
import type { PeerId } from '../../../../lib/ids.ts';
import type { Operation } from '../../../../lib/protocol/operation.ts';
import type { OperationStore } from '../../../../storage/operation-store.ts';
import { type Profile, PROFILE_KEY } from '../../../user-data/base/profile.ts';
import { privateDataOf } from '../../../user-data/private-data.ts';
import { readPeople, winnersByKey } from './stored-people.ts';
import { privacySettingsIn } from './strictest.ts';

/** The data that this computer has stored under one network key. */
interface State {
  readonly store: OperationStore;
  /** The other computers that have joined its network. */
  readonly others: ReadonlySet<PeerId>;
}

const accountsIn = async ({ store }: State): Promise<Operation[]> =>
  [...(await winnersByKey(store, 'account/')).values()].flat();

/** The people whose private data would reach new computers if `former` were merged with the `later` states. */
export async function peopleAtRisk(former: State, later: readonly State[]): Promise<readonly string[]> {
  for (const state of later) {
    const hasNewComputers = !state.others.isSubsetOf(former.others);
    // The opened network has become a household of its own, and a computer is going from one to the other.
    const isSeparate = (await accountsIn(state)).length > 0;
    if (!hasNewComputers && !isSeparate) continue;
    if (await hasReturned(former, later)) return [];

    const { people } = await readPeople({ store: former.store });
    const { owners } = privateDataOf(people);
    if (!(await wasOpenedAs(former, state, owners))) continue;

    const withAccounts = isSeparate ? people.accounts.all().map(({ profile }) => profile) : [];
    return [...new Set([...owners, ...withAccounts])].map(people.profiles.nameOf).sort();
  }
  return [];
}

/** Whether the second state was made by opening `former`. Opening copies the privacy settings and profiles under a new
 *  epoch, while syncing keeps their epochs.
 *  @param owners the people with private data, who may never have changed a setting */
async function wasOpenedAs(former: State, { store }: State, owners: ReadonlySet<Profile>): Promise<boolean> {
  const settings = [...(await privacySettingsIn(former.store)).values()].flatMap(({ winners }) => winners);
  const profiles = await winnersByKey(former.store, PROFILE_KEY.prefix({}));
  const originals = [...settings, ...[...owners].flatMap((profile) => profiles.get(PROFILE_KEY.of({ profile })) ?? [])];
  const copies = await store.held(originals);
  return originals.some(({ lamport, epoch }, i) => copies[i]?.lamport === lamport && copies[i].epoch !== epoch);
}

/** Whether no consent is needed. If a later state has any of the former accounts, someone has agreed on another
 *  computer. A former state without accounts has hidden nothing. */
async function hasReturned(former: State, later: readonly State[]): Promise<boolean> {
  const accounts = await accountsIn(former);
  const held = await Promise.all(later.map(({ store }) => store.held(accounts)));
  return accounts.length === 0 || held.flat().some((account) => account !== undefined);
}
