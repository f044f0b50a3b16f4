// Looks for the songs of late likes whenever the library changes, and turns those that it finds into ordinary likes.
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Trouble } from '../../lib/log.ts';
import type { Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Members } from '../members/members.ts';
import type { Replica } from '../replication/replica.ts';
import type { PlaylistEntry } from '../user-data/playlists/files/entries.ts';
import type { People } from '../user-data/user-data.ts';

const DELAY_MS: Millis = 1_000;

export interface LateLikeResolverOptions {
  readonly self: PeerId;
  readonly people: Pick<People, 'lateLikes' | 'stars' | 'settled'>;
  readonly match: (songs: readonly PlaylistEntry[]) => Promise<readonly (SongId | undefined)[]>;
  readonly catalog: Catalog;
  readonly replica: Replica;
  readonly members: Members;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}

export class LateLikeResolver {
  readonly #options: LateLikeResolverOptions;
  readonly #task: Task;

  constructor(options: LateLikeResolverOptions) {
    this.#options = options;
    const onError = options.trouble('cannot add imported likes');
    this.#task = options.tasks.add('late likes', { delayMs: DELAY_MS, mayHang: true, onError }, (signal) =>
      this.#resolve(signal),
    );
  }

  start(): void {
    const { catalog, replica } = this.#options;
    catalog.onChange(() => this.#task.request());
    replica.listen({
      prefix: 'late-like/',
      changed: (_, winners) => {
        if (winners.some(({ value }) => value !== null)) this.#task.request();
      },
    });
    this.#task.request();
  }

  async #resolve(signal: AbortSignal): Promise<void> {
    const { self, people, match, members, replica } = this.#options;
    await people.settled();
    // While the computer that stored a like is online, the others leave it alone, so that it is written only once.
    const likes = people.lateLikes
      .waiting()
      .filter(({ origins }) => origins.includes(self) || !origins.some(members.isOnline));
    if (likes.length === 0 || signal.aborted) return;
    // Changes that are still arriving may have resolved a like already.
    if (replica.behind > 0) return this.#task.request();
    const startedAt = performance.now();
    const songs = await match(likes.map(({ song }) => song));
    this.#task.restAfter(performance.now() - startedAt);
    const found = likes.flatMap((like, i) => (songs[i] ? { like, song: songs[i] } : []));
    for (const profile of new Set(found.map(({ like }) => like.profile))) {
      if (signal.aborted) return;
      const theirs = found.filter(({ like }) => like.profile === profile);
      await people.lateLikes.resolve(profile, theirs, (song) => people.stars.at(profile, song) !== undefined);
    }
  }
}
