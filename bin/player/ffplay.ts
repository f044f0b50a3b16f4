// Detects failures in ffplay's stderr, because ffplay exits with 0 whether it played a song or not.
import type { Readable } from 'node:stream';

/** Matches ffplay's status line once sound has played: '   1.83 M-A: …'. Before that, the time in it is 'nan'. */
const CLOCK = /^\s*-?\d+\.\d+ +[AMV-]+:/;
/** Matches the status line whether or not sound has played. */
const STATISTICS = /^\s*\S+ .*\baq= /;
const BROKEN_OFF = 'ends prematurely';

/** Reads ffplay's stderr to its end, and copies it to our own.
 *  @returns what went wrong, if the song could not be played or broke off */
export async function ffplayFailure(stderr: Readable): Promise<string | undefined> {
  let hasSounded = false;
  let hasComplained = false;
  let isBrokenOff = false;
  const hear = (line: string): void => {
    if (CLOCK.test(line)) hasSounded = true;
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
