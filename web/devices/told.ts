// Says in a line what others did with the music of this page.
import { effect } from '@preact/signals';
import { tell } from '../components/toast.tsx';
import { isPlaying } from '../player/now.ts';
import { isHere, isSame, queues, shown, sounding } from '../player/shared-queue.ts';
import { namesOf } from './devices.ts';
import { devices as words } from './words.ts';

let before = sounding.peek();

/** Somebody took all devices of the music that this page shows. */
effect(() => {
  const lost = before;
  before = sounding.value;
  if (before.length > 0 || lost.length === 0) return;
  const other = queues.peek().find(({ playing, devices }) => playing && devices.some((id) => lost.includes(id)));
  if (other && !isSame(other, shown.peek())) tell(words.taken(other.person, namesOf(lost)));
});

/** Somebody plays music on this page, and nobody has pressed anything here yet. */
effect(() => {
  const isBlocked = navigator.userActivation?.hasBeenActive === false;
  if (isPlaying.value && isHere.value && isBlocked) tell(words.pressPlay(shown.peek().person));
});
