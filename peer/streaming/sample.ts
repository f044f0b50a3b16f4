// The generated sample. It lets people hear that the program works, in a house that has no music yet.
import type { StatusJson } from '../../lib/api/status.ts';
import { everySecond } from '../../lib/clocks/every-second.ts';
import { SAMPLE_TUNE } from '../../lib/music/wav.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { AudioSource } from './audio-source.ts';
import { generatedSource } from './generated.ts';

/** A machine that starts has heard the others by then. */
const FIRST_CONTACT_MS: Millis = 3_000;

export interface SampleOptions {
  readonly clock: Clock;
  /** How many songs all machines have, as far as this one knows. */
  readonly songs: () => number;
  /** Whether a machine is here that may have songs of which this one does not know yet. */
  readonly expectsSongs: () => boolean;
  /** The sample is offered now, or no more. */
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

  /** To be called when the music folders of this machine were read. */
  start(): void {
    this.#stopLooking ??= everySecond(() => this.look());
  }

  stop(): void {
    this.#stopLooking?.();
  }

  /** Looks now whether there is music. */
  look(): void {
    const { clock, songs, expectsSongs, onChange } = this.#options;
    const isOffered = songs() === 0 && clock.now() - this.#startedAt >= FIRST_CONTACT_MS && !expectsSongs();
    if (isOffered === this.#isOffered) return;
    this.#isOffered = isOffered;
    onChange();
  }

  /** null while there is music, or may be. */
  get offered(): StatusJson['sample'] {
    if (!this.#isOffered || this.#options.songs() > 0) return null;
    return { title: SAMPLE_TUNE.title, artist: SAMPLE_TUNE.artist, durationMs: SAMPLE_TUNE.seconds * 1_000 };
  }

  /** Audio of the sample, once the folders were read and while there is no music. It stays when another machine comes:
   *  somebody may be playing it. */
  get source(): AudioSource | null {
    return this.#stopLooking && this.#options.songs() === 0 ? generatedSource(SAMPLE_TUNE) : null;
  }
}
