// Notices that the device has slept. Browsers don't say so, but the clock then moves on while playback doesn't.

/** A page that is merely busy or hidden checks late too, but its sound plays on meanwhile. */
const UNHEARD_SECONDS_MAX = 15;

export class StandstillWatch {
  #last = { seconds: 0, atMs: Infinity };

  /** Call this when playback starts or jumps. @param seconds the position in the recording */
  restart(seconds: number): void {
    // Unlike `performance.now()`, the wall clock counts the time asleep on every system.
    this.#last = { seconds, atMs: Date.now() };
  }

  /** Whether much more time has passed since the last call than was played. */
  hasSlept(seconds: number, speed: number): boolean {
    const passed = (Date.now() - this.#last.atMs) / 1000;
    const played = Math.max(0, seconds - this.#last.seconds) / speed;
    this.restart(seconds);
    return passed - played > UNHEARD_SECONDS_MAX;
  }
}
