// Leaves the last person's queue and devices behind when someone else takes over this browser.
import { effect, untracked } from '@preact/signals';
import { hasAccess, hasName, permanentName } from '../../api/session.ts';
import { device } from '../../api/this-device.ts';
import { queueSync, reportPosition } from './moves.ts';
import { engine, isPlaying, playTracker, quietly, repeat, sleep } from './now.ts';
import { forgetPlace } from './place.ts';
import { activeDevices, isMine, isSameName, playsHere, selectedQueue } from './shared-queue.ts';

function leaveQueueOf(person: string): void {
  const owner = selectedQueue.peek() ?? { person, id: device };
  const isHere = activeDevices.peek().includes(device);
  // A party, or music that someone else has sent to this device, plays on.
  if (isMine(owner) || (isHere && !isSameName(owner.person, person))) return;

  // The queue gives up this device, or its owner's next press of Play would start it here.
  selectedQueue.value = owner;
  const devices = activeDevices.peek().filter((id) => id !== device);
  if (playsHere.peek() && isPlaying.peek() && devices.length === 0) {
    quietly(() => engine.pause());
    reportPosition({ isToggle: true });
  }
  if (playsHere.peek()) queueSync.setDevices(devices);

  playTracker.begin(undefined, false);
  queueSync.leave();
  repeat.value = 'off';
  sleep.value = null;
  forgetPlace();
}

/** Undefined until the listener has a name, because someone who enters their first one is still the same person. */
let listener: string | undefined;

effect(() => {
  if (!hasAccess.value || !hasName.value) return;
  const before = listener;
  const now = (listener = permanentName.value);
  untracked(() => before !== undefined && !isSameName(before, now) && leaveQueueOf(before));
});
