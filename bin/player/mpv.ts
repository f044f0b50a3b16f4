// Follows what mpv plays through its socket, which sends one JSON message per line (see "JSON IPC" in mpv's manual).
// mpv prints its progress and its errors to the terminal by itself.
import { type FindNext, MpvPlaylist } from './mpv-playlist.ts';
import { connectToMpv, MpvSocket } from '../../peer/speakers/mpv/mpv-socket.ts';
import type { PlayerListener } from './player-listener.ts';

/** Hides mpv's lines about tags and sound cards. Our own line says what is played. */
export const QUIET = '--msg-level=all=error,statusline=status';

/** Removes the progress line, which mpv leaves behind at its end. */
export function clearProgress(): void {
  if (process.stderr.isTTY) process.stderr.write('\r\x1b[K');
}

/** Tells `listening` what mpv does, until mpv closes the socket.
 *  @param ended aborts when mpv has ended, which may never have opened its socket
 *  @param findNext supplies the songs that mpv plays after its first one */
export async function followMpv(
  path: string,
  listening: Omit<PlayerListener, 'tick'>,
  ended: AbortSignal,
  findNext?: FindNext,
): Promise<void> {
  const socket = await connectToMpv(path, ended);
  if (!socket) return;
  socket.unref(); // our process may end before the socket closes
  socket.on('error', () => undefined); // mpv may close the socket before it has read everything

  let isIdle = true;
  let speed = 1;
  let isPaused = false;
  // Until a song makes sound, a position may still be the previous song's.
  let isLoading = false;

  function followPause(isPausedNow: boolean): void {
    if (isPausedNow) listening.paused?.();
    else if (isPaused) void listening.resumed?.().then((goesOn) => goesOn || mpv.send(['quit']));
    isPaused = isPausedNow;
  }

  const mpv = new MpvSocket(socket, (news) => {
    const { event, name, data, reason } = news;
    playlist?.follow(news);
    if (event === 'end-file' && reason !== 'quit' && reason !== 'stop') listening.ended();
    if (event === 'start-file' || event === 'playback-restart') isLoading = event === 'start-file';
    if (event !== 'property-change') return;

    if (name === 'pause') return followPause(data === true);
    if (name === 'time-pos') {
      if (typeof data === 'number' && !isIdle && !isLoading) listening.isAt?.(Math.max(0, data * 1_000));
      return;
    }
    // mpv is idle in a pause, while it seeks, and while it waits for the network
    if (name === 'core-idle') isIdle = data === true;
    else speed = Number(data);
    listening.playsAt(isIdle ? 0 : speed);
  });

  const observed = ['core-idle', 'speed', ...(listening.isAt ? ['pause', 'time-pos'] : [])];
  observed.forEach((name, id) => mpv.send(['observe_property', id + 1, name]));
  const playlist = findNext && new MpvPlaylist(mpv, findNext);
  await new Promise((resolve) => socket.once('close', resolve));
}
