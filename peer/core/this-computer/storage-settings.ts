// Changes to where this computer stores copies and how much space they may take, while it is running.
import { dirname, isAbsolute, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { DriveJson } from '../../../lib/api/backup-disks.ts';
import type { StorageJson } from '../../../lib/api/copies.ts';
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import { formatBytes } from '../../../lib/text/bytes-text.ts';
import { PeerError, sentenceOf } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import { OFFSITE_RATE } from '../../../lib/limits.ts';
import type { Log } from '../../../lib/log.ts';
import type { Millis } from '../../../lib/time.ts';
import { backupRootsIn } from '../../../storage/backup-disk/layout.ts';
import { cannotWrite, DiskError, diskProblem, FAT_LIMIT, isFolderFull } from '../../../storage/disks/disk-error.ts';
import { exists, makeFolder } from '../../../storage/files/durable.ts';
import { copiesFolderIn, writeNote } from '../../../storage/cache/disk-note.ts';
import { copyCaches } from '../../../storage/cache/move-caches.ts';
import { bytesOfCaches } from '../../../storage/cache/other-caches.ts';
import type { ListDrives } from '../../../storage/disks/drives.ts';
import { realpath, stat, statfs } from '../../../storage/gate/fs.ts';
import { machinesOf } from '../../../storage/library/song-view.ts';
import { isFileError } from '../../../storage/files/read-hashes.ts';
import type { ConnectedDisk } from '../../backup-disks/connected-disk.ts';
import { isFullCopy, type ReleasedOption, translateOption } from '../../backup-disks/released-options.ts';
import { describeDrives, shownDiskJson } from '../../backup-disks/storage-json.ts';
import { safeName } from '../../recovery/file-names.ts';
import { fullPathOf, isWithin, withTypedFolders, writableFolder } from '../../recovery/writable-folder.ts';
import { type CacheLocation, fullCopyBytes } from '../settings/cache-location.ts';
import type { CurrentNetwork } from '../networks/current.ts';
import type { Settings } from '../settings/settings.ts';

/** How often a chosen disk is checked for being connected. */
const CHECK_MS: Millis = 5_000;
/** Loading a disk's cache stops the music, so a disk that failed during the load isn't tried again for this long. */
const RELOAD_MS: Millis = 60_000;
/** A report uses the previous figures of a disk that takes longer. */
const DISKS_WAIT_MS: Millis = 3_000;

export interface StorageSettingsOptions {
  /** The name of this computer. */
  readonly name: () => string;
  readonly location: CacheLocation;
  readonly listDrives: ListDrives;
  readonly musicFolders: () => Promise<readonly string[]>;
  readonly settings: Pick<Settings, 'changeStart' | 'copies' | 'identity' | 'saveCopies'>;
  readonly current: Pick<CurrentNetwork, 'restart' | 'session'>;
  readonly tasks: Tasks;
  readonly log: Log;
  readonly onChange: () => void;
  /** Called after the monthly check for damage has been turned on or off. */
  readonly onVerifyChange: () => Promise<void>;
}

interface DiskChoices {
  readonly beside?: boolean | undefined;
  readonly mustExist?: boolean | undefined;
}

export class StorageSettings {
  readonly #options: StorageSettingsOptions;
  readonly #task: Task;
  /** The earliest time at which a disk that failed to load is tried again. */
  #reloadAt: Millis = 0;
  #freeBytes = 0;

  constructor(options: StorageSettingsOptions) {
    this.#options = options;
    const onError = (error: unknown): void =>
      options.log('trouble', { what: 'cannot switch the folder for copies', why: sentenceOf(error) });
    this.#task = options.tasks.add('folder for copies', { mayHang: true, onError }, () =>
      this.#followDisk().finally(() => this.watch()),
    );
  }

  /** Switches folders when a chosen disk is connected or disconnected. */
  watch(): void {
    if (this.#options.location.isChosen) this.#task.runWithin(CHECK_MS);
  }

  /** Looks for newly connected disks now. It doesn't wait for the next check, because people retry as soon as they have
   *  connected the disk. */
  async noticeDisk(): Promise<void> {
    if (this.#options.location.isMissing) await this.#task.exclusive(() => this.#followDisk());
    const { backupDisks, catalog } = await this.#options.current.session();
    await backupDisks.notice();
    await catalog.settled();
  }

  /** Restarts the session if the chosen disk has gone or returned, because a session picks its folder as it starts. */
  async #followDisk(): Promise<void> {
    const { location, current } = this.#options;
    const isConnected = await location.isConnected();
    const needsLoading = location.isMissing || location.wasInterrupted;
    const hasReturned = isConnected && needsLoading && performance.now() >= this.#reloadAt;
    const hasGone = !isConnected && !location.isMissing;
    if (!hasReturned && !hasGone) return;

    await current.restart();
    if (this.#task.isStopped) return;
    const failedToLoad = location.wasInterrupted && !(await current.session()).cache.chunks.isLoaded;
    if (failedToLoad) this.#reloadAt = performance.now() + RELOAD_MS;
  }

  async describe(): Promise<StorageJson> {
    const { location, settings, current } = this.#options;
    const { catalog, copies, places, backupDisks } = await current.session();

    // A slow disk must not hold up the answer, so the measurements race against a timeout.
    const shownDisk = (): ConnectedDisk | undefined =>
      backupDisks.connected.find(({ id }) => id === backupDisks.shown?.id);
    const measured = backupDisks
      .notice()
      .then(() => statfs(shownDisk()?.root ?? location.folder))
      .then(
        ({ bavail, bsize }) => (this.#freeBytes = bavail * bsize),
        () => (this.#freeBytes = 0),
      );
    await Promise.race([Promise.all([measured, places.refresh()]), pause(DISKS_WAIT_MS, undefined, { ref: false })]);
    await backupDisks.reports.count();
    await catalog.complete();

    // With a disk for copies, the totals describe that disk, so this computer's originals don't count as being here.
    const hasDiskForCopies = location.isChosen || Boolean(backupDisks.shown);
    const totals = { songsHere: 0, songsElsewhere: 0, bytesElsewhere: 0 };
    for (const [holders, songs, bytes] of catalog.holderCounts ?? []) {
      const holdersThatCount = hasDiskForCopies ? new Set(holders.copiers) : machinesOf(holders);
      const isHere = holdersThatCount.has(settings.identity.peer);
      totals[isHere ? 'songsHere' : 'songsElsewhere'] += songs;
      if (!isHere) totals.bytesElsewhere += bytes;
    }

    return {
      folder: location.chosenFolder,
      isFolderChosen: location.isChosen,
      isFolderMissing: location.isMissing,
      ...backupDisks.json,
      cacheBytes: location.cacheBytes,
      ...copies.cacheUse,
      freeBytes: this.#freeBytes,
      fullCopy: isFullCopy(settings.copies),
      verify: settings.copies.verify !== false,
      ...totals,
      ...shownDiskJson(backupDisks),
      offsite: {
        ...copies.offsite,
        ...(settings.copies.offsite && location.isMissing && { state: 'disk-missing' }),
        bytesPerSecond: settings.copies.offsiteBytesPerSecond ?? OFFSITE_RATE.default,
      },
    };
  }

  /** @throws PeerError TOO_LARGE if a full copy doesn't fit */
  setLimits({
    cacheBytes,
    fullCopy,
    offsite,
    offsiteBytesPerSecond,
    verify,
  }: {
    readonly cacheBytes?: number;
    readonly fullCopy?: boolean;
    readonly offsite?: boolean;
    readonly offsiteBytesPerSecond?: number;
    readonly verify?: boolean;
  }): Promise<StorageJson> {
    const { location, settings } = this.#options;
    return this.#changeAndDescribe(async () => {
      if (fullCopy !== undefined) await this.#applyOption({ fullCopy });
      if (offsiteBytesPerSecond !== undefined) await settings.saveCopies({ offsiteBytesPerSecond });
      if (offsite !== undefined) await settings.saveCopies({ offsite });
      if (verify !== undefined) {
        await settings.saveCopies({ verify });
        await this.#options.onVerifyChange();
      }
      if (cacheBytes !== undefined) {
        await settings.changeStart({ cacheBytes });
        location.chosenBytes = cacheBytes;
      }
      await this.#resizeCache();
    });
  }

  /** Carries out `--folder` or `--full-copy`, which may affect the cache or a backup disk (released-options.ts). */
  async #applyOption(option: ReleasedOption): Promise<void> {
    const { location, current } = this.#options;
    const { addDisk, moveCache, save } = translateOption(option, (await current.session()).backupDisks.known.settings);
    if (addDisk !== undefined) await this.#addDisk(addDisk, {});
    if (moveCache !== undefined) await this.#moveCache(moveCache);
    else if (save?.full) {
      const { usedBytes, bytesElsewhere } = await this.describe();
      await withDiskErrors(location.folder, () =>
        checkFits('a full copy', usedBytes + bytesElsewhere, location.folder),
      );
    }
    if (save) await (await current.session()).backupDisks.changeMode(save);
  }

  async #resizeCache(): Promise<void> {
    await this.#options.location.updateLimit();
    await (await this.#options.current.session()).resizeCache();
  }

  async drives(): Promise<DriveJson[]> {
    const { listDrives, current, musicFolders } = this.#options;
    return describeDrives(await listDrives(), (await current.session()).backupDisks.connected, await musicFolders());
  }

  /** @throws PeerError BAD_USAGE, DATA_FOLDER_UNUSABLE, EXISTS, NOT_FOUND */
  addDisk(typed: string, options: DiskChoices): Promise<StorageJson> {
    return this.#changeAndDescribe(() => this.#addDisk(typed, options));
  }

  async #addDisk(typed: string, options: DiskChoices): Promise<void> {
    const { location, settings, current } = this.#options;
    const folder = resolve(expandHome(typed));
    const holdsCache = location.isChosen && dirname(location.chosenFolder) === folder;

    const add = async (): Promise<void> => {
      const { backupDisks } = await current.session();
      const hasBackup = isAbsolute(expandHome(typed)) && (await backupRootsIn(folder)).length > 0;
      const hadBackup = backupDisks.known.stored.some(
        ({ root, isForgotten }) => !isForgotten && dirname(root) === folder,
      );
      // A folder that has lost its backup and isn't mounted is probably on the system disk, which must not be filled.
      const isDiskMissing = hadBackup && !hasBackup && !holdsCache && !(await isMountPoint(folder));
      if (isDiskMissing)
        throw new PeerError(
          'BAD_USAGE',
          `the backup in ${folder} is missing; connect its disk, or choose another folder`,
          { reason: 'diskNotConnected' },
        );

      // Any other error is left to `writableFolder`, which explains it.
      if (options.mustExist && !(await exists(fullPathOf(typed)).catch(() => true)))
        throw new PeerError('NOT_FOUND', `${folder} doesn't exist; check the path, and that its disk is connected`);
      if (!hasBackup) await writableFolder(typed);

      const otherDisks = backupDisks.connected.map(({ root }) => root).filter((root) => root !== folder);
      if (await isWithin(folder, [location.folder, location.defaultFolder, ...otherDisks]))
        throw new PeerError('BAD_USAGE', 'this is inside the folder that holds the copies now; choose another folder');

      await backupDisks.add(folder, options);
    };

    // The cache's own disk can't be written to while it is missing, so only the setting below is saved for it.
    const isMissingCacheDisk = holdsCache && location.isMissing;
    if (!isMissingCacheDisk) await withTypedFolders([typed], () => withDiskErrors(folder, add));

    // With `full`, the next session takes the cache back to the data folder, and converts what it leaves on the disk.
    await settings.saveCopies({ full: holdsCache || undefined });
    if (holdsCache) return current.restart();
    await this.#resizeCache();
  }

  /** Moves the cache to a folder. With full copy on, the folder is added as a backup disk instead.
   *  @param typed null for the data folder @throws PeerError BAD_USAGE, TOO_LARGE, DATA_FOLDER_UNUSABLE */
  moveTo(typed: string | null): Promise<StorageJson> {
    return this.#changeAndDescribe(() => this.#applyOption({ folder: typed }).then(() => this.#resizeCache()));
  }

  /** Copies the cache to the new folder, and restarts the session there. @param typed null for the data folder */
  async #moveCache(typed: string | null): Promise<void> {
    const { location, current } = this.#options;

    const move = async (): Promise<void> => {
      await this.#followDisk();
      const folder = typed === null ? location.defaultFolder : await this.#ownFolderIn(typed);
      if (folder === location.chosenFolder) {
        if (!location.isMissing) return;
        // This is a new disk in the old one's place, and consent was only given for the old one.
        await this.#options.settings.saveCopies({ withDataIn: undefined });
      }

      await makeFolder(folder);
      if (folder !== location.folder) {
        if (await isWithin(folder, [location.folder])) return;
        await checkFits('the copies', await bytesOfCaches(location.folder), folder);
        if (typed !== null) await writeNote(folder, this.#options.settings.identity.peer);
        // Most of the copying is done first, so that the music only stops for the rest.
        await copyCaches(location.folder, folder);
      }

      location.prepareMove(folder);
      await current.restart();
      this.watch();
      // The new session falls back to another folder if it can't use this one.
      if (location.folder !== folder)
        throw new DiskError('DATA_FOLDER_UNUSABLE', location.moveProblem ?? `${folder} was disconnected`);
    };

    const target = typed === null ? location.defaultFolder : expandHome(typed);
    await withTypedFolders(typed === null ? [] : [typed], () => withDiskErrors(target, move));
  }

  /** Each computer gets a folder of its own, because several may choose the same network drive. */
  async #ownFolderIn(typed: string): Promise<string> {
    const { location, name, settings } = this.#options;
    const isCurrentParent = location.isChosen && resolve(expandHome(typed)) === dirname(location.chosenFolder);
    if (isCurrentParent && location.isMissing && !(await isMountPoint(dirname(location.chosenFolder))))
      throw new PeerError(
        'BAD_USAGE',
        `${location.chosenFolder} is missing; connect its disk, or choose another folder`,
        { reason: 'diskNotConnected' },
      );
    if (isCurrentParent && !location.isMissing) return location.chosenFolder;

    const parent = await writableFolder(typed);
    if (await isWithin(parent, [location.folder, location.defaultFolder]))
      throw new PeerError('BAD_USAGE', 'this is inside the folder that holds the copies now; choose another folder');
    return copiesFolderIn(parent, { name: safeName(name(), 'computer'), id: settings.identity.peer });
  }

  /** Runs one change at a time, and never during a check of the disk. */
  async #changeAndDescribe(work: () => Promise<void>): Promise<StorageJson> {
    await this.#task.exclusive(work);
    this.#options.onChange();
    return this.describe();
  }
}

const tooManySongs = (folder: string): PeerError =>
  new PeerError('TOO_LARGE', `too many songs for ${folder}: ${FAT_LIMIT}`);

/** Replaces the system's errors with one that names the folder and the cause. */
async function withDiskErrors(folder: string, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!isFileError(error)) throw error;
    if (isFolderFull(error, await statfs(folder).catch(() => undefined))) throw tooManySongs(folder);
    throw new DiskError('DATA_FOLDER_UNUSABLE', diskProblem('copy to', folder, error), cannotWrite(folder, error));
  }
}

/** Whether a disk is mounted on this folder. Otherwise it may be an empty folder on the system disk. */
async function isMountPoint(folder: string): Promise<boolean> {
  const path = await realpath(folder).catch(() => undefined);
  if (path === undefined) return false;
  return path === dirname(path) || (await stat(path)).dev !== (await stat(dirname(path))).dev;
}

async function checkFits(what: string, neededBytes: number, folder: string): Promise<void> {
  const roomBytes = await fullCopyBytes(folder);
  if (neededBytes <= roomBytes) return;

  const needed = formatBytes(neededBytes);
  const free = formatBytes(roomBytes);
  const sizes = `${needed} needed, ${free} available`;
  throw new PeerError(
    'TOO_LARGE',
    `not enough space for ${what} in ${folder} (${sizes}); choose a folder on a larger disk`,
    { reason: 'diskTooSmall', values: { needed, free } },
  );
}
