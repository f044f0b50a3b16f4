// Tests of the audio engine, as far as they run inside the browser. A recorder gets the sound that the engine plays,
// and its samples are compared. Pages of the loopback interface are a secure context, so the recorder may be a
// worklet, which misses nothing on a busy machine.
import { seededRandom } from '../../../lib/random.ts';
import { urlOf } from '../../../web/api/client.ts';
import { type Machine, learnMachines, machines } from '../../../web/api/machines.ts';
import { SongBytes } from '../../../web/state/engine/bytes.ts';
import { NotCut } from '../../../web/state/engine/cutters/cutter.ts';
import { openEngine } from '../../../web/state/engine/engine.ts';
import { heardTime } from '../../../web/state/engine/in-step.ts';
import { cutSong, decode } from '../../../web/state/engine/sound.ts';
import type { Engine } from '../../../web/state/engine/types.ts';
import type {
  Controlled,
  Crossfaded,
  Damaged,
  Difference,
  FadeAction,
  Heard,
  SliceDifference,
  Stepped,
  TestSong,
} from './types.ts';

export { renderFadeIns } from './fade-ins.ts';
export { renderJoins } from './joins.ts';

const audioUrl = ({ id }: TestSong): string => urlOf('GET /api/songs/:id/audio', { params: { id } });

const RECORDER = `registerProcessor('recorder', class extends AudioWorkletProcessor {
  parts = new Float32Array(1024);
  filled = 0;
  process([[left]]) {
    if (left) this.parts.set(left, this.filled);
    this.filled += 128;
    if (this.filled === this.parts.length) {
      this.port.postMessage(this.parts);
      this.parts = new Float32Array(this.filled);
      this.filled = 0;
    }
    return true;
  }
})`;

/** Less than this is silence. */
const SILENT = 1e-5;
/** The browser may report the end of the queue while it still renders the last block, which the engine then fades out. */
const RENDER_QUANTUM = 128;
/** Error of a sound that is in step. */
const IN_STEP_MS = 1;
const LOOK_MS = 50;

const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

interface Recorder {
  readonly context: AudioContext;
  readonly node: AudioWorkletNode;
  readonly parts: Float32Array[];
}

const recorders: Recorder[] = [];
const ready: Recorder[] = [];
/** Contexts that the engine has opened without a recorder. */
const contexts: AudioContext[] = [];
const RealContext = AudioContext;
const connect = AudioNode.prototype.connect as (this: AudioNode, to: AudioNode) => AudioNode;

async function prepareRecorder(sampleRate: number): Promise<void> {
  const context = new RealContext({ sampleRate, latencyHint: 'playback' });
  const address = URL.createObjectURL(new Blob([RECORDER], { type: 'text/javascript' }));
  await context.audioWorklet.addModule(address);
  const recorder: Recorder = { context, node: new AudioWorkletNode(context, 'recorder'), parts: [] };
  recorder.node.port.onmessage = ({ data }: MessageEvent<Float32Array>) => recorder.parts.push(data);
  connect.call(recorder.node, context.destination);
  ready.push(recorder);
}

// The engine gets contexts whose way out passes a recorder.
Object.assign(window, {
  AudioContext: function (options: AudioContextOptions): AudioContext {
    const found = ready.findIndex(({ context }) => context.sampleRate === options.sampleRate);
    const [recorder] = found < 0 ? [] : ready.splice(found, 1);
    if (recorder) recorders.push(recorder);
    else contexts.push(new RealContext(options));
    return recorder?.context ?? (contexts.at(-1) as AudioContext);
  },
});
AudioNode.prototype.connect = function (this: AudioNode, to: AudioNode) {
  const recorder = to === this.context.destination && recorders.find(({ context }) => context === this.context);
  if (recorder) connect.call(this, recorder.node);
  return connect.call(this, to);
} as typeof AudioNode.prototype.connect;

function joined(parts: readonly Float32Array[]): Float32Array {
  const whole = new Float32Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

const rateOf = ({ codec }: TestSong): number => (codec === 'opus' ? 48_000 : 44_100);

/** The samples of a song as the browser decodes the whole file. */
async function wholeSong(song: TestSong): Promise<Float32Array> {
  const answer = await fetch(audioUrl(song));
  const context = new OfflineAudioContext(2, 1, rateOf(song));
  return (await context.decodeAudioData(await answer.arrayBuffer())).getChannelData(0);
}

function differenceOf(a: Float32Array, b: Float32Array): Difference {
  const samples = Math.min(a.length, b.length);
  let most = 0;
  let at = 0;
  for (let i = 0; i < samples; i += 1) {
    const difference = Math.abs((a[i] as number) - (b[i] as number));
    if (difference > most) [most, at] = [difference, i];
  }
  return { samples, most, at };
}

/** Compares slices, one after the other, with the same part of the whole song. */
export async function compareSlices(song: TestSong, from: number): Promise<SliceDifference> {
  const whole = await wholeSong(song);
  const context = new OfflineAudioContext(2, 1, rateOf(song));
  const bytes = new SongBytes(song.id);
  const cut = await cutSong(bytes, song.durationMs / 1000);
  let at: number | undefined;
  const parts: Float32Array[] = [];
  for await (const slice of cut.slices(bytes, from, () => 1 + parts.length / 2)) {
    at ??= slice.at;
    const sound = await decode(context, slice);
    if (sound) parts.push(sound.getChannelData(0));
  }
  bytes.close();
  const expected = whole.subarray(at);
  const played = joined(parts);
  return { ...differenceOf(played, expected), missing: expected.length - played.length };
}

/** The tone of which the songs are pieces, begun at 0. */
interface Tone {
  readonly frequency: number;
  readonly level: number;
  /** Samples from edge to edge, near which encoders are not exact. */
  readonly edges: number;
}

function offTone(
  heard: Float32Array,
  { frequency, level, edges, rate, begin }: Tone & { readonly rate: number; readonly begin: number },
): number {
  let most = 0;
  for (let i = 0; i < heard.length; i += 1) {
    const fromEdge = (i + begin) % edges;
    if (Math.min(fromEdge, edges - fromEdge) < rate / 20) continue;
    most = Math.max(
      most,
      Math.abs((heard[i] as number) - level * Math.sin((2 * Math.PI * frequency * (i + begin)) / rate)),
    );
  }
  return most;
}

let playing: Engine | undefined;
let events: string[] = [];

/** Events of the engine that listen() opened. */
export const happened = (): readonly string[] => events;

/** Plays songs one after the other, and compares what is heard with their whole files. */
export async function listen(songs: readonly TestSong[], tone?: Tone): Promise<Heard> {
  const rate = rateOf(songs[0] as TestSong);
  await prepareRecorder(rate);
  // A song of minutes would fill the memory, and is compared with its tone alone.
  const isLong = songs.some(({ durationMs }) => durationMs > 60_000);
  const expected = isLong ? new Float32Array() : joined(await Promise.all(songs.map(wholeSong)));
  const engine = (playing = openEngine());
  const mine: string[] = (events = []);
  const left = [...songs];
  const over = new Promise<void>((resolve) => {
    engine.on((event) => {
      mine.push(event.kind === 'state' ? event.state : event.kind === 'trouble' ? event.code : event.kind);
      if (event.kind === 'song') engine.next(left.shift());
      if (event.kind === 'ended') resolve();
    });
  });
  engine.play(left.shift() as TestSong, { next: left.shift() });
  const { parts } = recorders.at(-1) as Recorder;
  await over;
  // The last samples are on their way from the thread of the sound.
  await wait(500);
  const all = joined(parts);
  const isHeard = (sample: number): boolean => Math.abs(sample) > SILENT;
  const heard = all.subarray(all.findIndex(isHeard), all.findLastIndex(isHeard) + 1);
  let silent = 0;
  let longest = 0;
  for (const sample of heard) {
    silent = isHeard(sample) ? 0 : silent + 1;
    longest = Math.max(longest, silent);
  }
  const begin = isLong ? 1 : expected.findIndex(isHeard);
  return {
    ...differenceOf(heard.subarray(0, -RENDER_QUANTUM), expected.subarray(begin)),
    silentMs: (longest * 1000) / rate,
    length: heard.length,
    offTone: tone ? offTone(heard, { ...tone, rate, begin }) : 0,
    events: mine,
  };
}

/** Records one song fading into a second one. A skip goes to the third. */
export async function recordCrossfade(
  [first, second, third]: readonly [TestSong, TestSong, TestSong],
  crossfadeSeconds: number,
  action: FadeAction,
): Promise<Crossfaded> {
  const rate = rateOf(first);
  await prepareRecorder(rate);
  const engine = openEngine();
  const begun: Crossfaded['begun'][number][] = [];
  const over = new Promise<void>((resolve) => {
    engine.on((event) => {
      if (event.kind === 'song') begun.push({ id: event.song.id, isInFade: engine.position < crossfadeSeconds / 2 });
      if (event.kind === 'ended') resolve();
    });
  });
  engine.play(first, { next: { ...second, crossfadeSeconds } });
  const { parts, context } = recorders.at(-1) as Recorder;
  while (engine.position < 1 || (action !== 'cancel' && begun.length === 0)) await wait(20);
  if (action === 'cancel') engine.next(second);
  if (action === 'skip') engine.play(third);
  if (action === 'seek') engine.seek(4.321);
  if (action === 'pause') {
    engine.pause();
    while (context.state === 'running') await wait(20);
    engine.resume();
  }
  await over;
  await wait(500);
  const all = joined(parts);
  const isHeard = (sample: number): boolean => Math.abs(sample) > SILENT;
  const heard = all.subarray(all.findIndex(isHeard), all.findLastIndex(isHeard) - RENDER_QUANTUM);
  let peak = 0;
  let click = 0;
  let energy = 0;
  let gaps = 0;
  let silent = 0;
  let previous = 0;
  for (const sample of heard) {
    peak = Math.max(peak, Math.abs(sample));
    click = Math.max(click, Math.abs(sample - previous));
    energy += sample ** 2;
    silent = isHeard(sample) ? 0 : silent + 1;
    if (silent === Math.round(rate / 1000)) gaps += 1;
    previous = sample;
  }
  return { seconds: heard.length / rate, rms: Math.sqrt(energy / heard.length), peak, click, gaps, begun };
}

let elementPlays = 0;
const playElement = HTMLMediaElement.prototype.play;
HTMLMediaElement.prototype.play = function () {
  elementPlays += 1;
  return playElement.call(this);
};

/** How often an audio element was started in this page. */
export const elementsPlayed = (): number => elementPlays;

/** Plays songs, and tells what happened. */
export async function eventsOf(songs: readonly TestSong[]): Promise<readonly string[]> {
  const engine = openEngine();
  const events: string[] = [];
  const over = new Promise<void>((resolve) => {
    engine.on((event) => {
      events.push(event.kind === 'state' ? event.state : event.kind === 'trouble' ? event.code : event.kind);
      if (event.kind === 'ended') resolve();
    });
  });
  engine.play(songs[0] as TestSong, { next: songs[1] });
  await over;
  return events;
}

/** Presses play 0.8 s after the page got ready, in a browser that takes 0.4 s to start its sound. Needs a page of its
 *  own. @returns what the engine said from then on */
export async function pressLate(song: TestSong): Promise<readonly string[]> {
  const engine = openEngine();
  // The caller of this function counts as a press.
  const userActivation = { hasBeenActive: false };
  Object.defineProperty(navigator, 'userActivation', { value: userActivation });
  engine.play(song, { paused: true });
  await wait(800);
  userActivation.hasBeenActive = true;
  const states: string[] = [];
  engine.on((event) => states.push(event.kind === 'state' ? event.state : event.kind));
  const startsAt = performance.now() + 400;
  const state = { get: () => (performance.now() < startsAt ? 'suspended' : 'running') };
  Object.defineProperty(RealContext.prototype, 'state', state);
  engine.resume();
  await wait(600);
  while (states.length === 0 || states.at(-1) === 'waiting') await wait(20);
  return states;
}

/** Pauses and seeks in a song, and changes its next one after that was scheduled. Needs a page of its own. */
export async function control(song: TestSong, nexts: readonly [TestSong, TestSong]): Promise<Controlled> {
  const engine = openEngine();
  const when = (kind: string, state?: string): Promise<string> =>
    new Promise((resolve) => {
      engine.on((event) => {
        if (event.kind === 'song') resolve(event.song.id);
        else if (event.kind === kind && (event.kind !== 'state' || event.state === state)) resolve(kind);
      });
    });
  const seconds = song.durationMs / 1000;
  engine.play(song, { next: nexts[0] });
  await when('state', 'playing');
  while (engine.buffered < seconds || engine.position === 0) await wait(20);
  engine.pause();
  // The sound fades out first.
  while (contexts.some(({ state }) => state === 'running')) await wait(20);
  const pausedAt = engine.position;
  await wait(300);
  const moved = engine.position - pausedAt;
  engine.next(nexts[1]);
  engine.seek(seconds - 0.5);
  const soughtTo = engine.position;
  await wait(300);
  const movedAfterSeek = engine.position - soughtTo;
  engine.resume();
  const followed = await when('song');
  engine.stop();
  return { moved, soughtTo, movedAfterSeek, followed };
}

/** Plays a song that other devices began 0.5 s ago, and moves them away from it by so much in mid-song. */
export async function getInStep(song: TestSong, lateMs: number): Promise<Stepped> {
  await prepareRecorder(rateOf(song));
  const engine = openEngine();
  const since = performance.now() - 500;
  let awayMs = 0;
  engine.wanted = () => (performance.now() - since + awayMs) / 1000;
  engine.play(song);
  const looks = setInterval(() => engine.keepStep(), LOOK_MS);
  await wait(1_000);
  const { parts } = recorders.at(-1) as Recorder;
  const before = parts.length;
  awayMs = lateMs;
  await wait(2_000);
  // A busy machine holds up single readings, and needs longer to get in step.
  const errors: number[] = [];
  const middle = (): number => errors.slice(-25).toSorted((a, b) => a - b)[12] as number;
  while (errors.length < 25 || (errors.length < 1_000 && Math.abs(middle()) > IN_STEP_MS)) {
    errors.push(((engine.wanted() ?? 0) - engine.position) * 1000);
    await wait(20);
  }
  const errorMs = middle();
  clearInterval(looks);
  const heard = joined(parts.slice(before));
  engine.stop();
  let click = 0;
  let silent = 0;
  let longest = 0;
  for (let i = 1; i < heard.length; i += 1) {
    click = Math.max(click, Math.abs((heard[i] as number) - (heard[i - 1] as number)));
    silent = Math.abs(heard[i] as number) > SILENT ? 0 : silent + 1;
    longest = Math.max(longest, silent);
  }
  return { errorMs, click, silentMs: (longest * 1000) / rateOf(song) };
}

/** Time that is heard by the word of a browser whose context has played for 3 s.
 *  @param told.inMs time from now on for which it names the sample of second 2.9 */
export function heardTimeIn(told: { readonly userAgent: string; readonly inMs: number }): number {
  Object.defineProperty(navigator, 'userAgent', { value: told.userAgent, configurable: true });
  // The clock is frozen, so that the result does not depend on how long the call takes.
  Object.defineProperty(performance, 'now', { value: () => 5_000, configurable: true });
  const getOutputTimestamp = () => ({ contextTime: 2.9, performanceTime: performance.now() + told.inMs });
  const time = heardTime({ currentTime: 3, outputLatency: 0.04, state: 'running', getOutputTimestamp } as AudioContext);
  Reflect.deleteProperty(navigator, 'userAgent');
  Reflect.deleteProperty(performance, 'now');
  return time;
}

export const learn = (machines: readonly Machine[]): void => learnMachines(machines);

/** Learns the machines of the house from a peer. */
export async function learnFrom(path: string): Promise<void> {
  learnMachines((await (await fetch(path)).json()).machines);
}

export const machineInUse = (): string | undefined => machines.peek()[0]?.url;

/** Plays a song without recording it. */
export function start(song: TestSong): void {
  const mine: string[] = (events = []);
  playing = openEngine();
  playing.on((event) => {
    mine.push(event.kind === 'state' ? event.state : event.kind === 'trouble' ? event.code : event.kind);
  });
  playing.play(song);
}

export const seek = (seconds: number): void => playing?.seek(seconds);

/** Seconds that were heard of the song that listen() plays. */
export const position = (): number => playing?.position ?? 0;

/** More than the files of these tests have. */
const SLICES_MAX = 1_000;

/** Cuts a song again and again after it was cut off, or after some of its bytes were changed. */
export async function cutDamaged(
  song: TestSong,
  { rounds, seed }: { readonly rounds: number; readonly seed: number },
): Promise<Damaged> {
  const random = seededRandom(seed);
  const below = (end: number): number => Math.floor(random() * end);
  const whole = new Uint8Array(await (await fetch(audioUrl(song))).arrayBuffer());
  let refused = 0;
  let slices = 0;
  for (let round = 0; round < rounds; round += 1) {
    const file = whole.slice(0, round % 2 === 0 ? below(whole.length) : whole.length);
    // Most damage is done where the headers are.
    for (let changes = below(20); changes > 0; changes -= 1)
      file[below(changes % 2 === 0 ? file.length : 600)] = below(256);
    const bytes = { size: file.length, read: async (start: number, end: number) => file.slice(start, end) };
    let made = 0;
    try {
      const cut = await cutSong(bytes, song.durationMs / 1000);
      for (const from of [0, 1]) {
        for await (const _ of cut.slices(bytes, from, () => 1))
          if ((made += 1) > SLICES_MAX) throw new Error(`no end of slices: seed ${seed}, round ${round}`);
      }
    } catch (error) {
      if (!(error instanceof NotCut || error instanceof RangeError)) throw error;
      refused += 1;
    }
    slices += made;
  }
  return { refused, slices };
}
