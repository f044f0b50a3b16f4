// Renders signals through the equaliser. This file runs in the browser.
import { Fader } from '../../../web/state/engine/crossfade.ts';
import { connectEqualised, type GainsDb, setEqualiser } from '../../../web/state/engine/equaliser.ts';
import { levelOf } from '../../../web/state/engine/equaliser-level.ts';
import type { Speaker } from '../../../web/state/engine/speaker.ts';

type Setting = Partial<GainsDb>;
type Samples = Float32Array<ArrayBuffer>;

const RATE = 44_100;
const signalOf = (length: number, at: (i: number) => number): Samples => new Float32Array(length).map((_, i) => at(i));
const sine = (hertz: number, length: number, rate = RATE): Samples =>
  signalOf(length, (i) => Math.sin((2 * Math.PI * hertz * i) / rate));
const peakOf = (samples: Samples): number => samples.reduce((peak, sample) => Math.max(peak, Math.abs(sample)), 0);
const energyOf = (samples: Samples): number => samples.reduce((sum, sample) => sum + sample ** 2, 0);
/** Imitates heavily limited music with a chord that is driven into full scale. */
const limited = (length: number): Samples =>
  signalOf(length, (i) => Math.tanh(4 * Math.sin(i / 130) + 3 * Math.sin(i / 17) + 2 * Math.sin(i / 1.3)));

function open(setting: Setting, length: number, rate = RATE): { context: OfflineAudioContext; input: GainNode } {
  setEqualiser(setting);
  const context = new OfflineAudioContext(1, length, rate);
  const input = context.createGain();
  connectEqualised(input);
  return { context, input };
}

function play(samples: Samples, to: AudioNode, gain = 1): void {
  const { context } = to;
  const buffer = context.createBuffer(1, samples.length, context.sampleRate);
  buffer.copyToChannel(samples, 0);
  const source = new AudioBufferSourceNode(context, { buffer });
  source.connect(new GainNode(context, { gain })).connect(to);
  source.start();
}

async function render(setting: Setting, samples: Samples, rate = RATE): Promise<Samples> {
  const { context, input } = open(setting, samples.length, rate);
  play(samples, input);
  return (await context.startRendering()).getChannelData(0);
}

export async function gainDbAt(setting: Setting, hertz: number): Promise<number> {
  const tone = sine(hertz, RATE / 5);
  const output = await render(setting, tone);
  return 10 * Math.log10(energyOf(output.slice(RATE / 10)) / energyOf(tone.slice(RATE / 10)));
}

export const levelDbOf = async (setting: Setting): Promise<number> =>
  20 * Math.log10(levelOf({ bass: 0, middle: 0, treble: 0, ...setting }));

/** The measured gain for a chord with a tone in each octave. */
export async function chordGainDb(setting: Setting): Promise<number> {
  const tones = Array.from({ length: 8 }, (_, octave) => sine(70 * 2 ** octave, RATE / 5));
  const chord = signalOf(RATE / 5, (i) => tones.reduce((sum, tone) => sum + tone[i]! / 8, 0));
  const output = await render(setting, chord);
  return 10 * Math.log10(energyOf(output.slice(RATE / 10)) / energyOf(chord.slice(RATE / 10)));
}

export async function peaks(setting: Setting, rate: number): Promise<Record<string, number>> {
  const length = rate / 5;
  const response = await render(setting, new Float32Array(length).fill(1, 0, 1), rate);
  const square = sine(50, length, rate).map(Math.sign);
  const { context, input } = open(setting, length, rate);
  const speaker = { context, input } as unknown as Speaker;
  const ending = new Fader(speaker);
  const starting = new Fader(speaker);
  ending.fadeOut(0.15, 0.1);
  starting.fadeIn(0.05, 0.1, () => undefined);
  play(limited(length), ending.input);
  play(
    square.map((sample) => sample / 4),
    starting.input,
    4,
  );
  return {
    levelledCrossfade: peakOf((await context.startRendering()).getChannelData(0)),
    square: peakOf(await render(setting, square, rate)),
    limited: peakOf(await render(setting, limited(length), rate)),
    // No signal peaks higher than the one whose signs mirror the impulse response.
    worst: peakOf(await render(setting, response.toReversed().map(Math.sign), rate)),
  };
}

/** Starts flat, and applies a setting every 30 ms, as dragging a slider does. */
export async function drag(settings: readonly Setting[]): Promise<Record<string, number>> {
  const tone = sine(60, 2 * RATE);
  const { context, input } = open({}, tone.length);
  play(tone, input);
  // Rendering only stops to let the changes in, so the equaliser must not take that for a pause.
  Object.defineProperty(context, 'state', { value: 'running', configurable: true });
  for (let i = 0; i < 50; i += 1) {
    void context.suspend(0.2 + i * 0.03).then(() => {
      const setting = settings[i];
      if (setting) setEqualiser(setting);
      setTimeout(() => void context.resume());
    });
  }
  const output = (await context.startRendering()).getChannelData(0);
  Reflect.deleteProperty(context, 'state');
  const stepOf = (samples: Samples): number => peakOf(samples.slice(1).map((sample, i) => sample - samples[i]!));
  const difference = output.map((sample, i) => sample - tone[i]!);
  return {
    peak: peakOf(output),
    stepRatio: stepOf(output) / stepOf(tone),
    before: peakOf(difference.slice(0, RATE / 5)),
    during: peakOf(difference),
    after: peakOf(difference.slice(-RATE / 5)),
  };
}
