// Follows one player from its start to its end, so that `listening` knows how long its song plays.
import { setTimeout as pause } from 'node:timers/promises';
import type { Millis } from '../../lib/time.ts';
import { type Progress, TICK_MS } from '../../lib/music/play-time.ts';
import { placeForSocket } from '../../peer/speakers/mpv/mpv-socket.ts';
import { followMpv } from './mpv.ts';
import type { FindNext } from './mpv-playlist.ts';
import type { PlayerName } from './player-names.ts';

export interface Following {
  /** Where mpv is to open its socket; undefined for players that tell nothing. */
  readonly socket: string | undefined;
  /** For the moment when the player has ended. */
  end(): Promise<void>;
}

/** What a player said before its end has arrived by then. */
const LAST_WORDS_MS: Millis = 50;

export async function followPlayer(name: PlayerName, listening: Progress, findNext?: FindNext): Promise<Following> {
  const place = name === 'mpv' ? await placeForSocket() : undefined;
  const ended = new AbortController();
  const ticks = setInterval(() => listening.tick(), TICK_MS);
  // What goes wrong with the socket leaves the clock to count.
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
