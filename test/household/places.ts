// Where the household's folders are. A computer's disk and the NAS are folders at the top of the house, and a backup
// disk is a folder that is renamed when it is plugged in or unplugged.
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { access } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';
import type { DiskOf } from '../../storage/disks/disk.ts';
import type { BackupDisk } from './backups/model.ts';
import { bytesBelow } from './backups/space.ts';
import { filesBelow } from './disks.ts';
import type { Model } from './model.ts';

const NAS = 'nas';

export class Places {
  readonly #root: string;
  readonly #model: Model;

  constructor(root: string, model: Model) {
    this.#root = root;
    this.#model = model;
  }

  musicOf(computer: string): string {
    const { isOnNas, folderOf, folderName } = this.#model.computer(computer);
    return isOnNas ? join(this.#root, NAS, folderOf, folderName) : join(this.#root, computer, folderName);
  }

  folderOf({ name, place, computer, port }: BackupDisk): string {
    if (!port) return join(this.#root, 'drawer', name);
    if (place === 'a USB disk') return join(this.#root, computer, port);
    return join(this.#root, place === 'the NAS' ? NAS : computer, name);
  }

  /** Fails if something was written to the mount point while it had no disk. */
  plugIn(disk: BackupDisk, to: Pick<BackupDisk, 'computer' | 'port'>): void {
    const from = this.folderOf(disk);
    Object.assign(disk, to);
    mkdirSync(dirname(this.folderOf(disk)), { recursive: true });
    renameSync(from, this.folderOf(disk));
  }

  unplug(disk: BackupDisk): void {
    this.plugIn(disk, { computer: disk.computer, port: undefined });
  }

  drivesOf(computer: string): string[] {
    return this.#model.backupDisks.flatMap((disk) =>
      disk.place === 'a USB disk' && disk.computer === computer && disk.port ? this.folderOf(disk) : [],
    );
  }

  backupDiskAt(path: string): BackupDisk | undefined {
    return this.#model.backupDisks.find((disk) => (path + sep).startsWith(this.folderOf(disk) + sep));
  }

  diskAt(path: string): string {
    const backup = this.backupDiskAt(path);
    if (!backup) return relative(this.#root, path).split(sep)[0] as string;
    return { 'a USB disk': backup.name, 'its own disk': backup.computer, 'the NAS': NAS }[backup.place];
  }

  readonly freeBytesAt = (path: string): number | undefined => {
    const disk = this.backupDiskAt(path);
    return disk?.limitBytes === undefined ? undefined : disk.limitBytes - bytesBelow(this.folderOf(disk));
  };

  /** Answers the peers in place of the operating system. */
  readonly diskOf: DiskOf = async (path) => {
    await access(path);
    return { ids: [this.diskAt(path)], isShare: this.diskAt(path) === NAS };
  };

  /** Passes changes on to the mirrors of a music folder, as a sync tool does whether or not their peers are running. */
  mirror(computer: string): void {
    const from = this.musicOf(computer);
    for (const to of this.#model.sharersOf(computer).map(({ name }) => this.musicOf(name))) {
      const names = [from, to].flatMap((folder) => filesBelow(folder).map((path) => relative(folder, path)));
      for (const name of new Set(names.filter((each) => each.endsWith('.wav')))) {
        const source = join(from, name);
        const target = join(to, name);
        if (!existsSync(source)) rmSync(target);
        else if (!existsSync(target) || !readFileSync(source).equals(readFileSync(target)))
          cpSync(source, target, { preserveTimestamps: true });
      }
    }
  }
}
