// This browser's volume, streaming quality and volume levelling.
import { effect, signal } from '@preact/signals';
import { store, stored } from '../../api/stored.ts';
import { QUALITIES, type Quality } from '../engine/quality.ts';
import { isLevelled } from './levelling.ts';
import { state, isPlaying, engine, type BeginOptions, begin, quietly } from './now.ts';

export const volume = signal(Number(stored('volume') ?? 1));
export const quality = signal<Quality>(QUALITIES.find((each) => each === stored('quality')) ?? 'automatic');
engine.quality = quality.peek();

effect(() => {
  engine.volume = volume.value;
  store('volume', String(volume.value));
});

/** Turns volume levelling on or off, also for the song that is playing. */
export function setLevelling(isOn: boolean): void {
  isLevelled.value = isOn;
  store('levelling', isOn ? 'on' : 'off');
  reload({ keepsGain: false });
}

/** Sets the streaming quality, also for the song that is playing. */
export function setQuality(chosen: Quality): void {
  engine.quality = quality.value = chosen;
  store('quality', chosen);
  reload({ keepsGain: true });
}

function reload(how: BeginOptions): void {
  if (state.peek() === 'idle') return;
  quietly(() => begin(engine.position, { ...how, isRunning: true, paused: !isPlaying.peek() }));
}
