// Shows a toast when someone else takes over this page's devices, or starts music on it.
import { effect } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { showToast } from '../../components/toast.tsx';
import { isPlaying } from './now.ts';
import { playsHere, isMine, isSame, isSameName, queues, shown, activeDevices } from './shared-queue.ts';
import { namesOf } from './devices.ts';
import { devicePicker as words } from '../../locales/later-texts.ts';
import { refusals } from '../engine/element.ts';

/** Says who has taken the devices, unless it is the listener's own party, whose queue only carries on their music. */
async function reportTakeover(other: QueueJson, devices: string): Promise<void> {
  const { queue, startedBy } = await api('GET /api/party');
  const isOwnParty = queue !== null && isSame(queue, other) && isSameName(startedBy?.name ?? '', profile.peek());
  if (!isOwnParty) showToast(words.taken(other.person, devices));
}

let before = activeDevices.peek();
/** The devices that the music on this page has lost, until it is known who took them. */
let lost: readonly string[] = [];

effect(() => {
  const now = activeDevices.value;
  if (now.length > 0 || before.length > 0) lost = now.length > 0 ? [] : before;
  before = now;
  const other = queues.value.find(({ playing, devices }) => playing && devices.some((id) => lost.includes(id)));
  if (other === undefined || isSame(other, shown.peek())) return;
  if (!isMine(other)) reportTakeover(other, namesOf(lost)).catch(console.warn);
  lost = [];
});

/** Asks for a press of Play if music is sent here before any tap or click, without which the browser plays nothing. */
effect(() => {
  const isBlocked = navigator.userActivation?.hasBeenActive === false;
  if (isPlaying.value && playsHere.value && isBlocked) showToast(words.pressPlay(shown.peek().person));
});

refusals.subscribe((count) => count > 0 && showToast(words.pressPlay(shown.peek().person)));
