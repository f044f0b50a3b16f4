// Plays songs one after the other. The peer is told which one comes next, so that it is here before this one ends.
import type { SongJson } from '../../lib/api/songs.ts';
import { codeOf, messageOf, NO_MACHINE_HAS_IT } from '../../lib/errors.ts';
import { systemClock } from '../../lib/time.ts';
import type { Client } from '../client.ts';
import { FAILED } from '../exit.ts';
import { machinesHere } from '../output/availability.ts';
import { titleOf } from '../output/user-data.ts';
import { Listening } from './play-time.ts';
import { choosePlayer, play } from './player.ts';
import type { PlayRecorder } from './record-plays.ts';

export interface PlaySongsOptions {
  /** Name of the player. */
  readonly player?: string | undefined;
  /** One file of a single song. */
  readonly file?: string | undefined;
  /** Is told what was played and skipped. */
  readonly recorder: Pick<PlayRecorder, 'record' | 'tell'>;
}

/** Failures in a row after which the next song would fail too. */
const FAILURES_MAX = 3;

/** Plays until the last song ends, or a signal ends the player. Songs that cannot be played are left out, and named on
 *  stderr. */
export async function playSongs(
  client: Client,
  songs: Iterable<SongJson> | AsyncIterable<SongJson>,
  { player: asked, file, recorder }: PlaySongsOptions,
): Promise<void> {
  let failures = 0;
  let hasPlayed = false;
  const leaveOut = (song: SongJson, why: string): void => {
    process.stderr.write(`spotify-peer: ${titleOf(song)}: ${why}\n`);
    process.exitCode = FAILED;
  };
  for await (const [song, next] of withNext(songs)) {
    if (!(await isHere(client, song))) {
      leaveOut(song, NO_MACHINE_HAS_IT);
      continue;
    }
    const { url } = await client.api('POST /api/play', {
      body: { song: song.id, file: file || undefined, next: next?.id },
    });
    const player = await choosePlayer({ asked, codec: song.codec });
    process.stdout.write(`playing ${titleOf(song)}\n`);
    const listening = new Listening({
      durationMs: song.durationMs,
      clock: systemClock,
      record: (kind, listened) => recorder.record(kind, song.id, listened),
    });
    recorder.tell(song.id, 'playing');
    try {
      const code = await play(player, { url: new URL(url, client.url).href, title: titleOf(song) }, listening);
      if (code !== 0) {
        process.exitCode = code;
        return;
      }
      if (next) listening.leave();
      failures = 0;
      hasPlayed = true;
    } catch (error) {
      if (codeOf(error) !== 'SONG_UNAVAILABLE') throw error;
      if (!(await isHere(client, song))) {
        leaveOut(song, NO_MACHINE_HAS_IT);
        continue;
      }
      failures += 1;
      const isLast = failures === FAILURES_MAX || (next === undefined && !hasPlayed);
      const isPlayerToBlame = await isReadable(client, song);
      if (isLast && isPlayerToBlame) throw error;
      leaveOut(song, isPlayerToBlame ? messageOf(error) : NO_MACHINE_HAS_IT);
      if (isLast) return;
    } finally {
      recorder.tell(song.id, 'stopped');
    }
  }
}

/** Each song with the one after it. If that one cannot be had, the last song still plays before the error is told. */
async function* withNext<T>(songs: Iterable<T> | AsyncIterable<T>): AsyncGenerator<readonly [T, T | undefined]> {
  let current: T | undefined;
  let failure: unknown;
  try {
    for await (const next of songs) {
      if (current !== undefined) yield [current, next];
      current = next;
    }
  } catch (error) {
    failure = error;
  }
  if (current !== undefined) yield [current, undefined];
  if (failure !== undefined) throw failure;
}

async function isHere(client: Client, { id }: SongJson): Promise<boolean> {
  try {
    const [machines] = await machinesHere(client, [await client.song(id)]);
    return machines !== 0;
  } catch (error) {
    if (codeOf(error) === 'NOT_FOUND') return false;
    throw error;
  }
}

/** Tells whether any machine gives the first bytes. A machine still lists the songs of a disk that was unplugged. */
async function isReadable(client: Client, { id }: SongJson): Promise<boolean> {
  try {
    (await client.download('GET /api/songs/:id/audio', { params: { id }, query: { original: true } })).destroy();
    return true;
  } catch (error) {
    if (codeOf(error) === 'SONG_UNAVAILABLE') return false;
    throw error;
  }
}
