// Keeps this page's audio in sync with other devices, through inaudible changes of speed.

/** Second of the current song that should be heard at this moment; undefined for a page that plays for itself. */
export type Wanted = () => number | undefined;

/** Greatest change of speed. Nobody hears it. */
const SPEED_CHANGE = 0.002;
/** An offset from the other devices that is too small to correct. */
export const EXACT_SECONDS = 0.000_3;
/** A larger offset is corrected by a jump. It arises when the browser was too busy to play its audio on time. */
export const JUMP_SECONDS = 0.02;

/** How far ahead a browser's reported output time may be. */
const EARLY_MS = 50;

/** The time on a context's clock of the audio that is coming out of the speakers now. */
export function heardTime(context: AudioContext): number {
  // Firefox on Linux may hang if it is asked for its output latency while audio is starting.
  if (/X11.*Firefox/.test(navigator.userAgent)) return context.currentTime;
  const { contextTime = 0, performanceTime = 0 } = context.getOutputTimestamp();
  const ago = performance.now() - performanceTime;
  // At first there is no timestamp. Safari reports one far in the future, with which the position would never move.
  const isKnown = performanceTime > 0 && context.state === 'running' && ago > -EARLY_MS;
  return isKnown ? contextTime + ago / 1000 : context.currentTime - (context.outputLatency || 0);
}

/** The seconds that a slice of this length can make up by playing faster, or lose if `late` is negative. */
export const gainOfSlice = (seconds: number, late: number): number =>
  Math.max(-SPEED_CHANGE * seconds, Math.min(SPEED_CHANGE * seconds, late));
