// Plays songs at an even volume in the listener's own player.
import type { SongJson } from '../../lib/api/songs.ts';
import { LEVELLING_NEARBY_SONGS } from '../../lib/limits.ts';
import { gainOf } from '../../lib/music/loudness.ts';
import { mpvVolumeFilter } from '../../peer/speakers/mpv/mpv-options.ts';
import type { Client } from '../client.ts';
import type { PlayerName } from './player-names.ts';

/** mpv replaces a filter that has the same label, and keeps those of the listener's configuration. */
const LABEL = '@levelling';
/** mpg123's scale factor that changes nothing. */
const MPG123_UNITY = 32_768;

/** mpv's options for one song. ReplayGain is turned off, in case the listener's configuration applies the tags too.
 *  @param firstGainDb the gain on mpv's command line, which later songs inherit */
export function mpvGainOptions(gainDb: number, firstGainDb = 0): Record<string, string> {
  if (gainDb !== 0) return { 'af-append': `${LABEL}:${mpvVolumeFilter(gainDb)}`, replaygain: 'no' };
  return firstGainDb === 0 ? {} : { 'af-remove': LABEL };
}

export function gainArguments(name: PlayerName, gainDb: number): readonly string[] {
  if (gainDb === 0) return [];
  switch (name) {
    case 'mpv':
      return Object.entries(mpvGainOptions(gainDb)).map(([option, value]) => `--${option}=${value}`);
    case 'ffplay':
      return ['-af', `volume=${gainDb.toFixed(2)}dB`];
    case 'mpg123':
      return ['--scale', String(Math.floor(MPG123_UNITY * 10 ** (gainDb / 20)))];
  }
}

/** Chooses the gains of songs that play one after the other. */
export class Leveller {
  readonly #client: Client;
  /** The songs that have started, the latest one first. */
  #played: readonly SongJson[] = [];
  #latest: SongJson | undefined;

  constructor(client: Client) {
    this.#client = client;
  }

  /** Asks for the song again, because it may have been measured since the list was read. */
  async gainOf(listed: SongJson, next: SongJson | undefined): Promise<number> {
    const played = this.#played;
    const song = (this.#latest = await this.#client.song(listed.id).catch(() => listed));
    return gainOf((offset) => (offset < 0 ? played[-offset - 1] : [song, next][offset]));
  }

  started(song: SongJson): void {
    const known = this.#latest?.id === song.id ? this.#latest : song;
    this.#played = [known, ...this.#played].slice(0, LEVELLING_NEARBY_SONGS);
  }
}
