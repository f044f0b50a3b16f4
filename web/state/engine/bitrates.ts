// Applies the streaming quality setting. For Automatic, it watches the buffer and measures the connection when needed.
import { ApiError } from '../../api/client.ts';
import { needsConversion, storedAudioOf } from './conversion.ts';
import { measureLink } from './link-speed.ts';
import { bitrateFor, isStarving, type Progress, type Quality, WINDOW_SECONDS } from './quality.ts';
import type { Playable } from './types.ts';

/** A song that the browser can't decode would be sent as WAV, which takes at least this for CD audio. */
const WAV_KBPS = 1_411;
/** Time between measurements while the bitrate is lowered. It is long, because measurements use up data too. */
const RECHECK_MS = 30_000;
/** Time until a song that couldn't be transcoded is tried again: its computer may only have restarted. */
const RETRY_MS = 30_000;
/** A measurement, or the lack of ffmpeg, is forgotten after this long: the device may have come home. */
const REMEMBERED_MS = 5 * 60_000;

export class Bitrates {
  quality: Quality = 'automatic';
  #link = { kbps: Infinity, at: 0 };
  #history: Progress[] = [];
  #isMeasuring = false;
  #failed = { song: '', until: 0 };
  #noFfmpegUntil = 0;

  /** @returns the bitrate at which to request a song now, or undefined for the original */
  of(song: Playable): number | undefined {
    if (storedAudioOf(song)) return undefined;
    const now = Date.now();
    if ((song.id === this.#failed.song && now < this.#failed.until) || now < this.#noFfmpegUntil) return undefined;
    const kbps = Math.round((song.bitrate ?? 0) / 1_000);
    return bitrateFor(this.quality, {
      songKbps: needsConversion(song) ? Math.max(kbps, WAV_KBPS) : kbps,
      linkKbps: now - this.#link.at < REMEMBERED_MS ? this.#link.kbps : Infinity,
    });
  }

  /** Notes that a song couldn't be transcoded, so that its original is played. */
  failed(song: Playable, error?: unknown): void {
    if (error instanceof ApiError && error.code === 'NEEDS_FFMPEG') this.#noFfmpegUntil = Date.now() + REMEMBERED_MS;
    else this.#failed = { song: song.id, until: Date.now() + RETRY_MS };
  }

  /** Forgets how the buffer grew, after a seek, a pause or a change of song. */
  reset(): void {
    this.#history = [];
  }

  /** Watches the buffer, and measures the connection if needed. Call it once a second while a song plays. A higher
   *  bitrate waits for the next song, where the change can't be heard.
   *  @returns whether the song is running out of audio and the connection was measured again */
  async watch(song: Playable, { position, buffered, duration }: Progress): Promise<boolean> {
    if (this.quality !== 'automatic' || this.#isMeasuring) return false;

    this.#history = [...this.#history.slice(-WINDOW_SECONDS), { position, buffered, duration }];
    const isUrgent = isStarving(this.#history);
    if (!isUrgent && (this.of(song) === undefined || Date.now() - this.#link.at < RECHECK_MS)) return false;

    this.#isMeasuring = true;
    const kbps = await measureLink();
    this.#isMeasuring = false;

    this.reset();
    this.#link = { kbps: kbps ?? this.#link.kbps, at: Date.now() };
    return isUrgent && kbps !== undefined;
  }
}
