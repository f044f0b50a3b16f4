// Resumes a streamed song that was paused because it ran out of audio during a short gap in the Wi-Fi.
import { effect } from '@preact/signals';
import { isConnected } from '../../api/connection.ts';
import { networkNow } from '../../api/time.ts';
import { current, engine, state, sleep } from './now.ts';

/** After a longer silence, music that starts by itself would be a surprise. */
const GAP_MS_MAX = 60_000;

/** Call this right after pausing. It has no effect once the listener plays something. */
export function resumeAfterGap(): void {
  const song = current.peek()?.id;
  const untilMs = Date.now() + Math.min(GAP_MS_MAX, (sleep.peek()?.atMs ?? Infinity) - networkNow());
  const stop = effect(() => {
    const isUntouched = state.value === 'paused' && current.value?.id === song;
    if (isUntouched && !isConnected.value) return;
    queueMicrotask(() => {
      stop();
      if (isUntouched && Date.now() < untilMs) engine.resume();
    });
  });
}
