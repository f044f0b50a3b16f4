// Formats the duration of a song for display.
import type { Millis } from '../time.ts';

/** '3:07', '1:02:03'; '-' when unknown. */
export function formatDuration(durationMs: Millis): string {
  if (durationMs <= 0) return '-';
  const seconds = Math.round(durationMs / 1000);
  const hours = Math.floor(seconds / 3600);
  const minutes = Math.floor(seconds / 60) % 60;
  const rest = String(seconds % 60).padStart(2, '0');
  return hours > 0 ? `${hours}:${String(minutes).padStart(2, '0')}:${rest}` : `${minutes}:${rest}`;
}
