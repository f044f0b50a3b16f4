// Decides when this page switches to another queue by itself.
import type { QueueJson } from '../../../lib/api/playback.ts';
import { ALARM_QUEUE_PREFIX } from '../../../lib/playback/alarm-queue.ts';
import { hasName } from '../../api/session.ts';
import { device } from '../../api/this-device.ts';
import { isMine, onlineDevices, shown } from './shared-queue.ts';

/** A text that changes whenever the queue is saved, or its entry, devices or play state change. */
export const stateOf = ({ person, id, savedAtMs, entry, playing, devices }: QueueJson): string =>
  JSON.stringify([person, id, savedAtMs, entry, playing, devices]);

const isOnline = (id: string): boolean => onlineDevices.peek()?.includes(id) === true;

/** The queue that this page should switch to: music that someone has sent to this device, or else the listener's own
 *  music on another device while nothing is playing here.
 *  @param ignoredState the `stateOf` a queue that must not be chosen until it changes */
export function queueToShow(
  all: readonly QueueJson[],
  shownQueue: QueueJson | undefined,
  ignoredState: string,
): QueueJson | undefined {
  const others = all.filter((queue) => queue !== shownQueue && queue.playing && stateOf(queue) !== ignoredState);

  // Of two queues that want this device, the one that chose it last wins.
  const sent = others.find(({ devices }) => devices.includes(device));
  if (sent && sent.chosen > (shownQueue?.chosen ?? 0)) return sent;

  // People who have not entered a name share one profile, so its other queues may be someone else's.
  const mayFollowOwnMusic = hasName.peek() && isMine(shown.peek()) && !shownQueue?.playing;
  if (!mayFollowOwnMusic) return undefined;
  return others.find(
    (queue) => isMine(queue) && !queue.id.startsWith(ALARM_QUEUE_PREFIX) && queue.devices.some(isOnline),
  );
}
