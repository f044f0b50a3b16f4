// Plays an address with a program that the listener has. The player runs in our terminal, takes its keys and shows its
// progress. This process waits and ends with it.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import { keepWhole } from '../output/wrap.ts';
import { checkAudioOutput } from './audio-output.ts';
import { ffplayFailure } from './ffplay.ts';
import { followPlayer } from './follow-player.ts';
import { gainArguments } from './levelling.ts';
import type { PlayerListener } from './player-listener.ts';
import { type PlayerName, PLAYERS } from './player-names.ts';
import { clearProgress, QUIET } from './mpv.ts';
import { supportedOptions } from '../../peer/speakers/mpv/mpv-options.ts';
import type { FindNext } from './mpv-playlist.ts';
import { findProgram, installLine, type System, thisSystem } from '../../lib/programs.ts';
import { printable } from '../output/text.ts';

export interface Player {
  readonly name: PlayerName;
  readonly program: string;
  /** Options that only some builds of the player have, and this one does. */
  readonly options?: readonly string[];
}

/** Each program is prepared only once, so that this does not lengthen the gap between songs. */
const prepared = new Map<string, Player>();

async function prepare(name: PlayerName, program: string): Promise<Player> {
  // Checking first keeps the drivers' errors from filling a terminal. A log gets them, and play() then names the cause.
  if (process.stderr.isTTY) checkAudioOutput(name, program);
  const player = { name, program, ...(name === 'mpv' && { options: await supportedOptions(program, ['--ytdl=no']) }) };
  prepared.set(program, player);
  return player;
}

/** Finds a player that is installed and knows the format.
 *  @param asked name after `--player`
 *  @throws PeerError BAD_USAGE, NO_PLAYER with the line that installs one */
export async function choosePlayer(
  { asked, codec }: { readonly asked?: string | undefined; readonly codec: string },
  system: System = thisSystem,
): Promise<Player> {
  if (asked !== undefined && !PLAYERS.includes(asked as PlayerName))
    throw new PeerError('BAD_USAGE', `--player must be one of ${PLAYERS.join(', ')}`);
  if (asked === 'mpg123' && codec !== 'mp3')
    throw new PeerError('NO_PLAYER', `mpg123 only plays MP3, but this song is ${codec}; use mpv or ffplay`);
  for (const name of asked === undefined ? PLAYERS : [asked as PlayerName]) {
    if (name === 'mpg123' && codec !== 'mp3') continue;
    const program = await findProgram(name, system);
    if (program !== undefined) return prepared.get(program) ?? prepare(name, program);
  }
  const line = await installLine(system);
  const missing = asked === undefined ? 'no audio player found' : `${asked} is not installed`;
  const install =
    line === undefined ? 'install mpv, ffplay (ffmpeg) or mpg123' : `install one with: ${keepWhole(line)}`;
  throw new PeerError('NO_PLAYER', `${missing}; ${install} (or use the web app, or save the song with --output)`);
}

export interface PlayerOrder {
  readonly url: string;
  /** Title that the player shows. A title with dashes in front is no option. */
  readonly title: string;
  readonly gainDb?: number;
  /** The position to start at. mpg123 ignores it. */
  readonly startMs?: Millis;
  /** Path of the socket that mpv opens. */
  readonly socket?: string | undefined;
}

export function playerArguments(name: PlayerName, order: PlayerOrder): readonly string[] {
  const { url, title, gainDb = 0, startMs = 0, socket } = order;
  const gain = gainArguments(name, gainDb);
  const seconds = startMs > 0 ? [String(startMs / 1_000)] : [];
  switch (name) {
    case 'mpv': {
      const ipc = socket === undefined ? [] : [`--input-ipc-server=${socket}`];
      const start = seconds.map((at) => `--start=${at}`);
      return ['--no-video', QUIET, ...ipc, ...gain, ...start, `--force-media-title=${printable(title)}`, '--', url];
    }
    case 'ffplay': {
      const start = seconds.flatMap((at) => ['-ss', at]);
      return ['-nodisp', '-autoexit', '-hide_banner', '-loglevel', 'error', '-stats', ...gain, ...start, '-i', url];
    }
    case 'mpg123':
      return ['--verbose', ...gain, url];
  }
}

const PROXY = /^(http|all|mp3_http)_proxy$/i;

/** Environment of a player. The peer is in this house, where no proxy leads. */
export const playerEnvironment = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => !PROXY.test(name)));

/** Wait for a signal that has ended the player, and reaches this process a little later. */
const SIGNAL_MS: Millis = 50;

/** Plays to the end, while `listening` measures how long.
 *  @param findNext supplies further songs, if the player is an mpv that we can control. The result is the last one's.
 *  @returns what our process should exit with: 0 played or quit by key, 130 after Ctrl-C
 *  @throws PeerError NO_PLAYER when it cannot run or has no output, SONG_UNAVAILABLE when it says that it failed */
export async function play(
  player: Player,
  song: Omit<PlayerOrder, 'socket'>,
  listening: PlayerListener,
  findNext?: FindNext,
): Promise<number> {
  const following = await followPlayer(player.name, listening, findNext);
  let child: ChildProcess | undefined;
  let stoppedBy: NodeJS.Signals | undefined;
  // A terminal sends Ctrl-C to both processes. This one stays until the player has put the terminal back in order.
  let stop = (): void => {};
  const stopped = new Promise<void>((resolve) => (stop = resolve));
  const interrupted = (signal: NodeJS.Signals): void => {
    stoppedBy ??= signal;
    stop();
  };
  const terminated = (signal: NodeJS.Signals): void => {
    interrupted(signal);
    child?.kill(signal);
  };
  // Listen before the player exists. A signal during its start would leave it behind.
  process.on('SIGINT', interrupted);
  for (const signal of ['SIGTERM', 'SIGHUP'] as const) process.on(signal, terminated);
  try {
    const order = playerArguments(player.name, { ...song, socket: following.socket });
    child = spawn(player.program, [...(player.options ?? []), ...order], {
      stdio: ['inherit', 'inherit', player.name === 'ffplay' ? 'pipe' : 'inherit'],
      env: playerEnvironment(process.env),
    });
    const failed = child.stderr ? ffplayFailure(child.stderr, listening) : undefined;
    const [code] = (await once(child, 'exit')) as [number | null];
    // Ctrl-C may have ended the player before the signal comes here.
    if (code !== 0) await Promise.race([stopped, pause(SIGNAL_MS)]);
    if (stoppedBy !== undefined) return 128 + constants.signals[stoppedBy];
    const failure = await failed;
    if (code || failure) checkAudioOutput(player.name, player.program);
    if (code !== 0)
      throw new PeerError(
        'SONG_UNAVAILABLE',
        `${player.name} couldn't play this song (${code === null ? 'killed by a signal' : `exit code ${code}`}); to save it instead, use play --output FILE`,
      );
    if (failure) throw new PeerError('SONG_UNAVAILABLE', `${player.name} ${failure}`);
    return 0;
  } catch (cause) {
    if (cause instanceof PeerError) throw cause;
    throw new PeerError('NO_PLAYER', `cannot start ${player.program}`, { cause });
  } finally {
    if (player.name === 'mpv') clearProgress();
    await following.end();
    process.off('SIGINT', interrupted);
    for (const signal of ['SIGTERM', 'SIGHUP'] as const) process.off(signal, terminated);
  }
}
