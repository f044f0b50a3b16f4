// Which peer gets a role that nobody holds, and whether one should pass from a peer with much to one with little. A pure function of
// what the coordinator knows, so that it can be reasoned about and every coordinator decides alike.
import type { PeerId } from '../../lib/ids.ts';
import { ROLES, type Role } from '../../lib/protocol/roles.ts';

export interface Candidate {
  readonly peer: PeerId;
  /** What it may hold. */
  readonly roles: readonly Role[];
  /** Roles that it holds, and what else its machine does, counted in roles; to coordinate counts as one. */
  readonly load: number;
  /** The greater, the longer it has been up. */
  readonly stability: number;
  /** Has it been up for a minute, and does it have what the others have? */
  readonly ready: boolean;
}

/** A peer that may hold roles, as others know it. */
export interface Offerer extends Omit<Candidate, 'load' | 'peer'> {
  /** Without the roles that it holds. */
  readonly load: number;
}

export const candidatesOf = (offers: ReadonlyMap<PeerId, Offerer>, { holders, coordinator }: { readonly holders: ReadonlyMap<Role, PeerId>; readonly coordinator: PeerId | null }): Candidate[] => {
  const held = [...holders.values(), coordinator];
  return [...offers].map(([peer, { roles, load, stability, ready }]) => ({
    peer,
    roles,
    stability,
    ready,
    load: load + held.filter((holder) => holder === peer).length,
  }));
};

/** Successors of a peer that goes off. */
export interface Succession {
  readonly coordinator: PeerId | null;
  /** Roles that would pass on, each with its next holder; null if nobody may hold it. */
  readonly roles: ReadonlyMap<Role, PeerId | null>;
}

/** Finds the next holder of each role of a peer that goes off.
 *  @param next.coordinator who coordinates then */
export function rolesWithout(leaving: PeerId, offers: ReadonlyMap<PeerId, Offerer>, next: { readonly holders: ReadonlyMap<Role, PeerId>; readonly coordinator: PeerId | null }): Succession['roles'] {
  const others = new Map([...offers].filter(([peer]) => peer !== leaving));
  const holders = new Map([...next.holders].filter(([, holder]) => holder !== leaving));
  const roles = new Map<Role, PeerId | null>();
  for (const role of ROLES) {
    if (next.holders.get(role) !== leaving) continue;
    const holder = chooseHolder(role, candidatesOf(others, { holders, coordinator: next.coordinator }));
    roles.set(role, holder);
    if (holder !== null) holders.set(role, holder);
  }
  return roles;
}

/** A planned hand-over is worth its gap only where loads differ by so much. */
export const HAND_OVER_DIFFERENCE = 2;

/** The least loaded peer, then the longest up, then the smallest id. Ready peers come first. */
export function chooseHolder(role: Role, candidates: readonly Candidate[]): PeerId | null {
  const able = candidates.filter(({ roles }) => roles.includes(role));
  return able.sort(compare)[0]?.peer ?? null;
}

const compare = (a: Candidate, b: Candidate): number =>
  Number(b.ready) - Number(a.ready) ||
  a.load - b.load ||
  b.stability - a.stability ||
  (a.peer < b.peer ? -1 : 1);

/** A role that should pass from the most loaded holder to the least loaded peer, if their loads differ by HAND_OVER_DIFFERENCE. */
export function chooseHandOver(holders: ReadonlyMap<Role, PeerId>, candidates: readonly Candidate[]): { readonly role: Role; readonly from: PeerId; readonly to: PeerId } | null {
  const byPeer = new Map(candidates.map((candidate) => [candidate.peer, candidate]));
  let best: { readonly role: Role; readonly from: PeerId; readonly to: PeerId; readonly difference: number } | null = null;
  for (const role of ROLES) {
    const from = byPeer.get(holders.get(role) as PeerId);
    if (!from) continue;
    const ready = candidates.filter((candidate) => candidate.ready && candidate.peer !== from.peer);
    const to = byPeer.get(chooseHolder(role, ready) as PeerId);
    if (!to) continue;
    const difference = from.load - to.load;
    if (difference < HAND_OVER_DIFFERENCE || difference <= (best?.difference ?? 0)) continue;
    best = { role, from: from.peer, to: to.peer, difference };
  }
  return best && { role: best.role, from: best.from, to: best.to };
}
