// Computes the playback position of a queue at a given time. The position is only stored when playback changes, because
// writing it every second would keep every machine's disk busy.
import type { DeviceId, SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { positionMsAt, RENEWAL_MS } from '../../lib/playback/follower.ts';
import { NORMAL_SPEED } from '../../lib/playback/speed.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import type { OwnedQueue, Queue, QueueState } from '../user-data/queues/queue.ts';
import { isNetworkSpeakerId } from './open-devices.ts';

/** Length of a song: 0 if its tags don't say, and undefined if the library doesn't have it. */
export type LengthOf = (song: SongId) => Millis | undefined;

export interface QueuePosition {
  readonly index: number;
  readonly positionMs: Millis;
  readonly playing: boolean;
}

/** The time that a device has to report the next song. After that, the queue is assumed to have lost its devices. */
const LOST_MS: Millis = 30_000;
/** A station has no next song to report, so a computer that sees its device resets the position at this interval. */
export const STATION_RENEWAL_MS: Millis = 5 * 60_000;

/** The speed that a queue is set to. Network speakers can't change theirs. */
export function chosenSpeedOf({ sounding }: Pick<QueueState, 'sounding'>): number {
  const { devices = [], speed = NORMAL_SPEED } = sounding ?? {};
  return devices.some(isNetworkSpeakerId) ? NORMAL_SPEED : speed;
}

/** The speed at which a queue plays. The listener's choice needs a device that knows of it, and only devices that renew
 *  the position (store it every minute) do. Several rooms couldn't stay in sync at another speed. */
export function speedOf({ sounding }: Pick<QueueState, 'sounding'>): number {
  return sounding?.isRenewed && sounding.devices.length === 1 ? chosenSpeedOf({ sounding }) : NORMAL_SPEED;
}

/** The time on the shared clock after which a queue that isn't renewed again counts as paused. */
export const renewalDeadline = ({ playing, sounding }: QueueState): Millis =>
  playing && sounding?.isRenewed ? sounding.placeAt + RENEWAL_MS + LOST_MS : Infinity;

/**
 * Devices report each new song, and renew the position in a long recording. So a queue is either close to the last
 * report, or its devices have vanished and it is paused at the last reported position. Devices that start together
 * agree on a start time in the future, and the position is negative until then.
 * @param now the time on the shared clock
 */
export function positionAt(queue: Queue, now: Millis, lengthOf: LengthOf): QueuePosition {
  const { songs, index, positionMs, playing, at, sounding } = queue;
  const passed = positionMsAt({ positionMs, placeAtMs: sounding?.placeAt ?? at, speed: speedOf(queue) }, now);
  const song = songs[index];
  const length = isStationId(song) ? STATION_RENEWAL_MS + LOST_MS : (song && lengthOf(song)) || Infinity;

  const isLost = passed > length + LOST_MS || now > renewalDeadline(queue);
  if (!playing || isLost) return { index, positionMs, playing: false };
  return { index, positionMs: Math.min(passed, length), playing };
}

export const devicesOf = ({ device, queue }: OwnedQueue): readonly DeviceId[] => queue.sounding?.devices ?? [device];

const isChosenAfter = (a: OwnedQueue, b: OwnedQueue): boolean => {
  const [one, other] = [a, b].map(({ queue }) => queue.sounding?.chosen ?? 0) as [number, number];
  return one === other ? `${a.profile}/${a.device}` > `${b.profile}/${b.device}` : one > other;
};

/** The queue that each device follows: the one that selected it most recently. Every machine gets the same result. */
export function queuesByDevice(queues: readonly OwnedQueue[]): ReadonlyMap<DeviceId, OwnedQueue> {
  const found = new Map<DeviceId, OwnedQueue>();
  for (const queue of queues) {
    for (const device of devicesOf(queue)) {
      const other = found.get(device);
      if (other === undefined || isChosenAfter(queue, other)) found.set(device, queue);
    }
  }
  return found;
}
