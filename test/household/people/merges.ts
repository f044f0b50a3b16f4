// The expected result of merging data in a move or a restore. The stricter privacy always wins.
import { addProfile, answersTo, type Household, isSamePerson, isSecret, type Item, type Profile } from './model.ts';

interface Transfer {
  readonly from: Profile;
  readonly to: Profile;
}

/** The profile of someone who arrives under a name. It is never that of somebody else with that name. */
export const ownProfile = (household: Household, from: Profile, name: string): Profile =>
  household.profiles.find((one) => answersTo(one, name) && isSamePerson(one, from)) ??
  addProfile(household, from.people, name);

export const earlierCopy = ({ profiles }: Household, { roots }: Profile): Profile | undefined =>
  profiles.find((other) => [...other.roots].some((root) => roots.has(root)));

/** The profiles that only a restored backup links to this one. */
export const restoredCopies = ({ profiles }: Household, from: Profile): Profile[] =>
  profiles.filter((other) =>
    [...other.roots, ...other.restoredFrom].some((root) => from.roots.has(root) || from.restoredFrom.has(root)),
  );

export function mergeProfile({ profiles }: Household, { from, to }: Transfer): void {
  for (const person of from.people) to.people.add(person);
  for (const root of from.roots) to.roots.add(root);
  to.isListeningPrivate ||= from.isListeningPrivate;
  for (const [label, item] of from.items) {
    if (item.state === 'withheld') continue;
    const present = to.items.get(label) ?? { ...item };
    // A playlist that another profile has already may stay with that one.
    const rivals = profiles.flatMap(
      (other) => (other !== to && item.kind === 'playlist' && other.items.get(label)) || [],
    );
    for (const one of [present, ...rivals]) if (one.state !== item.state) one.state = 'optional';
    if (rivals.length > 0) present.state = 'optional';
    present.isPrivate ||= item.isPrivate;
    present.isEdited ||= item.isEdited || item.importId !== present.importId;
    to.items.set(label, present);
  }
}

/** A restore adds what was removed since. @param mayExpose whether someone agreed to show private data to everyone */
export function restoreProfile({ joinCode }: Household, { from, to }: Transfer, mayExpose: boolean): void {
  to.isListeningPrivate ||= from.isListeningPrivate;
  for (const [label, item] of from.items) {
    if (item.state === 'removed' || item.state === 'withheld') continue;
    const present: Item = to.items.get(label) ?? { ...item, state: isSecret(from, item) ? 'withheld' : 'removed' };
    const mayArrive = (item.isWished && !isSecret(from, item)) || (joinCode ? isSamePerson(from, to) : mayExpose);
    if (present.state !== 'kept' && (present.state !== 'withheld' || mayArrive)) present.state = item.state;
    present.isPrivate ||= item.isPrivate;
    present.isEdited = true;
    to.items.set(label, present);
  }
}

/** A profile as `house open` shows it to everyone. */
export function opened(profile: Profile, hasConsent: boolean): Profile {
  const copy = { ...structuredClone(profile), account: undefined };
  for (const item of hasConsent ? [] : copy.items.values()) {
    if (isSecret(copy, item) || item.isWished) item.state = 'withheld';
    // The list of imports stays at home too.
    item.importId = undefined;
  }
  return copy;
}

/** Returns what was done after `house open`. What a person has shared at home in the meantime stays shared. */
export function mergeBack(home: Household, from: Profile): void {
  const to = home.profiles.find(({ id }) => id === from.id) ?? addProfile(home, from.people, from.id);
  if (to.items.size > 0) from.isListeningPrivate = false;
  for (const [label, item] of from.items) if (to.items.has(label)) item.isPrivate = false;
  mergeProfile(home, { from, to });
}
