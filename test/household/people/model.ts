// Models the people, their data in each network and their privacy. A person stays the same under any name, and two
// people stay different under the same one. Like the model of songs, this imports nothing from the product.
import { randomUUID } from 'node:crypto';

/** A playlist, like or play. A story makes each one only once, so it can be recognised wherever it turns up. */
export interface Item {
  readonly kind: 'playlist' | 'like' | 'play' | 'alarm' | 'finish' | 'hidden album' | 'hidden genre';
  /** The playlist's name, or the song's title. */
  readonly name: string;
  /** optional: one side of a merge had kept it, and the other had removed it. withheld: `house open` left it out. */
  state: 'kept' | 'removed' | 'optional' | 'withheld';
  /** Only for a playlist. Likes and plays follow their profile's setting. */
  isPrivate: boolean;
  /** The import that added it, unless the person has added to it since. */
  importId?: string | undefined;
  /** An imported play whose song is missing, which only the person's wishlist shows. */
  isWished?: boolean;
  /** Whether anything else has been done to it, after which an undo may keep it. */
  isEdited?: boolean;
  /** The computer on which a playlist's file is still where it was made. */
  fileOn?: string | undefined;
}

export interface Profile {
  /** The owners, by full name. It has several people only if they agreed to share it. */
  readonly people: Set<string>;
  /** The first name in lower case, which always means this profile. */
  id: string;
  name: string;
  formerNames: Set<string>;
  /** Two profiles have one of these in common if a move has copied one to the other. */
  readonly roots: Set<string>;
  /** The roots of the profiles whose backups created this one, or were given to it by name. */
  readonly restoredFrom: Set<string>;
  account: 'owner' | 'member' | 'guest' | undefined;
  isListeningPrivate: boolean;
  /** By their labels. */
  readonly items: Map<string, Item>;
}

export interface Household {
  /** Undefined while its network is open. */
  joinCode: string | undefined;
  readonly profiles: Profile[];
  /** The computers that were there when it was made private. Only they take its data along in `house open`. */
  readonly founders: Set<string>;
  /** Whether a computer started it by running `house open`. */
  readonly isReopened: boolean;
  lastToLeave?: string;
}

export const labelOf = ({ kind, name }: Pick<Item, 'kind' | 'name'>): string =>
  kind === 'playlist' ? `the playlist "${name}"` : `the ${kind} of "${name}"`;

export const whoIs = ({ people }: Profile): string => [...people].join(' and ');

export const isSamePerson = (one: Profile, other: Profile): boolean =>
  [...one.people].some((person) => other.people.has(person));

export const answersTo = (profile: Profile, name: string): boolean =>
  profile.name === name || profile.formerNames.has(name);

export const isSecret = (profile: Profile, item: Item): boolean =>
  item.kind === 'playlist' ? item.isPrivate : profile.isListeningPrivate;

export const hasAccounts = ({ profiles }: Household): boolean => profiles.some(({ account }) => account);

export function addProfile({ profiles }: Household, people: Iterable<string>, name: string): Profile {
  const fresh = { account: undefined, isListeningPrivate: false, items: new Map() };
  const profile: Profile = {
    people: new Set(people),
    id: name.toLowerCase(),
    name,
    formerNames: new Set(),
    roots: new Set([randomUUID()]),
    restoredFrom: new Set(),
    ...fresh,
  };
  profiles.push(profile);
  return profile;
}

export class People {
  /** By the number of their network. */
  readonly households: Household[] = [];
  /** By the name of their file. */
  readonly backups = new Map<string, readonly Profile[]>();
  /** The destination of `house back` for each computer. */
  readonly previousNetworks = new Map<string, number>();
  /** The computers that still store an open network that they have left. */
  readonly storingOpenNetwork = new Set<string>();
  readonly #usedLabels = new Set<string>();

  /** @returns the number of its network */
  addHousehold({ joinCode, isReopened = false }: Partial<Household> = {}): number {
    return this.households.push({ joinCode, profiles: [], founders: new Set(), isReopened }) - 1;
  }

  unused(kind: Item['kind'], names: readonly string[]): string[] {
    return names.filter((name) => !this.#usedLabels.has(labelOf({ kind, name })));
  }

  addItem(profile: Profile, item: Pick<Item, 'kind' | 'name'> & Partial<Item>): void {
    this.#usedLabels.add(labelOf(item));
    profile.items.set(labelOf(item), { state: 'kept', isPrivate: false, ...item });
  }
}
