// Who holds which role, as everybody can hear it: each pulse says what its sender holds, and under which coordinator. This is whom
// calls go to and what `status` shows, and it is what a new coordinator finds.
import type { Pulse } from '../../lib/protocol/coordination-messages.ts';
import type { BootId, PeerId } from '../../lib/ids.ts';
import { compareTokens, type FencingToken, type Role } from '../../lib/protocol/roles.ts';
import type { Millis } from '../../lib/time.ts';

export interface HeardClaim {
  readonly peer: PeerId;
  /** Unknown while it holds the role by an earlier coordinator's grant. */
  readonly token: FencingToken | null;
  /** Of this grant, as far as heard. */
  readonly since: Millis;
  readonly heardAt: Millis;
  /** When its lease is taken to have begun: when it was heard, or when the silence after that was excused. */
  readonly leaseFrom: Millis;
  readonly isResting: boolean;
}

export interface FormerHolder {
  readonly peer: PeerId;
  /** expired: it lives, and let go; be it that its coordinator had died, and renewed nothing. */
  readonly why: 'died' | 'left' | 'expired';
  /** The process that was taken to have ended, if known. */
  readonly bootId?: BootId | undefined;
}

export class Claims {
  readonly #roles = new Map<Role, Map<PeerId, HeardClaim>>();
  readonly #former = new Map<Role, FormerHolder>();

  /** @returns whether it holds something else than before */
  hear(from: PeerId, { coordinator, term, claims, resting = false }: Pulse, now: Millis): boolean {
    let changed = false;
    for (const [role, claimants] of this.#roles) {
      if (claims.some((claim) => claim.role === role) || !claimants.delete(from)) continue;
      changed = true;
      this.#former.set(role, { peer: from, why: 'expired' });
    }
    for (const { role, number } of claims) {
      let claimants = this.#roles.get(role);
      if (!claimants) this.#roles.set(role, (claimants = new Map()));
      const before = claimants.get(from);
      // what it held before it took another coordinator for its own, it holds by the token of then
      const token = number > 0 && coordinator !== null ? { term, coordinator, number } : (before?.token ?? null);
      const same = before !== undefined && (before.token === token || (before.token !== null && token !== null && compareTokens(before.token, token) === 0));
      this.#former.delete(role);
      claimants.set(from, { peer: from, token, since: same ? before.since : now, heardAt: now, leaseFrom: now, isResting: resting });
      changed ||= before === undefined;
    }
    return changed;
  }

  /** Gives these claimants the time of a lease to be heard again, because a rest or a sleep explains their silence. */
  excuse(isExcused: (claim: HeardClaim) => boolean, now: Millis): void {
    for (const claimants of this.#roles.values()) {
      for (const [peer, claim] of claimants) {
        if (isExcused(claim)) claimants.set(peer, { ...claim, leaseFrom: now, isResting: false });
      }
    }
  }

  /** Its process has ended, so it holds nothing; of one that is only silent nobody can say so.
   *  @returns whether it held anything */
  ended(peer: PeerId, why: 'died' | 'left', bootId?: BootId): boolean {
    let held = false;
    for (const [role, claimants] of this.#roles) {
      if (!claimants.delete(peer)) continue;
      held = true;
      this.#former.set(role, { peer, why, bootId });
    }
    return held;
  }

  /** A firewall can make a running process look dead. Once it is heard again, it has only let its roles expire. */
  revive(peer: PeerId, bootId: BootId): void {
    for (const [role, former] of this.#former) {
      if (former.why === 'died' && former.bootId === bootId) this.#former.set(role, { peer, why: 'expired' });
    }
  }

  /** Who held the role last, when nobody does. */
  former(role: Role): FormerHolder | undefined {
    return this.#former.get(role);
  }

  of(role: Role): HeardClaim[] {
    return [...(this.#roles.get(role)?.values() ?? [])];
  }

  /** The one of the greatest token. */
  holder(role: Role, counts: (peer: PeerId) => boolean = () => true): HeardClaim | undefined {
    return this.of(role).filter(({ peer }) => counts(peer)).reduce<HeardClaim | undefined>((best, claim) => (best === undefined || isGreater(claim, best) ? claim : best), undefined);
  }
}

function isGreater(a: HeardClaim, b: HeardClaim): boolean {
  if (a.token === null || b.token === null) return a.token !== null || (b.token === null && a.heardAt > b.heardAt);
  return compareTokens(a.token, b.token) > 0;
}
