// Shows a toast when someone else takes over this page's devices, or starts music on it.
import { effect } from '@preact/signals';
import { showToast } from '../../components/toast.tsx';
import { isPlaying } from './now.ts';
import { playsHere, isMine, isSame, queues, shown, activeDevices } from './shared-queue.ts';
import { namesOf } from './devices.ts';
import { devices as words } from '../../locales/texts.ts';

let before = activeDevices.peek();
/** The devices that the music on this page has lost, until it is known who took them. */
let lost: readonly string[] = [];

effect(() => {
  const now = activeDevices.value;
  if (now.length > 0 || before.length > 0) lost = now.length > 0 ? [] : before;
  before = now;
  const other = queues.value.find(({ playing, devices }) => playing && devices.some((id) => lost.includes(id)));
  if (other === undefined || isSame(other, shown.peek())) return;
  if (!isMine(other)) showToast(words.taken(other.person, namesOf(lost)));
  lost = [];
});

/** Somebody plays music on this page, and nobody has pressed anything here yet. */
effect(() => {
  const isBlocked = navigator.userActivation?.hasBeenActive === false;
  if (isPlaying.value && playsHere.value && isBlocked) showToast(words.pressPlay(shown.peek().person));
});
