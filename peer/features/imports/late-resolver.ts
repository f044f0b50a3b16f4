// Looks for the music that imported marks, plays and playlists are waiting for whenever the library changes.
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { Trouble } from '../../../lib/log.ts';
import type { Millis } from '../../../lib/time.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Members } from '../../members/members.ts';
import type { Replica } from '../../replication/replica.ts';
import { readable } from '../../user-data/base/merge.ts';
import type { PlaylistEntry } from '../../user-data/playlists/files/entries.ts';
import { calledSongOf, ITEM } from '../../user-data/playlists/playlist-records.ts';
import type { People } from '../../user-data/user-data.ts';
import { WaitingEntries } from './waiting-entries.ts';

const DELAY_MS: Millis = 1_000;
/** The delay before this computer takes over from one that went offline. */
const TAKE_OVER_MS: Millis = 5_000;

export interface LateResolverOptions {
  readonly self: PeerId;
  readonly people: People;
  readonly match: (songs: readonly PlaylistEntry[]) => Promise<readonly (SongId | undefined)[]>;
  readonly catalog: Catalog;
  readonly replica: Replica;
  readonly members: Members;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}

export class LateResolver {
  readonly #options: LateResolverOptions;
  /** Resolves imported likes of songs that the library didn't have. */
  readonly #likes: Task;
  /** Resolves the plays and the other marks that are waiting in the records of past imports. */
  readonly #records: Task;
  /** Matches the playlist items that have a song's names but no song yet. */
  readonly #playlists: Task;
  readonly #entries: WaitingEntries;

  constructor(options: LateResolverOptions) {
    this.#options = options;
    const onError = options.trouble('cannot add imported likes, plays and playlist songs');
    this.#likes = options.tasks.add('late likes', { delayMs: DELAY_MS, mayHang: true, onError }, (signal) =>
      this.#resolveLikes(signal),
    );
    this.#playlists = options.tasks.add('late songs', { delayMs: DELAY_MS, mayHang: true, onError }, (signal) =>
      this.#matchPlaylists(signal),
    );
    this.#entries = new WaitingEntries({ ...options, isOnline: options.members.isOnline });
    this.#records = options.tasks.add('waiting plays', { delayMs: DELAY_MS, mayHang: true, onError }, (signal) =>
      this.#resolveRecords(signal),
    );
  }

  start(): void {
    const { catalog, replica } = this.#options;
    for (const task of [this.#likes, this.#records, this.#playlists]) {
      catalog.onChange(() => task.request());
      task.request();
    }

    replica.listen({
      prefix: 'item/',
      changed: (_, winners) => {
        if (winners.some(({ value }) => value && readable(value, (item) => calledSongOf(ITEM.decode(item)))))
          this.#playlists.request();
      },
    });
    replica.listen({ prefix: 'import/', changed: () => this.#records.request() });
    replica.listen({
      prefix: 'late-like/',
      changed: (_, winners) => {
        if (winners.some(({ value }) => value !== null)) this.#likes.request();
      },
    });
  }

  async #matchPlaylists(signal: AbortSignal): Promise<void> {
    const { people, catalog } = this.#options;
    await Promise.all([people.settled(), catalog.settled()]);
    const startedAt = performance.now();
    await people.playlists.matchLateSongs(signal);
    this.#playlists.restAfter(performance.now() - startedAt);
  }

  async #resolveRecords(signal: AbortSignal): Promise<void> {
    const { people, catalog, replica } = this.#options;
    await people.settled();
    if (people.imports.changing().length === 0) return;
    // Changes that are still arriving may have resolved or undone an entry already.
    if (replica.behind > 0) return this.#records.request();

    const { isLeftToOthers, searchMs } = await this.#entries.resolve(await catalog.library(), signal);
    this.#records.restAfter(searchMs);
    if (isLeftToOthers) this.#records.runWithin(TAKE_OVER_MS);
  }

  async #resolveLikes(signal: AbortSignal): Promise<void> {
    const { self, people, match, members, replica } = this.#options;
    await people.settled();

    // While the computer that stored a like is online, the others leave it alone, so that it is written only once.
    const likes = people.lateLikes
      .waiting()
      .filter(({ origins }) => origins.includes(self) || !origins.some(members.isOnline));
    if (likes.length === 0 || signal.aborted) return;
    // Changes that are still arriving may have resolved a like already.
    if (replica.behind > 0) return this.#likes.request();

    const startedAt = performance.now();
    const songs = await match(likes.map(({ song }) => song));
    this.#likes.restAfter(performance.now() - startedAt);

    const found = likes.flatMap((like, i) => (songs[i] ? { like, song: songs[i] } : []));
    for (const profile of new Set(found.map(({ like }) => like.profile))) {
      if (signal.aborted) return;
      const theirs = found.filter(({ like }) => like.profile === profile);
      await people.lateLikes.resolve(profile, theirs, people.stars);
    }
  }
}
