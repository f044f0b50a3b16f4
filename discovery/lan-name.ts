// Chooses the gateway's name on the LAN: `spotify-peer.local`, or the next numbered one where somebody else has that. A
// pure machine: names heard go in; questions, claims and releases come out. gateway-name.ts carries them out.
//
// The address behind a claim tells whose it is. A member of our own network is our predecessor or successor, and takes
// the name over at once: people must not wait for a probe. Any other address is foreign: another network of the same
// name, or a machine that is called so. There RFC 6762 decides: whoever comes second takes another name (8.1), and of
// two who came at once the greater address stays (8.2).
//
// Nobody probes before a claim, as 8.1 wants it. Every peer listens from its start on, and knows what is taken before
// it can become gateway. A conflict shows after the claim (9): the holder announces again and asks who else answers to
// that name. If somebody does, and goes on, the holder takes the next number. A dispute only leads upwards, so it ends
// after NUMBER_MAX names.
//
// A better name that comes free is taken within the first hour. `house close` needs that: the new network starts with
// a number while the other machines still use the plain name, and they follow within minutes. Later the name stays as
// it is until the role moves.
import { DEFAULT_NETWORK_NAME } from '../lib/crypto/network-key.ts';
import { LAN_NAME_CLAIMS_MAX } from '../lib/limits.ts';
import type { Millis } from '../lib/time.ts';

const BASE = 'spotify-peer';
/** Networks of one name, or machines called so, on one LAN. If all names are taken, the gateway has none. */
const NUMBER_MAX = 9;
/** Every peer asks who has the first four names. More would be questions about names that nobody has. */
const NUMBERS_ASKED = 4;

/** Lifetime of the name in resolvers. A holder that dies says no goodbye, and resolvers that miss its successor follow
 *  the dead one for so long. The price: whoever uses the name asks every ten seconds. */
export const NAME_TTL_MS: Millis = 10_000;

/** Lifetime of a claim here. Names are asked for every minute, and two of three answers may be lost. */
export const CLAIM_KEPT_MS: Millis = 180_000;
/** Age up to which a name is given up for a better one. Later, people have typed it, bookmarked it and shown it to
 *  others. */
export const NAME_YOUNG_MS: Millis = 3_600_000;
/** Claims of one name within this time are one: an announcement arrives by two interfaces, and a defence follows a
 *  claim. A peer that has just come also shows within this time that it is a member. */
const CLAIMS_APART_MS: Millis = 800;
/** Between the questions of a holder that has heard a foreign claim: a little more than CLAIMS_APART_MS. */
const CONFLICT_ASK_MS: Millis = 1_000;
const CONFLICT_ASKS = 5;
/** Claims after which a holder withdraws. The smaller address goes first, and then the greater one is alone. The
 *  greater one waits because its defence may be lost. In the end it goes too, since the other one will not. */
const CLAIMS_TO_YIELD = { smaller: 2, greater: 4 } as const;
/** For so long after it joins a LAN, a computer is the newcomer in any dispute, and gives way at once. */
const NEWCOMER_MS: Millis = 3_000;
/** After the role ends, the name stays so long for a successor, so that it always resolves. */
const LEAVE_MS: Millis = 2_000;

/** The names that a network's gateway may have, best first. */
export const lanNames = (network: string): readonly string[] => {
  const label = network === DEFAULT_NETWORK_NAME ? BASE : `${BASE}-${network}`;
  return Array.from({ length: NUMBER_MAX }, (_, i) => `${label}${i === 0 ? '' : `-${i + 1}`}.local`);
};

/** Whether a host name may be that of a gateway, in any network. Such a name moves between computers. */
export const isLanName = (name: string): boolean =>
  name === `${BASE}.local` || (name.startsWith(`${BASE}-`) && name.endsWith('.local'));

/** An A record of a response. */
export interface Announced {
  readonly name: string;
  readonly address: string;
  /** 0 is a goodbye. */
  readonly ttlMs: Millis;
}

export type Whose = 'mine' | 'ours' | 'foreign';

export type Timer = 'conflict' | 'leave';

export type Input =
  /** @param mine this machine's address on the link where the records were heard, if known */
  | {
      readonly kind: 'heard';
      readonly records: readonly Announced[];
      readonly mine: string | undefined;
      readonly now: Millis;
    }
  /** This machine becomes gateway; a repetition does nothing. */
  | { readonly kind: 'hold'; readonly now: Millis }
  | { readonly kind: 'drop'; readonly now: Millis }
  /** This computer has joined a LAN, which may be a different one from before. */
  | { readonly kind: 'arrived'; readonly now: Millis }
  | { readonly kind: 'expired'; readonly timer: Timer; readonly now: Millis };

export type Effect =
  | { readonly kind: 'ask'; readonly names: readonly string[] }
  /** @param replaces addresses of members that had the name, and may have died with it */
  | { readonly kind: 'claim'; readonly name: string; readonly replaces: readonly string[] }
  /** Say the claim once more, at once: somebody else has just claimed the same name. */
  | { readonly kind: 'announce' }
  /** Say the claim once, without any goodbyes: somebody has said goodbye for us. */
  | { readonly kind: 'rescue' }
  /** With a goodbye for the own addresses. */
  | { readonly kind: 'release' }
  | { readonly kind: 'named'; readonly named: Named }
  | { readonly kind: 'arm'; readonly timer: Timer; readonly ms: Millis };

/** For the log: the gateway here has a name, another name, or none. */
export interface Named {
  /** undefined: the role ended, or all names are taken. */
  readonly name: string | undefined;
  readonly before: string | undefined;
  /** Address of the stranger who has the name that the gateway would have otherwise. */
  readonly foreigner?: string;
}

interface Conflict {
  heard: number;
  lastCountedAt: Millis;
  asked: number;
}

export interface State {
  readonly names: readonly string[];
  /** Asked anew each time, because members' addresses change. Dead members are ours too: their gateway's name is free
   *  to take. */
  readonly whose: (address: string) => Whose;
  /** When each name was last heard, by address. */
  readonly claims: ReadonlyMap<string, Map<string, Millis>>;
  held: string | undefined;
  /** Start of the hour in which `held` may change for the better. */
  youngSince: Millis;
  /** The role has ended, and `held` waits for its successor. */
  leaving: boolean;
  conflict: Conflict | undefined;
  arrivedAt: Millis;
}

export function createState(options: { readonly network: string; readonly whose: (address: string) => Whose }): State {
  const names = lanNames(options.network);
  return {
    names,
    whose: options.whose,
    claims: new Map(names.map((name) => [name, new Map()])),
    held: undefined,
    youngSince: Number.NEGATIVE_INFINITY,
    leaving: false,
    conflict: undefined,
    arrivedAt: Number.NEGATIVE_INFINITY,
  };
}

/** Names to ask for at the start, when interfaces change, and every minute. */
export const namesToAsk = ({ names, held }: State): readonly string[] =>
  names.filter((name, i) => i < NUMBERS_ASKED || name === held);

/** The name of our network's gateway, here or as heard; undefined when none was heard lately. */
export function nameHeard(state: State, now: Millis): string | undefined {
  if (state.held !== undefined && !state.leaving) return state.held;
  let best: { readonly name: string; readonly at: Millis } | undefined;
  for (const [name, claims] of state.claims) {
    for (const [address, at] of claims) {
      const isNewest = now - at <= CLAIM_KEPT_MS && at > (best?.at ?? Number.NEGATIVE_INFINITY);
      if (isNewest && state.whose(address) !== 'foreign') best = { name, at };
    }
  }
  return best?.name;
}

export function step(state: State, input: Input): Effect[] {
  switch (input.kind) {
    case 'heard':
      return heard(state, input);
    case 'hold':
      return hold(state, input.now);
    case 'drop':
      return drop(state, input.now);
    case 'arrived':
      return arrived(state, input.now);
    case 'expired':
      return input.timer === 'leave' ? left(state) : askAgain(state);
  }
}

/** Names that were taken on the previous LAN may be free on this one. */
function arrived(state: State, now: Millis): Effect[] {
  state.arrivedAt = now;
  for (const claims of state.claims.values()) {
    for (const address of claims.keys()) if (state.whose(address) === 'foreign') claims.delete(address);
  }
  const hasNumberedName = state.held !== undefined && state.held !== state.names[0];
  return hasNumberedName && !state.leaving ? take(state, 0, now) : [];
}

function hold(state: State, now: Millis): Effect[] {
  if (state.held !== undefined) {
    const effects: Effect[] = state.leaving ? [{ kind: 'announce' }] : [];
    state.leaving = false;
    return effects;
  }
  return take(state, 0, now);
}

/** Claims the first name from `from` on that nobody foreign has. */
function take(state: State, from: number, now: Millis): Effect[] {
  const before = state.held;
  const index = state.names.findIndex((name, i) => i >= from && foreigner(state, name, now) === undefined);
  const wanted = before ?? (state.names[0] as string);
  const other = foreigner(state, wanted, now);
  const name = state.names[index];
  // A change within the hour does not begin another hour.
  if (before === undefined || !isYoung(state, now)) state.youngSince = now;
  state.held = name;
  state.conflict = undefined;
  return [
    ...(before === undefined ? [] : [{ kind: 'release' } as const]),
    ...(name === undefined ? [] : [{ kind: 'claim', name, replaces: predecessors(state, name, now) } as const]),
    { kind: 'named', named: { name, before, ...(other !== undefined && { foreigner: other }) } },
  ];
}

const isYoung = ({ youngSince }: State, now: Millis): boolean => now - youngSince <= NAME_YOUNG_MS;

/** Moves up to the name before the present one, if that is free and the present one is young. One step at a time: if
 *  all went for the best name at once, they would dispute it. */
function improve(state: State, now: Millis): Effect[] {
  const better = state.names.indexOf(state.held ?? '') - 1;
  // only these are asked for, so of the others nobody knows whether they are free
  const isKnown = better >= 0 && better < NUMBERS_ASKED;
  if (!isKnown || state.leaving || !isYoung(state, now)) return [];
  return foreigner(state, state.names[better] as string, now) === undefined ? take(state, better, now) : [];
}

function drop(state: State, now: Millis): Effect[] {
  if (state.held === undefined || state.leaving) return [];
  state.leaving = true;
  state.conflict = undefined;
  // a machine that comes back into its network hears the successor first, and then loses the role
  const claims = [...(state.claims.get(state.held) ?? [])];
  if (claims.some(([address, at]) => state.whose(address) === 'ours' && now - at <= LEAVE_MS)) return left(state);
  return [{ kind: 'arm', timer: 'leave', ms: LEAVE_MS }];
}

function left(state: State): Effect[] {
  if (!state.leaving) return [];
  const before = state.held;
  state.held = undefined;
  state.leaving = false;
  return [{ kind: 'release' }, { kind: 'named', named: { name: undefined, before } }];
}

function heard(state: State, { records, mine, now }: Extract<Input, { kind: 'heard' }>): Effect[] {
  for (const { name, address, ttlMs } of records) {
    const claims = state.claims.get(name);
    claims?.delete(address); // the map is in the order of hearing
    if (ttlMs > 0) claims?.set(address, now);
    if (claims !== undefined && claims.size > LAN_NAME_CLAIMS_MAX) claims.delete(claims.keys().next().value as string);
  }
  const isOthers = ({ name, address, ttlMs }: Announced): boolean =>
    name === state.held && ttlMs > 0 && state.whose(address) !== 'mine';
  const claims = records.filter(isOthers);
  if (claims.length > 0 && state.leaving) return left(state);
  const rival = claims.find(({ address }) => state.whose(address) === 'foreign');
  if (rival !== undefined) {
    return contested(state, { isSmaller: mine !== undefined && compareAddresses(mine, rival.address) < 0, now });
  }
  const isAlone = state.held !== undefined && foreigner(state, state.held, now) === undefined;
  if (isAlone) state.conflict = undefined; // the rival said goodbye
  // The holder hears its own answer to the question of every minute, so it also gets here when somebody vanishes
  // silently.
  const improved = improve(state, now);
  if (improved.length > 0) return improved;
  // a member took us for dead (RFC 6762, 10.1)
  const goodbyes = records.filter(({ name, ttlMs }) => name === state.held && ttlMs === 0);
  const isBuried = !state.leaving && goodbyes.some(({ address }) => state.whose(address) === 'mine');
  return isBuried ? [{ kind: 'rescue' }] : [];
}

/** A stranger claims the name that is held here. */
function contested(state: State, { isSmaller, now }: { readonly isSmaller: boolean; readonly now: Millis }): Effect[] {
  const isNew = state.conflict === undefined;
  state.conflict ??= { heard: 0, lastCountedAt: Number.NEGATIVE_INFINITY, asked: 0 };
  if (now - state.conflict.lastCountedAt < CLAIMS_APART_MS) return [];
  state.conflict.heard += 1;
  state.conflict.lastCountedAt = now;
  const isNewcomer = now - state.arrivedAt < NEWCOMER_MS;
  if (isNewcomer || state.conflict.heard >= CLAIMS_TO_YIELD[isSmaller ? 'smaller' : 'greater']) {
    return take(state, state.names.indexOf(state.held as string) + 1, now);
  }
  return [{ kind: 'announce' }, ...(isNew ? [{ kind: 'arm', timer: 'conflict', ms: CONFLICT_ASK_MS } as const] : [])];
}

/** A rival that means its claim answers. One that answers none of the questions has given way, or was a stray. */
function askAgain(state: State): Effect[] {
  const { conflict, held } = state;
  if (conflict === undefined || held === undefined) return [];
  conflict.asked += 1;
  if (conflict.asked > CONFLICT_ASKS) {
    state.conflict = undefined;
    return [];
  }
  return [
    { kind: 'ask', names: [held] },
    { kind: 'arm', timer: 'conflict', ms: CONFLICT_ASK_MS },
  ];
}

/** Address of a stranger who has that name, as far as heard. A claim that one of us contested, and that was not
 *  repeated since, is over: its goodbye may have been lost. */
function foreigner(state: State, name: string, now: Millis): string | undefined {
  const claims = [...(state.claims.get(name) ?? [])];
  const oursAt = Math.max(...claims.flatMap(([address, at]) => (state.whose(address) === 'foreign' ? [] : [at])));
  const since = Math.max(now - CLAIM_KEPT_MS, oursAt - CONFLICT_ASKS * CONFLICT_ASK_MS);
  return claims.find(([address, at]) => at >= since && state.whose(address) === 'foreign')?.[0];
}

/** Addresses of members that resolvers may still have for that name. */
const predecessors = (state: State, name: string, now: Millis): readonly string[] =>
  [...(state.claims.get(name) ?? [])]
    .filter(([address, at]) => now - at <= CLAIM_KEPT_MS && state.whose(address) === 'ours')
    .map(([address]) => address);

/** Compares addresses byte by byte, as RFC 6762, 8.2 does with A records. */
export function compareAddresses(a: string, b: string): number {
  const [left, right] = [a, b].map((address) => address.split('.').map(Number)) as [number[], number[]];
  for (const [i, byte] of left.entries()) if (byte !== right[i]) return byte - (right[i] ?? 0);
  return 0;
}
