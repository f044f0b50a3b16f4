// A song at a lower bitrate is a stream that ffmpeg makes from a given second on. Its bytes differ between computers,
// so after a seek or a failover it is requested again by time, never by byte.
import type { Cut } from './cutters/cutter.ts';

/** Audio that is requested before the wanted second and dropped, because an encoder starts inexactly. */
const LEAD_SECONDS = 0.5;

/** Whole seconds are whole samples at any sample rate, so two streams join exactly. */
export const startOf = (seconds: number): number => Math.max(0, Math.floor(seconds - LEAD_SECONDS));

/** The slices of a stream that begins at the second `start`, placed in the whole song. */
export const shifted = ({ samplesPerSecond, slices }: Cut, start: number): Cut => ({
  samplesPerSecond,
  async *slices(bytes, _from, length) {
    for await (const slice of slices(bytes, 0, length)) yield { ...slice, at: slice.at + start * samplesPerSecond };
  },
});

/** Slices are made of Opus, which keeps albums gapless. Without it, the audio element plays MP3. */
export const canPlayOpus = (): boolean => new Audio().canPlayType('audio/ogg; codecs="opus"') !== '';
