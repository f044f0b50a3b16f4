// The player's button for the equaliser, which loads after the first screen.
import { computed } from '@preact/signals';
import type { VNode } from 'preact';
import { canProcessAudio } from '../../components/platform.ts';
import { IconButton } from '../../components/controls.tsx';
import { lazyModule } from '../../components/lazy-module.ts';
import { showError } from '../../components/toast.tsx';
import { player as words } from '../../locales/texts.ts';
import { isFlat } from '../../state/engine/equaliser.ts';
import { isPlaying } from '../../state/player/now.ts';
import { playsHere } from '../../state/player/shared-queue.ts';

const load = lazyModule(() => import('./equaliser.tsx'));

/** The equaliser belongs to this browser, so it can't change music that plays on another device. */
export const hasEqualiser = computed(() => canProcessAudio() && (playsHere.value || !isPlaying.value));

export const EqualiserButton = (): VNode | null =>
  hasEqualiser.value ? (
    <IconButton
      icon="equaliser"
      class="equaliser-button"
      label={words.equaliser}
      aria-pressed={!isFlat.value}
      aria-haspopup="dialog"
      onClick={() => void load().then(({ openEqualiser }) => openEqualiser(), showError)}
    />
  ) : null;
