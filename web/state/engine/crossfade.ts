// Fades one song into the next. The ramps are linear, so the two levels add up to one and loud songs can't clip.
import { atAudioTime } from './audio-timer.ts';
import type { Speaker } from './speaker.ts';

/** The time in which a cancelled fade returns to full volume. */
const RESTORE_SECONDS = 0.005;

/** The two gain nodes between a song and its speaker: one fades in, the other out. They are separate so that cancelling
 *  one fade leaves the other alone. */
export class Fader {
  readonly input: GainNode;
  /** The length of the fade-in; 0 if there is none. */
  overlapSeconds = 0;
  hasBegun = false;
  readonly #output: GainNode;

  constructor({ context, input }: Speaker) {
    this.input = context.createGain();
    this.#output = context.createGain();
    this.input.connect(this.#output).connect(input);
  }

  /** @param at seconds on the speaker's clock */
  fadeIn(at: number, seconds: number, onBegin: () => void): void {
    const { gain } = this.input;
    this.overlapSeconds = seconds;
    gain.value = 0;
    gain.setValueAtTime(0, at).linearRampToValueAtTime(1, at + seconds);
    atAudioTime(this.input, at, () => {
      this.hasBegun = true;
      onBegin();
    });
  }

  /** @param end seconds on the speaker's clock */
  fadeOut(end: number, seconds: number): void {
    this.#output.gain.setValueAtTime(1, Math.max(0, end - seconds)).linearRampToValueAtTime(0, end);
  }

  cancelFadeOut(): void {
    const { context, gain } = this.#output;
    const level = gain.value;
    const now = context.currentTime;
    gain.cancelScheduledValues(0);
    if (level < 1) gain.setValueAtTime(level, now).linearRampToValueAtTime(1, now + RESTORE_SECONDS);
  }
}
