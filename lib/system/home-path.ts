// Expands `~` in paths that people type. Windows shells don't, and Unix shells don't inside quotes or after `--data=`.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, sep } from 'node:path';

export function expandHome(path: string, home: string = homedir()): string {
  if (path !== '~' && !path.startsWith('~/') && !path.startsWith(`~${sep}`)) return path;
  // Earlier versions took the tilde literally, so somebody's data folder may really be called "~".
  return existsSync(path) ? path : join(home, path.slice(1));
}
