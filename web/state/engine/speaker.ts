// An audio output for one sample rate. Slices only join without a click in a context of their own rate.
import { connectEqualised } from './equaliser.ts';

/** Time in which the volume reaches a new level, so that no change clicks. */
const RAMP_SECONDS = 0.005;
/** The length of the output buffer. Some browsers queue three of them, and a pause is only heard after those. */
const BUFFER_SECONDS = 0.02;
/** After the volume is turned off, the context runs for this long, until the output is silent. */
const SILENT_MS = 60;
/** The time that a browser needs to learn its output latency. */
const SETTLED_MS = 100;

export class Speaker {
  readonly context: AudioContext;
  readonly input: GainNode;
  #level = 0;
  #isOn = false;
  #onSince = 0;

  constructor(sampleRate: number) {
    this.context = new AudioContext({ sampleRate, latencyHint: BUFFER_SECONDS });
    // If the browser allows autoplay, the clock would start at once, and a paused song would run silently to its end.
    void this.context.suspend().catch(() => undefined);
    this.input = this.context.createGain();
    this.input.gain.value = 0;
    connectEqualised(this.input);
  }

  /** Starts or stops this speaker's clock, and ramps its volume. */
  turn(isOn: boolean, volume: number): void {
    const { context } = this;
    const level = isOn ? volume : 0;
    if (level !== this.#level) {
      const { gain } = this.input;
      const { value } = gain;
      // The clock is read once, because it may advance between two reads.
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
