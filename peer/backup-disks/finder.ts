// Finds the house's backup disks wherever they are mounted, and decides whether a backup is this library's.
import { dirname, join, relative, sep } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { type PeerId, randomId } from '../../lib/ids.ts';
import {
  backupRootsIn,
  birthOf,
  type DiskIdentity,
  readIdentity,
  readWriter,
  setUpBackup,
  unusedRootIn,
  writeWriter,
} from '../../storage/backup-disk/layout.ts';
import { type NetworkCacheOptions } from '../../storage/cache/network-cache.ts';
import type { DiskOf } from '../../storage/disks/disk.ts';
import type { ListDrives } from '../../storage/disks/drives.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Members } from '../members/members.ts';
import type { Connection } from './connected-disk.ts';
import { diskNameOf, type DiskRecord, isConnectedState } from './disk-record.ts';
import type { KnownDisks, KnownDisksOptions } from './known-disks.ts';
import type { OldFormat } from './old-format.ts';
import { hasMostSongsOf, libraryIds } from './recognition.ts';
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
  readonly #oldFormat: OldFormat;
  /** Disks of a previous house whose songs this one lacks. */
  readonly #strangers = new Set<string>();

  constructor(options: FinderOptions, oldFormat: OldFormat) {
    this.#oldFormat = oldFormat;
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
      if (await hasMostSongsOf(root, this.#options)) return 'ours';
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
    const libraries = await libraryIds(this.#options);
    const roots = await backupRootsIn(folder);
    const backups = await Promise.all(roots.map(async (root) => ({ root, identity: await readIdentity(root) })));
    let chosen = backups.find(({ identity }) => identity && known.get(identity.id)?.isForgotten === false);
    chosen ??= backups.find(({ identity }) => identity && libraries.includes(identity.library));
    for (const backup of backups) chosen ??= (await hasMostSongsOf(backup.root, this.#options)) ? backup : undefined;
    const parent = roots[0] === folder ? dirname(folder) : folder;
    const { ours, hasStrangers, expected } = await this.#oldFormat.list(parent);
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
      : (expected ?? {
          id: randomId(),
          library: before?.library ?? known.all[0]?.library ?? libraries[0] ?? randomId(),
        });
    if (!isKnown || !(await this.#isShared({ ...identity, root }))) await setUpBackup({ ...identity, root }, ours);
    return { ...identity, root };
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

  async #isShared({ id, root }: FoundDisk): Promise<boolean> {
    return this.#options.shared.sharersOf(id, await birthOf(root)).length > 0;
  }

  async #isClone({ id, root }: FoundDisk): Promise<boolean> {
    const { known } = this.#options;
    const turn = (await readWriter(root))?.turn ?? Infinity;
    return turn < ((known.get(id) ?? known.here(id))?.turn ?? 0) || known.isCopy(id, await birthOf(root));
  }
}
