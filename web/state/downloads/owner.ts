// Decides whose downloads this page may use. Two houses can have the same address, and two people the same browser.
import { effect, signal } from '@preact/signals';
import { isAtOwnAddress } from '../../api/machines.ts';
import { hasAccess, NOBODY, openSession, permanentName, profileIdOf, session } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import { DownloadStore } from '../../storage/downloads.ts';
import { Outbox } from '../../storage/outbox.ts';

const OWNERS = 'download-owners';

/** Records whose downloads a store in this browser holds, and from which house. `networkTag` identifies the house. */
interface Known {
  readonly store: string;
  readonly networkTag: string;
  readonly person: string;
}

/** One person at one house, with their downloads and their unsent changes. */
export interface Owner {
  readonly networkTag: string;
  readonly store: DownloadStore;
  readonly outbox: Outbox;
}

/** Undefined while nobody is logged in, and if the network can't be identified. */
export const owner = signal<Owner | undefined>(undefined);

export const allKnown = (): readonly Known[] => storedJson(OWNERS) ?? [];

const isHere = ({ networkTag }: Known): boolean => session.peek()?.networkTags?.includes(networkTag) ?? false;

/** The stores that belong to the current house. */
export const knownHere = (): readonly Known[] => allKnown().filter(isHere);

/** Finds or creates this person's store for the current house, and saves its record. */
function recordOf(person: string, networkTag: string): Known {
  const named = (name: string): Known | undefined =>
    knownHere().find((one) => profileIdOf(one.person) === profileIdOf(name));
  // The first name that is entered gets what this browser downloaded without one.
  const known = {
    ...(named(person) ?? named(NOBODY) ?? { store: String(Math.random()).slice(2), networkTag }),
    person,
  };
  const all = new Map([...allKnown(), known].map((one) => [one.store, one]));
  store(OWNERS, JSON.stringify([...all.values()]));
  return known;
}

let person = '';

function chooseOwner(): void {
  const [tag] = session.value?.networkTags ?? [];
  const isAtUntaggedComputer = tag === undefined && !isAtOwnAddress.peek();
  const before = person;
  person = hasAccess.value ? permanentName.value : '';
  // After a failover to a computer that can't open its library and has no tags, the same person keeps their downloads.
  if (isAtUntaggedComputer && person === before) return;
  const known = person && tag ? recordOf(person, tag) : undefined;
  if (known?.store !== owner.peek()?.store.name)
    owner.value = known && {
      networkTag: known.networkTag,
      store: new DownloadStore(known.store),
      outbox: new Outbox(known.store),
    };
}
effect(chooseOwner);

/** The listener's stores from other houses at this address. As in `recordOf`, one without a name counts as theirs. */
export const storesElsewhere = (): string[] =>
  allKnown()
    .filter((one) => !isHere(one) && one.store !== owner.peek()?.store.name)
    .filter((one) => [person, NOBODY].map(profileIdOf).includes(profileIdOf(one.person)))
    .map((one) => one.store);

/** Makes `next` the store in use. The two stores swap houses, so that whatever another tab still writes to the current
 *  one is later offered for a takeover (take-over.ts). */
export function switchStore({ store: { name: current } }: Owner, next: string): void {
  const swapped = { [current]: next, [next]: current };
  const all = allKnown().map((one) => ({ ...one, store: swapped[one.store] ?? one.store }));
  localStorage.setItem(OWNERS, JSON.stringify(all));
  chooseOwner();
}

/** Checks that the page still belongs to this person and house. It asks the computer that answers now, since the phone
 *  may have been carried to another house. */
export async function isAtHome(expected: Owner): Promise<boolean> {
  const hasAnswered = await openSession().then(
    () => true,
    () => false,
  );
  return hasAnswered && session.peek()?.networkTags !== undefined && owner.peek() === expected;
}
