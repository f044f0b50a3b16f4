// A speaker that plays through this computer's sound card, with mpv.
import type { SongJson } from '../../../lib/api/songs.ts';
import { codeOf, messageOf } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import type { OutputEvent } from '../output.ts';
import type { SpeakerHost } from '../outputs.ts';
import { Speaker, type SpeakerOptions } from '../speaker.ts';
import { Mpv, type Track } from './mpv.ts';

export interface MpvSpeakerOptions extends Omit<SpeakerOptions<Track>, 'isNetworkSpeaker' | 'queues' | 'source'> {
  readonly host: SpeakerHost;
  /** Path of mpv. */
  readonly program: string;
  /** Options of mpv, such as `--audio-device`. */
  readonly arguments?: readonly string[];
}

/** mpv fails on this at once, so the queue moves on as it does after any song that cannot be played. */
const UNPLAYABLE = 'null://';

export function mpvSpeaker({ host, program, arguments: more = [], ...options }: MpvSpeakerOptions): Speaker<Track> {
  const { core, queues, http } = host;
  async function trackOf(song: SongJson, gainDb: number): Promise<Track> {
    try {
      await (await core.session()).streaming.checkDecodable(song.id as SongId, undefined);
      const { url } = http.playUrls.create({ song: song.id as SongId, original: false });
      return { url: new URL(url, http.url).href, gainDb, isLive: song.isStation };
    } catch (error) {
      if (codeOf(error) !== 'NEEDS_FFMPEG') throw error;
      options.onTrouble(`${song.title}: ${messageOf(error)}`);
      return { url: UNPLAYABLE, gainDb };
    }
  }
  let lacksOutput = false;
  /** Records that the computer lacks a sound output when no sound card takes the sound (`mute`), and clears that once a
   *  track plays. */
  function noteOutput({ kind }: OutputEvent): void {
    if (kind !== (lacksOutput ? 'playing' : 'mute')) return;
    lacksOutput = !lacksOutput;
    core.house.devices.setLacksOutput(options.device, lacksOutput);
    if (!lacksOutput) core.computer.reportSpeakerProblem(null);
  }
  async function open(onEvent: (event: OutputEvent) => void): Promise<Mpv> {
    const mpv = await Mpv.open({
      program,
      arguments: more,
      onEvent(event) {
        noteOutput(event);
        onEvent(event);
      },
    });
    core.house.devices.setSoundSource(options.device, mpv);
    return mpv;
  }
  // The speaker is made again when its settings change, which may have given it an output.
  core.house.devices.setLacksOutput(options.device, false);
  return new Speaker({ ...options, queues, source: { open, trackOf } });
}
