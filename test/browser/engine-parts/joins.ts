// Runs inside the browser. Renders the joins between slices offline, where a slice can be late by an exact time.
import type { Speaker } from '../../../web/state/engine/speaker.ts';
import { Tape } from '../../../web/state/engine/tape.ts';
import { Track } from '../../../web/state/engine/track.ts';
import type { JoinOptions, Joins } from './types.ts';

const SLICES = 130;
/** A prime, so that the joins fall on every position of the browser's blocks. */
const SLICE_SAMPLES = 4_999;

/** Plays a constant signal, in which an overlap has twice the level and a gap has none. */
export async function renderJoins(sampleRate: number, options: JoinOptions): Promise<Joins> {
  const { lateSeconds = 0, behindSeconds, isDropped } = options;
  const context = new OfflineAudioContext(1, sampleRate + SLICES * SLICE_SAMPLES, sampleRate);
  // The page's clock stays at zero, however far the audio thread is.
  Object.defineProperties(context, { currentTime: { value: 0 }, getOutputTimestamp: { value: () => ({}) } });
  const speaker = { context, input: context.destination } as unknown as Speaker;
  const buffer = context.createBuffer(1, SLICE_SAMPLES, sampleRate);
  buffer.getChannelData(0).fill(1);
  const track = new Track({ id: 'constant', codec: 'pcm', durationMs: 20_000, gainDb: 0 }, 0);
  let wanted: number | undefined;
  const tape = new Tape(
    () => wanted,
    () => undefined,
  );

  const suspended = context.suspend(lateSeconds);
  const rendered = context.startRendering();
  await suspended;
  for (let i = 0; i < SLICES; i += 1)
    tape.add(track, { speaker, buffer, at: i * SLICE_SAMPLES, conversion: undefined }, true);
  if (behindSeconds !== undefined) wanted = track.place + behindSeconds;
  tape.keepStep([track]);
  // A song that is dropped during a pause would end at once.
  Object.defineProperty(context, 'state', { value: 'running' });
  if (isDropped) track.drop(track.pieces.at(-1));
  await context.resume();

  const samples = (await rendered).getChannelData(0);
  // Playback would hang on a slice that never reports its end, such as one that came too late to be heard at all.
  while (track.pieces.length > 0) await new Promise((resolve) => setTimeout(resolve));
  const heard = samples.subarray(samples.indexOf(1), samples.lastIndexOf(1) + 1);
  return {
    doubled: samples.filter((sample) => sample > 1.001).length,
    silent: heard.filter((sample) => sample < 0.999).length,
    shortenedBy: SLICES * SLICE_SAMPLES - heard.length,
  };
}
