// Reads what ffplay says: it ends with 0 whether it played a song or not.
import type { Readable } from 'node:stream';

/** Its clock, once sound came out: '   1.83 M-A: …'. Before that the clock is 'nan'. */
const CLOCK = /^\s*-?\d+\.\d+ +[AMV-]+:/;
/** Its clock in any state. */
const STATISTICS = /^\s*\S+ .*\baq= /;
const BROKEN_OFF = 'ends prematurely';

/** Passes all of it on to our own stderr.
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
