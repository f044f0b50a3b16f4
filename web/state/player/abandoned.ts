// Decides when Play should start the music here instead of on the device that last played it.
import { device } from '../../api/this-device.ts';
import { networkNow } from '../../api/time.ts';
import { deviceWith } from './devices.ts';
import { queueSync } from './moves.ts';
import { onlineDevices } from './shared-queue.ts';

/** After a pause this long, the listener has probably walked away from a browser. A speaker stays chosen. */
const PAUSED_MS_MAX = 10 * 60_000;

/** Whether another device is offline, a browser that has long been paused, or a phone that was put down. */
export function isAbandoned(id: string): boolean {
  if (id === device) return false;
  if (onlineDevices.peek()?.includes(id) === false) return true;
  const queue = queueSync.confirmed;
  const type = deviceWith(id)?.type ?? 'speaker';
  if (!queue?.devices.includes(id) || queue.playing || type === 'speaker') return false;
  // Someone who pauses a phone and presses Play on another device has moved on. A remote control does both.
  if (type === 'phone' && !queueSync.hasPausedHere) return true;
  // The page's clock stands still while a phone sleeps, but the queue is fetched again afterwards.
  return Math.max(networkNow(), queue.placeAtMs) - queue.savedAtMs >= PAUSED_MS_MAX;
}
