// Lists and converts the folders that releases 0.4 and 0.5 left on a backup disk.
import { basename, dirname, join } from 'node:path';
import { type PeerId, randomId } from '../../lib/ids.ts';
import {
  backupRootsIn,
  type DiskIdentity,
  type FoundDisk,
  ignoreMissing,
  readConverted,
  readIdentity,
  readWriter,
  setUpBackup,
  unusedRootIn,
} from '../../storage/backup-disk/layout.ts';
import { writerOfNote } from '../../storage/cache/disk-note.ts';
import { cachesFolder } from '../../storage/cache/network-cache.ts';
import { payloadsAmong } from '../../storage/cache/stored-copies.ts';
import { exists } from '../../storage/files/durable.ts';
import { skipIfSlow } from '../../storage/files/first-to-read.ts';
import { readdir } from '../../storage/gate/fs.ts';
import { withGate } from '../../storage/gate/gates.ts';
import { isDiskFault } from '../../storage/gate/presence.ts';
import { housesOn } from '../recovery/disk/houses.ts';
import { libraryOfCache } from '../recovery/disk/restored-libraries.ts';
import { safeName } from '../recovery/file-names.ts';
import { isWithin } from '../recovery/writable-folder.ts';
import type { CatchUpOptions } from './catch-up.ts';
import { Conversion } from './convert.ts';
import type { StoredDisk } from './disk-record.ts';
import type { FinderOptions } from './finder-options.ts';
import type { Workbench } from './placer.ts';
import { hasMostOf, libraryIds } from './recognition.ts';
import { cacheModeOf, isUnconverted } from './storage-mode.ts';

export class OldFormat {
  readonly #options: FinderOptions & CatchUpOptions;

  constructor(options: FinderOptions & CatchUpOptions) {
    this.#options = options;
  }

  /** Lists the old folders in `folder`. `ours` were written by this computer, or by one that it replaces, and the
   *  latest comes first. `hasStrangers` means that some belong to another library. `expected` is the id that the
   *  settings have reserved for their disk. */
  async list(folder: string): Promise<{ ours: string[]; hasStrangers: boolean; expected: DiskIdentity | undefined }> {
    const { self, known, members, settings } = this.#options;
    const libraries = await libraryIds(this.#options);
    const result = { ours: [] as string[], hasStrangers: false };

    for (const cache of (await housesOn(folder)).flatMap(({ folders }) => folders)) {
      if (dirname(dirname(cache)) !== folder || (await this.#isCacheInUse(dirname(cache)))) continue;

      const writer =
        (await writerOfNote(dirname(cache))) ??
        (dirname(cache) === settings.copies.formerCopy?.folder ? self : undefined);
      if (writer === self) {
        if (known.isThisHouse(basename(cache))) result.ours.push(cache);
        continue;
      }

      // Release 0.4 leaves no note that names the folder's writer, so only the computer's name in the folder's name
      // tells whose it is.
      const users = writer
        ? [writer]
        : members
            .all()
            .flatMap(({ peer }) =>
              peer !== self && dirname(cache).endsWith(`(${safeName(members.nameOf(peer), '')})`) ? peer : [],
            );
      if (users.some((peer) => this.#isInHouse(peer))) continue;

      const payloads = payloadsAmong(await readdir(cache));
      if (libraries.includes(libraryOfCache(cache)) || (await hasMostOf(payloads, this.#options)))
        result.ours.push(cache);
      else result.hasStrangers = true;
    }

    const former = settings.copies.formerCopy?.folder ?? '';
    const hasFormer = result.ours.some((cache) => basename(dirname(cache)) === basename(former));
    return { ...result, expected: hasFormer ? this.#expectedFor(former) : undefined };
  }

  /** Moves the songs of the folders that a backup replaces into that backup. */
  async convert(bench: Workbench): Promise<{ neededBytes: number; error?: unknown }> {
    const total = { neededBytes: 0, error: undefined as unknown };
    for (const cache of await readConverted(bench.backup.root)) {
      // A person may have moved a cache back into the folder since.
      const writer = await writerOfNote(dirname(cache));
      const isInUse =
        writer && writer !== this.#options.self ? this.#isInHouse(writer) : await this.#isCacheInUse(dirname(cache));
      if (isInUse) continue;

      const { neededBytes, error } = await new Conversion(cache, bench, this.#options).run();
      total.neededBytes += neededBytes;
      total.error ??= error;
    }
    return total;
  }

  /** Starts converting this computer's own full copy, which nobody has to add. @returns its disk, if that is failing */
  async connectFormerCopy(
    connected: readonly FoundDisk[],
    connect: (found: FoundDisk, withData?: boolean) => Promise<void>,
  ): Promise<{ id: string; error: unknown } | void> {
    const { settings } = this.#options;
    if (!settings.copies.formerCopy) return;
    const { folder, withData } = settings.copies.formerCopy;
    const expected = this.#expectedFor(folder);
    if (expected?.isForgotten || connected.some(({ root }) => dirname(root) === dirname(folder))) return;

    const adopt = async (): Promise<void> => {
      if (!(await skipIfSlow(folder, exists(folder)))) return;
      const found = await this.#adopt(folder, expected);
      if (found) await connect(found, expected ? undefined : withData);
    };
    return withGate(dirname(folder), adopt).catch((error: unknown) =>
      expected && !isDiskFault(error) ? { id: expected.id, error } : undefined,
    );
  }

  /** Prepares this computer's full copy in the old format for conversion. @returns its disk, if that had no id yet */
  async #adopt(folder: string, expected: DiskIdentity | undefined): Promise<FoundDisk | undefined> {
    const { known } = this.#options;
    const names = await readdir(folder).catch(ignoreMissing);
    if (!names || (await this.#isCacheInUse(folder))) return undefined;

    const caches = names.flatMap((name) => (known.isThisHouse(name) ? join(folder, name) : []));
    if (caches.length === 0 || ![undefined, this.#options.self].includes(await writerOfNote(folder))) return undefined;

    let root: string | undefined;
    for (const each of await backupRootsIn(dirname(folder))) {
      const identity = await readIdentity(each);
      const converted = await readConverted(each);
      if (identity && converted.some((cache) => caches.includes(cache))) return undefined;
      if (identity && known.get(identity.id)?.isForgotten === false)
        return setUpBackup({ ...identity, root: each }, caches).then(() => undefined);
      // A power cut may have interrupted the first attempt.
      if (!identity && !(await readWriter(each))) root = each;
    }

    const { id, library } = expected ?? { id: randomId(), library: (await libraryIds(this.#options))[0] ?? randomId() };
    const found = { id, library, root: root ?? (await unusedRootIn(dirname(folder))) };
    await setUpBackup(found, caches);
    return found;
  }

  /** The disk that the settings have reserved for this computer's own full copy. */
  #expectedFor(folder: string): StoredDisk | undefined {
    return this.#options.known.stored.find((disk) => isUnconverted(disk) && dirname(disk.root) === dirname(folder));
  }

  #isInHouse(peer: PeerId): boolean {
    const { members, catalog } = this.#options;
    return members.isOnline(peer) || (members.knows(peer) && !catalog.isForgotten(peer) && !catalog.leaves(peer));
  }

  #isCacheInUse(folder: string): Promise<boolean> {
    const { settings, machine } = this.#options;
    return isWithin(folder, [cacheModeOf(settings.copies).folder ?? cachesFolder(machine.caches)]);
  }
}
