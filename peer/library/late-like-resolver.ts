// Looks for the songs of late likes whenever the library changes, and turns those that it finds into ordinary likes.
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Trouble } from '../../lib/log.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import { type Clock, type Millis, restAfter } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Members } from '../members/members.ts';
import type { Replica } from '../replication/replica.ts';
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
  readonly catalog: Catalog;
  readonly replica: Replica;
  readonly members: Members;
  readonly shutdown: Shutdown;
  readonly trouble: Trouble;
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

  start(): void {
    const { catalog, replica, shutdown } = this.#options;
    catalog.onChange(() => this.#schedule());
    replica.listen({
      prefix: 'late-like/',
      changed: (_, winners) => {
        if (winners.some(({ value }) => value !== null)) this.#schedule();
      },
    });
    // A search in progress isn't awaited, because it writes nothing after this.
    shutdown.addFirst(() => {
      this.#isStopped = true;
      clearTimeout(this.#timer);
    });
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isStopped) return;
    this.#timer ??= setTimeout(() => {
      this.#queue
        .run(() => {
          this.#timer = undefined;
          return this.#resolve();
        })
        .catch(this.#options.trouble('cannot add imported likes'));
    }, this.#delayMs).unref();
  }

  async #resolve(): Promise<void> {
    const { self, clock, people, match, members, replica } = this.#options;
    await people.settled();
    // While the computer that stored a like is online, the others leave it alone, so that it is written only once.
    const likes = people.lateLikes
      .waiting()
      .filter(({ origins }) => origins.includes(self) || !origins.some(members.isOnline));
    if (likes.length === 0 || this.#isStopped) return;
    // Changes that are still arriving may have resolved a like already.
    if (replica.behind > 0) return this.#schedule();
    const startedAt = clock.now();
    const songs = await match(likes.map(({ song }) => song));
    this.#delayMs = Math.max(DELAY_MS, restAfter(clock.now() - startedAt, BUSY_SHARE));
    const found = likes.flatMap((like, i) => (songs[i] ? { like, song: songs[i] } : []));
    for (const profile of new Set(found.map(({ like }) => like.profile))) {
      if (this.#isStopped) return;
      const theirs = found.filter(({ like }) => like.profile === profile);
      await people.lateLikes.resolve(profile, theirs, (song) => people.stars.at(profile, song) !== undefined);
    }
  }
}
