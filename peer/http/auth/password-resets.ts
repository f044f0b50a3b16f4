// Helpers for password resets. Each account has a computer whose own login can reset its password. That right only
// moves to a successor that someone names, either on the computer that has the right or with an owner's login. So a
// child's laptop never acquires it by itself.
import { commandFor, type Message, say } from '../../../lib/advice.ts';
import { PeerError } from '../../../lib/errors.ts';
import { type PeerId, shortId } from '../../../lib/ids.ts';
import type { Core } from '../../core/core.ts';
import type { Account } from '../../user-data/accounts/account.ts';

/** Checks that `successor` can take over password resets from a retired computer.
 *  @throws PeerError BAD_USAGE, NOT_FOUND */
export async function checkSuccessor(
  core: Core,
  { retired, successor }: { readonly retired: PeerId; readonly successor: PeerId },
): Promise<void> {
  const { catalog, household } = await core.session();
  await catalog.settled();
  if (successor === retired || catalog.leaves(successor) || catalog.isForgotten(successor))
    throw new PeerError('BAD_USAGE', 'the successor must be a computer that is staying; choose another');
  if (successor !== core.id && !household.has(successor))
    throw new PeerError('NOT_FOUND', 'the successor is not a computer of this house');
}

/** What to do about a forgotten password that this computer can't reset. */
export function resetAdvice(core: Core, account: Account, everyone: readonly Account[]): Message {
  const { computer } = account.resetsOn;
  const owner = everyone.find(({ id, rank }) => rank === 'owner' && id !== account.id);
  const there = `If the password is forgotten, run this on ${core.nameOf(computer) || shortId(computer)}`;
  if (owner) return `${there}, or ask an owner to add: --as '${owner.name}'`;
  const inBrowser = `or change it in a browser where ${account.name} is still logged in`;
  return say`${there}, ${inBrowser}. If both are gone, move everything but the passwords to a new house with: ${commandFor('house join --bring NEW-JOIN-CODE')}`;
}
