// Which machines count. One that is restarted is gone for some seconds, and no music is to move because of that; one that leaves
// gives what it has and counts for nothing.
import type { PeerId } from '../../lib/ids.ts';
import { MEMBERS_MAX } from '../../lib/limits.ts';
import type { Clock, Millis } from '../../lib/time.ts';

/** A machine that is gone counts for so long: a restart, a reboot of a small machine, a cable that is moved. */
export const GRACE_MS: Millis = 25_000;

export interface MachinesOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  /** Is this other machine here, and in this network? */
  readonly lives: (peer: PeerId) => boolean;
  /** Is it in another home, or was it when it was last online? A subnet behind a fast link is part of this home. */
  readonly isDistant: (peer: PeerId) => boolean;
  /** Has it said that it leaves? */
  readonly leaves: (peer: PeerId) => boolean;
  /** One that went counts no longer. */
  readonly onOver: () => void;
  readonly graceMs?: Millis | undefined;
}

export class Machines {
  readonly #options: MachinesOptions;
  /** Each until its grace is over. */
  readonly #gone = new Map<PeerId, () => void>();
  /** Computers that have just lost a music folder, likewise. */
  readonly #unplugged = new Map<PeerId, () => void>();
  readonly #graceMs: Millis;
  /** Whoever is known may be on its way, as after a power cut. */
  #starting: (() => void) | undefined;

  constructor(options: MachinesOptions) {
    this.#options = options;
    this.#graceMs = options.graceMs ?? GRACE_MS;
  }

  start(): void {
    const over = (): void => {
      this.#starting = undefined;
      this.#options.onOver();
    };
    this.#starting = this.#options.clock.after(this.#graceMs, over, { ref: false });
  }

  lives = (peer: PeerId): boolean => peer === this.#options.self || this.#options.lives(peer);

  isDistant = (peer: PeerId): boolean => this.#options.isDistant(peer);

  leaves = (peer: PeerId): boolean => this.#options.leaves(peer);

  /** It is here, and may be trusted to be here tomorrow. */
  stays = (peer: PeerId): boolean => this.lives(peer) && !this.#options.leaves(peer);

  /** Likewise, or it may be here in a moment: it went, or has not been heard since this machine started. */
  isExpected = (peer: PeerId): boolean => !this.#options.leaves(peer) && (this.lives(peer) || this.#gone.has(peer) || this.#starting !== undefined);

  /** Whether its unreadable folders may be back in a moment, so that no new copies are needed yet. */
  awaitsFolders = (peer: PeerId): boolean =>
    !this.#options.leaves(peer) && (this.#unplugged.has(peer) || this.#starting !== undefined);

  folderWent(peer: PeerId): void {
    this.#startGrace(this.#unplugged, peer);
  }

  came(peer: PeerId): void {
    this.#gone.get(peer)?.();
    this.#gone.delete(peer);
  }

  went(peer: PeerId): void {
    this.#startGrace(this.#gone, peer);
  }

  #startGrace(waiting: Map<PeerId, () => void>, peer: PeerId): void {
    if (waiting.has(peer) || waiting.size >= MEMBERS_MAX) return;
    const over = (): void => {
      waiting.delete(peer);
      this.#options.onOver();
    };
    waiting.set(peer, this.#options.clock.after(this.#graceMs, over, { ref: false }));
  }

  stop(): void {
    this.#starting?.();
    for (const cancel of [...this.#gone.values(), ...this.#unplugged.values()]) cancel();
    this.#gone.clear();
    this.#unplugged.clear();
  }
}
