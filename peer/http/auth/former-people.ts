// People who have left a private house. Their data stays under their names, so a new account with such a name gets it.
import { PeerError } from '../../../lib/errors.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import type { People } from '../../user-data/user-data.ts';

/** Whether a person can't log in because their account was removed, is locked or has expired, or because they were
 *  removed while the house was open. */
export const isFormerPerson = ({ accounts, profiles }: People, profile: Profile): boolean =>
  (accounts.hadAccount({ profile }) || profiles.isUnlisted(profile)) &&
  !accounts.all().some((account) => account.profile === profile);

/** Refuses an account or invitation under a former person's name, unless the request says that it is for them.
 *  @throws PeerError BAD_USAGE, EXISTS */
export function checkSamePerson(
  people: People,
  request: { readonly name: string; readonly samePerson?: boolean | undefined },
): void {
  people.accounts.checkFree(request.name);
  const { profile, name } = people.profiles.named(request.name);
  if (request.samePerson || !isFormerPerson(people, profile)) return;

  const advice = 'confirm that it is the same person, or choose another name';
  throw new PeerError('EXISTS', `${name} was in this house before, and their data was kept; ${advice}`, {
    reason: 'formerPerson',
  });
}
