// Starts and stops restores on this computer, one at a time. A restore goes on when its page is closed.
//
// A request with `from` reads a backup disk. Any other is served from the library's copies, and restores the trash, the
// songs of one computer or of one of this computer's folders, or the songs that exist only as copies. It writes into
// the folder `to`, or with `inPlace` back into the music folders.
import { join } from 'node:path';
import { runHere, say, THIS_COMPUTER } from '../../lib/advice.ts';
import type { RestoreJson, RestorePreviewJson, RestoreRequest } from '../../lib/api/recovery.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { type PeerId, shortId, type SongId } from '../../lib/ids.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { FileIds } from '../../lib/protocol/unreadable.ts';
import type { StayAwake } from '../../lib/system/stay-awake.ts';
import type { Backup } from '../../storage/backup-disk/backup.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { cannotWrite } from '../../storage/disks/disk-error.ts';
import { isReachable } from '../../storage/files/durable.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { statfs } from '../../storage/gate/fs.ts';
import { lookUpRealPath } from '../../storage/gate/look-up.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { LostPlace } from '../../storage/scanner/scanner.ts';
import { areNamesWithheld, namesInCache, type StoredNames } from '../copies/names/stored-names.ts';
import type { Trash } from '../copies/trash/trash.ts';
import { type Destination, destinationsIn, destinationsInPlace } from './destinations.ts';
import { type Need, needIn } from './need.ts';
import { counted, LibraryRestore, type LibraryRestoreOptions } from './library-restore.ts';
import { filesLostFrom } from './lost-files.ts';
import { Nesting } from './nesting.ts';
import { missingFolderHint } from './missing-folder.ts';
import { done, Obstacle, type Outcome, stopped, sumOf } from './outcome.ts';
import type { PartialNotes } from './partial-notes.ts';
import { checkPutBack, ownFilesIn, PUT_BACK_SCOPE } from './put-back-check.ts';
import { type CountedFile, RestoreJob, type RestoreSource, totalsOf } from './restore-job.ts';
import {
  type Plan,
  planForComputer,
  planForCopies,
  planForDeleted,
  type Readers,
  type Source,
} from './restore-plan.ts';
import { type StoredFile, storedSource } from './stored-files.ts';
import { failureText } from './target-folder.ts';
import { isAnyUnplugged } from './unplugged-disks.ts';
import { fullPathOf, isSharedIn, nearestExisting, withTypedFolders, writableFolder } from './writable-folder.ts';

type FromDisk = RestoreRequest & { readonly from: string; readonly to: string };

export interface RestoreOptions {
  readonly session: () => Promise<{
    readonly catalog: Pick<Catalog, 'complete' | 'holdingsOf' | 'leaves' | 'library'>;
    readonly backupDisks: { readonly connected: readonly { readonly root: string; readonly backup: Backup }[] };
    readonly members: { readonly isOnline: (peer: PeerId) => boolean };
    readonly sharing: Readers;
    readonly storedNames: Pick<StoredNames, 'find' | 'own'>;
    readonly trash: Pick<Trash, 'isRestorable' | 'songsIn'>;
  }>;
  readonly openDisk: (request: FromDisk, need?: Need) => Promise<RestoreSource>;
  readonly previewDisk: (request: FromDisk, need?: Need) => Promise<CountedFile[]>;
  readonly self: () => PeerId;
  readonly musicFolders: () => readonly string[];
  /** The real paths of the music folders that are connected. */
  readonly presentRoots: () => Promise<readonly string[]>;
  readonly isFolderMissing: () => boolean | undefined;
  readonly isCopiesDiskMissing: () => Promise<boolean>;
  /** The files in the caches of previous networks that this library lacks. */
  readonly leftBehind: (library: Library) => readonly StoredFile[];
  readonly files: Pick<FileStore, 'below' | 'get' | 'pathsOfFile' | 'removed'>;
  readonly lostPlaces: () => readonly LostPlace[];
  readonly nameOf: (peer: PeerId) => string;
  readonly notes: PartialNotes;
  /** Called when a restore into a music folder has ended. */
  readonly rescan: () => void;
  /** Resolves when the library knows the songs in this computer's music folders. */
  readonly scanned: (signal: AbortSignal) => Promise<void>;
  readonly awake: StayAwake;
}

type Target = Pick<LibraryRestoreOptions, 'to' | 'isShared' | 'destinationsOf'>;

function checkRequest(request: RestoreRequest): void {
  const { to, inPlace, from, house, withDeleted, onlyMissing, machine, songs, copyOnly, lostFrom } = request;
  const fail = (message: string): never => {
    throw new PeerError('BAD_USAGE', message);
  };
  if ((to === undefined) !== (inPlace === true)) fail('specify either to or inPlace');
  if (lostFrom !== undefined && (inPlace || from !== undefined || machine || songs || copyOnly))
    fail('lostFrom takes no inPlace, from, computer, songs or copyOnly');
  if (inPlace && (from !== undefined || machine || copyOnly)) fail('inPlace only works for songs in the trash');
  if (from !== undefined && (machine || songs || copyOnly)) fail('from takes no computer, songs or copyOnly');
  if (from === undefined && (house !== undefined || withDeleted)) fail('house and withDeleted only work with from');
  if (onlyMissing && (from === undefined || withDeleted)) fail('onlyMissing needs from, and takes no withDeleted');
}

export class Restore {
  readonly #options: RestoreOptions;
  #job: RestoreJob | undefined;

  constructor(options: RestoreOptions) {
    this.#options = options;
  }

  get latest(): RestoreJson | null {
    return this.#job?.progress ?? null;
  }

  /** @throws PeerError BAD_USAGE, BUSY, NOT_FOUND */
  async start(request: RestoreRequest): Promise<RestoreJson> {
    checkRequest(request);
    await this.#options.notes.tidy();
    const { from, to } = request;
    if (from !== undefined && to !== undefined)
      return this.#begin(await this.#openDisk({ ...request, from, to })).progress;

    const plan = await this.#plan(request);
    const target =
      to === undefined
        ? await this.#targetInPlace()
        : await withTypedFolders([to], () => this.#targetInFolder(to, request));
    const options = { ...this.#options, ...target, plan, findOriginal: (file: FileIds) => this.#findOriginal(file) };
    return this.#begin(new LibraryRestore(options, to === undefined ? [] : [to])).progress;
  }

  /** Writes nothing, not even the target folder. @throws PeerError BAD_USAGE, NOT_FOUND */
  async preview(request: RestoreRequest): Promise<RestorePreviewJson> {
    checkRequest(request);
    const { from } = request;
    const to = fullPathOf(request.to ?? (await this.#presentRoots())[0] ?? '');
    const files =
      from === undefined
        ? (await this.#plan(request)).files.map(counted)
        : await this.#options.previewDisk({ ...request, from, to }, await this.#needFor(request));

    const disk = await withTypedFolders([to], async () => statfs(await nearestExisting(to))).catch((cause: unknown) => {
      throw new PeerError('BAD_USAGE', `${failureText(cause, to)}; choose another folder`, cannotWrite(to, cause));
    });
    return { ...totalsOf(files), free: disk.bavail * disk.bsize };
  }

  /** With `onlyMissing`, the job waits for the scan, as a folder that was just shared may have some of the songs. */
  async #openDisk(request: FromDisk): Promise<RestoreSource> {
    const { openDisk, scanned } = this.#options;
    const disk = await openDisk(request, await this.#needFor(request));
    if (!request.onlyMissing) return disk;
    const { summary, folders, problems } = disk;
    return { summary, folders, problems, list: (signal) => scanned(signal).then(() => disk.list(signal)) };
  }

  /** Decides which of a disk's songs to restore; undefined stands for all of them. */
  async #needFor({ onlyMissing }: RestoreRequest): Promise<Need | undefined> {
    if (!onlyMissing) return undefined;
    const { catalog, members } = await this.#options.session();
    await catalog.complete();
    return needIn(await catalog.library(), members.isOnline);
  }

  /** Checks that these deleted songs can return to their folders here. @returns the work itself
   *  @throws Obstacle, and the system's errors */
  async preparePutBack(songs: readonly SongId[]): Promise<() => Promise<Outcome>> {
    if (songs.length === 0) return async () => done(0, 0);
    if (this.latest?.state === 'running') throw new Obstacle('busy');
    await this.#options.notes.tidy();

    const { catalog, trash } = await this.#options.session();
    await catalog.complete();

    const listed = new Set((await trash.songsIn(PUT_BACK_SCOPE)).map(({ id }) => id));
    const library = await catalog.library();
    const deleted = songs.filter((song) => listed.has(song));
    const plan = await ownFilesIn(planForDeleted(deleted, library, trash), this.#options.self(), catalog);

    const target = await this.#targetInPlace().catch((error: unknown) => {
      throw codeOf(error) === 'BAD_USAGE' ? new Obstacle('folder-missing') : error;
    });
    const options = { ...this.#options, ...target, plan, findOriginal: (file: FileIds) => this.#findOriginal(file) };
    await checkPutBack(options);

    const unlisted = songs.filter((song) => !listed.has(song) && !library.entry(song)?.exists).length;
    return async () => {
      const job = this.#begin(new LibraryRestore(options));
      await job.finished;
      // The job is cleared because the caller gets its outcome. Otherwise the app would keep showing it.
      if (this.#job === job) this.#job = undefined;

      return this.#putBackOutcome(job.progress, unlisted);
    };
  }

  /** @param unlisted the number of requested songs that are neither in the trash nor in the library */
  #putBackOutcome({ state, restored, existing, missing, problems }: RestoreJson, unlisted: number): Outcome {
    const counts = done(restored + existing, missing + unlisted);
    const offline = problems.find(({ reason }) => reason === 'offline')?.computers[0];
    const isWritten = state === 'done' && !problems.some(({ reason }) => reason === 'unwritable');
    if (isWritten && offline === undefined) return counts;

    const here = this.#options.nameOf(this.#options.self());
    return sumOf(counts, offline === undefined ? stopped('failed', here) : stopped('offline', offline));
  }

  async #targetInFolder(
    typed: string,
    { originalNames, lostFrom, machine = this.#options.self() }: RestoreRequest,
  ): Promise<Target> {
    const to = await writableFolder(typed);
    const realPath = (await lookUpRealPath(to)) ?? to;
    const destinationsOf = async (source: Source): Promise<Destination[] | undefined> => {
      const names = await this.#namesOf(source, { isLostHere: lostFrom !== undefined }).catch((error: unknown) => {
        if (originalNames || !areNamesWithheld(error)) throw error;
        return 'withheld' as const;
      });
      if (names === 'withheld') return [{ root: to, isWithheld: true }];
      if (!names) return undefined;

      // Only one computer's names are used: the chosen computer's if it has any, and otherwise the first one's.
      const owner = names.some(({ computer }) => computer === machine) ? machine : names[0]?.computer;
      const ownersNames = names.filter(({ computer }) => computer === owner);
      return destinationsIn(to, ownersNames, realPath);
    };

    return {
      to,
      isShared: await isSharedIn(to, this.#options.musicFolders()),
      ...(originalNames !== false && { destinationsOf }),
    };
  }

  async #presentRoots(): Promise<readonly string[]> {
    const roots = await this.#options.presentRoots();
    if (roots.length > 0) return roots;
    throw new PeerError(
      'BAD_USAGE',
      say`${THIS_COMPUTER}'s music folders are empty or missing; choose a folder with --to DIR`,
      { reason: 'noMusicFolder' },
    );
  }

  async #targetInPlace(): Promise<Target> {
    const self = this.#options.self();
    const roots = await this.#presentRoots();
    const destinationsOf = async (source: Source): Promise<Destination[] | undefined> => {
      const names = await this.#namesOf(source, { roots });
      const holdings = await (await this.#options.session()).catalog.holdingsOf(source.planned.song);
      const wasHere = holdings.some(({ origin }) => origin === self);
      if (!names) return undefined;

      const destinations = destinationsInPlace(names, { self, roots, wasHere });
      const { payload } = source.planned;
      const places = destinations.flatMap(({ root, name }) => (name ? { path: join(root, name.path), payload } : []));
      return (await isAnyUnplugged(places, this.#options.files)) ? [] : destinations;
    };
    return { to: roots.join(', '), isShared: true, destinationsOf };
  }

  /** A file's original paths, without the extra folders that release 0.6 may have nested it in.
   *  @param options.isLostHere the scanner still knows its paths, while a copy may only have another computer's */
  async #namesOf(
    { description, planned, providers, cache }: Source,
    { roots, isLostHere }: { readonly roots?: readonly string[]; readonly isLostHere?: boolean },
  ): Promise<readonly FileName[] | undefined> {
    const { storedNames, backupDisks } = await this.#options.session();
    const find = (): Promise<readonly FileName[] | undefined> => {
      if (isLostHere) return storedNames.own.of(planned.file);
      return cache === undefined ? storedNames.find(description, providers) : namesInCache(cache, description);
    };

    const names = await find();
    const nesting = await Nesting.on(...backupDisks.connected.map(({ root }) => root));
    return names && nesting.trueNames(names, roots);
  }

  #begin(source: RestoreSource): RestoreJob {
    const running = this.latest;
    if (running?.state === 'running')
      throw new PeerError(
        'BUSY',
        say`a restore into ${running.to} is still running; wait for it, or ${runHere('restore --cancel')}`,
        { reason: 'restoreRunning' },
      );

    this.#job = new RestoreJob(source);
    // The computer stays awake from now until the job has finished.
    void this.#job.finished.then(this.#options.awake.hold());
    if (this.#job.progress.shared) void this.#job.finished.then(this.#options.rescan);
    return this.#job;
  }

  /** Waits for the end of the latest restore. */
  async finished(): Promise<RestoreJson | undefined> {
    const job = this.#job;
    await job?.finished;
    return job?.progress;
  }

  async cancel(): Promise<RestoreJson | null> {
    await this.#job?.cancel();
    return this.latest;
  }

  /** The path of a readable original on this computer. The scanner's record isn't enough, because it also remembers
   *  damaged files, and those of a disk that has failed. */
  async #findOriginal(ids: FileIds): Promise<string | undefined> {
    const { session, self, files } = this.#options;
    const { catalog } = await session();
    const { holders } = await catalog.library();
    if (holders.unreadable.has(self(), ids)) return undefined;

    for (const { path } of await files.pathsOfFile(ids.file)) if (await isReachable(pathOnDisk(path))) return path;
    return undefined;
  }

  /** Chooses the files for a restore from the library's copies. @throws PeerError BAD_USAGE, or NOT_FOUND for none */
  async #plan({ machine, songs, copyOnly, lostFrom }: RestoreRequest): Promise<Plan> {
    const { session, self, leftBehind, isFolderMissing } = this.#options;
    if (machine && songs) throw new PeerError('BAD_USAGE', 'specify either a computer or songs, not both');
    if (copyOnly && (machine || songs)) throw new PeerError('BAD_USAGE', 'copyOnly takes no computer or songs');

    const { catalog, trash } = await session();
    await catalog.complete();
    const library = await catalog.library();

    if (lostFrom !== undefined) {
      const lost = await filesLostFrom(lostFrom, this.#options);
      const plan = planForComputer(self(), library);
      return { ...plan, files: plan.files.filter(({ file }) => lost.has(file)) };
    }

    if (copyOnly) {
      const stored = leftBehind(library).map((file) => storedSource(file, self()));
      const plan = planForCopies(library, (peer) => catalog.leaves(peer), stored);
      if (plan.files.length > 0) return plan;
      const hint = (await this.#options.isCopiesDiskMissing())
        ? ", unless they are on this computer's disconnected disk"
        : '';
      throw new PeerError('NOT_FOUND', `there are no songs that exist only as copies${hint}`, {
        reason: 'nothingToRestore',
      });
    }

    const chosen = songs && new Set(songs);
    const listed = await trash.songsIn({ withLeftOut: true });
    const deleted = listed.map(({ id }) => id).filter((id) => !chosen || chosen.has(id));
    const plan = machine ? planForComputer(machine, library) : planForDeleted(deleted, library, trash);
    if (plan.files.length > 0) return plan;

    if (!machine) {
      const hint = isFolderMissing() ? say`. ${missingFolderHint(self())}` : '';
      throw new PeerError('NOT_FOUND', say`there are no songs in the trash to restore${hint}`, {
        reason: 'nothingToRestore',
      });
    }
    const name = this.#options.nameOf(machine) || shortId(machine);
    throw new PeerError(
      'NOT_FOUND',
      say`${name} has no songs of its own; if they were deleted, ${runHere('restore --deleted')}`,
      { reason: 'nothingToRestore' },
    );
  }
}
