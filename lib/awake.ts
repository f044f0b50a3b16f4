// A clock for leases: one that counts while the machine sleeps. Linux's monotonic clock, and so Node's, stands still while a laptop's
// lid is closed; the time since boot does not. The two tick alike otherwise, so what they differ by is sleep.
import { uptime } from 'node:os';
import type { Clock, Millis } from './time.ts';

/** The time since boot is told in hundredths of a second. */
const RESOLUTION_MS: Millis = 50;
/** Reading the time since boot opens a file on Linux. Sleep also moves the wall clock, which is cheap to read, so the
 *  file is only read when the wall clock has jumped, or after this long in case a correction has hidden the jump. */
const READ_EVERY_MS: Millis = 1_000;

/** @param sinceBootMs time since the machine started, sleep included */
export function awakeClock(clock: Clock, sinceBootMs: () => Millis = () => uptime() * 1_000): Clock {
  const apart = (): Millis => sinceBootMs() - clock.now();
  const base = apart();
  let sleptMs: Millis = 0;
  let read = { at: clock.now(), wall: clock.wall() };
  return {
    now: () => {
      const [at, wall] = [clock.now(), clock.wall()];
      const passedMs = at - read.at;
      if (passedMs >= READ_EVERY_MS || Math.abs(wall - read.wall - passedMs) > RESOLUTION_MS) {
        read = { at, wall };
        const more = apart() - base;
        // never back: what was slept stays slept
        if (more > sleptMs + RESOLUTION_MS) sleptMs = more;
      }
      return at + sleptMs;
    },
    wall: () => clock.wall(),
    after: (ms, callback, options) => clock.after(ms, callback, options),
  };
}
