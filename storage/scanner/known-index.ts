// Keeps the stamps and problems of the files' records in the scanner's memory.
import { dirname, join } from 'node:path';
import { companionsOf } from '../../lib/music/sidecars.ts';
import type { DescriptionOutline } from '../../lib/music/song.ts';
import { otherArtists } from '../library/names.ts';
import type { Archive, Persistent } from '../library/snapshot/archive.ts';
import { FileIndex, NO_COMPANIONS, UNKNOWN_COMPANIONS, UNKNOWN_TIME } from './folders/file-index.ts';
import type { Problem } from './folders/folder.ts';
import type { FileOutline, FileStore } from './known-file.ts';

/** If an earlier release didn't record a song's sidecars, its tags are read again. That hashes no audio. */
function companionStampOf({ companionStamp, sidecars, cue }: FileOutline, { details }: DescriptionOutline): number {
  const mayHaveSidecars = Boolean(companionStamp) || cue !== undefined || companionsOf(details).length > 0;
  if (!mayHaveSidecars) return NO_COMPANIONS;
  return sidecars && companionStamp !== undefined ? companionStamp : UNKNOWN_COMPANIONS;
}

/** Paths are saved in order, so that problems are listed as if the records had been read. */
function persistByPath<T>(archive: Archive, map: Map<string, T>): void {
  const entries = archive.value([...map].sort(([a], [b]) => (a < b ? -1 : 1)));
  for (const [path, value] of entries) map.set(path, value);
}

export class KnownIndex implements Persistent {
  readonly files = new FileIndex();
  /** The reasons why files aren't songs, both from the store and from this run. */
  readonly problems = new Map<string, string>();
  /** Problems with cue sheets, by the path of the audio file whose scan found them. */
  readonly #cueProblems = new Map<string, readonly Problem[]>();
  readonly #remarks = new Map<string, readonly Problem[]>();
  readonly #readAs: string;

  /** @param readAs identifies the current way of reading tags */
  constructor(readAs: string) {
    this.#readAs = readAs;
  }

  /** One problem for each cue sheet that cannot be used in full. */
  get cueProblems(): Problem[] {
    const byPath = new Map<string, Problem>();
    for (const problems of this.#cueProblems.values()) {
      for (const problem of problems) byPath.set(problem.path, problem);
    }
    return [...byPath.values()];
  }

  /** Each remark once, however many songs of an album have it. */
  get remarks(): Problem[] {
    const distinct = new Map<string, Problem>();
    for (const [song, remarks] of this.#remarks) {
      for (const { path: beside, reason } of remarks) {
        const path = join(dirname(song), beside);
        distinct.set(`${path}\0${reason}`, { path, reason, isRemark: true });
      }
    }
    return [...distinct.values()];
  }

  /** Puts in every record. @param isOver stops the reading early @returns whether all were read */
  async readRecords(store: Pick<FileStore, 'outlines'>, isOver: () => boolean): Promise<boolean> {
    for await (const files of store.outlines()) {
      if (isOver()) return false;
      for (const file of files) this.put(file);
    }
    return true;
  }

  remove(path: string): void {
    this.files.delete(path);
    this.problems.delete(path);
    this.#cueProblems.delete(path);
    this.#remarks.delete(path);
  }

  put(file: FileOutline): void {
    const { path, sizeBytes, mtimeMs, inode, disk = '', description, readAs, problem, sheetStamp, cue } = file;
    // An unknown time makes the next look at the folder read a file again whose tags were read in an older way.
    const ctimeMs = readAs === this.#readAs ? file.ctimeMs : UNKNOWN_TIME;
    const song = description !== null;
    const companionStamp = song ? companionStampOf(file, description) : undefined;
    const guestStamp = song && otherArtists(description).length > 0 ? (file.guestStamp ?? NO_COMPANIONS) : undefined;

    this.files.set(path, {
      sizeBytes,
      mtimeMs,
      ctimeMs,
      inode,
      disk,
      sheetStamp,
      companionStamp,
      guestStamp,
      lostFrom: file.lostFrom,
      song,
      sidecarPaths: Object.values(file.sidecars ?? {}).join('\0'),
    });

    if (file.remarks) this.#remarks.set(path, file.remarks);
    else this.#remarks.delete(path);
    if (cue?.problems.length) this.#cueProblems.set(path, cue.problems);
    else this.#cueProblems.delete(path);
    if (problem === null) this.problems.delete(path);
    else this.problems.set(path, problem);
  }

  persist(archive: Archive): void {
    this.files.persist(archive);
    persistByPath(archive, this.problems);
    persistByPath(archive, this.#cueProblems);
    persistByPath(archive, this.#remarks);
  }
}
