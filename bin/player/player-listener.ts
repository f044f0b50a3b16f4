// The events of a running player. Only mpv and ffplay report positions, and only mpv can pause.
import type { Progress } from '../../lib/music/play-time.ts';
import type { Millis } from '../../lib/time.ts';

export interface PlayerListener extends Progress {
  isAt?(positionMs: Millis): void;
  paused?(): void;
  /** @returns false to make the player quit */
  resumed?(): Promise<boolean>;
}
