// The rules about people that must hold after every step. They import nothing from the product.
import type { Breach } from '../rules.ts';
import { type Household, isSamePerson, isSecret, type Profile, whoIs } from './model.ts';

/** A playlist, like or play that a computer shows. */
export interface Sighting {
  readonly label: string;
  /** The current and former names of the profile that has it. The trash and the event log leave this empty. */
  readonly names: readonly string[];
}

export interface PersonalView {
  readonly computer: string;
  /** A stranger needs no login on an open network. A computer's own login may see whatever its network has. */
  readonly viewer: Profile | 'a stranger' | "the computer's login";
  readonly sightings: readonly Sighting[];
}

/** Nobody sees another person's private data, or data that was never meant to reach their network. */
export function leaks({ profiles }: Household, { computer, viewer, sightings }: PersonalView): Breach[] {
  const seer = typeof viewer === 'string' ? viewer : whoIs(viewer);
  return sightings.flatMap(({ label, names }): Breach[] => {
    const breach = (why: string): Breach[] => [
      { rule: 'privacy', text: `On ${computer}, ${seer} sees ${label}, ${why}.` },
    ];
    const owners = profiles.filter(({ items }) => (items.get(label)?.state ?? 'withheld') !== 'withheld');
    const [owner] = owners;
    if (!owner) return breach('which nobody agreed to bring to this network');
    const mayShow = (profile: Profile): boolean => {
      const item = profile.items.get(label);
      return typeof viewer === 'string' || isSamePerson(viewer, profile) || !item || !isSecret(profile, item);
    };
    if (!owners.some(mayShow)) return breach(`which ${whoIs(owner)} keeps private`);
    const other = profiles.find((one) => names.includes(one.name) && !owners.some((own) => isSamePerson(own, one)));
    return other ? breach(`which belongs to ${whoIs(owner)}, in the profile of ${whoIs(other)}`) : [];
  });
}

/** A person has everything that they kept, once, and nothing that they removed. */
export function wrongItems(profile: Profile, { computer, sightings }: PersonalView): Breach[] {
  return [...profile.items].flatMap(([label, { state }]) => {
    const times = sightings.filter((seen) => seen.label === label && seen.names.includes(profile.name)).length;
    if (times === 0 ? state !== 'kept' : times === 1 && state !== 'removed') return [];
    const fault =
      [`has lost ${label}`, `still has ${label}, which was removed`][times] ?? `has ${label} ${times} times`;
    return { rule: 'loss', text: `On ${computer}, ${whoIs(profile)} ("${profile.name}") ${fault}.` };
  });
}
