// Where this user's peer keeps its state, by the rules of the system (XDG on Linux).
import { join, resolve } from 'node:path';
import envPaths from 'env-paths';
import { expandHome } from '../../lib/system/home-path.ts';

export interface DataOptions {
  readonly data?: string;
}

function defaultFolder(): string {
  // env-paths ignores a relative XDG_DATA_HOME, but somebody's data may be there.
  const base = process.platform === 'darwin' || process.platform === 'win32' ? undefined : process.env['XDG_DATA_HOME'];
  return base ? join(base, 'spotify-peer') : envPaths('spotify-peer', { suffix: '' }).data;
}

export const dataFolder = ({ data }: DataOptions): string => (data ? resolve(expandHome(data)) : defaultFolder());
