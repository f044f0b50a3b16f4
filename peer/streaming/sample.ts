// Offers a generated sample tune while the house has no music, so that people can hear that the program works.
import type { StatusJson } from '../../lib/api/status.ts';
import { everySecond } from '../../lib/clocks/every-second.ts';
import { SAMPLE_TUNE } from '../../lib/music/wav.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { AudioSource } from './audio-source.ts';
import { generatedSource } from './generated.ts';

/** The time that a starting computer needs to hear from the others, which may have music. */
const FIRST_CONTACT_MS: Millis = 3_000;

export interface SampleOptions {
  readonly clock: Clock;
  /** The number of songs on all computers, as far as this one knows. */
  readonly songs: () => number;
  /** Whether songs may still arrive, as from a computer that is online but not yet in sync. */
  readonly expectsSongs: () => boolean;
  /** Called when the sample starts or stops being offered. */
  readonly onChange: () => void;
}

export class Sample {
  readonly #options: SampleOptions;
  readonly #startedAt: Millis;
  #stopLooking: (() => void) | undefined;
  #isOffered = false;

  constructor(options: SampleOptions) {
    this.#options = options;
    this.#startedAt = options.clock.now();
  }

  /** Call this once this computer's music folders have been scanned. */
  start(): void {
    this.#stopLooking ??= everySecond(() => this.look());
  }

  stop(): void {
    this.#stopLooking?.();
  }

  /** Decides again whether to offer the sample. */
  look(): void {
    const { clock, songs, expectsSongs, onChange } = this.#options;
    const isOffered = songs() === 0 && clock.now() - this.#startedAt >= FIRST_CONTACT_MS && !expectsSongs();
    if (isOffered === this.#isOffered) return;
    this.#isOffered = isOffered;
    onChange();
  }

  /** The sample's description; null while the house has music, or may turn out to have some. */
  get offered(): StatusJson['sample'] {
    if (!this.#isOffered || this.#options.songs() > 0) return null;
    return { title: SAMPLE_TUNE.title, artist: SAMPLE_TUNE.artist, durationMs: SAMPLE_TUNE.seconds * 1_000 };
  }

  /** The sample's audio, from `start` on and while there is no music. Unlike the offer, it stays available while songs
   *  are only expected, because somebody may be playing it. */
  get source(): AudioSource | null {
    return this.#stopLooking && this.#options.songs() === 0 ? generatedSource(SAMPLE_TUNE) : null;
  }
}
