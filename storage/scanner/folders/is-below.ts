import { dirname, sep } from 'node:path';

export const isBelow = (path: string, folder: string): boolean =>
  path.startsWith(folder.endsWith(sep) ? folder : folder + sep);

/** Whether a path is one of `folders` or below one. */
export function isWithin(path: string, folders: ReadonlySet<string>): boolean {
  if (folders.size === 0) return false;
  for (let at = path, above = dirname(at); ; at = above, above = dirname(at)) {
    if (folders.has(at)) return true;
    if (above === at) return false;
  }
}
