// Finds the house's backup disks wherever they are mounted, and decides whether a backup is this library's.
//
// A disk names its *writer*, the one computer that may write to it. Becoming the writer raises the disk's *turn*, so a
// *clone* (a copy of a backup, with the same id) falls behind its original.
import { dirname, join, relative, sep } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import { type PeerId, randomId } from '../../lib/ids.ts';
import {
  backupRootsIn,
  birthOf,
  type DiskIdentity,
  type FoundDisk,
  readIdentity,
  readWriter,
  repairIdentity,
  setUpBackup,
  unusedRootIn,
  writeWriter,
} from '../../storage/backup-disk/layout.ts';
import type { Connection } from './connected-disk.ts';
import { diskNameOf, type DiskRecord } from './disk-record.ts';
import type { FinderOptions } from './finder-options.ts';
import type { OldFormat } from './old-format.ts';
import { hasMostSongsOf, libraryIds } from './recognition.ts';

export class DiskFinder {
  readonly #options: FinderOptions;
  readonly #oldFormat: OldFormat;
  /** Disks of a previous house whose songs this one lacks. */
  readonly #strangers = new Set<string>();

  constructor(options: FinderOptions, oldFormat: OldFormat) {
    this.#oldFormat = oldFormat;
    this.#options = options;
  }

  /** The paths at which to look for the disks that aren't connected. */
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

  /** Reads a backup's id. Release 0.6 wrote no second file with the id, so a lost id is restored from the settings if
   *  this is provably the same disk. */
  async identify(root: string): Promise<DiskIdentity | undefined> {
    const { self, known } = this.#options;
    const identity = await readIdentity(root);
    if (identity) return identity;

    const writer = await readWriter(root);
    const birthMs = await birthOf(root);
    const disk = known.lastAt(root).find((one) => birthMs > 0 && one.birthMs === birthMs && one.turn === writer?.turn);
    if (!disk || writer?.computer !== self || (await this.#isClone(disk)) || (await this.#hasMusicFolder(root)))
      return undefined;

    await repairIdentity(root, disk);
    return readIdentity(root);
  }

  /** Decides whether this computer carries on with a disk without being asked. */
  async judge(found: FoundDisk): Promise<'ours' | 'unrecognised' | 'left alone'> {
    const { known, machine } = this.#options;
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

    const isUnchanged = (await readWriter(root))?.turn === known.here(id)?.turn;
    return isUnchanged || !(await this.#hasOtherWriter(found)) ? 'ours' : 'left alone';
  }

  /** Finds this library's backup in a folder that a person has chosen, or starts one. If the folder's backup can't be
   *  continued, `beside` allows a second one. @throws PeerError EXISTS */
  async choose(folder: string, { beside = false }): Promise<FoundDisk> {
    const { known } = this.#options;

    const libraries = await libraryIds(this.#options);
    const roots = await backupRootsIn(folder);
    const backups = await Promise.all(roots.map(async (root) => ({ root, identity: await this.identify(root) })));
    let chosen = backups.find(({ identity }) => identity && known.get(identity.id)?.isForgotten === false);
    chosen ??= backups.find(({ identity }) => identity && libraries.includes(identity.library));
    for (const backup of backups) chosen ??= (await hasMostSongsOf(backup.root, this.#options)) ? backup : undefined;

    if (chosen && !chosen.identity && (await this.#hasMusicFolder(chosen.root))) {
      if (!beside)
        throw new PeerError(
          'EXISTS',
          `a music folder is inside the backup in ${folder}, so nothing was changed; stop sharing it, or start a second backup beside it`,
        );
      chosen = undefined;
    }

    const parent = roots[0] === folder ? dirname(folder) : folder;
    const { ours, hasStrangers, expected } = await this.#oldFormat.list(parent);
    const isForeign = !chosen && ours.length === 0 && (roots.length > 0 || hasStrangers);
    if (isForeign && this.#options.machine.scanning())
      throw new PeerError(
        'BUSY',
        `cannot tell yet whether the backup in ${folder} is yours; try again when the scan has finished`,
        { reason: 'stillScanning' },
      );
    if (isForeign && !beside)
      throw new PeerError(
        'EXISTS',
        `${folder} has a backup of another library, so nothing was changed; restore it, or start a second backup beside it`,
      );

    const root = chosen?.root ?? (await unusedRootIn(parent));
    const before = chosen?.identity;
    // A backup keeps its id unless it is a clone. Otherwise it gets the id that was reserved for this computer's copy
    // in the old format, the id that it has lost, or a new one.
    const isKnown = before && !(await this.#isClone({ ...before, root }));
    const identity = isKnown
      ? before
      : (expected ??
        (chosen && !before ? await this.#takeOverId(root) : undefined) ?? {
          id: randomId(),
          library: before?.library ?? known.all[0]?.library ?? libraries[0] ?? randomId(),
        });
    if (!isKnown || !(await this.#isShared({ ...identity, root }))) await setUpBackup({ ...identity, root }, ours);
    return { ...identity, root };
  }

  /** Makes this computer the disk's writer, unless it has a music folder inside. */
  async claim({ id, library, root }: FoundDisk): Promise<Connection> {
    const { keys, known, machine } = this.#options;
    const isShared = await this.#isShared({ id, library, root });
    const claimError: unknown = isShared
      ? undefined
      : await this.#takeTurn({ id, library, root }).catch((error: unknown) => error);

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

    const connection = {
      id,
      library,
      root,
      writer,
      claimError,
      wasShared: isShared,
      drive: await machine.diskOf(root),
    };
    if (!isShared && !claimError) await this.repair(connection);
    return connection;
  }

  /** Retries a failed claim, or else restores the files with the id. */
  async repair(connection: Connection): Promise<void> {
    try {
      if (await this.#isClone(connection)) return;
      if (!connection.claimError) await repairIdentity(connection.root, connection);
      else if (!(await this.#hasOtherWriter(connection))) await this.#takeTurn(connection);
    } catch {
      // A failed claim is already reported, and one file with the id is enough to carry on, as on a full disk.
    }
  }

  /** Gives a backup that has lost its id the id of the disk that was last at this path, if there was only one. The
   *  backup may be a copy of that disk, so the consent to save user data is withdrawn. */
  async #takeOverId(root: string): Promise<DiskIdentity | undefined> {
    const { known } = this.#options;
    const [disk, ...others] = known.lastAt(root);
    if (!disk || others.length > 0 || known.get(disk.id)?.computer !== this.#options.self) return undefined;
    await known.decide(disk.id, { withData: false, isForgotten: false });
    await known.save(disk.id, { separateFrom: '' });
    return { id: disk.id, library: disk.library };
  }

  async #takeTurn({ id, root }: FoundDisk): Promise<void> {
    const { self, name, clock, known } = this.#options;
    const turn = Math.max((await readWriter(root))?.turn ?? 0, known.get(id)?.turn ?? 0) + 1;
    await writeWriter(root, { computer: self, name, turn, atMs: Math.round(clock.wall()) });
  }

  /** Whether another computer may still be writing to the disk. */
  async #hasOtherWriter({ id, root }: FoundDisk): Promise<boolean> {
    const { self, known, members, machine } = this.#options;
    const writer = await readWriter(root);
    if (!writer || writer.computer === self) return false;
    // Several computers can reach a share at once, even if they can't reach each other.
    if ((await machine.diskOf(root)).isShare) return true;
    return members.isOnline(writer.computer as PeerId) && !known.wasReleased(id, writer);
  }

  /** Like `#isShared`, for a backup without an id. */
  async #hasMusicFolder(root: string): Promise<boolean> {
    const { known, shared, machine } = this.#options;
    return (
      known.lastAt(root).some(({ id }) => shared.sharersOf(id).length > 0) || machine.foldersInBackups.isAnyInside(root)
    );
  }

  /** Whether some computer has a music folder inside the backup. */
  async #isShared({ id, root }: FoundDisk): Promise<boolean> {
    return this.#options.shared.sharersOf(id, await birthOf(root)).length > 0;
  }

  async #isClone({ id, root }: FoundDisk): Promise<boolean> {
    const { known } = this.#options;
    const turn = (await readWriter(root))?.turn ?? Infinity;
    return turn < ((known.get(id) ?? known.here(id))?.turn ?? 0) || known.isCopy(id, await birthOf(root));
  }
}
