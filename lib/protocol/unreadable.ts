// The registers in which a computer lists the files that it has announced, but can't read at the moment. They are below
// `holding/`, where older versions pass them on without reading them.
//
//     holding/unreadable/<group>   -> [marks, 8 bytes each]
//     holding/unreadable/folders   -> [[name of a folder, …]]
//     holding/unreadable/suspect   -> [a mark of zeros], while it checks all of its files after new damage
//
// A group is the first three digits of a song's id, so a disk of any size takes at most 4,096 registers.
//
// A mark is the first 4 bytes of the SongId and the first 4 of the FileId. `folders` has up to 16 names, without paths.
import { checker } from '../check.ts';
import { decode, encode } from '../codec.ts';
import type { FileId, SongId } from '../ids.ts';
import { UNREADABLE_FOLDER_CHARACTERS_MAX, UNREADABLE_FOLDERS_MAX, VALUE_BYTES_MAX } from '../limits.ts';
import type { Value } from './operation.ts';

const check = checker('BAD_MESSAGE');

export const UNREADABLE_PREFIX = 'holding/unreadable/';
export const UNREADABLE_FOLDERS_KEY = 'holding/unreadable/folders';
export const SUSPECT_KEY = 'holding/unreadable/suspect';

/** Four times the size of a group in the largest library, and still within VALUE_BYTES_MAX. */
const MARKS_MAX = 1_000;

export interface FileIds {
  readonly song: SongId;
  readonly file: FileId;
}

/** A file's mark is the first eight digits of its song's id, followed by the first eight of its own. */
export const markOf = ({ song, file }: FileIds): string => song.slice(0, 8) + file.slice(0, 8);

export const unreadableKey = (song: SongId): string => UNREADABLE_PREFIX + song.slice(0, 3);

export const encodeMarks = (marks: readonly string[]): Value =>
  encode([Buffer.from(marks.toSorted().slice(0, MARKS_MAX).join(''), 'hex')]);

/** It looks like a group, so that it is also in a snapshot of the library that release 0.6 saved. */
export const SUSPECT_VALUE: Value = encodeMarks(['0'.repeat(16)]);

export function encodeFolderNames(names: readonly string[]): Value {
  const shortened = names.map((name) => [...name.toWellFormed()].slice(0, UNREADABLE_FOLDER_CHARACTERS_MAX).join(''));
  return encode([shortened.sort().slice(0, UNREADABLE_FOLDERS_MAX)]);
}

/** @returns the marks or folder names in a register; none if it was withdrawn or has an unknown form */
export function decodeUnreadable(key: string, value: Value | null): string[] {
  if (!value) return [];
  try {
    const [first] = check.list(decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_MESSAGE' }), 1);
    if (key === UNREADABLE_FOLDERS_KEY) {
      const names = check.list(first).filter((name) => typeof name === 'string');
      return names.slice(0, UNREADABLE_FOLDERS_MAX);
    }
    const digits = Buffer.from(check.bytes(first, { atMost: VALUE_BYTES_MAX })).toString('hex');
    return digits.match(/.{16}/g) ?? [];
  } catch {
    return [];
  }
}
