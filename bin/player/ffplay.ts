// Reads positions and failures from ffplay's stderr. ffplay exits with 0 whether it played a song or not.
import type { Readable } from 'node:stream';
import type { PlayerListener } from './player-listener.ts';

/** Matches ffplay's status line once sound has played: '   1.83 M-A: …'. Before that, the time in it is 'nan'. */
const CLOCK = /^\s*(-?\d+\.\d+) +[AMV-]+:/;
/** Matches the status line whether or not sound has played. */
const STATISTICS = /^\s*\S+ .*\baq= /;
const BROKEN_OFF = 'ends prematurely';

/** Reads ffplay's stderr to its end, and copies it to our own.
 *  @returns what went wrong, if the song could not be played or broke off */
export async function ffplayFailure(
  stderr: Readable,
  listener: Pick<PlayerListener, 'isAt'> = {},
): Promise<string | undefined> {
  let hasSounded = false;
  let hasComplained = false;
  let isBrokenOff = false;
  const hear = (line: string): void => {
    const [, seconds] = CLOCK.exec(line) ?? [];
    if (seconds !== undefined) listener.isAt?.(Math.max(0, Number(seconds) * 1_000));

    if (seconds !== undefined) hasSounded = true;
    else if (line.trim() !== '' && !STATISTICS.test(line)) hasComplained = true;
    isBrokenOff ||= line.includes(BROKEN_OFF);
  };

  let rest = '';
  for await (const bytes of stderr) {
    process.stderr.write(bytes);
    const lines = `${rest}${bytes}`.split(/[\r\n]/);
    rest = lines.pop() as string;
    lines.forEach(hear);
  }
  hear(rest);

  if (hasComplained && !hasSounded) return "couldn't play this song";
  return isBrokenOff ? "couldn't play this song to the end" : undefined;
}
