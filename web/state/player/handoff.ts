// Changes the devices that play the shown queue, without a gap when the music leaves this page.
import { device } from '../../api/this-device.ts';
import { activeDevices, playsHere } from './shared-queue.ts';

/** The music continues here for this long while the device that takes it over is starting. */
const HANDOFF_MS = 250;

export class Handoff {
  readonly #isPlaying: () => boolean | undefined;
  #pending: { readonly devices: readonly string[]; readonly timer: ReturnType<typeof setTimeout> } | undefined;

  constructor(isPlaying: () => boolean | undefined) {
    this.#isPlaying = isPlaying;
  }

  get isPending(): boolean {
    return this.#pending !== undefined;
  }

  /** Sets the devices at once, and cancels a pending handoff. */
  switchNow(devices: readonly string[]): void {
    clearTimeout(this.#pending?.timer);
    this.#pending = undefined;
    activeDevices.value = devices;
  }

  /** Sets the devices, after a short overlap if the music is leaving this page. */
  switchTo(devices: readonly string[]): void {
    const isLeaving = playsHere.peek() && devices.length > 0 && !devices.includes(device);
    if (!isLeaving || !this.#isPlaying()) return this.switchNow(devices);

    this.#pending = { devices, timer: this.#pending?.timer ?? setTimeout(() => this.finish(), HANDOFF_MS) };
  }

  /** Completes a pending handoff. */
  finish(): void {
    if (this.#pending) this.switchNow(this.#pending.devices);
  }
}
