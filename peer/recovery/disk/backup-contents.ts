// Lists what a backup of ordinary files can restore, by comparing its index with its folders.
//
// 1. `songs` offers the songs in the index, each with its name, its sidecars and the copies to try, the best first.
// 2. `extras` offers the booklets and other extras, which have an index of their own.
// 3. `unlisted` offers the files that the index doesn't mention, which are all of them if the index is lost.
//
// The *versions* of a song are the entries with its audio. Its *twins* also have its tags, and so are the same file.
//
// Several rules undo *nesting*. While a backup was shared as music, release 0.6 backed it up into itself again and
// again. Each round put the same *step*, such as `spotify-peer backup/Music/`, before every path, until the files were
// too deep to be scanned and passed for deleted.
import { join, posix } from 'node:path';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { sizeOf } from '../../../lib/music/song.ts';
import {
  type IndexedSidecar,
  type IndexedSong,
  type IndexEntry,
  isInMusic,
  isTagsOnly,
} from '../../../storage/backup-disk/entry.ts';
import { IndexFile, readExtras } from '../../../storage/backup-disk/index-file.ts';
import { DELETED, MUSIC } from '../../../storage/backup-disk/layout.ts';
import { isPath } from '../../../storage/cache/file-name.ts';
import { ignoreUnlessAway } from '../../../storage/disks/away.ts';
import { statRegular } from '../../../storage/files/read-verified.ts';
import { isAudioName, isSkippedName, LITTER } from '../../../storage/scanner/folders/folder.ts';
import { Nesting, repeatedStepIn, unnest } from '../nesting.ts';
import { rewrittenCopies, unverifiedCopy, verifiedCopies, verifiedSidecarCopies } from './backup-copies.ts';
import { BackupPaths, SIDECAR, TOP_FOLDER } from './backup-paths.ts';
import type { DiskFile, DiskSidecar, FindCopy } from './disk-file.ts';
import { extraFiles } from './extras.ts';

/** Undefined if a file wasn't nested. Empty if the backup's Music folder was itself shared, which added no prefix. */
type NestingStep = string | undefined;

/** What one entry of the index would restore. */
interface Candidate {
  /** The id of its contents, which its twins share. */
  readonly file: string;
  readonly song: DiskFile;
  readonly hasNestedPath: boolean;
}

/** The path to restore a file under. An index is untrusted, so that must stay inside the target and suit the kind of file. */
function safeNameOf(entry: IndexEntry): string {
  const isSong = entry.kind === 'song';
  const isSafe = (name: string): boolean => isPath(name) && (isSong ? isAudioName(name) : SIDECAR.test(name));
  if (isSafe(entry.name)) return entry.name;
  // The path on the disk is the next best, although it may have a number or replaced characters.
  const nameOnDisk = entry.path.replace(TOP_FOLDER, '');
  if (isSafe(nameOnDisk)) return nameOnDisk;
  return `Untitled ${entry.key}.${isSong ? 'audio' : 'txt'}`;
}

/** Whether a better entry stands for this one, so that a restore leaves it out. */
function isSuperseded(entry: IndexedSong, twins: readonly IndexedSong[]): boolean {
  // The backup also has the file with its later tags.
  if (entry.state === 'retagged') return true;
  // When someone edits a file on the disk, the library's file is written again beside it.
  return entry.fault === 'edited' && twins.some(({ fault }) => !fault);
}

/** A deleted song is only restored on request. */
function countsAsDeleted(entry: IndexedSong, step: NestingStep): boolean {
  if (isInMusic(entry)) return false;
  // Nobody has deleted a nested file. Earlier tags that are kept without their audio are no such file.
  const wasLostByNesting = step !== undefined && !isTagsOnly(entry);
  return !wasLostByNesting;
}

/** Offers a file once for each of its names, but doesn't repeat it for each round of nesting. */
function withoutDuplicates(candidates: readonly Candidate[]): DiskFile[] {
  const byFileAndName = new Map<string, DiskFile>();
  const currentFiles = new Set<string>();
  const offer = ({ file, song }: Candidate): void => {
    const key = `${file} ${song.name}`;
    // A file that was deleted and has returned has two entries. The deleted one must not hide the current one.
    const rival = byFileAndName.get(key);
    if (!rival || rival.isDeleted) byFileAndName.set(key, song);
    if (!song.isDeleted) currentFiles.add(file);
  };

  for (const candidate of candidates) if (!candidate.hasNestedPath) offer(candidate);

  // A nested file is only needed if nothing else restores it. Some rounds also numbered it, as in "Name (2)", so the
  // shortest name is the one that it had before.
  const nested = candidates.filter(({ hasNestedPath }) => hasNestedPath);
  nested.sort((a, b) => a.song.name.length - b.song.name.length);
  for (const candidate of nested) if (!currentFiles.has(candidate.file)) offer(candidate);

  return [...byFileAndName.values()];
}

/** Whether a path is hidden, in a system's own folder, or a file such as Thumbs.db. */
const isLeftBySystem = (path: string): boolean =>
  path.split('/').some(isSkippedName) || LITTER.test(posix.basename(path));

export class BackupContents {
  readonly #paths: BackupPaths;
  readonly #nesting: Nesting;
  readonly #byKey: ReadonlyMap<string, IndexEntry>;
  /** Songs by their audio, and other files by their contents. */
  readonly #byContent: ReadonlyMap<string, IndexEntry[]>;

  private constructor(paths: BackupPaths, entries: readonly IndexEntry[], nesting: Nesting) {
    this.#paths = paths;
    this.#nesting = nesting;
    this.#byKey = new Map(entries.map((entry) => [entry.key, entry]));
    this.#byContent = groupBy(entries, (entry) => (entry.kind === 'sidecar' ? entry.content : entry.payload));
  }

  /** @throws DiskAway */
  static async of(root: string): Promise<BackupContents> {
    const paths = await BackupPaths.of(root);
    const entries = await new IndexFile(root).read();
    const extras = await readExtras(new IndexFile(root, 'extras'), entries);
    const nesting = await Nesting.on(root);
    return new BackupContents(paths, [...entries, ...extras], nesting);
  }

  /** The versions of a song, in any state. */
  songsWith(payload: string): IndexedSong[] {
    return this.#entriesWith(payload).filter((entry) => entry.kind === 'song');
  }

  /** @param sparesOf returns further copies of a file, such as those in an older format on the same disk */
  songs(sparesOf: (file: string) => FindCopy[]): DiskFile[] {
    const candidates: Candidate[] = [];
    for (const entry of this.#byKey.values()) {
      if (entry.kind !== 'song') continue;
      const twins = this.songsWith(entry.payload).filter(({ file }) => file === entry.file);
      if (!isSuperseded(entry, twins)) candidates.push(this.#candidateOf(entry, twins, sparesOf));
    }
    return withoutDuplicates(candidates);
  }

  extras(): DiskFile[] {
    const extras = [...this.#byKey.values()].filter((entry) => entry.kind === 'extra');
    return extraFiles(extras, this.#paths);
  }

  /** The files that the index doesn't list. Nothing can verify them, but they may be all that is left of a song. */
  async *unlisted(): AsyncGenerator<DiskFile & { unlistedAt: string }> {
    const listed = new Set([...this.#byKey.values()].flatMap((entry) => this.#paths.placesOf(entry)));
    for (const path of this.#paths.all()) {
      const fullPath = join(this.#paths.root, path);
      if (listed.has(fullPath) || isLeftBySystem(path)) continue;
      const stats = await statRegular(fullPath).catch(ignoreUnlessAway);
      const isUnreadableFolder = path.endsWith('/');
      const name = path.replace(TOP_FOLDER, '');
      // Without an entry, only the repetition in a path reveals nesting.
      const step = isUnreadableFolder ? undefined : repeatedStepIn(name);
      yield {
        song: path,
        unlistedAt: fullPath,
        name: unnest(name, step),
        names: [],
        changedMs: stats?.mtimeMs ?? 0,
        bytes: stats?.size ?? 0,
        // An unreadable folder counts as a song, so that the restore doesn't pass for complete.
        isSong: isAudioName(path) || isUnreadableFolder,
        // Nobody has deleted a nested file, even if it is in the Deleted folder.
        isDeleted: path.startsWith(DELETED) && !step,
        copies: () => [(signal) => unverifiedCopy(fullPath, 'unlisted', signal)],
      };
    }
  }

  #entriesWith(content: string): IndexEntry[] {
    return this.#byContent.get(content) ?? [];
  }

  #candidateOf(entry: IndexedSong, twins: readonly IndexedSong[], sparesOf: (file: string) => FindCopy[]): Candidate {
    const step = this.#nestingStepOf(entry, twins);
    const hasNestedPath = Boolean(step);
    const name = unnest(safeNameOf(entry), step);
    const siblings = this.songsWith(entry.payload).filter((other) => other.file !== entry.file && isInMusic(other));
    const isInTrueFolder = posix.dirname(entry.path) === posix.dirname(`${MUSIC}/${name}`);
    const song: DiskFile = {
      song: entry.song,
      name,
      names: entry.names,
      // The time of the original, or else that of the copy on the disk.
      changedMs: entry.names[0]?.changedMs || entry.mtimeMs,
      siblings: siblings.map(({ file }) => file),
      dateAdded: [entry.file, entry.addedMs ?? 0],
      bytes: sizeOf(entry),
      isSong: true,
      isDeleted: countsAsDeleted(entry, step),
      // Of several files with one name, the one that was current last gets that name.
      untilMs: entry.state === 'current' ? undefined : (entry.sinceMs ?? 0),
      // Such a song keeps its folder when two albums want the same one. A nested song returns to the one that it had.
      isInPlace: hasNestedPath || isInTrueFolder,
      // Every copy that can be verified comes before any that can't.
      copies: () => [
        ...verifiedCopies(entry, { twins, versions: this.songsWith(entry.payload) }, this.#paths),
        ...sparesOf(entry.file),
        ...rewrittenCopies(twins, this.#paths),
      ],
      sidecars: () => this.#sidecarsOf(entry).map((sidecar) => this.#restorableSidecar(sidecar, step)),
    };
    return { file: entry.file, song, hasNestedPath };
  }

  /** A shallow path may not repeat its step often enough to show it, so the names of deeper twins help. */
  #nestingStepOf(entry: IndexedSong, twins: readonly IndexedSong[]): NestingStep {
    const [name] = entry.names;
    const namesOfTwins = twins.flatMap(({ names }) => names);
    return name && this.#nesting.stepOf(name, namesOfTwins);
  }

  /** Skips any key that a damaged index doesn't have a sidecar for. */
  #sidecarsOf(song: IndexedSong): IndexedSidecar[] {
    return song.sidecars.map((key) => this.#byKey.get(key)).filter((entry) => entry?.kind === 'sidecar');
  }

  /** @param step that of its song, with which it was nested */
  #restorableSidecar(entry: IndexedSidecar, step: NestingStep): DiskSidecar {
    return {
      name: unnest(safeNameOf(entry), step),
      changedMs: entry.mtimeMs,
      copies: () => [
        ...verifiedSidecarCopies(entry, this.#entriesWith(entry.content), this.#paths),
        ...rewrittenCopies([entry], this.#paths),
      ],
    };
  }
}
