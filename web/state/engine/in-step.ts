// Keeps this page's audio in sync with other devices, through inaudible changes of speed.

/** Second of the current song that should be heard at this moment; undefined for a page that plays for itself. */
export type Wanted = () => number | undefined;

/** Greatest change of speed. Nobody hears it. */
const SPEED_CHANGE = 0.002;
/** Error that is left as it is. */
export const EXACT_SECONDS = 0.000_3;
/** Error from which on the sound jumps. It comes from a browser that had no time for its sound. */
export const JUMP_SECONDS = 0.02;

/** How far ahead a browser's reported output time may be. */
const EARLY_MS = 50;

/** Time of a context whose sound comes out of the loudspeakers now. */
export function heardTime(context: AudioContext): number {
  // Firefox on Linux may stand still for ever when it is asked how late its sound is while that begins.
  if (/X11.*Firefox/.test(navigator.userAgent)) return context.currentTime;
  const { contextTime = 0, performanceTime = 0 } = context.getOutputTimestamp();
  const ago = performance.now() - performanceTime;
  // Nothing is known of the loudspeakers at first. Safari tells a time that is far ahead, and the song would never move.
  const isKnown = performanceTime > 0 && context.state === 'running' && ago > -EARLY_MS;
  return isKnown ? contextTime + ago / 1000 : context.currentTime - (context.outputLatency || 0);
}

/** Seconds that a slice gains of those that the sound is late. */
export const gainOfSlice = (seconds: number, late: number): number =>
  Math.max(-SPEED_CHANGE * seconds, Math.min(SPEED_CHANGE * seconds, late));
