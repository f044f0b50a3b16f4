// The name that a file had in its owner's music folder. Names come from other computers and from removable disks, so
// `parseFileNames` drops any that could lead out of a folder or create anything but music and its sidecars.
import { posix } from 'node:path';
import { isId, type PeerId } from '../../lib/ids.ts';
import { NAMES_PER_FILE_MAX, STORED_PATH_CHARACTERS_MAX } from '../../lib/limits.ts';
import { PICTURE } from '../../lib/pictures/picture-type.ts';
import { isHidden, LYRICS } from '../scanner/folders/folder.ts';
import { isAudioExtension } from '../scanner/formats/formats.ts';

export interface SidecarName {
  readonly path: string;
  /** The id of a picture or lyrics, or a cue sheet itself in Base64. */
  readonly content: string;
}

/** Paths are relative to the music folder, with slashes. A sidecar is null if there is none, or missing if unknown. */
export interface FileName {
  readonly path: string;
  readonly computer: PeerId;
  /** A hash of the music folder's path. */
  readonly folderId: string;
  /** The music folder's own name; empty if its computer has only one, unless that is called Audiobooks or similar. */
  readonly folder: string;
  readonly changedMs: number;
  readonly cover?: SidecarName | null;
  readonly artistPicture?: SidecarName | null;
  readonly lyrics?: SidecarName | null;
  readonly sheet?: SidecarName | null;
}

const isPart = (part: string): boolean => part !== '' && part !== '..' && !isHidden(part) && !/[/\0]/.test(part);

export const isPath = (path: unknown): path is string =>
  typeof path === 'string' && path.length <= STORED_PATH_CHARACTERS_MAX && path.split('/').every(isPart);

export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => Object(value);

function parseSidecar(
  kind: 'artistPicture' | 'cover' | 'lyrics' | 'sheet',
  value: unknown,
  pattern: RegExp,
): Partial<FileName> {
  if (value === null) return { [kind]: null };
  const { path, content } = fieldsOf(value);
  const hasContent = typeof content === 'string' && (kind === 'sheet' || isId(content));
  return hasContent && isPath(path) && pattern.test(path) ? { [kind]: { path, content } } : {};
}

function parseFileName(value: unknown): FileName | undefined {
  const { path, computer, folderId, folder, changedMs, cover, artistPicture, lyrics, sheet } = fieldsOf(value);
  if (!isPath(path) || !isAudioExtension(posix.extname(path).slice(1))) return undefined;
  if (!isId(computer) || !isId(folderId) || !(folder === '' || (isPath(folder) && isPart(folder)))) return undefined;
  return {
    path,
    computer: computer as PeerId,
    folderId,
    folder,
    changedMs: Number.isSafeInteger(changedMs) ? Number(changedMs) : 0,
    ...parseSidecar('cover', cover, PICTURE),
    ...parseSidecar('artistPicture', artistPicture, PICTURE),
    ...parseSidecar('lyrics', lyrics, LYRICS),
    ...parseSidecar('sheet', sheet, /\.cue$/i),
  };
}

export const parseFileNames = (value: unknown): FileName[] =>
  Array.isArray(value) ? value.slice(0, NAMES_PER_FILE_MAX).flatMap((name) => parseFileName(name) ?? []) : [];
