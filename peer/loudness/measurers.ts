// Decides which computers may measure a song. Those that have ffmpeg say so in a register, and a song is only read
// over the network if none of them holds it.
import type { PeerId } from '../../lib/ids.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Holders } from '../../storage/library/song-view.ts';
import type { FeatureRegister } from '../replication/feature-register.ts';

export interface MeasurersOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly register: Pick<FeatureRegister, 'having'>;
  readonly online: () => Iterable<PeerId>;
  /** Whether a computer is on the same LAN. */
  readonly isNearby: (peer: PeerId) => boolean;
  /** The time that a computer gets to announce that it measures. */
  readonly graceMs: Millis;
  readonly onGraceOver: () => void;
}

export class Measurers {
  readonly #options: MeasurersOptions;
  #announced: readonly PeerId[] = [];
  /** The timers of the computers that are still within their grace period. */
  readonly #newcomers = new Map<PeerId, () => void>();
  readonly #met = new Set<PeerId>();

  constructor(options: MeasurersOptions) {
    this.#options = options;
  }

  async readAnnouncements(): Promise<void> {
    this.#announced = await this.#options.register.having();
  }

  /** Starts the grace period of each computer that is online for the first time. */
  startGracePeriods(): void {
    const { clock, online, graceMs, onGraceOver } = this.#options;
    for (const peer of online()) {
      if (this.#met.has(peer)) continue;
      this.#met.add(peer);
      const end = (): void => {
        this.#newcomers.delete(peer);
        if (!this.#announced.includes(peer)) onGraceOver();
      };
      this.#newcomers.set(peer, clock.after(graceMs, end, { ref: false }));
    }
  }

  /** The online computers that may measure a song: those that have the original, or else those that have a copy, or
   *  else those on this LAN if a holder is there. Call this only on a computer that can measure. */
  for({ owners, copiers }: Holders): readonly PeerId[] {
    const { self, online, isNearby } = this.#options;
    const isAble = (peer: PeerId): boolean => this.#announced.includes(peer) || this.#newcomers.has(peer);
    const able = [self, ...[...online()].filter(isAble)];
    for (const holders of [owners, copiers]) {
      const ableHolders = able.filter((peer) => holders.includes(peer));
      if (ableHolders.length > 0) return ableHolders;
    }
    return [...owners, ...copiers].some(isNearby) ? able.filter((peer) => peer === self || isNearby(peer)) : [];
  }

  stop(): void {
    for (const cancel of this.#newcomers.values()) cancel();
  }
}
