// Finds a person in the list of profiles, for clients that remember a name that may have changed since.
import type { ProfileJson } from '../api/users.ts';
import { comparable, folded } from '../typed-names.ts';

/** The person who has or had this name. */
export function findProfile(profiles: readonly ProfileJson[], name: string): ProfileJson | undefined {
  const wanted = comparable(folded(name));
  return profiles.find((one) => [one.name, ...(one.formerNames ?? [])].some((each) => comparable(each) === wanted));
}

/** The name to show and to compare with responses. */
export function currentNameIn(profiles: readonly ProfileJson[], name: string): string {
  return findProfile(profiles, name)?.name ?? name;
}

/** The name to remember. A later name can pass to someone who took it at the same time, but a first name can't. */
export function permanentNameIn(profiles: readonly ProfileJson[], name: string): string {
  const person = findProfile(profiles, name);
  if (person === undefined || person.id === comparable(folded(name))) return name;
  return [person.name, ...(person.formerNames ?? [])].find((one) => comparable(one) === person.id) ?? person.id;
}
