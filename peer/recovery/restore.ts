// Starts and stops restores on this computer, one at a time. A restore goes on when its page is closed.
import { existsSync } from 'node:fs';
import type { RestoreJson } from '../../lib/api/recovery.ts';
import { command } from '../../lib/command.ts';
import { PeerError } from '../../lib/errors.ts';
import { type PeerId, shortId, type SongId } from '../../lib/ids.ts';
import { pathOnDisk } from '../../lib/path-bytes.ts';
import type { FileIds } from '../../lib/protocol/unreadable.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Trash } from '../copies/trash.ts';
import { missingFolderHint } from './missing-folder.ts';
import { RestoreJob } from './restore-job.ts';
import { type Plan, planForComputer, planForCopies, planForDeleted, type Readers } from './restore-plan.ts';
import { type StoredFile, storedSource } from './stored-files.ts';
import { isSharedIn, writableFolder } from './writable-folder.ts';

export interface RestoreRequest {
  readonly to: string;
  /** The lost computer. Without it, recently deleted songs are restored. */
  readonly machine?: PeerId | undefined;
  readonly songs?: readonly SongId[] | undefined;
  readonly copyOnly?: boolean | undefined;
}

export interface RestoreOptions {
  readonly session: () => Promise<{
    readonly catalog: Pick<Catalog, 'complete' | 'holdingsOf' | 'leaves' | 'library'>;
    readonly sharing: Readers;
    readonly trash: Pick<Trash, 'isRestorable' | 'settled' | 'songs'>;
  }>;
  readonly self: () => PeerId;
  readonly musicFolders: () => readonly string[];
  readonly isFolderMissing: () => boolean | undefined;
  readonly isCopiesDiskMissing: () => boolean;
  /** The files in the caches of previous networks that this library lacks. */
  readonly leftBehind: (library: Library) => readonly StoredFile[];
  readonly files: Pick<FileStore, 'pathsOfFile'>;
  readonly nameOf: (peer: PeerId) => string;
  /** Called when a restore into a music folder has ended. */
  readonly rescan: () => void;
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
    const { session, musicFolders, nameOf, rescan } = this.#options;
    const plan = await this.#plan(request);
    const to = await writableFolder(request.to);
    const isShared = await isSharedIn(to, musicFolders());
    const running = this.latest;
    if (running?.state === 'running')
      throw new PeerError(
        'BUSY',
        `a restore into ${running.to} is still running; wait for it, or run: ${command()} restore --cancel`,
      );
    this.#job = new RestoreJob({ plan, to, isShared, session, nameOf, isOnDisk: (file) => this.#isOnDisk(file) });
    if (isShared) void this.#job.finished.then(rescan);
    return this.#job.progress;
  }

  async cancel(): Promise<RestoreJson | null> {
    await this.#job?.cancel();
    return this.latest;
  }

  /** The scanner also remembers damaged files, and those of a disk that has failed. */
  async #isOnDisk(ids: FileIds): Promise<boolean> {
    const { session, self, files } = this.#options;
    if ((await (await session()).catalog.library()).holders.unreadable.has(self(), ids)) return false;
    return (await files.pathsOfFile(ids.file)).some(({ path }) => existsSync(pathOnDisk(path)));
  }

  async #plan({ machine, songs, copyOnly }: RestoreRequest): Promise<Plan> {
    const { session, self, leftBehind, isFolderMissing } = this.#options;
    if (machine && songs) throw new PeerError('BAD_USAGE', 'specify either a computer or songs, not both');
    if (copyOnly && (machine || songs)) throw new PeerError('BAD_USAGE', 'copyOnly takes no computer or songs');
    const { catalog, trash } = await session();
    await catalog.complete();
    await trash.settled();
    const library = await catalog.library();
    if (copyOnly) {
      const stored = leftBehind(library).map((file) => storedSource(file, self()));
      const plan = planForCopies(library, (peer) => catalog.leaves(peer), stored);
      if (plan.files.length > 0) return plan;
      const hint = this.#options.isCopiesDiskMissing() ? ", unless they are on this computer's disconnected disk" : '';
      throw new PeerError('NOT_FOUND', `there are no songs that exist only as copies${hint}`);
    }
    const chosen = songs && new Set(songs);
    const deleted = trash.songs.flatMap(({ id }) => (chosen?.has(id) === false ? [] : id));
    const plan = machine ? planForComputer(machine, library) : planForDeleted(deleted, library, trash);
    if (plan.files.length > 0) return plan;
    if (!machine) {
      const hint = isFolderMissing() ? `. ${missingFolderHint(self())}` : '';
      throw new PeerError('NOT_FOUND', `there are no recently deleted songs to restore${hint}`);
    }
    const name = this.#options.nameOf(machine) || shortId(machine);
    throw new PeerError(
      'NOT_FOUND',
      `${name} has no songs of its own; if they were deleted, run: ${command()} restore --deleted`,
    );
  }
}
