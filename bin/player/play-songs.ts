// Plays songs one after the other. The peer is told which one comes next, so that it is here before this one ends.
// One mpv plays as many songs in a row as it can, without gaps. Other players are started once for each song.
import type { SongJson } from '../../lib/api/songs.ts';
import { codeOf, DISK_IS_AWAY, messageOf, NO_MACHINE_HAS_IT } from '../../lib/errors.ts';
import { systemClock } from '../../lib/time.ts';
import type { Client } from '../client.ts';
import { FAILED } from '../exit.ts';
import { onlineMachineCounts } from '../output/availability.ts';
import { titleOf } from '../output/user-data.ts';
import { Leveller, mpvGainOptions } from './levelling.ts';
import type { FindNext } from './mpv-playlist.ts';
import { choosePlayer, play } from './player.ts';
import { type Recorder, SongInPlayer } from './song-in-player.ts';
import { Upcoming } from './upcoming.ts';

export interface PlaySongsOptions {
  /** Name of the player. */
  readonly player?: string | undefined;
  /** One file of a single song. */
  readonly file?: string | undefined;
  /** Is told what was played and skipped. */
  readonly recorder: Recorder;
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

  const addressOf = async (song: SongJson, next: SongJson | undefined) => {
    const body = { song: song.id, file: file || undefined, next: next?.id };
    const { url, expiresMs } = await client.api('POST /api/play', { body });
    return { url: new URL(url, client.url).href, title: titleOf(song), expiresAt: systemClock.wall() + expiresMs };
  };

  const upcoming = new Upcoming(songs);
  const leveller = new Leveller(client);
  for await (const first of upcoming) {
    if (!(await isHere(client, first))) {
      leaveOut(first, NO_MACHINE_HAS_IT);
      continue;
    }

    const second = await upcoming.peek(0);
    let address;
    try {
      address = await addressOf(first, second);
    } catch (error) {
      if (codeOf(error) !== 'NEEDS_FFMPEG') throw error;
      leaveOut(first, messageOf(error));
      continue;
    }

    const player = await choosePlayer({ asked, codec: first.codec });
    const firstGainDb = await leveller.gainOf(first, second);
    leveller.started(first);
    const current = new SongInPlayer(first, recorder);
    let hadExpired = false;

    // A song that cannot be queued gets its own turn in this loop, which tries again and reports why it fails.
    const findNext: FindNext = async () => {
      try {
        const [song, next] = await Promise.all([upcoming.peek(0), upcoming.peek(1)]);
        if (!song || !(await isHere(client, song))) return undefined;
        const { url, title, expiresAt } = await addressOf(song, next);
        const onStart = (): void => {
          upcoming.skip();
          leveller.started(song);
          current.moveOn(song);
          hadExpired = systemClock.wall() >= expiresAt;
          failures = 0;
          hasPlayed = true;
        };
        const gainOptions = async () => mpvGainOptions(await leveller.gainOf(song, next), firstGainDb);
        return { url, title, gainOptions, onStart };
      } catch {
        return undefined;
      }
    };

    try {
      const code = await play(player, { ...address, gainDb: firstGainDb }, current, findNext);
      if (code !== 0) {
        process.exitCode = code;
        return;
      }
      if (await upcoming.peek(0)) current.leave();
      failures = 0;
      hasPlayed = true;
    } catch (error) {
      if (codeOf(error) !== 'SONG_UNAVAILABLE') throw error;
      const { song } = current;
      // After a very long pause, the URL of the queued song is to blame.
      if (hadExpired) {
        upcoming.putBack(song);
        continue;
      }
      if (!(await isHere(client, song))) {
        leaveOut(song, NO_MACHINE_HAS_IT);
        continue;
      }

      failures += 1;
      const isLast = failures === FAILURES_MAX || (!hasPlayed && (await upcoming.peek(0)) === undefined);
      const reason = await whyUnreadable(client, song);
      if (isLast && reason === undefined) throw error;
      leaveOut(song, reason ?? messageOf(error));
      if (isLast) return;
    } finally {
      recorder.tell(current.song.id, 'stopped');
    }
  }
}

async function isHere(client: Client, { id }: SongJson): Promise<boolean> {
  try {
    const [machines] = await onlineMachineCounts(client, [await client.song(id)]);
    return machines !== 0;
  } catch (error) {
    if (codeOf(error) === 'NOT_FOUND') return false;
    throw error;
  }
}

/** Undefined if any machine gives the first bytes. A machine still lists the songs of a disk that was unplugged. */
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
