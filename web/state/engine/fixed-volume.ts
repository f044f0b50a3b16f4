// Finds out whether this browser ignores the volume of an <audio> element. iPhones do, and so do older iPads.
import { signal } from '@preact/signals';
import { isIos } from '../../components/platform.ts';

/** WebKit accepts a volume that it has locked, and resets it a moment later. */
const RESET_MS = 100;
const PROBE_VOLUME = 0.5;

const isIphone = /iPhone|iPod/.test(navigator.userAgent);

export const hasFixedVolume = signal(isIphone);

async function probe(): Promise<void> {
  const audio = new Audio();
  audio.volume = PROBE_VOLUME;
  await new Promise((resolve) => setTimeout(resolve, RESET_MS));
  hasFixedVolume.value = audio.volume !== PROBE_VOLUME;
}

export const volumeProbed: Promise<void> = isIos() && !isIphone ? probe() : Promise.resolve();
