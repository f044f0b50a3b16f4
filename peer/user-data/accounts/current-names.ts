// Translates between the name that is stored in an account and the name that its person has now.
//
// The stored name never changes, because every release derives the account's profile from it. The two differ once the
// person is renamed, or if another account got the same name first (account-names.ts).
import { PeerError } from '../../../lib/errors.ts';
import { comparable } from '../../../lib/typed-names.ts';
import { type NamedProfile, profileNamed } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';
import { numbered } from './account-names.ts';
import type { AccountId } from './account-records.ts';

type Directory = Writer['directory'];

/** Six hex digits give about 16 million numbers. */
const ID_DIGITS_IN_NAME = 6;

/** Appends a number from the account's random id, so that an account made elsewhere is unlikely to get this name. */
export const nameMadeUnique = (name: string, id: AccountId): string =>
  numbered(name, Number.parseInt(id.slice(0, ID_DIGITS_IN_NAME), 16));

/** An account's profile, its current name, and the name that it wanted if somebody else had that first.
 *  @param firstName the stored name, with a number if an older account has that name too */
export function currentNameOf(
  directory: Directory,
  { storedName, firstName }: { readonly storedName: string; readonly firstName: string },
): Pick<NamedProfile, 'profile' | 'name'> & { readonly wanted: string | undefined } {
  const { profile } = profileNamed(firstName);
  const name = directory.laterNamesOf(profile).at(-1) ?? firstName;
  const isNumberedNamesake = name === firstName && name !== storedName;
  const wanted = directory.wantedBy(profile) ?? (isNumberedNamesake ? storedName : undefined);
  return { profile, name, wanted };
}

/** The name to store in a new account. For a person who was renamed before getting it, that is their original name,
 *  because only that leads to their profile.
 *  @throws PeerError EXISTS for somebody's former name, since the account would get that person's data */
export function nameToStore(directory: Directory, wanted: NamedProfile): string {
  const { profile, name } = directory.named(wanted.name);
  const isFormerName = comparable(name) !== wanted.profile;
  if (isFormerName)
    throw new PeerError(
      'EXISTS',
      `${wanted.name} is a former name of ${name}; use ${name} for the same person, or choose another name`,
    );

  const wasRenamed = profile !== wanted.profile;
  return wasRenamed ? (directory.firstNameOf(profile) ?? profile) : wanted.name;
}
