// Finds the house's backup disks wherever they are mounted, and decides whether a backup is this library's.
import { basename, dirname, join, relative, sep } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { type PayloadId, type PeerId, randomId } from '../../lib/ids.ts';
import { expandHome } from '../../lib/system/home-path.ts';
import { isInMusic } from '../../storage/backup-disk/entry.ts';
import { IndexFile } from '../../storage/backup-disk/index-file.ts';
import {
  backupRootsIn,
  birthOf,
  type DiskIdentity,
  furnish,
  ignoreMissing,
  MUSIC,
  readConverted,
  readIdentity,
  readWriter,
  unusedRootIn,
  writeConverted,
  writeIdentity,
  writeWriter,
} from '../../storage/backup-disk/layout.ts';
import { writerOfNote } from '../../storage/cache/disk-note.ts';
import { cachesFolder, type NetworkCacheOptions } from '../../storage/cache/network-cache.ts';
import { payloadsAmong } from '../../storage/cache/stored-copies.ts';
import type { DiskOf } from '../../storage/disks/disk.ts';
import type { ListDrives } from '../../storage/disks/drives.ts';
import { readdir } from '../../storage/gate/fs.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Members } from '../members/members.ts';
import { housesOn } from '../recovery/disk/houses.ts';
import { libraryOfCache, restoredLibraries } from '../recovery/disk/restored-libraries.ts';
import { safeName } from '../recovery/file-names.ts';
import { isWithin } from '../recovery/writable-folder.ts';
import type { Connection } from './connected-disk.ts';
import { diskNameOf, type DiskRecord, isConnectedState } from './disk-record.ts';
import type { KnownDisks, KnownDisksOptions } from './known-disks.ts';
import type { SharedBackups } from './shared-backups.ts';

export interface FinderOptions extends KnownDisksOptions {
  readonly name: string;
  readonly known: KnownDisks;
  readonly shared: SharedBackups;
  readonly catalog: Pick<Catalog, 'complete' | 'isForgotten' | 'leaves' | 'library'>;
  readonly members: Pick<Members, 'all' | 'isOnline' | 'knows' | 'nameOf'>;
  readonly machine: {
    readonly caches: Pick<NetworkCacheOptions, 'data' | 'folder'>;
    readonly diskOf: DiskOf;
    readonly listDrives: ListDrives;
    readonly scanning: () => boolean;
  };
}

export interface FoundDisk extends DiskIdentity {
  readonly root: string;
}

export class DiskFinder {
  readonly #options: FinderOptions;
  /** Disks of a previous house whose songs this one lacks. */
  readonly #strangers = new Set<string>();

  constructor(options: FinderOptions) {
    this.#options = options;
  }

  /** Where the disks may be, apart from these. */
  async places(connected: readonly FoundDisk[]): Promise<string[]> {
    const { known, machine } = this.#options;
    const isSought = ({ id, isForgotten }: DiskRecord): boolean =>
      !isForgotten && !connected.some((disk) => disk.id === id);
    const paths = known.all.filter(isSought).flatMap(({ pathOnDrive }) => pathOnDrive || []);
    const drives = paths.length > 0 ? await machine.listDrives() : [];
    const roots = [
      ...known.stored.flatMap(({ root }) => root || []),
      ...drives.flatMap((drive) => paths.map((path) => join(drive, path))),
    ];
    return [...new Set(roots)].filter((root) => !connected.some((disk) => disk.root === root));
  }

  /** Decides whether this computer carries on with a disk without being asked. */
  async judge(found: FoundDisk): Promise<'ours' | 'unrecognised' | 'left alone'> {
    const { self, known, members, machine } = this.#options;
    const { id, root } = found;
    const record = known.get(id);
    if ((record ?? known.here(id))?.isForgotten !== false) return 'left alone';
    if (this.#strangers.has(id) || (await this.#isClone(found))) return 'unrecognised';
    if (!record) {
      if (machine.scanning()) return 'left alone';
      if (await this.#hasMostSongsOf(root)) return 'ours';
      this.#strangers.add(id);
      return 'unrecognised';
    }
    const writer = await readWriter(root);
    if (!writer || writer.computer === self || writer.turn === known.here(id)?.turn) return 'ours';
    // Several computers can reach a share at once, even if they can't reach each other.
    if ((await machine.diskOf(root)).isShare) return 'left alone';
    const mayBeInUse = writer.turn > record.turn || isConnectedState(record.report.state);
    return mayBeInUse && members.isOnline(writer.computer as PeerId) ? 'left alone' : 'ours';
  }

  /** Finds this library's backup in a folder that a person has chosen, or starts one. @throws PeerError EXISTS */
  async choose(folder: string, { beside = false }): Promise<FoundDisk> {
    const { known } = this.#options;
    const libraries = await this.#libraries();
    const roots = await backupRootsIn(folder);
    const backups = await Promise.all(roots.map(async (root) => ({ root, identity: await readIdentity(root) })));
    let chosen = backups.find(({ identity }) => identity && known.get(identity.id)?.isForgotten === false);
    chosen ??= backups.find(({ identity }) => identity && libraries.includes(identity.library));
    for (const backup of backups) chosen ??= (await this.#hasMostSongsOf(backup.root)) ? backup : undefined;
    const parent = roots[0] === folder ? dirname(folder) : folder;
    const { ours, hasStrangers } = await this.#oldCopiesIn(parent);
    const isForeign = !chosen && ours.length === 0 && (roots.length > 0 || hasStrangers);
    if (isForeign && this.#options.machine.scanning())
      throw new PeerError(
        'BUSY',
        `cannot tell yet whether the backup in ${folder} is yours; try again when the scan has finished`,
      );
    if (isForeign && !beside)
      throw new PeerError(
        'EXISTS',
        `${folder} has a backup of another library, so nothing was changed; restore it, or start a second backup beside it`,
      );

    const root = chosen?.root ?? (await unusedRootIn(parent));
    const before = chosen?.identity;
    const isKnown = before && !(await this.#isClone({ ...before, root }));
    const identity = isKnown
      ? before
      : (this.#expectedWith(ours) ?? {
          id: randomId(),
          library: before?.library ?? known.all[0]?.library ?? libraries[0] ?? randomId(),
        });
    if (!isKnown || !(await this.#isShared({ ...identity, root }))) await this.#setUp({ ...identity, root }, ours);
    return { ...identity, root };
  }

  /** Prepares this computer's full copy in the old format for conversion. @returns its disk, if that had no id yet */
  async adoptFormerCopy(folder: string, expected: DiskIdentity | undefined): Promise<FoundDisk | undefined> {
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
        return this.#setUp({ ...identity, root: each }, caches).then(() => undefined);
      // A power cut may have interrupted the first attempt.
      if (!identity && !(await readWriter(each))) root = each;
    }
    const { id, library } = expected ?? { id: randomId(), library: (await this.#libraries())[0] ?? randomId() };
    const found = { id, library, root: root ?? (await unusedRootIn(dirname(folder))) };
    await this.#setUp(found, caches);
    return found;
  }

  /** Makes this computer the disk's writer, unless it has a music folder inside. */
  async claim({ id, library, root }: FoundDisk): Promise<Connection> {
    const { self, clock, keys, known, machine } = this.#options;
    const before = await readWriter(root);
    const turn = Math.max(before?.turn ?? 0, known.get(id)?.turn ?? 0) + 1;
    const claim = { computer: self, name: this.#options.name, turn, atMs: Math.round(clock.wall()) };
    const isShared = await this.#isShared({ id, library, root });
    const claimError: unknown = isShared ? undefined : await writeWriter(root, claim).catch((error: unknown) => error);
    const writer = await readWriter(root);
    const drives = (await machine.listDrives()).filter((drive) => root.startsWith(join(drive, sep)));
    const pathOnDrive = relative(drives.sort().at(-1) ?? dirname(root), root).replaceAll(sep, '/');
    const name = (known.get(id) ?? known.here(id))?.name ?? diskNameOf(dirname(root), known.all);
    await known.save(id, {
      library,
      name,
      root,
      pathOnDrive,
      turn: writer?.turn ?? 0,
      birthMs: await birthOf(root),
      house: keys.current.store,
    });
    this.#strangers.delete(id);
    return { id, library, root, writer, claimError, wasShared: isShared, drive: await machine.diskOf(root) };
  }

  /** The folders that a disk has to convert. A person may have moved the cache back into one since. */
  async oldCachesOf(root: string): Promise<string[]> {
    const caches: string[] = [];
    for (const cache of await readConverted(root)) {
      const writer = await writerOfNote(dirname(cache));
      const isInUse =
        writer && writer !== this.#options.self ? this.#isInHouse(writer) : await this.#isCacheInUse(dirname(cache));
      if (!isInUse) caches.push(cache);
    }
    return caches;
  }

  /** The id that awaits this computer's full copy in the old format, if that is among these folders. */
  #expectedWith(oldCaches: readonly string[]): DiskIdentity | undefined {
    const { known, settings } = this.#options;
    const { folder = '' } = settings.copies.formerCopy ?? {};
    if (!oldCaches.some((cache) => basename(dirname(cache)) === basename(folder))) return undefined;
    return known.stored.find(({ turn, root }) => turn === 0 && dirname(root) === dirname(folder));
  }

  #isInHouse(peer: PeerId): boolean {
    const { members, catalog } = this.#options;
    return members.isOnline(peer) || (members.knows(peer) && !catalog.isForgotten(peer) && !catalog.leaves(peer));
  }

  async #setUp(found: FoundDisk, oldCaches: readonly string[]): Promise<void> {
    const { root } = found;
    await furnish(root);
    const converted = await readConverted(root);
    const added = oldCaches.filter((cache) => !converted.includes(cache));
    if (added.length > 0) await writeConverted(root, [...converted, ...added]);
    if ((await readIdentity(root))?.id !== found.id) await writeIdentity(root, found);
  }

  #isCacheInUse(folder: string): Promise<boolean> {
    return isWithin(folder, [
      expandHome(this.#options.settings.copies.folder ?? cachesFolder(this.#options.machine.caches)),
    ]);
  }

  async #isShared({ id, root }: FoundDisk): Promise<boolean> {
    return this.#options.shared.sharersOf(id, await birthOf(root)).length > 0;
  }

  async #isClone({ id, root }: FoundDisk): Promise<boolean> {
    const { known } = this.#options;
    const turn = (await readWriter(root))?.turn ?? Infinity;
    return turn < ((known.get(id) ?? known.here(id))?.turn ?? 0) || known.isCopy(id, await birthOf(root));
  }

  async #libraries(): Promise<string[]> {
    const { known, machine } = this.#options;
    return [...known.all.map(({ library }) => library), ...(await restoredLibraries(machine.caches.data))];
  }

  /** A backup that was never used is anybody's. */
  async #hasMostSongsOf(root: string): Promise<boolean> {
    const entries = await new IndexFile(root).read();
    if (entries.length > 0)
      return this.#hasMostOf(
        entries.flatMap((entry) => (entry.kind === 'song' && isInMusic(entry) ? entry.payload : [])),
      );
    return !(await readWriter(root)) && !(await readdir(join(root, MUSIC)).catch(ignoreMissing))?.length;
  }

  async #hasMostOf(payloads: readonly PayloadId[]): Promise<boolean> {
    const { catalog } = this.#options;
    await catalog.complete();
    const { holders } = await catalog.library();
    const isHere = (payload: PayloadId): boolean =>
      holders.audiosOf(payload).some((song) => holders.filesOf(song).length > 0);
    return 2 * payloads.filter(isHere).length > payloads.length;
  }

  /** The folders in the old format that this computer wrote, or one that it replaces. The latest comes first. */
  async #oldCopiesIn(folder: string): Promise<{ ours: string[]; hasStrangers: boolean }> {
    const { self, known, members, settings } = this.#options;
    const libraries = await this.#libraries();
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
      // Release 0.4 leaves no note, so only the folder's name tells whose it is.
      const users = writer
        ? [writer]
        : members
            .all()
            .flatMap(({ peer }) =>
              peer !== self && dirname(cache).endsWith(`(${safeName(members.nameOf(peer), '')})`) ? peer : [],
            );
      if (users.some((peer) => this.#isInHouse(peer))) continue;
      const payloads = payloadsAmong(await readdir(cache));
      if (libraries.includes(libraryOfCache(cache)) || (await this.#hasMostOf(payloads))) result.ours.push(cache);
      else result.hasStrangers = true;
    }
    return result;
  }
}
