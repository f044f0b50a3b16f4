// Lists mount points without touching any disk or server.
import { readFileSync } from 'node:fs';
import { dirname, parse, sep } from 'node:path';
import { pathFromBytes } from '../../lib/system/path-bytes.ts';

/** Empty on systems other than Linux. */
export function mountPoints(): Set<string> {
  const unescaped = (field: string): string =>
    field.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCodePoint(Number.parseInt(octal, 8)));
  try {
    const lines = pathFromBytes(readFileSync('/proc/self/mounts')).trim().split('\n');
    return new Set(lines.map((line) => unescaped(line.split(' ')[1] ?? '')));
  } catch {
    return new Set();
  }
}

/** Without a list of mounts, this is the drive or share on Windows, and a folder like /Volumes/Music elsewhere. */
export function mountOf(path: string, mounts: ReadonlySet<string>): string {
  if (mounts.size === 0) return sep === '/' ? path.split(sep, 3).join(sep) : parse(path).root;
  let at = path;
  while (!mounts.has(at) && at !== dirname(at)) at = dirname(at);
  return at;
}
