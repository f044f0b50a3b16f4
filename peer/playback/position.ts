// Finds the place of a queue at a moment. The position is written only at changes: once a second would keep all disks
// of the house busy.
import type { DeviceId, SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { OwnedQueue, Queue, QueueState } from '../user-data/queues/queue.ts';

/** Length of a song: 0 if its tags don't say, and undefined if the library doesn't have it. */
export type LengthOf = (song: SongId) => Millis | undefined;

export interface Place {
  readonly index: number;
  readonly positionMs: Millis;
  readonly playing: boolean;
}

/** Index of the song that follows by itself, skipping those that are no longer in the library; undefined at the end. */
export function indexAfter({ entries, index, sounding }: QueueState, lengthOf: LengthOf): number | undefined {
  if (sounding?.repeat === 'one' && entries.length > 0) return index;
  const last = sounding?.repeat === 'all' ? index + entries.length : entries.length - 1;
  for (let at = index + 1; at <= last; at += 1) {
    const entry = entries[at % entries.length];
    if (entry && lengthOf(entry.song) !== undefined) return at % entries.length;
  }
  return undefined;
}

/** Time in which a device tells of the next song. A queue that is silent for longer lost its devices. */
const LOST_MS: Millis = 30_000;

/** Devices tell of each new song. So a queue is in the song that they told last, or they vanished there, and the queue
 *  waits where they were heard of last. Devices that begin together agree on a moment that is still to come, and the
 *  position is below 0 until then. @param now time of the house's clock */
export function placeNow(queue: Queue, now: Millis, lengthOf: LengthOf): Place {
  const { songs, index, positionMs, playing, at, sounding } = queue;
  const passed = positionMs + now - (sounding?.placeAt ?? at);
  const song = songs[index];
  const length = (song && lengthOf(song)) || Infinity;
  if (!playing || passed > length + LOST_MS) return { index, positionMs, playing: false };
  return { index, positionMs: Math.min(passed, length), playing };
}

export const devicesOf = ({ device, queue }: OwnedQueue): readonly DeviceId[] => queue.sounding?.devices ?? [device];

const isChosenAfter = (a: OwnedQueue, b: OwnedQueue): boolean => {
  const [one, other] = [a, b].map(({ queue }) => queue.sounding?.chosen ?? 0) as [number, number];
  return one === other ? `${a.profile}/${a.device}` > `${b.profile}/${b.device}` : one > other;
};

/** The queue that each device follows: the one for which somebody chose it last. Every machine finds the same one. */
export function queueOfEach(queues: readonly OwnedQueue[]): ReadonlyMap<DeviceId, OwnedQueue> {
  const found = new Map<DeviceId, OwnedQueue>();
  for (const queue of queues) {
    for (const device of devicesOf(queue)) {
      const other = found.get(device);
      if (other === undefined || isChosenAfter(queue, other)) found.set(device, queue);
    }
  }
  return found;
}
