// Moves files from this computer's music folders to the trash, where they are kept for 30 days: those of an undone
// upload, and those that a person chose with Delete file.
// The record of the upload or deletion is the journal. A file is only removed after its verified copy is recorded as
// `leaving`. A move that fails before it reaches `kept` is rolled back. After a crash, an undo is rolled back too,
// while a deletion keeps the files that it had removed in the trash.
import { dirname, extname } from 'node:path';
import type { ChosenFile } from '../../../lib/api/uploads.ts';
import type { Task } from '../../../lib/async/task.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { FileId, SongId } from '../../../lib/ids.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import type { Millis } from '../../../lib/time.ts';
import { lstat, unlink } from '../../../storage/gate/fs.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { done, Obstacle, type Outcome } from '../../recovery/outcome.ts';
import { checkWritable, isSharedIn } from '../../recovery/writable-folder.ts';
import { checkPlacesOf, isAsPlanned, planDeletion } from './deletion-plan.ts';
import { problemOf } from './disk.ts';
import type { UploadContext } from './context.ts';
import type { Inbox } from './inbox.ts';
import { isDeletion, KeptFiles, placeOf, type Removal, type StoredUpload, tidyUp } from './kept-files.ts';
import { type FileDeletion, isKept, type TrashFile, type UploadRecord } from './records.ts';
import type { KeptSong } from './requests.ts';
import { belongsTo, filesToRemove, hasSongs, isAdded, isUnchanged } from './undo-plan.ts';

const SWEEP_MS: Millis = 3_600_000;

export interface UndoneOptions {
  readonly context: UploadContext;
  readonly inbox: () => Promise<Inbox>;
  readonly signal: AbortSignal;
  /** Called when the trash has changed, which may have changed a music folder too. */
  readonly onChange: () => void;
}

const isStored = (record: UploadRecord): record is StoredUpload => record.root !== undefined;
const isSongIn = (songs: ReadonlySet<SongId>, { audio, trashId }: TrashFile): boolean =>
  audio !== undefined && songs.has(trashId ?? audio.song);
const isLeaving = ({ undone }: TrashFile): boolean => undone?.state === 'leaving';
const songsAmong = (files: readonly TrashFile[]): TrashFile[] => files.filter(({ audio }) => audio);

/** A deletion needs no gate of its own, because the scanner holds one for each music folder. */
const behindGate = <T>(removal: Removal, work: () => Promise<T>): Promise<T> =>
  isDeletion(removal) ? work() : withGate(removal.root, work);

function outcomeOf(removed: readonly TrashFile[], files: number): Outcome {
  const songs = removed.reduce((sum, { audio }) => sum + (audio?.tracks ?? 0), 0);
  return done(songs, files - removed.length);
}

export class UndoneUploads {
  readonly #options: UndoneOptions;
  readonly #files: KeptFiles;
  readonly #sweeping: Task;

  constructor(options: UndoneOptions) {
    this.#options = options;
    this.#files = new KeptFiles(options.context.data);
    const { tasks, onError } = options.context;
    this.#sweeping = tasks.add('undone uploads', { repeatMs: SWEEP_MS, mayHang: true, onError }, () => this.#sweep());
  }

  /** Resolves interrupted moves, and deletes what has expired or was emptied. It then repeats every hour. */
  sweep(): Promise<void> {
    return this.#sweeping.runNow();
  }

  async #sweep(): Promise<void> {
    const { context } = this.#options;
    await this.#change(async () => {
      for (const removal of await this.#inTrash())
        await (isDeletion(removal) ? this.#settle(removal) : this.#rollBack(removal)).catch(context.onError);
    });
    await this.dropOverdue();
  }

  /** Tells the scanner again which files were removed on purpose, in case the last run ended before it had looked.
   *  It would otherwise take a music folder without its last songs for a disk that is missing. */
  async confirmRemovals(): Promise<void> {
    const { music } = this.#options.context;
    let isAnyKnown = false;
    for (const removal of await this.#inTrash()) {
      for (const file of removal.results.filter(({ undone }) => undone?.state === 'kept')) {
        const known = await music.files.get(placeOf(removal, file));
        if (!known || known.description?.file !== file.audio?.file) continue;
        if (Math.round(known.mtimeMs) !== file.changedMs) continue;
        music.confirmRemoval(known.path);
        isAnyKnown = true;
      }
    }
    if (isAnyKnown) void music.firstScan.then(this.#options.onChange);
  }

  /** Deletes the songs that have expired or were emptied from the trash. It may have been emptied while this computer
   *  was offline. */
  async dropOverdue(): Promise<void> {
    if ((await this.#inTrash()).length === 0) return;
    const { trash } = await this.#options.context.core.session();
    await this.#deleteForGood(({ audio, undone }) =>
      Boolean(audio && undone && !trash.keepsUndone(audio, undone.atMs)),
    );
  }

  /** Deletes songs for good. */
  discard(songs: readonly SongId[]): Promise<void> {
    const chosen = new Set(songs);
    return this.#deleteForGood((file) => isSongIn(chosen, file));
  }

  /** Lists the songs that are kept here. Like this computer's music, they stay with it when it joins another house. */
  async songs(): Promise<KeptSong[]> {
    return (await this.#inTrash()).flatMap(({ results }) =>
      results.flatMap(({ audio, json, trashId, undone, bytes = 0, changedMs = 0 }) => {
        if (!audio || undone?.state !== 'kept') return [];
        const { song, album, albumArtist } = audio;
        const { title, artist, storedAs } = json;
        const format = extname(storedAs ?? '')
          .slice(1)
          .toLowerCase();
        const ids = trashId ? { id: trashId, fileOf: song } : { id: song };
        return { ...ids, title, artist, album, albumArtist, format, bytes, changedMs, deletedAtMs: undone.atMs };
      }),
    );
  }

  /** The full paths of the deleted files, by their ids in the trash. They are never sent to other computers. */
  async deletedPaths(): Promise<Map<string, string>> {
    const files = [...(await this.#options.inbox()).deletions].flatMap(({ results }) => results);
    return new Map(files.map(({ trashId, json }) => [trashId as string, json.storedAs as string]));
  }

  /** Moves an upload's files to the trash.
   *  @param knownElsewhere files that must stay, because uploads to other computers rely on them
   *  @throws Obstacle, the system's errors, and PeerError NOT_FOUND */
  async undo(upload: UploadRecord, knownElsewhere: FileId[]): Promise<Outcome> {
    if (upload.state !== 'done') throw new PeerError('NOT_FOUND', 'that upload has not added any songs');
    if (!isStored(upload)) throw new Obstacle('old-release');

    const undo = async (inbox: Inbox): Promise<Outcome> => {
      await this.#rollBack(upload);
      if (!hasSongs(upload)) throw new PeerError('NOT_FOUND', 'that upload added no songs, or was already undone');
      await this.#checkFolder(upload, []);

      const added = upload.results.filter(isAdded).length;
      const files = await filesToRemove(upload, { records: [...inbox.records.values()], knownElsewhere });
      if (songsAmong(files).length === 0) return done(0, added);
      await this.#checkFolder(upload, files);
      return outcomeOf(await this.#moveToTrash(upload, files), added);
    };

    return this.#change((inbox) => withGate(upload.root, () => undo(inbox))).then(this.#startRetention);
  }

  /** Moves files that a person has chosen to the trash. @throws Obstacle, and the system's errors */
  deleteFiles(chosen: readonly ChosenFile[]): Promise<Outcome> {
    return this.#change(async (inbox) => {
      const deletion = await planDeletion(chosen, this.#options.context);
      // The record is saved before the copies are made, so that those that a crash leaves can be told from others.
      await inbox.addDeletion(deletion);
      return outcomeOf(await this.#moveToTrash(deletion, deletion.results), deletion.results.length);
    }).then(this.#startRetention);
  }

  /** Asking the trash about new songs starts their 30 days. */
  readonly #startRetention = async (outcome: Outcome): Promise<Outcome> => {
    await this.dropOverdue().catch(this.#options.context.onError);
    return outcome;
  };

  /** Copies files to the trash, records them as `leaving`, and then removes them from the music folder.
   *  @returns the removed files */
  async #moveToTrash(removal: Removal, files: readonly TrashFile[]): Promise<TrashFile[]> {
    const { context, signal, onChange } = this.#options;
    await this.#files.keep(removal, files, signal);
    const atMs = Math.floor(context.clock.wall());
    const leaving = await this.#mark(removal, files, { state: 'leaving', atMs });

    try {
      return await this.#removeOriginals(removal, leaving, atMs);
    } catch (error) {
      await this.#rollBack(removal).catch(context.onError);
      throw error;
    } finally {
      onChange();
    }
  }

  /** Deletes files from the music folder, and records them as `kept`. A file that differs from its copy stays.
   *  Returns the deleted files. */
  async #removeOriginals(removal: Removal, leaving: readonly TrashFile[], atMs: number): Promise<TrashFile[]> {
    const times = new Map<TrashFile, number>();
    for (const file of leaving) {
      const path = placeOf(removal, file);
      if (!(await (isDeletion(removal) ? isAsPlanned(path, file) : isUnchanged(removal.root, file)))) continue;
      times.set(file, Math.round((await lstat(pathOnDisk(path))).mtimeMs));
      await unlink(pathOnDisk(path));
      this.#options.context.music.confirmRemoval(path);
    }
    const removed = [...times.keys()];
    if (!isDeletion(removal)) await tidyUp(removal, removed);

    const inbox = await this.#options.inbox();
    await inbox.rewrite(removal, (file) => {
      if (!leaving.includes(file)) return undefined;
      const changedMs = times.get(file);
      return changedMs === undefined ? { undone: undefined } : { changedMs, undone: { state: 'kept', atMs } };
    });
    return removed;
  }

  /** Checks that nothing is in the way of putting these songs back.
   *  @returns a function that puts them back
   *  @throws Obstacle, and the system's errors */
  async preparePutBack(songs: readonly SongId[]): Promise<() => Promise<Outcome>> {
    if (songs.length === 0) return async () => done(0, 0);

    const chosen = new Set(songs);
    // Covers and other files return with the songs that they belong to, and all of them with the upload's last song.
    const filesToPutBack = (removal: Removal): TrashFile[] => {
      const kept = removal.results.filter(isKept);
      const returning = kept.filter((file) => isSongIn(chosen, file));
      const isWholeUpload = returning.length === songsAmong(kept).length;
      if (isWholeUpload) return kept;
      return kept.filter((file) => (file.audio ? returning.includes(file) : belongsTo(file, returning, removal)));
    };

    const forEachRemoval = (work: (removal: Removal, files: TrashFile[]) => Promise<void>): Promise<void> =>
      this.#change(async () => {
        for (const removal of await this.#inTrash()) {
          const files = filesToPutBack(removal);
          if (songsAmong(files).length > 0) await behindGate(removal, () => work(removal, files));
        }
      });

    const damaged = new Set<TrashFile>();
    await forEachRemoval(async (removal, files) => {
      await this.#checkFolder(removal, files);
      for (const file of files) if (!(await this.#files.isIntact(removal, file))) damaged.add(file);
    });

    return async () => {
      // Several undone uploads may have the same song.
      const tracks = new Map<SongId, number>();
      await forEachRemoval(async (removal, files) => {
        const intact = files.filter((file) => !damaged.has(file));
        await this.#restore(removal, intact);
        for (const { audio } of intact) if (audio) tracks.set(audio.song, audio.tracks);
      }).finally(this.#options.onChange);

      // Damage is reported last, so that the intact songs are put back anyway.
      if (damaged.size > 0) throw new Obstacle('damaged');
      const count = [...tracks.values()].reduce((sum, each) => sum + each, 0);
      return done(count, 0);
    };
  }

  async #inTrash(): Promise<Removal[]> {
    const { records, deletions } = await this.#options.inbox();
    return [...[...records.values()].filter(isStored), ...deletions].filter(({ results }) => results.some(isKept));
  }

  /** Runs while no upload is being stored, and then deletes the copies that are no longer needed. */
  async #change<T>(work: (inbox: Inbox) => Promise<T>): Promise<T> {
    const { context, signal } = this.#options;
    const inbox = await this.#options.inbox();
    if (signal.aborted) throw new PeerError('CLOSED', 'spotify-peer is stopping');

    const cleanUp = async (): Promise<void> => {
      await this.#files.removeUnused([...inbox.records.values(), ...inbox.deletions]);
      await inbox.dropEmptyDeletions();
    };
    return inbox.alone(() => work(inbox).finally(() => cleanUp().catch(context.onError)));
  }

  /** @returns the files as they are recorded now */
  async #mark(removal: Removal, files: readonly TrashFile[], undone: TrashFile['undone']): Promise<TrashFile[]> {
    await (await this.#options.inbox()).rewrite(removal, (file) => (files.includes(file) ? { undone } : undefined));
    return removal.results.filter((file) => file.undone === undone);
  }

  /** Checks that the music folder is present and shared, and that the files' folders are writable. */
  async #checkFolder(removal: Removal, files: readonly TrashFile[]): Promise<void> {
    const { music, musicFolders } = this.#options.context;
    if (isDeletion(removal)) return checkPlacesOf(files, this.#options.context);

    const { root } = removal;
    // The folder for uploads has a marker that shows its disk to be there, even if it has no music.
    const folders = (await problemOf(root)) ? await music.presentRoots() : musicFolders();
    if (!(await isSharedIn(root, folders))) throw new Obstacle('folder-missing');
    for (const folder of new Set([root, ...files.map((file) => dirname(placeOf(removal, file)))]))
      await checkWritable(folder, { root });
  }

  async #restore(removal: Removal, files: readonly TrashFile[]): Promise<void> {
    const paths = await this.#files.putBack(removal, files);
    const inbox = await this.#options.inbox();
    await inbox.rewrite(removal, (file) => {
      const storedAs = paths.get(file);
      return storedAs === undefined ? undefined : { json: { ...file.json, storedAs }, undone: undefined };
    });
  }

  /** Puts back the files of a move that was interrupted. */
  async #rollBack(removal: Removal): Promise<void> {
    const files = removal.results.filter(isLeaving);
    if (files.length === 0) return;
    await behindGate(removal, async () => {
      await this.#checkFolder(removal, []);
      await this.#restore(removal, files);
    });
    this.#options.onChange();
  }

  /** Ends an interrupted deletion without writing to a music folder, which may be empty by now and look unplugged.
   *  The files that are still there stay, and the trash lists the others. */
  async #settle(deletion: FileDeletion): Promise<void> {
    const leaving = deletion.results.filter(isLeaving);
    if (leaving.length === 0) return;

    const staying = new Set<TrashFile>();
    for (const file of leaving)
      if (await isAsPlanned(placeOf(deletion, file), file).catch(() => false)) staying.add(file);

    const inbox = await this.#options.inbox();
    await inbox.rewrite(deletion, (file) => {
      if (file.undone?.state !== 'leaving') return undefined;
      return { undone: staying.has(file) ? undefined : { ...file.undone, state: 'kept' } };
    });
    this.#options.onChange();
  }

  /** Deletes the chosen songs, and any covers or other files that no remaining song needs. */
  async #deleteForGood(isChosen: (song: TrashFile) => boolean): Promise<void> {
    const isToDelete = (file: TrashFile): boolean => file.undone?.state === 'kept' && isChosen(file);
    if (!(await this.#inTrash()).some(({ results }) => results.some(isToDelete))) return;

    await this.#change(async () => {
      for (const removal of await this.#inTrash()) {
        const kept = removal.results.filter(({ undone }) => undone?.state === 'kept');
        const deleted = kept.filter(isToDelete);
        if (deleted.length === 0) continue;

        const staying = songsAmong(kept).filter((song) => !deleted.includes(song));
        const isOrphan = (file: TrashFile): boolean =>
          staying.length === 0 || (belongsTo(file, deleted, removal) && !belongsTo(file, staying, removal));
        const orphans = kept.filter((file) => !file.audio && isOrphan(file));
        await this.#mark(removal, [...deleted, ...orphans], { state: 'gone', atMs: 0 });
      }
    });
    this.#options.onChange();
  }
}
