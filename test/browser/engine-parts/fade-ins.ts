// Runs inside the browser. Renders fade-ins offline, because a click depends on the exact sample at which one starts.
import type { Speaker } from '../../../web/state/engine/speaker.ts';
import { Tape } from '../../../web/state/engine/tape.ts';
import { Track } from '../../../web/state/engine/track.ts';
import type { FadeIns } from './types.ts';

const SLICE_SAMPLES = 400;
/** A prime, so that the starts fall on every position of the browser's blocks. */
const SPACING_SAMPLES = 499;
/** A fade rises by less than a hundredth per sample. */
const CLICK = 0.1;

/** Starts a constant full-scale signal in mid-song, `count` times. */
export async function renderFadeIns(sampleRate: number, count: number): Promise<FadeIns> {
  const context = new OfflineAudioContext(1, sampleRate + count * SPACING_SAMPLES, sampleRate);
  const speaker = { context, input: context.destination } as unknown as Speaker;
  const buffer = context.createBuffer(1, SLICE_SAMPLES, sampleRate);
  buffer.getChannelData(0).fill(1);
  for (let i = 0; i < count; i += 1) {
    Object.defineProperty(context, 'currentTime', { value: (i * SPACING_SAMPLES) / sampleRate, configurable: true });
    const track = new Track({ id: 'constant', codec: 'pcm', durationMs: 2_000, gainDb: 0 }, 1);
    const tape = new Tape(
      () => undefined,
      () => undefined,
    );
    tape.add(track, { speaker, buffer, at: sampleRate, conversion: undefined }, true);
  }
  const samples = (await context.startRendering()).getChannelData(0);
  let played = 0;
  let clicks = 0;
  let previous = 0;
  for (const sample of samples) {
    if (sample - previous > CLICK) clicks += 1;
    else if (previous < 0.5 && sample >= 0.5) played += 1;
    previous = sample;
  }
  return { played, clicks };
}
