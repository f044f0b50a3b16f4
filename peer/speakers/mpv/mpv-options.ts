// Some of mpv's options exist only in builds with scripting support (`--ytdl` needs Lua), and mpv refuses to start when
// it is given an option that it does not have.
import { outputOf } from '../../../lib/launcher/spawn.ts';
import type { Millis } from '../../../lib/time.ts';

const TIMEOUT_MS: Millis = 15_000;

/** @param wanted options in the form `--name=value`
 *  @returns those that this mpv has. None if it does not run: starting it for real then shows its error. */
export async function supportedOptions(program: string, wanted: readonly string[]): Promise<readonly string[]> {
  try {
    const stdout = await outputOf(program, ['--no-config', '--list-options'], TIMEOUT_MS);
    const known = new Set(stdout.split('\n').map((line) => line.trim().split(' ', 1)[0]));
    return wanted.filter((option) => known.has(option.split('=', 1)[0]));
  } catch {
    return [];
  }
}

/** A filter changes the gain at a song's first sample. mpv's volume would change the previous song's end too. */
export const mpvVolumeFilter = (gainDb: number): string => `lavfi=[volume=${gainDb.toFixed(2)}dB]`;
