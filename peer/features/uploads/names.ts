// Names for uploaded files. Nothing from a client, a ZIP or a tag reaches the disk without passing `safeName`.
import { posix } from 'node:path';
import { safeName } from '../../recovery/file-names.ts';

export interface FileName {
  readonly stem: string;
  /** With its dot, or empty. */
  readonly extension: string;
}

/** Equal for names that Windows or macOS treat as the same. */
export const nameKey = (name: string): string => name.normalize('NFC').toLowerCase().toUpperCase();

export const numbered = (name: string, number: number): string => (number === 1 ? name : `${name} (${number})`);

export const withSlashes = (path: string): string => path.replaceAll('\\', '/');

export function fileNameOf(path: string): FileName {
  const name = posix.basename(withSlashes(path));
  const extension = /\.[a-z\d]{1,8}$/i.exec(name)?.[0] ?? '';
  return { stem: safeName(name.slice(0, name.length - extension.length), 'Untitled'), extension };
}

/** Files that operating systems add to folders and archives. */
export const isSystemFile = (path: string): boolean =>
  /(?:^|\/)(?:\._[^/]*|\.DS_Store|Thumbs\.db|desktop\.ini)$/i.test(path);

/** Distinct temporary paths. Files stay beside their neighbours, so that the scanner finds covers and cue sheets. */
export function stagedPaths(paths: readonly string[]): string[] {
  const folders = new Map<string, number>();
  const taken = new Set<string>();
  return paths.map((path) => {
    const folder = posix.dirname(withSlashes(path));
    if (!folders.has(folder)) folders.set(folder, folders.size);
    const { stem, extension } = fileNameOf(path);
    for (let number = 1; ; number++) {
      const staged = `${folders.get(folder)}/${numbered(stem, number)}${extension}`;
      if (taken.has(nameKey(staged))) continue;
      taken.add(nameKey(staged));
      return staged;
    }
  });
}
