import { computed } from '@preact/signals';
import { upcomingIn } from '../../../lib/playback/next.ts';
import { queue, repeat } from './now.ts';
import { isHiddenEntry, isSkipped } from './playable.ts';

/** The entries that will play, as far as this page has them. */
export const upcomingEntries = computed(() =>
  upcomingIn(queue.value, { repeat: repeat.value, canPlay: ({ song }) => !isSkipped(song), isHidden: isHiddenEntry }),
);
