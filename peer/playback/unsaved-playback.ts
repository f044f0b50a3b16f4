// Remembers the playback of queues that couldn't be stored, as on a full disk. A book would otherwise count as paused
// once its position is no longer renewed.
import type { OwnedQueue, Queue, QueueOwner, QueueState } from '../user-data/queues/queue.ts';
import { queueKey } from '../user-data/queues/queues.ts';

type Playback = Pick<QueueState, 'index' | 'playing' | 'positionMs' | 'sleep' | 'sounding'>;

const versionOf = ({ at, sounding }: Queue): string => `${at} ${sounding?.placeAt}`;

export class UnsavedPlayback {
  readonly #all = new Map<string, { readonly storedVersion: string; readonly playback: Playback }>();

  keep(owner: QueueOwner, stored: Queue, { index, playing, positionMs, sleep, sounding }: QueueState): void {
    const playback = { index, playing, positionMs, sleep, sounding };
    this.#all.set(queueKey(owner), { storedVersion: versionOf(stored), playback });
  }

  /** The queue with its unsaved playback; undefined if it has none, or has been stored again since. */
  over(stored: OwnedQueue): OwnedQueue | undefined {
    const unsaved = this.#all.size === 0 ? undefined : this.#all.get(queueKey(stored));
    if (unsaved?.storedVersion !== versionOf(stored.queue)) return undefined;
    return { ...stored, queue: { ...stored.queue, ...unsaved.playback }, isUnsaved: true };
  }
}
