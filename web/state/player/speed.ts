// The speed of books. It belongs to the queue, and this browser remembers its listener's choice for the next book.
import { computed, signal } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { NORMAL_SPEED } from '../../../lib/playback/speed.ts';
import { isConnected } from '../../api/connection.ts';
import { store, stored } from '../../api/stored.ts';
import { isAudiobook } from './bookmarks.ts';
import { activeDevices, playsHere } from './shared-queue.ts';

const STORED = 'speed';
export const SPEEDS = [0.75, 1, 1.1, 1.25, 1.5, 1.75, 2];

let rememberedSpeed = SPEEDS.find((speed) => String(speed) === stored(STORED)) ?? NORMAL_SPEED;

/** The speed that the queue is set to. During music, it is the speed that a following book would get. */
export const queueSpeed = signal(rememberedSpeed);

/** Whether the computer that sent the queue, or the device that plays it, is too old to support speeds. */
const isOlderComputer = signal(false);
const isOlderDevice = signal(false);
export const isTooOldForSpeed = computed(
  () => isConnected.value && (isOlderComputer.value || (isOlderDevice.value && !playsHere.value)),
);

/** The speed at which a book plays now. */
export const bookSpeed = computed(() =>
  activeDevices.value.length > 1 || isTooOldForSpeed.value ? NORMAL_SPEED : queueSpeed.value,
);

export function rememberSpeed(speed: number): void {
  rememberedSpeed = speed;
  store(STORED, String(speed));
}

export function restoreSpeed(): void {
  queueSpeed.value = rememberedSpeed;
}

export function followSpeed({ song, speed, playing, renewedAtMs }: QueueJson): void {
  isOlderComputer.value = speed === undefined;
  // A device that knows of speeds renews the position as soon as it plays.
  isOlderDevice.value = playing && renewedAtMs === null;

  if (song && isAudiobook(song)) queueSpeed.value = speed ?? NORMAL_SPEED;
  else restoreSpeed();
}
