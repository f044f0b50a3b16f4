// Measures how long the app shows a song as playing, or as about to play, while the phone is silent.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Phone } from './phone.ts';

const SILENCE_MS_MAX = 3_000;
const SAMPLE_MS = 100;
const LATE_MS = 25;

export interface Sample {
  /** The title in the player, or '' unless the player offers Pause. */
  readonly playing: string;
  readonly tones: readonly number[];
}

export const sampleOf = (phone: Phone): Promise<Sample> =>
  phone.page.evaluate(`({
    playing: document.querySelector('.player [aria-label=Pause]')
      ? document.querySelector('.playing-song strong').textContent : '',
    tones: tones(),
  })`);

/**
 * A sample passes through this process, which runs the peer too, and through the browser and the page. It only counts
 * if it is on time, so a starved CPU makes a silence seem shorter. An endless one still times out in the walk's step.
 * @throws after three seconds of such silence
 */
export async function watchSilence(phone: Phone, stop: AbortSignal): Promise<void> {
  let silentMs = 0;
  while (!stop.aborted) {
    const dueAt = performance.now() + SAMPLE_MS;
    await sleep(SAMPLE_MS);
    // There is no page to ask while the browser restarts.
    const sample = await sampleOf(phone).catch(() => undefined);
    if (!sample?.playing || sample.tones.length > 0) silentMs = 0;
    else if (performance.now() - dueAt < LATE_MS) silentMs += SAMPLE_MS;
    if (silentMs > SILENCE_MS_MAX)
      throw new Error(`"${sample?.playing}" has shown as playing for over three seconds of silence`);
  }
}
