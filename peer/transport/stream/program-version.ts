// Works out from a hello which version of spotify-peer sent it.
import { PROGRAM_VERSION_CHARACTERS_MAX } from '../../../lib/limits.ts';

/** Such as 0.4.0 or 1.0.0-rc.1+arm64. Other computers display it, so it can't contain sentences or control characters. */
const VERSION = /^\d[\dA-Za-z.+-]*$/;

/** Releases before 0.4 don't announce their version, but each of them added a key to the hello's extras.
 *  @returns undefined if the announced version is invalid */
export function programVersionOf(extras: unknown, httpPort: number): string | undefined {
  const { program, route, hosts } = (extras ?? {}) as Readonly<Record<string, unknown>>;
  if (program !== undefined) return isVersion(program) ? program : undefined;
  if (route !== undefined) return '0.3';
  if (hosts !== undefined) return '0.2';
  // 0.2 omits `hosts` if its web app is only open to its own computer.
  return httpPort > 0 ? '0.1' : '0.1/0.2';
}

const isVersion = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= PROGRAM_VERSION_CHARACTERS_MAX && VERSION.test(value);
