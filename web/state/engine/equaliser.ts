// Keeps this browser's equaliser setting, and applies it to audio outputs.
import { computed, signal } from '@preact/signals';
import { store, storedJson } from '../../api/stored.ts';
import { atAudioTime } from './audio-timer.ts';
import { type Band, BANDS, filterFor, peakGainOf } from './filters.ts';

export type GainsDb = Readonly<Record<Band, number>>;

export const BAND_DB_MAX = 9;
export const FADE_SECONDS = 0.04;
/** The highest level that the filters may reach. It is just below full scale, to leave room for rounding errors. */
export const PEAK_MAX = 0.999;

function checked({ bass, middle, treble }: Partial<GainsDb> = {}): GainsDb {
  const inRange = (gainDb: unknown): number => Math.max(-BAND_DB_MAX, Math.min(BAND_DB_MAX, Number(gainDb) || 0));
  return { bass: inRange(bass), middle: inRange(middle), treble: inRange(treble) };
}

export const equaliser = signal(checked(storedJson('equaliser')));
export const isFlat = computed(() => BANDS.every((band) => equaliser.value[band] === 0));

export function setEqualiser(gains: Partial<GainsDb>): void {
  equaliser.value = checked(gains);
  store('equaliser', JSON.stringify(equaliser.value));
}

// Other tabs get the volume that goes with a setting, so they need the setting too.
addEventListener('storage', ({ key }) => key === 'equaliser' && (equaliser.value = checked(storedJson(key))));

function openChain(input: AudioNode, level: number): { gains: GainsDb; first: GainNode; last: GainNode } {
  const { context } = input;
  const gains = equaliser.peek();
  const bands = BANDS.filter((band) => gains[band] !== 0);
  const filters = bands.map((band) => filterFor(band, gains[band], context.sampleRate));

  const first = context.createGain();
  const last = new GainNode(context, { gain: level });
  if (filters.length > 0) first.gain.value = PEAK_MAX / peakGainOf(filters, context.sampleRate);

  let end = input.connect(first);
  // A filter would restart with a click if its number of channels followed the songs.
  for (const filter of filters)
    end = end.connect(new BiquadFilterNode(context, { ...filter, channelCountMode: 'explicit' }));
  end.connect(last).connect(context.destination);
  return { gains, first, last };
}

/** Connects a node to its destination through the equaliser. Retuning a running filter could click or clip, so each
 *  setting gets its own chain of filters, and one linear fade at a time leads from the old chain to the new one. */
export function connectEqualised(input: AudioNode): void {
  const { context } = input;
  let chain = openChain(input, 1);
  let isFading = false;

  function update(): void {
    if (isFading || chain.gains === equaliser.peek()) return;

    const old = chain;
    isFading = context.state === 'running';
    chain = openChain(input, isFading ? 0 : 1);

    const finish = (): void => {
      input.disconnect(old.first);
      old.last.disconnect();
      isFading = false;
      update();
    };
    if (!isFading) return finish();

    // The new filters settle before they are heard.
    const start = context.currentTime + FADE_SECONDS;
    old.last.gain.setValueAtTime(1, start).linearRampToValueAtTime(0, start + FADE_SECONDS);
    chain.last.gain.setValueAtTime(0, start).linearRampToValueAtTime(1, start + FADE_SECONDS);
    atAudioTime(input, start + FADE_SECONDS, finish);
  }

  equaliser.subscribe(update);
}
