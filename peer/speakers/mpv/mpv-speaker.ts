// A speaker that plays through this computer's sound card, with mpv.
import type { SongJson } from '../../../lib/api/songs.ts';
import { codeOf, messageOf } from '../../../lib/errors.ts';
import { gainOf } from '../../../lib/music/loudness.ts';
import { Speaker, type SpeakerOptions } from '../speaker.ts';
import { Mpv, type Track } from './mpv.ts';

export interface MpvSpeakerOptions extends Omit<SpeakerOptions<Track>, 'isShared' | 'source'> {
  /** Path of mpv. */
  readonly program: string;
  /** Options of mpv, such as `--audio-device`. */
  readonly arguments?: readonly string[];
}

/** mpv fails on this at once, so the queue moves on as it does after any song that cannot be played. */
const UNPLAYABLE = 'null://';

export function mpvSpeaker({ program, arguments: more = [], ...options }: MpvSpeakerOptions): Speaker<Track> {
  const { client, onTrouble } = options;
  async function trackOf(song: SongJson, previous?: SongJson): Promise<Track> {
    const gainDb = gainOf(song, previous);
    try {
      const { url } = await client.api('POST /api/play', { body: { song: song.id } });
      return { url: new URL(url, client.url).href, gainDb };
    } catch (error) {
      if (codeOf(error) !== 'NEEDS_FFMPEG') throw error;
      onTrouble(`${song.title}: ${messageOf(error)}`);
      return { url: UNPLAYABLE, gainDb };
    }
  }
  return new Speaker({
    ...options,
    source: { open: (onEvent) => Mpv.open({ program, arguments: more, onEvent }), trackOf },
  });
}
