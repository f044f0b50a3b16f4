// Looks for the songs of late likes whenever the library changes, and turns those that it finds into ordinary likes.
import type { PeerId, SongId } from '../../lib/ids.ts';
import { SerialQueue } from '../../lib/serial-queue.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { PlaylistEntry } from '../user-data/playlists/files/entries.ts';
import type { People } from '../user-data/user-data.ts';

const DELAY_MS: Millis = 1_000;
/** During a long scan, looking takes no more than this share of the time. */
const BUSY_SHARE = 1 / 20;

export interface LateLikeResolverOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly people: Pick<People, 'lateLikes' | 'stars' | 'settled'>;
  readonly match: (songs: readonly PlaylistEntry[]) => Promise<readonly (SongId | undefined)[]>;
  readonly isOnline: (peer: PeerId) => boolean;
  /** Whether changes of other computers are still arriving. They may have resolved a like already. */
  readonly isBehind: () => boolean;
  readonly onError: (error: unknown) => void;
}

export class LateLikeResolver {
  readonly #options: LateLikeResolverOptions;
  #timer: NodeJS.Timeout | undefined;
  readonly #queue = new SerialQueue();
  #delayMs = DELAY_MS;
  #isStopped = false;

  constructor(options: LateLikeResolverOptions) {
    this.#options = options;
  }

  /** Call this when songs or late likes have changed. */
  changed(): void {
    if (this.#isStopped) return;
    this.#timer ??= setTimeout(() => {
      this.#queue
        .run(() => {
          this.#timer = undefined;
          return this.#resolve();
        })
        .catch(this.#options.onError);
    }, this.#delayMs).unref();
  }

  /** Doesn't wait for a search in progress, which writes nothing afterwards. */
  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  async #resolve(): Promise<void> {
    const { self, clock, people, match, isOnline, isBehind } = this.#options;
    await people.settled();
    // While the computer that stored a like is online, the others leave it alone, so that it is written only once.
    const likes = people.lateLikes.waiting().filter(({ origins }) => origins.includes(self) || !origins.some(isOnline));
    if (likes.length === 0 || this.#isStopped) return;
    if (isBehind()) return this.changed();
    const startedAt = clock.now();
    const songs = await match(likes.map(({ song }) => song));
    this.#delayMs = Math.max(DELAY_MS, (clock.now() - startedAt) / BUSY_SHARE);
    const found = likes.flatMap((like, i) => (songs[i] ? { like, song: songs[i] } : []));
    for (const profile of new Set(found.map(({ like }) => like.profile))) {
      if (this.#isStopped) return;
      const theirs = found.filter(({ like }) => like.profile === profile);
      await people.lateLikes.resolve(profile, theirs, (song) => people.stars.at(profile, song) !== undefined);
    }
  }
}
