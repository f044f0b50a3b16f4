// The kinds of registers, by the first part of their keys, and whose they are. Replication treats all alike; what
// differs is what may be dropped when a peer changes networks, and what a person reads in the event log.
import { isId, type NetworkId } from '../ids.ts';
import { registersWhere } from '../user-data/kinds.ts';

/** Facts that one machine states about itself or others, and can state again or do without: they follow from its
 *  disk, filter what is read, or tell what a network did. Everything else, kinds of versions to come included, was made by
 *  a person and is never dropped by a program. */
export const OWNED_KINDS = ['copy', 'election', 'forget', 'handover', 'here', 'holding', 'leaving', 'unite'] as const;
/** The kinds of user data that this version knows. peer/user-data/kinds.ts implements them. */
export const USER_KINDS = registersWhere(() => true);
/** Records that accrue by themselves while people listen. They go along into whatever network their machine is in, so
 *  they keep no two networks apart. */
export const LISTENING_KINDS = registersWhere(({ keepsNetworksApart }) => !keepsNetworksApart).sort();
/** Of the owned kinds, what is told to people. */
export const OWNED_EVENTS = ['election', 'forget', 'handover'] as const satisfies readonly (typeof OWNED_KINDS)[number][];

export const kindOf = (key: string): string => {
  const slash = key.indexOf('/');
  return slash < 0 ? key : key.slice(0, slash);
};

export const isUserData = (key: string): boolean => !(OWNED_KINDS as readonly string[]).includes(kindOf(key));

/** Kinds that the event log omits. `picture` holds the pieces of the covers of both playlists and corrections. */
export const QUIET_KINDS = ['picture', ...registersWhere(({ logged }, register) => !logged.includes(register))];

/** Did a person decide it, as a playlist or a star? A network that holds such data is never given up. */
export const isDecided = (key: string): boolean => isUserData(key) && !LISTENING_KINDS.includes(kindOf(key));

/** A queue's list and the autoplay setting. The log only shows what is playing. */
const QUEUE_DETAIL = /^session\/[^/]*\/(autoplay$|[^/]*\/)/;

/** An import sets thousands of these dates, and they would tell everyone which songs it contained. */
const DATE_ADDED = /^correction\/[^/]+\/added$/;

/** The time of a like, a rating or a hiding, which has an entry of its own. */
const MARK_TIME = /^(star|rating|hidden)\/.*\/at$/;

/** Entries of the event log: what a person did, and who coordinates and holds roles since when. Forgetting a
 *  machine is one's own doing too, though it may be said again; a deletion stands there as that of the thing itself. */
export const isEvent = (key: string): boolean =>
  isUserData(key)
    ? !QUIET_KINDS.includes(kindOf(key)) && !QUEUE_DETAIL.test(key) && !DATE_ADDED.test(key) && !MARK_TIME.test(key)
    : (OWNED_EVENTS as readonly string[]).includes(kindOf(key));

export interface KeyRange {
  readonly gte?: string;
  readonly lt?: string;
}

/** Ranges of rows, which are keys that end in NUL: before, between and after these kinds. The keys of a kind are its name, and what
 *  begins with its name and '/'; '0' is the letter after '/'.
 *  @param kinds in order */
const rangesBeside = (kinds: readonly string[]): readonly KeyRange[] => [
  ...kinds.flatMap((kind, i) => [
    { ...(i > 0 && { gte: `${kinds[i - 1]}0` }), lt: kind },
    { gte: `${kind}\u0001`, lt: `${kind}/` },
  ]),
  { gte: `${kinds.at(-1)}0` },
];

/** Where `isUserData` and `isDecided` hold. */
export const USER_DATA_RANGES = rangesBeside(OWNED_KINDS);
export const DECIDED_RANGES = rangesBeside([...OWNED_KINDS, ...LISTENING_KINDS].sort());

const UNITE = 'unite/';

/** `unite/<network id>`: a person has declared this network and its own to be one. */
export const uniteKey = (network: NetworkId): string => `${UNITE}${network}`;

export function unitedNetwork(key: string): NetworkId | undefined {
  const id = key.startsWith(UNITE) ? key.slice(UNITE.length) : undefined;
  return isId(id) ? (id as string as NetworkId) : undefined;
}
