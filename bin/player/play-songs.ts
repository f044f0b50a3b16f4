// Plays songs one after the other. The peer is told which song comes next, so that it can fetch it in advance.
// One mpv plays as many songs in a row as it can, without gaps. Other players are started once for each song.
import type { SongJson } from '../../lib/api/songs.ts';
import { codeOf, DISK_IS_AWAY, messageOf, NO_MACHINE_HAS_IT } from '../../lib/errors.ts';
import { afterFailure, type Streak } from '../../lib/playback/failures.ts';
import { recordingOfSong } from '../../lib/playback/known-progress.ts';
import { areOneBook } from '../../lib/playback/resumable.ts';
import type { Arrival } from '../../lib/playback/start.ts';
import { type Millis, systemClock } from '../../lib/time.ts';
import type { Client } from '../client.ts';
import { FAILED } from '../exit.ts';
import { onlineMachineCounts } from '../output/availability.ts';
import { titleOf } from '../output/user-data.ts';
import { Leveller, mpvGainOptions } from './levelling.ts';
import type { NextSong } from './mpv-playlist.ts';
import { Places } from './places.ts';
import { choosePlayer, play } from './player.ts';
import { type Recorder, SongInPlayer } from './song-in-player.ts';
import { Upcoming } from './upcoming.ts';

export interface PlaySongsOptions {
  /** The person whose places in books are used and saved. */
  readonly profile: string;
  /** Name of the player. */
  readonly player?: string | undefined;
  /** The ID of the file to play, for a single song that has several files. */
  readonly file?: string | undefined;
  /** Is told what was played and skipped. */
  readonly recorder: Recorder;
}

/** The state of one player process, which may play several songs. */
interface PlayerRun {
  readonly current: SongInPlayer;
  readonly firstGainDb: number;
  /** Whether the current song's URL had expired by the time that the song started. */
  hadUrlExpired: boolean;
}

type NextStep = 'continue' | 'stop';

/** Plays until the last song ends, or a signal ends the player. Songs that cannot be played are left out, and named on
 *  stderr. */
export async function playSongs(
  client: Client,
  songs: Iterable<SongJson> | AsyncIterable<SongJson>,
  options: PlaySongsOptions,
): Promise<void> {
  const upcoming = new Upcoming(songs);
  const places = new Places(client, options.profile, Array.isArray(songs) ? songs : []);
  const playback = new Playback(client, upcoming, places, options);
  try {
    for await (const song of upcoming) if ((await playback.playFrom(song)) === 'stop') return;
  } finally {
    await places.end();
  }
}

class Playback {
  readonly #client: Client;
  readonly #upcoming: Upcoming<SongJson>;
  readonly #options: PlaySongsOptions;
  readonly #places: Places;
  readonly #leveller: Leveller;
  #failures: Streak | undefined;
  /** Why the next player is started. */
  #arrival: Arrival = { kind: 'list' };
  #hasPlayed = false;

  constructor(client: Client, upcoming: Upcoming<SongJson>, places: Places, options: PlaySongsOptions) {
    this.#client = client;
    this.#upcoming = upcoming;
    this.#places = places;
    this.#options = options;
    this.#leveller = new Leveller(client);
  }

  /** Starts a player with this song, and waits until it exits. An mpv goes on to take songs from the upcoming ones. */
  async playFrom(first: SongJson): Promise<NextStep> {
    const { positionMs, instead } = await this.#places.startOf(first, this.#arrival);
    if (instead) {
      this.#places.follow(instead);
      this.#upcoming.replace(instead);
      this.#arrival = { kind: 'chosen' };
      return 'continue';
    }

    if (!(await isAvailable(this.#client, first))) return leaveOut(first, NO_MACHINE_HAS_IT);

    const second = await this.#upcoming.peek(0);
    let stream;
    try {
      stream = await this.#requestStream(first, second);
    } catch (error) {
      if (codeOf(error) !== 'NEEDS_FFMPEG') throw error;
      return leaveOut(first, messageOf(error));
    }

    const { player: asked, recorder } = this.#options;
    const player = await choosePlayer({ asked, codec: first.codec });
    const firstGainDb = await this.#leveller.gainOf(first, second);
    this.#leveller.started(first);
    const startMs = player.name === 'mpg123' ? 0 : positionMs;
    const current = new SongInPlayer(first, startMs, recorder, this.#places);
    const run: PlayerRun = { current, firstGainDb, hadUrlExpired: false };

    try {
      const order = { ...stream, gainDb: firstGainDb, startMs };
      const exitCode = await play(player, order, current, () => this.#findNext(run));
      if (exitCode !== 0) {
        process.exitCode = exitCode;
        return 'stop';
      }

      if (current.isOutdated) return this.#playAgain(current.song, { kind: 'resumes', positionMs: 0 });

      current.savePlace({ isLeaving: true });
      this.#arrival = after(current.song);
      if (await this.#upcoming.peek(0)) current.leave();
      this.#recordSuccess();
      return 'continue';
    } catch (error) {
      if (codeOf(error) !== 'SONG_UNAVAILABLE') throw error;
      this.#arrival = after(current.song);
      return await this.#handleFailedSong(run, error);
    } finally {
      current.savePlace({ isLeaving: false });
      recorder.tell(run.current.song.id, 'stopped');
    }
  }

  /** Starts another player with this song, or wherever the person's place in it has moved. */
  #playAgain(song: SongJson, arrival: Arrival): NextStep {
    this.#upcoming.putBack(song);
    this.#arrival = arrival;
    return 'continue';
  }

  async #requestStream(song: SongJson, next: SongJson | undefined) {
    const body = { song: song.id, file: this.#options.file || undefined, next: next?.id };
    const { url, expiresMs } = await this.#client.api('POST /api/play', { body });
    return {
      url: new URL(url, this.#client.url).href,
      title: titleOf(song),
      expiresAt: systemClock.wall() + expiresMs,
    };
  }

  /** Prepares the song that mpv queues after the current one. A song that cannot be queued is later passed to
   *  `playFrom`, which tries again and reports why it fails. */
  async #findNext(run: PlayerRun): Promise<NextSong | undefined> {
    try {
      const [song, next] = await Promise.all([this.#upcoming.peek(0), this.#upcoming.peek(1)]);
      if (!song || !(await isAvailable(this.#client, song))) return undefined;

      const arrival = after(run.current.song);
      let start = await this.#places.startOf(song, arrival);
      if (start.instead) return undefined;

      const { url, title, expiresAt } = await this.#requestStream(song, next);
      const onStart = (): void => {
        this.#upcoming.skip();
        this.#leveller.started(song);
        run.current.moveOn(song, start.positionMs);
        run.hadUrlExpired = systemClock.wall() >= expiresAt;
        this.#recordSuccess();
      };
      const hasOwnPlace = !areOneBook(recordingOfSong(run.current.song), recordingOfSong(song));
      const options = async (): Promise<Record<string, string>> => {
        const newest = hasOwnPlace ? await this.#places.startOf(song, arrival).catch(() => start) : start;
        if (!newest.instead) start = newest;
        const gain = mpvGainOptions(await this.#leveller.gainOf(song, next), run.firstGainDb);
        return { ...gain, start: mpvStartOf(start.positionMs) };
      };
      return { url, title, options, onStart };
    } catch {
      return undefined;
    }
  }

  #recordSuccess(): void {
    this.#failures = undefined;
    this.#hasPlayed = true;
  }

  /** @throws the player's error, if playback ends here and no better reason is known */
  async #handleFailedSong({ current: { song }, hadUrlExpired }: PlayerRun, error: unknown): Promise<NextStep> {
    // A queued song's URL can expire during a very long pause, so the song gets another try with a new one.
    if (hadUrlExpired) return this.#playAgain(song, { kind: 'chosen' });
    if (!(await isAvailable(this.#client, song))) return leaveOut(song, NO_MACHINE_HAS_IT);

    const hasNext = (await this.#upcoming.peek(0)) !== undefined;
    const failure = { song, atMs: systemClock.now(), hasNext, isFinal: !hasNext && !this.#hasPlayed };
    const { reaction, streak } = afterFailure(failure, this.#failures);
    this.#failures = streak;

    const givesUp = reaction !== 'skip';
    const reason = await whyUnreadable(this.#client, song);
    if (givesUp && reason === undefined) throw error;

    reportLeftOut(song, reason ?? messageOf(error));
    return givesUp ? 'stop' : 'continue';
  }
}

const after = (song: SongJson): Arrival => ({ kind: 'follows', previous: recordingOfSong(song) });

/** Without 'none', the first song's --start would apply to every song. */
const mpvStartOf = (positionMs: Millis): string => (positionMs > 0 ? String(positionMs / 1_000) : 'none');

/** A book stops at a file that can't be played, because going on would move the place past it. */
function leaveOut(song: SongJson, why: string): NextStep {
  reportLeftOut(song, why);
  const { reaction } = afterFailure({ song, atMs: systemClock.now(), hasNext: true, isOffline: true });
  return reaction === 'skip' ? 'continue' : 'stop';
}

function reportLeftOut(song: SongJson, why: string): void {
  process.stderr.write(`spotify-peer: ${titleOf(song)}: ${why}\n`);
  process.exitCode = FAILED;
}

async function isAvailable(client: Client, { id }: SongJson): Promise<boolean> {
  try {
    const [machines] = await onlineMachineCounts(client, [await client.song(id)]);
    return machines !== 0;
  } catch (error) {
    if (codeOf(error) === 'NOT_FOUND') return false;
    throw error;
  }
}

/** Finds out why a song failed by requesting its audio, since a computer still lists the songs of an unplugged disk.
 *  @returns undefined if some computer starts sending the audio */
async function whyUnreadable(client: Client, { id }: SongJson): Promise<string | undefined> {
  try {
    (await client.download('GET /api/songs/:id/audio', { params: { id } })).destroy();
    return undefined;
  } catch (error) {
    if (messageOf(error) === DISK_IS_AWAY) return DISK_IS_AWAY;
    if (['SONG_UNAVAILABLE', 'FILE_CHANGED'].includes(codeOf(error) ?? '')) return NO_MACHINE_HAS_IT;
    throw error;
  }
}
