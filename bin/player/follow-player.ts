// Follows one player process from start to exit, and reports to `listening`, which measures how long a song is heard.
import { setTimeout as pause } from 'node:timers/promises';
import type { Millis } from '../../lib/time.ts';
import { TICK_MS } from '../../lib/music/play-time.ts';
import { placeForSocket } from '../../peer/speakers/mpv/mpv-socket.ts';
import { followMpv } from './mpv.ts';
import type { FindNext } from './mpv-playlist.ts';
import type { PlayerListener } from './player-listener.ts';
import type { PlayerName } from './player-names.ts';

export interface Following {
  /** The path at which mpv should open its IPC socket; undefined if the player won't report its state. */
  readonly socket: string | undefined;
  /** Call this once the player has exited. */
  end(): Promise<void>;
}

/** The longest wait, after mpv has exited, for the last messages that it sent. */
const LAST_WORDS_MS: Millis = 50;

export async function followPlayer(
  name: PlayerName,
  listening: PlayerListener,
  findNext?: FindNext,
): Promise<Following> {
  const place = name === 'mpv' ? await placeForSocket() : undefined;
  const ended = new AbortController();
  const ticks = setInterval(() => listening.tick(), TICK_MS);
  // If the socket fails, the listening time is measured by the clock alone.
  const told = place && followMpv(place.path, listening, ended.signal, findNext).catch(() => undefined);
  return {
    socket: place?.path,
    async end() {
      ended.abort();
      if (told) await Promise.race([told, pause(LAST_WORDS_MS)]);
      clearInterval(ticks);
      listening.tick();
      await place?.remove();
    },
  };
}
