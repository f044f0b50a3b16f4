// Chooses the upcoming songs that a phone stores in advance, so that its music keeps playing away from home.
import { isAndroid } from '../../components/platform.ts';
import { deviceType } from '../../api/this-device.ts';
import { BITRATES } from '../engine/quality.ts';
import { engine, queue, repeat, state } from '../player/now.ts';
import { quality } from '../player/sound-settings.ts';
import { playsHere } from '../player/shared-queue.ts';
import type { Wanted } from './fetch-song.ts';

const AHEAD_MS = 30 * 60_000;
/** A whole audiobook in one file is too much to store unasked. */
const SONG_BYTES_MAX = 300e6;
const BUFFER_SECONDS_MIN = 10;

export const isPortable = deviceType !== 'computer' || isAndroid();

export function songsAhead(): Wanted[] {
  if (!isPortable || !playsHere.value) return [];
  const { entries, index } = queue.value;
  const chosen = quality.value;
  const kbpsMax = chosen === 'automatic' ? engine.linkKbpsMax : chosen === 'original' ? undefined : BITRATES[chosen];
  const wanted: Wanted[] = [];
  let leftMs = AHEAD_MS + (entries[index]?.song.durationMs ?? 0);
  for (const { song } of [...entries.slice(index), ...(repeat.value === 'all' ? entries.slice(0, index) : [])]) {
    if (leftMs <= 0 || song.isStation) break;
    leftMs -= song.durationMs;
    if ((song.bitrate * song.durationMs) / 8_000 <= SONG_BYTES_MAX) wanted.push({ song, kbpsMax, isAhead: true });
  }
  return wanted;
}

/** Whether the song that is playing needs the connection for itself. */
export const isStreamHungry = (): boolean =>
  playsHere.peek() &&
  state.peek() !== 'idle' &&
  state.peek() !== 'paused' &&
  engine.buffered < Math.min(engine.position + BUFFER_SECONDS_MIN, engine.duration - 1);
