// An audio output for one sample rate. Slices only join without a click in a context of their own rate.
import { connectEqualised } from './equaliser.ts';

/** Time in which the volume reaches a new level, so that no change clicks. */
const RAMP_SECONDS = 0.005;
/** Sound that a browser makes at a time. Some keep three such buffers, and a pause is heard after them. */
const BUFFER_SECONDS = 0.02;
/** Time after which nothing is heard any more of what was turned off. */
const SILENT_MS = 60;
/** Time after which a browser knows how late the sound comes out. */
const SETTLED_MS = 100;

export class Speaker {
  readonly context: AudioContext;
  readonly input: GainNode;
  #level = 0;
  #isOn = false;
  #onSince = 0;

  constructor(sampleRate: number) {
    this.context = new AudioContext({ sampleRate, latencyHint: BUFFER_SECONDS });
    // Where a browser allows sound, the time would run from here on, and a paused song would silently end.
    void this.context.suspend().catch(() => undefined);
    this.input = this.context.createGain();
    this.input.gain.value = 0;
    connectEqualised(this.input);
  }

  /** Lets the time of this speaker run, or stops it. */
  turn(isOn: boolean, volume: number): void {
    const { context } = this;
    const level = isOn ? volume : 0;
    if (level !== this.#level) {
      const { gain } = this.input;
      const { value } = gain;
      // The time goes on between two looks at it.
      const now = context.currentTime;
      gain.cancelScheduledValues(0);
      gain.setValueAtTime(value, now).linearRampToValueAtTime(level, now + RAMP_SECONDS);
      this.#level = level;
    }
    if (isOn && !this.#isOn) {
      this.#onSince = performance.now();
      void context.resume().catch(() => undefined);
    }
    if (!isOn && this.#isOn) setTimeout(() => this.#isOn || void context.suspend().catch(() => undefined), SILENT_MS);
    this.#isOn = isOn;
  }

  /** Waits until heardTime() is exact. */
  settled(): Promise<void> {
    return new Promise((resolve) => setTimeout(resolve, this.#onSince + SETTLED_MS - performance.now()));
  }
}
