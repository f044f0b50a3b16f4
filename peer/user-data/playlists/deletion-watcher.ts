// Notices when a playlist that this computer had is deleted. A computer that joins a network also receives all earlier
// deletions, sometimes after their playlists, and those must not look new.
import type { PeerId, PlaylistId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { SeenDeletions } from '../../../storage/stores/seen-deletions.ts';
import type { RegisterChange } from '../../replication/transaction.ts';
import { GONE_PLAYLIST_KEY, PLAYLIST_KEY } from './playlist-records.ts';

export interface DeletionWatcherOptions {
  readonly store: Pick<OperationStore, 'registers'>;
  readonly seen: Pick<SeenDeletions, 'add'>;
  /** The computers whose changes were here at the start. */
  readonly origins: Iterable<PeerId>;
  /** The latest logical time that other computers have announced. */
  readonly networkTime: () => Lamport;
  readonly onError: (error: unknown) => void;
}

export class DeletionWatcher {
  readonly #options: DeletionWatcherOptions;
  /** The logical time at which the first change of each computer arrived. */
  readonly #knownSince: Map<PeerId, Lamport>;
  readonly #checks = new SerialQueue();

  constructor(options: DeletionWatcherOptions) {
    this.#options = options;
    this.#knownSince = new Map(Array.from(options.origins, (origin) => [origin, 0]));
  }

  refresh(changes: readonly RegisterChange[]): void {
    for (const { before, after } of changes) {
      if (!this.#knownSince.has(after.origin))
        this.#knownSince.set(after.origin, Math.max(after.lamport, this.#options.networkTime()));
      const gone =
        before === undefined && after.key.startsWith('gone/') ? GONE_PLAYLIST_KEY.parse(after.key) : undefined;
      if (gone) this.#checks.run(() => this.#check(gone.playlist, after)).catch(this.#options.onError);
    }
  }

  settled(): Promise<void> {
    return this.#checks.settled();
  }

  /** Records a deletion as new if it was made after this computer first heard from one of the playlist's writers. */
  async #check(playlist: PlaylistId, deletion: Operation): Promise<void> {
    const { store, seen } = this.#options;
    for await (const versions of store.registers(`${PLAYLIST_KEY.of({ playlist })}\0`)) {
      if (versions.some(({ origin }) => (this.#knownSince.get(origin) ?? Infinity) < deletion.lamport))
        seen.add(PLAYLIST_KEY.of({ playlist }), { isNews: true });
    }
  }
}
