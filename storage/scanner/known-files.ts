// Keeps the state of the files in the music folders consistent between memory, the store and the listener that
// announces them. Changes reach the store and the callbacks in order. If the store rejects a change, it is rolled back,
// so that a later scan finds it again.
import { dirname } from 'node:path';
import { LRUCache } from 'lru-cache';
import { groupBy } from '../../lib/collections/group-by.ts';
import type { SongId } from '../../lib/ids.ts';
import { CODE_PAGE_FILES_MAX, LOST_FILES_REMEMBERED_MAX } from '../../lib/limits.ts';
import { encodeHolding, type FileDescription } from '../../lib/music/song.ts';
import { isOriginal, type Original } from '../files/verify-original.ts';
import { ChangeBatches, type Plan, type Planned } from './change-batches.ts';
import { UNREAD_SHEETS } from './cue/sheet-stamp.ts';
import { damagedCopiesOf, recordToKeep } from './damage.ts';
import type { StoredFile } from './earlier-reading.ts';
import { type FileIndex, isAlike, NO_COMPANIONS, UNKNOWN_COMPANIONS } from './folders/file-index.ts';
import type { Problem, SeenFile } from './folders/folder.ts';
import { hasGrown } from './growth.ts';
import { inheritancesFrom, withHistoryOfHeir } from './heirs.ts';
import { withHistory, withHistoryInHouse } from './history.ts';
import { type IdSources, withKeptId } from './kept-ids.ts';
import type { FileStore, KnownFile } from './known-file.ts';
import { KnownIndex } from './known-index.ts';
import { lostFilesOf, setAside } from './lost-songs.ts';
import { SavedIndex, type SavedIndexOptions } from './saved-index.ts';
import type { ScannedFile } from './scan-file.ts';

export type { FileStore, KnownFile };

export interface Acceptance {
  /** The user has accepted the file as it is now, even if it looks damaged. */
  readonly isAccepted?: boolean;
}

export interface LossCause {
  /** The file was not deleted, but a rule now leaves it out. */
  readonly isLeftOut?: boolean;
  /** The file still exists, in a backup or in a folder that is too deep, and must stay out of the trash. */
  readonly isKept?: boolean;
  /** The file was not deleted, but has grown into a longer song. */
  readonly hasGrown?: boolean;
}

export interface FileListener {
  /** Called for a new song, after it has been stored. Not called for files that the store had at startup. */
  onFound(file: KnownFile, manifest: Uint8Array): void | Promise<void>;
  /** Called when a file's tags, audio, cue tracks or path change. `manifest` is null if the audio wasn't reread. */
  onChanged(before: KnownFile, after: KnownFile, manifest: Uint8Array | null, cause?: LossCause): void | Promise<void>;
  /** Called when a file is deleted or is no longer a song, after the store has been updated. */
  onLost(file: KnownFile, cause?: LossCause): void | Promise<void>;
}

export interface KnownFilesOptions extends IdSources {
  /** Chooses the date added of a new file. Default: its creation time. */
  readonly dateAdded?:
    | ((path: string, file: FileDescription, inHouse: readonly FileDescription[]) => Promise<number>)
    | undefined;
  /** Everything that the house has announced about a new file's audio, including deleted files. */
  readonly knownInHouse?: ((file: FileDescription) => Promise<readonly FileDescription[]>) | undefined;
  /** May give a reason why a new song isn't shared. */
  readonly flawOf?: ((file: Original) => Promise<string | undefined> | undefined) | undefined;
  readonly store: FileStore;
  /** Without it, every start reads all records. */
  readonly savedIndex?: SavedIndexOptions | undefined;
  readonly listener: FileListener;
  /** Identifies the current way of reading tags. */
  readonly readAs: string;
  /** Called when the latest change to these paths has been stored. */
  readonly onKept: (paths: readonly string[]) => void;
  /** Called when storing a change has failed, and these paths have been rolled back. */
  readonly onTakenBack: (paths: readonly string[], error: unknown) => void;
}

/** An unchanged description doesn't need to be announced again. */
const isSameDescription = (a: FileDescription, b: FileDescription): boolean =>
  a.song === b.song && a.file === b.file && Buffer.compare(encodeHolding(a), encodeHolding(b)) === 0;

const descriptionsIn = ({ description, cue }: KnownFile): FileDescription[] =>
  description ? [description, ...(cue?.tracks ?? [])] : [];

function isDescribedAlike(a: KnownFile, b: KnownFile): boolean {
  const these = descriptionsIn(a);
  const those = descriptionsIn(b);
  return these.length === those.length && these.every((one, i) => isSameDescription(one, those[i] as FileDescription));
}

/** Identifies a file across a rename. An inode alone may be reused as soon as its file is deleted. */
const identityOf = ({ inode, description }: KnownFile): string => `${inode} ${description?.details.addedMs}`;

const NO_CHANGE: Plan = { writes: [] };

export class KnownFiles {
  readonly savedIndex: SavedIndex | undefined;
  #memory: KnownIndex;
  readonly #options: KnownFilesOptions;
  /** Recently deleted songs. Some taggers rename a file by rewriting it, and its history must carry over. */
  readonly #lost = new LRUCache<SongId, StoredFile>({ max: LOST_FILES_REMEMBERED_MAX });
  /** Recently deleted files by `identityOf`. A download that is finished and renamed in one go looks like a new file. */
  readonly #lostFiles = new LRUCache<string, Original>({ max: LOST_FILES_REMEMBERED_MAX });
  /** Paths whose rollback couldn't read the store. The index lacks them, so a look would miss their deletion. */
  readonly #notRolledBack = new Set<string>();
  readonly #changes: ChangeBatches;

  constructor(options: KnownFilesOptions) {
    this.#options = options;
    const { store, savedIndex, readAs, onKept } = options;
    this.#memory = new KnownIndex(readAs);
    this.savedIndex = savedIndex && new SavedIndex({ ...savedIndex, readAs, settled: () => this.settled });
    this.#changes = new ChangeBatches({ store, onKept, onFailed: (paths, error) => this.#rollBack(paths, error) });
  }

  /** Resolves when all changes so far have been stored and announced. */
  get settled(): Promise<void> {
    return this.#changes.settled();
  }

  get index(): FileIndex {
    return this.#memory.files;
  }

  get problems(): Map<string, string> {
    return this.#memory.problems;
  }

  get cueProblems(): Problem[] {
    return this.#memory.cueProblems;
  }

  get remarks(): Problem[] {
    return this.#memory.remarks;
  }

  /** Loads the files from the saved index, or else from the store. @param isOver stops the loading early */
  async load(isOver: () => boolean): Promise<void> {
    if (this.savedIndex) this.#memory = await this.savedIndex.load(isOver);
    else await this.#memory.readRecords(this.#options.store, isOver);
  }

  /** Completes the rollbacks that couldn't read the store, as happens while a database is being reopened. */
  async finishRollbacks(): Promise<void> {
    await this.settled;
    const paths = [...this.#notRolledBack];
    this.#notRolledBack.clear();

    for (const path of paths) {
      const known = await this.#storedRecord(path);
      if (known !== undefined && this.index.get(path) === undefined) this.#memory.put(known);
    }
  }

  getMany(paths: readonly string[]): Promise<(KnownFile | undefined)[]> {
    return this.#options.store.getMany(paths);
  }

  /** What is stored about a file, about the same song at other paths, and about the files beside it, in that order. */
  async relativesOf(path: string, song: SongId): Promise<(StoredFile | undefined)[]> {
    const { store } = this.#options;
    const copies = await store.pathsOfSong(song);
    const beside = this.index.filesIn(dirname(path));
    const paths = [path, ...copies.slice(0, CODE_PAGE_FILES_MAX), ...beside.slice(0, CODE_PAGE_FILES_MAX)];
    return [...(await store.getMany([...new Set(paths)])), this.#lost.get(song)];
  }

  /** Records a file that was scanned as a song. */
  learn(seen: SeenFile, result: ScannedFile, how?: Acceptance): void {
    const { description, manifest, hasUnreadSheets, hasLegacyText: _, ...scanned } = result;
    const { path, ctimeMs, disk, companionStamp = NO_COMPANIONS } = seen;
    const sheetStamp = hasUnreadSheets ? UNREAD_SHEETS : seen.sheetStamp;
    const { readAs } = this.#options;
    this.#saveScan(
      { path, ctimeMs, disk, sheetStamp, companionStamp, ...scanned, description, readAs, problem: null },
      manifest,
      how,
    );
  }

  /** Records that a file isn't a song, so that it is skipped until it changes. */
  refuse(seen: SeenFile, problem: string, how?: Acceptance): void {
    const { path, sizeBytes, mtimeMs, ctimeMs, inode, disk, companionStamp = NO_COMPANIONS } = seen;
    const stamp = { sizeBytes, mtimeMs, ctimeMs, inode, disk, companionStamp };
    this.#saveScan({ path, ...stamp, description: null, readAs: this.#options.readAs, problem }, null, how);
  }

  /** Keeps the description of a song whose tags can no longer be read, and doesn't retry them. */
  leave(before: KnownFile, { ctimeMs, disk, sheetStamp, companionStamp = NO_COMPANIONS }: SeenFile): void {
    const { readAs } = this.#options;
    this.#saveScan({ sidecars: {}, ...before, ctimeMs, disk, sheetStamp, companionStamp, readAs }, null);
  }

  /** Records the result of verifying a file, unless it has been scanned again meanwhile. */
  setDamaged(file: KnownFile, isDamaged: boolean): void {
    const plan = (now: KnownFile | undefined): Plan =>
      now && now.description?.file === file.description?.file && isAlike(now, file)
        ? { writes: [{ path: file.path, file: { ...now, isDamaged } }] }
        : NO_CHANGE;
    this.#changes.add({ paths: [file.path], plan });
  }

  /** Records that a song is lost, or that it is back at its path. @param lostFrom undefined if it is back */
  setLost(path: string, lostFrom: string | undefined): void {
    this.index.lost.set(path, lostFrom);
    const plan = (now: KnownFile | undefined): Plan =>
      now ? { writes: [{ path, file: { ...now, lostFrom } }] } : NO_CHANGE;
    this.#changes.add({ paths: [path], plan });
  }

  /** Records the mount or link that a file is in, without reading the file again. */
  setDisk({ path, disk }: SeenFile): void {
    const stamp = this.index.get(path);
    if (stamp) this.index.set(path, { ...stamp, disk });
    const plan = (now: KnownFile | undefined): Plan =>
      now ? { writes: [{ path, file: { ...now, disk } }] } : NO_CHANGE;
    this.#changes.add({ paths: [path], plan });
  }

  /** Gives the history of files that are about to be forgotten to the copies that remain, and their songs to the copies
   *  that turn out to be damaged. */
  passOnHistory(paths: readonly string[]): void {
    // If the store can't be read, forgetting the files fails too, and reports it.
    this.#changes.addBatches(this.#inheritances(paths)).catch(() => undefined);
    this.#changes.addBatches(this.#damagedCopies(paths)).catch(() => undefined);
  }

  async *#damagedCopies(paths: readonly string[]): AsyncGenerator<Planned[]> {
    const { store } = this.#options;
    const gone = new Set(paths);
    for (const folder of groupBy(paths, dirname).values()) {
      for (const source of (await store.getMany(folder)).filter(isOriginal)) {
        yield (await damagedCopiesOf(source, gone, store)).map(([stored, file]): Planned => {
          const { path } = file;
          const announce = (): Promise<void> => {
            if (this.index.get(path)) this.#memory.put(file);
            return this.#announce(stored, file, null);
          };
          return { paths: [path], writes: [{ path, file }], announce };
        });
      }
    }
  }

  async *#inheritances(paths: readonly string[]): AsyncGenerator<Planned[]> {
    for await (const album of inheritancesFrom(paths, this.#options.store)) {
      yield album.flatMap(({ deleted, heir }): Planned | [] => {
        const { path, description, cue } = heir;
        const tracks = cue?.tracks.map((track, i) =>
          withHistoryOfHeir(deleted.cue?.tracks[i] ?? deleted.description, track),
        );
        const file = withHistory(heir, {
          ...deleted,
          description: withHistoryOfHeir(deleted.description, description),
          ...(tracks && { cue: { problems: [], ...deleted.cue, tracks } }),
        });

        if (isDescribedAlike(heir, file)) return [];
        return { paths: [path], writes: [{ path, file }], announce: () => this.#announce(heir, file, null) };
      });
    }
  }

  /** Removes a file that was deleted or is unreadable. @param problem why it couldn't be read */
  forget(path: string, problem?: string, cause?: LossCause): void {
    this.#memory.remove(path);
    if (problem !== undefined) this.problems.set(path, problem);

    const announce = async (before: KnownFile): Promise<void> => {
      if (!before.description) return;
      const { description, cue, readAs } = before;
      this.#lost.set(description.song, { description, readAs, ...(cue && { cue }) });
      await this.#options.listener.onLost(before, cause);
    };

    const plan = (before: KnownFile | undefined): Plan => {
      if (isOriginal(before)) this.#lostFiles.set(identityOf(before), before);
      return before ? { writes: [{ path }], announce: () => announce(before) } : NO_CHANGE;
    };

    this.#changes.add({ paths: [path], plan });
  }

  /** Moves a file's record to its new path, without reading the file again. */
  move(from: string, { path, disk }: SeenFile): void {
    const stamp = this.index.get(from);
    const problem = this.problems.get(from);

    this.#memory.remove(from);
    if (problem !== undefined) this.problems.set(path, problem);
    if (stamp !== undefined) this.index.set(path, { ...stamp, disk, lostFrom: undefined });

    const plan = (before: KnownFile | undefined): Plan => {
      if (before === undefined) return NO_CHANGE;
      // Sidecars usually move with their song. The stamp makes sure that this is checked, even after a restart.
      const after = { ...before, path, disk, companionStamp: UNKNOWN_COMPANIONS, lostFrom: undefined };
      return {
        writes: [{ path, file: after }, { path: from }],
        announce: () => (before.description ? this.#options.listener.onChanged(before, after, null) : undefined),
      };
    };

    this.#changes.add({ paths: [from, path], plan });
  }

  /** Shows the result of a scan in the index at once, and queues it for the store. The plan then decides between three
   *  outcomes: a flawed new song is refused, a damaged file keeps its earlier record, and any other scan counts. */
  #saveScan(found: KnownFile, manifest: Uint8Array | null, { isAccepted = false }: Acceptance = {}): void {
    this.#memory.put(found);

    const plan = async (before: KnownFile | undefined): Promise<Plan> => {
      const { store, flawOf } = this.#options;
      const isNewSong = !isOriginal(before) && isOriginal(found);
      const problem = isNewSong && (await flawOf?.(found));
      if (problem) {
        const { path, sizeBytes, mtimeMs, ctimeMs, inode, disk, readAs } = found;
        const refused = { path, sizeBytes, mtimeMs, ctimeMs, inode, disk, readAs, description: null, problem };
        // The file may have been forgotten meanwhile, and must not return to the index.
        if (this.index.get(path)) this.#memory.put(refused);
        return { writes: [{ path, file: refused }] };
      }

      const file = await withKeptId(isOriginal(before) ? found : await this.#asNewFile(found), before, this.#options);
      // Growth is checked first, because `recordToKeep` discards the scan if the file has changed again meanwhile.
      const fragment = await this.#fragmentOf(file, before);
      const kept = !isAccepted && (await recordToKeep({ before, after: file, manifest, store }));
      const planFor = (record: KnownFile, hashes: Uint8Array | null): Plan | Promise<Plan> =>
        fragment
          ? this.#planWrite(fragment, record, hashes, { hasGrown: true })
          : this.#planAmongLost(before, record, hashes);
      if (!kept) return planFor(file, manifest);

      if (this.index.get(file.path)) this.#memory.put(kept);
      // Only a damaged copy of a file from elsewhere changes what this path holds.
      if (kept.description?.file === before?.description?.file) return { writes: [{ path: file.path, file: kept }] };
      return planFor(kept, kept.description && (await store.manifestOf(kept.description.payload)));
    };

    this.#changes.add({ paths: [found.path], song: found.audioHash ?? found.description?.song, plan });
  }

  /** The earlier record of a file, if it has grown since. */
  async #fragmentOf(after: KnownFile, atSamePath: KnownFile | undefined): Promise<Original | undefined> {
    const before = atSamePath ?? this.#lostFiles.get(identityOf(after));
    return isOriginal(before) && isOriginal(after) && (await hasGrown({ before, after })) ? before : undefined;
  }

  /** A file that is new here may be known to the house, as after a restore. */
  async #asNewFile(file: KnownFile): Promise<KnownFile> {
    const inHouse = (file.description && (await this.#options.knownInHouse?.(file.description).catch(() => []))) ?? [];
    return this.#withDateAdded(withHistoryInHouse(file, inHouse), inHouse);
  }

  async #withDateAdded(file: KnownFile, inHouse: readonly FileDescription[]): Promise<KnownFile> {
    const { path, description, cue } = file;
    const addedMs = description && (await this.#options.dateAdded?.(path, description, inHouse).catch(() => undefined));
    if (!addedMs || addedMs === description.details.addedMs) return file;
    const dated = (each: FileDescription): FileDescription => ({ ...each, details: { ...each.details, addedMs } });
    return { ...file, description: dated(description), ...(cue && { cue: { ...cue, tracks: cue.tracks.map(dated) } }) };
  }

  /** A file takes over from the lost files of its song, and leaves another lost song at its path in the library. */
  async #planAmongLost(stored: KnownFile | undefined, file: KnownFile, manifest: Uint8Array | null): Promise<Plan> {
    const { index } = this;
    const { store, listener } = this.#options;
    const aside = setAside(stored, file, index);
    const before = aside ? undefined : stored;
    const isNewSong = isOriginal(file) && before?.description?.song !== file.description.song;
    const replaced = isNewSong ? await lostFilesOf(file, { store, index }) : [];

    const [first] = replaced;
    const after = first && !before?.description ? withHistory(file, first) : file;
    const own = this.#planWrite(before, after, manifest);
    if (!aside && !first) return own;

    const announce = async (): Promise<void> => {
      if (aside) this.#memory.put(aside);
      for (const { path } of replaced) if (index.lost.placeOf(path)) this.#memory.remove(path);

      await own.announce?.();
      if (aside) await listener.onChanged(aside, aside, null);
      for (const lost of replaced) await listener.onChanged(lost, after, null);
    };

    const others = [...replaced.map(({ path }) => ({ path })), ...(aside ? [{ path: aside.path, file: aside }] : [])];
    return { writes: [...own.writes, ...others], announce };
  }

  /** A file inherits the history of its earlier record. A new path inherits that of a recently deleted song. */
  #planWrite(before: KnownFile | undefined, file: KnownFile, manifest: Uint8Array | null, cause?: LossCause): Plan {
    const earlier = before ?? (file.description ? this.#lost.get(file.description.song) : undefined);
    const after = withHistory(file, earlier);
    return {
      writes: [{ path: file.path, file: after, manifest }],
      announce: () => this.#announce(before, after, manifest, cause),
    };
  }

  async #announce(
    before: KnownFile | undefined,
    after: KnownFile,
    manifest: Uint8Array | null,
    cause?: LossCause,
  ): Promise<void> {
    const { listener } = this.#options;
    if (before?.description) {
      if (!after.description) await listener.onLost(before);
      else if (!isDescribedAlike(before, after) || (await this.#mayBeRelinked(before, after)))
        await listener.onChanged(before, after, manifest, cause);
    } else if (after.description && manifest) await listener.onFound(after, manifest);
  }

  /** Whether a duplicate may have been replaced by a link, or the reverse. That changes how often its file is stored. */
  async #mayBeRelinked(before: KnownFile, { inode, description }: KnownFile): Promise<boolean> {
    if (before.inode === inode || !description) return false;
    return (await this.#options.store.pathsOfSong(description.song)).length > 1;
  }

  /** If the store cannot be read, this notes the path for `finishRollbacks` and returns undefined. */
  #storedRecord(path: string): Promise<KnownFile | undefined> {
    return this.#options.store.get(path).catch(() => void this.#notRolledBack.add(path));
  }

  async #rollBack(paths: readonly string[], error: unknown): Promise<void> {
    // A write that has failed may yet turn out to be stored when the database is reopened.
    this.savedIndex?.distrust();
    for (const path of paths) {
      const known = await this.#storedRecord(path);
      this.index.delete(path);
      if (known !== undefined) this.#memory.put(known);
    }
    this.#options.onTakenBack(paths, error);
  }
}
