// The other computers in an election, and the order in which they would become coordinator.
import type { BootId, PeerId } from '../../lib/ids.ts';
import type { Rank } from '../../lib/protocol/coordination-messages.ts';
import type { Millis } from '../../lib/time.ts';
import { afterRest } from './hearing.ts';

export interface Contender {
  readonly peer: PeerId;
  rank: Rank;
}

export interface Rival extends Contender {
  /** Whether its latest pulse (heartbeat) said that it hears nobody, which rules it out as a candidate. */
  lone: boolean;
  heardAt: Millis;
  /** The process and number of its latest pulse. Earlier pulses of the same process are late. */
  bootId: BootId | null;
  number: number;
  /** The coordinator that its latest pulse named. */
  follows: PeerId | null;
  /** When this peer last replied to it, which limits the rate of replies. */
  repliedAt: Millis;
}

function byPriority(a: Contender, b: Contender): number {
  if (a.rank !== b.rank) return b.rank - a.rank;
  return a.peer < b.peer ? 1 : -1;
}

export class Rivals {
  readonly #rivals = new Map<PeerId, Rival>();
  #hadOthers = false;

  get size(): number {
    return this.#rivals.size;
  }

  get peers(): PeerId[] {
    return [...this.#rivals.keys()];
  }

  /** Whether anybody may still be there. Computers that only fell silent count, because this one may be deaf. */
  get hadOthers(): boolean {
    return this.#hadOthers;
  }

  get(peer: PeerId): Rival | undefined {
    return this.#rivals.get(peer);
  }

  /** Returns a rival, and adds it if it is new. */
  meet(peer: PeerId, now: Millis): Rival {
    let rival = this.#rivals.get(peer);
    if (!rival) {
      const repliedAt = Number.NEGATIVE_INFINITY;
      rival = { peer, rank: 0, lone: false, heardAt: now, bootId: null, number: 0, follows: null, repliedAt };
      this.#rivals.set(peer, rival);
      this.#hadOthers = true;
    }
    return rival;
  }

  /** `isProven` means that the rival is known to have ended or left, and hasn't merely fallen silent. */
  remove(peer: PeerId, { isProven }: { readonly isProven: boolean }): void {
    this.#rivals.delete(peer);
    if (this.#rivals.size === 0 && isProven) this.#hadOthers = false;
  }

  /** Rivals that kept the resting pace count as recently heard when the house wakes. */
  woke(now: Millis): void {
    for (const rival of this.#rivals.values()) rival.heardAt = afterRest(rival.heardAt, now);
  }

  /** The computers that may coordinate, highest first.
   *  @param self this computer, if it may */
  ranked(self: Contender | null, passedOver: ReadonlySet<PeerId>): PeerId[] {
    const all: Contender[] = [...this.#rivals.values()].filter(({ peer, lone }) => !lone && !passedOver.has(peer));
    if (self) all.push(self);
    return all.sort(byPriority).map(({ peer }) => peer);
  }
}
