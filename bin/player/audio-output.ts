// Checks that a player can open an audio output, by playing a moment of silence. The messages of the real run can't be
// read instead, because a player needs the terminal for its keys and its progress line.
import { spawnSync } from 'node:child_process';
import { PeerError } from '../../lib/errors.ts';
import type { PlayerName } from './player-names.ts';

const TIMEOUT_MS = 10_000;
const SILENCE = 'aevalsrc=0:d=0.01';
/** These options override anything in mpv.conf that would keep mpv running. */
const MPV_ONCE = ['--idle=no', '--keep-open=no', '--pause=no', '--loop-file=no', '--loop-playlist=no'];
const ARGUMENTS: Readonly<Record<PlayerName, readonly string[]>> = {
  mpv: ['--no-video', ...MPV_ONCE, `av://lavfi:${SILENCE}`],
  ffplay: ['-nodisp', '-autoexit', '-f', 'lavfi', SILENCE],
  mpg123: ['-'],
};
const NO_OUTPUT = /Could not open\/initialize audio|audio open failed|Could not initialize SDL|Found no driver/;

/** @throws PeerError NO_PLAYER only if the player says that it has no output */
export function checkAudioOutput(name: PlayerName, program: string): void {
  const { stdout, stderr } = spawnSync(program, ARGUMENTS[name], { timeout: TIMEOUT_MS, killSignal: 'SIGKILL' });
  if (NO_OUTPUT.test(`${stdout}${stderr}`))
    throw new PeerError('NO_PLAYER', 'no audio output was found; connect one, or play on another device with --on');
}
