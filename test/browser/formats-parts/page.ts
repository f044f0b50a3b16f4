// Runs in the browser: plays the songs that the test server lists, seeks in them, and reports the tones that it heard.
// It needs no remote control, so it also works in a stock Firefox.
import { openEngine } from '../../../web/state/engine/engine.ts';
import type { Engine, Playable } from '../../../web/state/engine/types.ts';
import type { Plan, Result } from './types.ts';

const TIMEOUT_MS = 90_000;
/** Playback time after a seek, by which the analyser holds nothing from before it. */
const SETTLED_SECONDS = 0.6;
const AUDIBLE_DB = -50;

const analysers = new Map<BaseAudioContext, AnalyserNode>();
const connect = AudioNode.prototype.connect as (this: AudioNode, to: AudioNode) => AudioNode;

// Everything that reaches a speaker also reaches an analyser, whether it comes from Web Audio or from an element.
AudioNode.prototype.connect = function (this: AudioNode, to: AudioNode) {
  if (to === this.context.destination) {
    const analyser = new AnalyserNode(this.context, { fftSize: 8_192, smoothingTimeConstant: 0 });
    analysers.set(this.context, analyser);
    connect.call(this, analyser);
  }
  return connect.call(this, to);
} as typeof AudioNode.prototype.connect;

const engine: Engine = (() => {
  const RealAudio = Audio;
  const context = new AudioContext();
  Object.assign(window, {
    Audio: function (): HTMLAudioElement {
      const audio = new RealAudio();
      context.createMediaElementSource(audio).connect(context.destination);
      return audio;
    },
  });
  const opened = openEngine();
  Object.assign(window, { Audio: RealAudio });
  return opened;
})();

/** @returns the loudest frequency, or undefined during silence */
function tone(): number | undefined {
  for (const [{ state, sampleRate }, analyser] of analysers) {
    const levels = new Float32Array(analyser.frequencyBinCount);
    analyser.getFloatFrequencyData(levels);
    const loudest = Math.max(...levels);
    if (state === 'running' && loudest > AUDIBLE_DB)
      return Math.round((levels.indexOf(loudest) * sampleRate) / analyser.fftSize);
  }
  return undefined;
}

async function listen(song: Playable, seeks: readonly number[]): Promise<Result> {
  const tones: number[] = [];
  let error: string | undefined;
  const stopListening = engine.on((event) => event.kind === 'trouble' && (error = event.code));
  const startedAt = performance.now();
  engine.play(song);
  for (const second of [0, ...seeks]) {
    if (second > 0) engine.seek(second);
    let heard: number | undefined;
    while (heard === undefined && error === undefined) {
      await new Promise((resolve) => setTimeout(resolve, 50));
      if (engine.position > second + SETTLED_SECONDS) heard = tone();
      if (performance.now() > startedAt + TIMEOUT_MS) error = `no sound at ${engine.position} s`;
    }
    if (heard !== undefined) tones.push(heard);
  }
  stopListening();
  engine.stop();
  return {
    id: song.id,
    tones,
    elapsedMs: Math.round(performance.now() - startedAt),
    ...(error !== undefined && { error }),
  };
}

async function run(): Promise<void> {
  const { songs, seeks } = (await (await fetch('/test/plan')).json()) as Plan;
  const results: Result[] = [];
  for (const song of songs) results.push(await listen({ ...song, gainDb: 0 }, seeks));
  await fetch('/test/results', { method: 'POST', body: JSON.stringify(results) });
}

void run();
