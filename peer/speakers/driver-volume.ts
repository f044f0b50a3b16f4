// Keeps track of a renderer's own volume. It is only read while someone is interested, so an idle speaker costs nothing.
import { type Millis, systemClock } from '../../lib/time.ts';
import type { Renderer } from './renderer.ts';

const FRESH_MS: Millis = 1_500;

export class DeviceVolume {
  readonly #renderer: () => Renderer;
  readonly #onChange: () => void;
  #percent: number | undefined;
  #freshUntil: Millis = Number.NEGATIVE_INFINITY;
  #isReading = false;
  /** Counts the calls of `set` that succeeded, because a reading that began before one of them is out of date. */
  #changes = 0;

  constructor(renderer: () => Renderer, onChange: () => void) {
    this.#renderer = renderer;
    this.#onChange = onChange;
  }

  /** Returns the last known volume, and refreshes it in the background. */
  read(): number | undefined {
    if (!this.#isReading && systemClock.now() > this.#freshUntil) void this.#refresh();
    return this.#percent;
  }

  async set(percent: number): Promise<void> {
    const renderer = this.#renderer();
    const isRaised = percent > (this.#percent ?? 0);
    await renderer.setVolume(percent);
    this.#changes += 1;
    this.#percent = percent;
    // The new volume has been accepted, even if the device fails at muting, which is optional.
    if (isRaised && (await renderer.isMuted().catch(() => undefined))) await renderer.unmute().catch(() => undefined);
  }

  async #refresh(): Promise<void> {
    const changes = this.#changes;
    this.#isReading = true;
    // A speaker that doesn't respond is reported when someone plays on it.
    const percent = await this.#renderer()
      .volume()
      .catch(() => undefined);
    this.#isReading = false;
    this.#freshUntil = systemClock.now() + FRESH_MS;
    if (percent === undefined || percent === this.#percent || changes !== this.#changes) return;
    this.#percent = percent;
    this.#onChange();
  }
}
