// The rules for audio that is in a music folder but is not shared: projects and recordings of other programs, folders
// with a .nomedia file, and the conflict copies and stubs of sync programs. They depend only on the files.
import { basename, dirname, extname, join } from 'node:path';

export interface Exclusion {
  /** Continues a sentence that begins with the path of what is left out. */
  readonly reason: string;
  /** The path of the ignore file that is the cause, if one is. */
  readonly ignoreFile?: string;
}

export interface LeftOut extends Exclusion {
  readonly kind: 'folder' | 'file' | 'stub';
  /** For a stub, the path of the file that it stands for. */
  readonly path: string;
  /** For a folder that is too deep, the stamps of its files. */
  readonly stamps?: readonly string[];
}

/** Stays the same when a file is moved. */
export const stampOf = ({ sizeBytes, mtimeMs }: { readonly sizeBytes: number; readonly mtimeMs: number }): string =>
  `${sizeBytes} ${Math.floor(mtimeMs)}`;

/** Case matters, because "The.Band" is an artist. */
const PROJECTS: ReadonlyMap<string, string> = new Map([
  ['.band', 'GarageBand'],
  ['.logicx', 'Logic Pro'],
]);

/** Outside these folders, "Tones" is an album. */
const APPLE_MEDIA = /[\\/](?:iTunes (?:Media|Music)(?:\.localized)?|Media\.localized|Music[\\/]Media)$/;
const NOT_MUSIC: ReadonlyMap<string, string> = new Map([
  ['Voice Memos', 'voice memos'],
  ['Tones', 'ringtones'],
  ['Ringtones', 'ringtones'],
]);

/** Why a folder and everything below it is left out, unless it is shared by name. */
export function exclusionOf(folder: string, entries: readonly { readonly name: string }[]): Exclusion | undefined {
  const program = PROJECTS.get(extname(folder));
  if (program) return { reason: `is left out because it is a ${program} project` };
  const content = NOT_MUSIC.get(basename(folder, '.localized'));
  if (content && APPLE_MEDIA.test(dirname(folder))) return { reason: `is left out because it contains ${content}` };
  // Android writes into .nomedia files, so their content means nothing.
  if (!entries.some(({ name }) => name === '.nomedia')) return undefined;
  return { reason: 'is left out because it contains a .nomedia file', ignoreFile: join(folder, '.nomedia') };
}

/** What Syncthing and ownCloud add to a name, and then what Dropbox and Nextcloud add. */
const CONFLICT_MARK =
  /(?:\.sync-|_)conflict-\d{8}-\d{6}(?:-[A-Z\d]{7})?| \([^()]*conflicted copy[^()]*(?:\(\d+\))?\)/gi;

/** The name of the file that this one is a conflict copy of. */
export function conflictOriginalOf(name: string): string | undefined {
  const original = name.replace(CONFLICT_MARK, '');
  return original === name ? undefined : original;
}

/** The name of the file that iCloud has replaced with this stub, as it does on macOS 13 and earlier. */
export const stubbedNameOf = (name: string): string | undefined => /^\.(.+)\.icloud$/s.exec(name)?.[1];

/** @param stubbed the names of the audio files that have stubs @param files the folder's audio files */
export function filesLeftOut(
  folder: string,
  stubbed: readonly string[],
  files: readonly { readonly path: string; readonly sizeBytes: number }[],
): LeftOut[] {
  if (stubbed.length === 0 && !files.some(({ path }) => /conflict/i.test(path))) return [];
  const sizes = new Map(files.map(({ path, sizeBytes }) => [basename(path), sizeBytes]));
  const inCloud = new Set(stubbed.filter((name) => !sizes.has(name)));
  const leftOut = [...inCloud].map((name): LeftOut => {
    return { kind: 'stub', path: join(folder, name), reason: 'is stored only in the cloud; download it in Finder' };
  });
  for (const { path } of files) {
    const original = conflictOriginalOf(basename(path));
    if (original !== undefined && (sizes.get(original) || inCloud.has(original)))
      leftOut.push({ kind: 'file', path, reason: 'is left out because it is a conflict copy of a file beside it' });
  }
  return leftOut;
}
