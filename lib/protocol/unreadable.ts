// The registers in which a computer lists the files that it has announced, but can't read at the moment. They are below
// `holding/`, so they aren't user data.
//
// Each file is listed as a short "mark". The marks are divided into "groups" by their songs' ids, with one register for
// each group.
import { type FileId, hex, type SongId } from '../ids.ts';
import { UNREADABLE_FOLDER_CHARACTERS_MAX, UNREADABLE_FOLDERS_MAX } from '../limits.ts';
import * as codec from '../records/codecs.ts';
import { defineOpenValue, defineValue } from '../records/values.ts';
import type { Value } from './operation.ts';

export const UNREADABLE_PREFIX = 'holding/unreadable/';
export const UNREADABLE_FOLDERS_KEY = 'holding/unreadable/folders';
/** Set while the computer checks all of its files after new damage. */
export const SUSPECT_KEY = 'holding/unreadable/suspect';

/** The most marks in one register: four times as many as a group has in the largest library, and still within
 *  VALUE_BYTES_MAX. */
const MARKS_MAX = 1_000;

export interface FileIds {
  readonly song: SongId;
  readonly file: FileId;
}

/** A file's mark is the first eight digits of its song's id, followed by the first eight of its own. */
export const markOf = ({ song, file }: FileIds): string => song.slice(0, 8) + file.slice(0, 8);

/** A group is the first three digits of a song's id, so a disk of any size takes at most 4,096 registers. */
export const unreadableKey = (song: SongId): string => UNREADABLE_PREFIX + song.slice(0, 3);

/** Written as one string of bytes, eight for each mark. */
const marksField: codec.Codec<readonly string[]> = {
  encode: (marks) => Buffer.from(marks.toSorted().slice(0, MARKS_MAX).join(''), 'hex'),
  decode: (wire) => hex(codec.bytes.decode(wire)).match(/.{16}/g) ?? [],
};

/** Names without paths. Anything else in the list is skipped. */
const folderNamesField: codec.Codec<readonly string[]> = {
  encode(names) {
    const shortened = names.map((name) => [...name.toWellFormed()].slice(0, UNREADABLE_FOLDER_CHARACTERS_MAX).join(''));
    return shortened.sort().slice(0, UNREADABLE_FOLDERS_MAX);
  },
  decode(wire) {
    const names = codec.check.list(wire).filter((name) => typeof name === 'string');
    return names.slice(0, UNREADABLE_FOLDERS_MAX);
  },
};

export const UNREADABLE_GROUP = defineValue({ marks: marksField });
/** Folders that can be read, but from which songs are missing (storage/scanner/folders/evidence.ts). */
export interface Losses {
  readonly names: readonly string[];
  readonly songs: number;
}

/** `names` has every folder with files that nobody may rely on, including those in `lost`. */
export const UNREADABLE_FOLDERS = defineOpenValue(
  { names: folderNamesField },
  { later: { lost: codec.tuple<Losses>({ names: folderNamesField, songs: codec.count }) } },
);

/** The value of SUSPECT_KEY. It has the form of a group, so that a snapshot of the library that release 0.6 saves
 *  includes it too. */
export const SUSPECT_VALUE: Value = UNREADABLE_GROUP.encode({ marks: ['0'.repeat(16)] });

/** @returns the marks or folder names in a register; none if it was withdrawn or has an unknown form */
export function decodeUnreadable(key: string, value: Value | null): readonly string[] {
  if (!value) return [];
  try {
    return key === UNREADABLE_FOLDERS_KEY
      ? UNREADABLE_FOLDERS.decode(value).names
      : UNREADABLE_GROUP.decode(value).marks;
  } catch {
    return [];
  }
}

/** @param value a value of UNREADABLE_FOLDERS_KEY for which `decodeUnreadable` has found names */
export const lossesIn = (value: Value): Losses | undefined =>
  UNREADABLE_FOLDERS.readLater(UNREADABLE_FOLDERS.decode(value), 'lost');
