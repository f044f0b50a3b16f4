// Decides at which bitrate a song is streamed, from the listener's setting and the measured speed of the connection.

export const BITRATES = { high: 256, normal: 128, low: 64 } as const;
export const QUALITIES = ['automatic', 'original', 'high', 'normal', 'low'] as const;
export type Quality = (typeof QUALITIES)[number];

/** A connection has to be this much faster than the music, to fill the buffer and to survive dips. */
const HEADROOM = 1.5;
/** With more audio buffered than this, there is still time for a hiccup to pass. */
const LOW_SECONDS = 10;
/** Time over which the buffer's growth is judged. Audio arrives in slices, so a shorter one would say little. */
export const WINDOW_SECONDS = 3;

/** @param songKbps what playing the song without this setting would take; 0 if unknown
 *  @returns the bitrate to transcode to, or undefined for the original */
export function bitrateFor(
  quality: Quality,
  { songKbps, linkKbps }: { readonly songKbps: number; readonly linkKbps: number },
): number | undefined {
  const usable = linkKbps / HEADROOM;
  if (quality === 'original' || (quality === 'automatic' && songKbps <= usable)) return undefined;
  const kbps =
    quality === 'automatic'
      ? (Object.values(BITRATES).find((each) => each <= usable) ?? BITRATES.low)
      : BITRATES[quality];
  return songKbps > kbps ? kbps : undefined;
}

/** The state of a song's buffer, in seconds. */
export interface Progress {
  readonly position: number;
  readonly buffered: number;
  readonly duration: number;
}

/** Whether audio arrives more slowly than it plays and is about to run out. That doesn't tell why.
 *  @param history one entry a second, the latest last */
export function isStarving(history: readonly Progress[]): boolean {
  const before = history.at(-1 - WINDOW_SECONDS);
  const now = history.at(-1);
  if (before === undefined || now === undefined || now.buffered >= now.duration - 1) return false;
  return now.buffered - now.position < LOW_SECONDS && now.buffered - before.buffered < WINDOW_SECONDS;
}
