// Undoes the uploads that this computer stores, and keeps their files in the trash for 30 days.
// An upload's record is the journal. A file is only removed after its verified copy is recorded as `leaving`, and an
// undo that doesn't reach `kept` is rolled back, also after a crash.
import { dirname, extname } from 'node:path';
import type { Task } from '../../../lib/async/task.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { FileId, SongId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import { lstat, unlink } from '../../../storage/gate/fs.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { done, Obstacle, type Outcome } from '../../recovery/outcome.ts';
import { checkWritable, isSharedIn } from '../../recovery/writable-folder.ts';
import { problemOf } from './disk.ts';
import type { UploadContext } from './context.ts';
import type { Inbox } from './inbox.ts';
import { KeptFiles, placeOf, type StoredUpload, tidyUp } from './kept-files.ts';
import { isKept, type Result, type UploadRecord } from './records.ts';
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
const isSongIn = (songs: ReadonlySet<SongId>, { audio }: Result): boolean =>
  audio !== undefined && songs.has(audio.song);
const songsAmong = (files: readonly Result[]): Result[] => files.filter(({ audio }) => audio);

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

  /** Rolls back interrupted undos, and deletes what has expired or was emptied. It then repeats every hour. */
  sweep(): Promise<void> {
    return this.#sweeping.runNow();
  }

  async #sweep(): Promise<void> {
    const { context } = this.#options;
    await this.#change(async () => {
      for (const upload of await this.#uploadsInTrash()) await this.#rollBack(upload).catch(context.onError);
    });
    await this.dropOverdue();
  }

  /** Deletes the songs that have expired or were emptied from the trash. It may have been emptied while this computer
   *  was offline. */
  async dropOverdue(): Promise<void> {
    if ((await this.#uploadsInTrash()).length === 0) return;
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

  /** Lists the songs of undone uploads. Like this computer's music, they stay with it when it joins another house. */
  async songs(): Promise<KeptSong[]> {
    return (await this.#uploadsInTrash()).flatMap(({ results }) =>
      results.flatMap(({ audio, json, undone, bytes = 0, changedMs = 0 }) => {
        if (!audio || undone?.state !== 'kept') return [];
        const { song: id, album, albumArtist } = audio;
        const { title, artist, storedAs } = json;
        const format = extname(storedAs ?? '')
          .slice(1)
          .toLowerCase();
        return { id, title, artist, album, albumArtist, format, bytes, changedMs, deletedAtMs: undone.atMs };
      }),
    );
  }

  /** Copies an upload's files to the trash, records them as `leaving`, and then removes them from the music folder.
   *  @param knownElsewhere files that must stay, because uploads to other computers rely on them
   *  @throws Obstacle, the system's errors, and PeerError NOT_FOUND */
  async undo(upload: UploadRecord, knownElsewhere: FileId[]): Promise<Outcome> {
    const { context, signal, onChange } = this.#options;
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

      await this.#files.keep(upload, files, signal);
      const atMs = Math.floor(context.clock.wall());
      const leaving = await this.#mark(upload, files, { state: 'leaving', atMs });

      try {
        const removed = await this.#removeOriginals(upload, leaving, { inbox, atMs });
        const songs = removed.reduce((sum, { audio }) => sum + (audio?.tracks ?? 0), 0);
        return done(songs, added - removed.length);
      } catch (error) {
        await this.#rollBack(upload).catch(context.onError);
        throw error;
      } finally {
        onChange();
      }
    };

    const outcome = await this.#change((inbox) => withGate(upload.root, () => undo(inbox)));
    // Asking the trash about the new songs starts their 30 days.
    await this.dropOverdue().catch(context.onError);
    return outcome;
  }

  /** Deletes files from the music folder, and records them as `kept`. A file that has changed since the upload
   *  stays. Returns the deleted files. */
  async #removeOriginals(
    upload: StoredUpload,
    leaving: readonly Result[],
    { inbox, atMs }: { readonly inbox: Inbox; readonly atMs: number },
  ): Promise<Result[]> {
    const times = new Map<Result, number>();
    for (const file of leaving) {
      if (!(await isUnchanged(upload.root, file))) continue;
      times.set(file, Math.round((await lstat(placeOf(upload, file))).mtimeMs));
      await unlink(placeOf(upload, file));
      this.#options.context.music.confirmRemoval(placeOf(upload, file));
    }
    const removed = [...times.keys()];
    await tidyUp(upload, removed);

    await inbox.rewrite(upload, (file) => {
      if (!leaving.includes(file)) return file;
      const changedMs = times.get(file);
      if (changedMs === undefined) return { ...file, undone: undefined };
      return { ...file, changedMs, undone: { state: 'kept', atMs } };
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
    const filesToPutBack = (upload: UploadRecord): Result[] => {
      const kept = upload.results.filter(isKept);
      const returning = kept.filter((file) => isSongIn(chosen, file));
      const isWholeUpload = returning.length === songsAmong(kept).length;
      if (isWholeUpload) return kept;
      return kept.filter((file) => (file.audio ? returning.includes(file) : belongsTo(file, returning, upload)));
    };

    const forEachUpload = (work: (upload: StoredUpload, files: Result[]) => Promise<void>): Promise<void> =>
      this.#change(async () => {
        for (const upload of await this.#uploadsInTrash()) {
          const files = filesToPutBack(upload);
          if (songsAmong(files).length > 0) await withGate(upload.root, () => work(upload, files));
        }
      });

    const damaged = new Set<Result>();
    await forEachUpload(async (upload, files) => {
      await this.#checkFolder(upload, files);
      for (const file of files) if (!(await this.#files.isIntact(upload, file))) damaged.add(file);
    });

    return async () => {
      // Several undone uploads may have the same song.
      const tracks = new Map<SongId, number>();
      await forEachUpload(async (upload, files) => {
        const intact = files.filter((file) => !damaged.has(file));
        await this.#restore(upload, intact);
        for (const { audio } of intact) if (audio) tracks.set(audio.song, audio.tracks);
      }).finally(this.#options.onChange);

      // Damage is reported last, so that the intact songs are put back anyway.
      if (damaged.size > 0) throw new Obstacle('damaged');
      const count = [...tracks.values()].reduce((sum, each) => sum + each, 0);
      return done(count, 0);
    };
  }

  async #uploadsInTrash(): Promise<StoredUpload[]> {
    return [...(await this.#options.inbox()).records.values()]
      .filter(isStored)
      .filter(({ results }) => results.some(isKept));
  }

  /** Runs while no upload is being stored, and then deletes the copies that are no longer needed. */
  async #change<T>(work: (inbox: Inbox) => Promise<T>): Promise<T> {
    const { context, signal } = this.#options;
    const inbox = await this.#options.inbox();
    if (signal.aborted) throw new PeerError('CLOSED', 'spotify-peer is stopping');
    return inbox.alone(() =>
      work(inbox).finally(() => this.#files.removeUnused([...inbox.records.values()]).catch(context.onError)),
    );
  }

  /** @returns the files as they are recorded now */
  async #mark(upload: UploadRecord, files: readonly Result[], undone: Result['undone']): Promise<Result[]> {
    await (await this.#options.inbox()).rewrite(upload, (file) => (files.includes(file) ? { ...file, undone } : file));
    return upload.results.filter((file) => file.undone === undone);
  }

  /** Checks that the upload's folder is present and shared, and that the files' folders are writable. */
  async #checkFolder(upload: StoredUpload, files: readonly Result[]): Promise<void> {
    const { music, musicFolders } = this.#options.context;
    const { root } = upload;
    // The folder for uploads has a marker that shows its disk to be there, even if it has no music.
    const folders = (await problemOf(root)) ? await music.presentRoots() : musicFolders();
    if (!(await isSharedIn(root, folders))) throw new Obstacle('folder-missing');
    for (const folder of new Set([root, ...files.map((file) => dirname(placeOf(upload, file)))]))
      await checkWritable(folder, { root });
  }

  async #restore(upload: StoredUpload, files: readonly Result[]): Promise<void> {
    const paths = await this.#files.putBack(upload, files);
    const inbox = await this.#options.inbox();
    await inbox.rewrite(upload, (file) => {
      const storedAs = paths.get(file);
      return storedAs === undefined ? file : { ...file, json: { ...file.json, storedAs }, undone: undefined };
    });
  }

  /** Puts back the files of an undo that was interrupted. */
  async #rollBack(upload: StoredUpload): Promise<void> {
    const files = upload.results.filter(({ undone }) => undone?.state === 'leaving');
    if (files.length === 0) return;
    await withGate(upload.root, async () => {
      await this.#checkFolder(upload, []);
      await this.#restore(upload, files);
    });
    this.#options.onChange();
  }

  /** Deletes the chosen songs, and any covers or other files that no remaining song needs. */
  async #deleteForGood(isChosen: (song: Result) => boolean): Promise<void> {
    const isToDelete = (file: Result): boolean => file.undone?.state === 'kept' && isChosen(file);
    if (!(await this.#uploadsInTrash()).some(({ results }) => results.some(isToDelete))) return;

    await this.#change(async () => {
      for (const upload of await this.#uploadsInTrash()) {
        const kept = upload.results.filter(({ undone }) => undone?.state === 'kept');
        const deleted = kept.filter(isToDelete);
        if (deleted.length === 0) continue;

        const staying = songsAmong(kept).filter((song) => !deleted.includes(song));
        const isOrphan = (file: Result): boolean =>
          staying.length === 0 || (belongsTo(file, deleted, upload) && !belongsTo(file, staying, upload));
        const orphans = kept.filter((file) => !file.audio && isOrphan(file));
        await this.#mark(upload, [...deleted, ...orphans], { state: 'gone', atMs: 0 });
      }
    });
    this.#options.onChange();
  }
}
