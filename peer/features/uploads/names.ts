// Names for uploaded files. Nothing from a client, a ZIP or a tag reaches the disk without passing `safeName`.
import { posix } from 'node:path';
import { NAME_BYTES_MAX, safeName } from '../../recovery/file-names.ts';

export interface FileName {
  readonly stem: string;
  /** With its dot, or empty. */
  readonly extension: string;
}

/** Equal for names that Windows or macOS treat as the same. */
export const nameKey = (name: string): string => name.normalize('NFC').toLowerCase().toUpperCase();

export const numbered = (name: string, number: number): string => (number === 1 ? name : `${name} (${number})`);

export const withSlashes = (path: string): string => path.replaceAll('\\', '/');

/** A safe name that leaves out words instead of numbers, because those at its end may give the order of a book. */
export function shortenedAroundNumbers(stem: string, charactersMax = NAME_BYTES_MAX): string {
  for (let end = Math.min(stem.length, charactersMax); end > 0; end--) {
    const head = end === stem.length ? stem : stem.slice(0, end).replace(/(?:\d+|\p{Cs})$/u, '');
    const name = [head, ...(stem.slice(head.length).match(/\d+/g) ?? [])].join(' ');
    if (name.length <= charactersMax && Buffer.byteLength(name) <= NAME_BYTES_MAX) return safeName(name, 'Untitled');
  }
  return safeName(stem.slice(0, charactersMax), 'Untitled');
}

export function fileNameOf(path: string): FileName {
  const name = posix.basename(withSlashes(path));
  const extension = /\.[a-z\d]{1,8}$/i.exec(name)?.[0] ?? '';
  return { stem: shortenedAroundNumbers(name.slice(0, name.length - extension.length).normalize('NFC')), extension };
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
