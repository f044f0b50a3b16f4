// Finds the disks of this computer's music folders and copies.
import { type Disk, type DiskOf, UNKNOWN_DISK } from '../../../storage/disks/disk.ts';
import { ownAddresses } from '../../../storage/disks/file-server.ts';
import { withMountsInside } from '../../../storage/disks/system.ts';
import type { Layout } from './rule.ts';

export class OwnDisks {
  musicFolders: readonly string[];
  readonly #diskOf: DiskOf;
  /** A folder that has just been unplugged still holds songs until that is noticed, so it keeps its last disk. */
  readonly #last = new Map<string, Disk>();

  constructor(diskOf: DiskOf, musicFolders: readonly string[]) {
    this.#diskOf = diskOf;
    this.musicFolders = musicFolders;
  }

  async layout(copiesFolder: string): Promise<Layout> {
    const folders = await withMountsInside(this.musicFolders);
    // One at a time, so that a dead share blocks only one thread.
    for (const folder of [copiesFolder, ...folders]) {
      const disk = await this.#diskOf(folder).catch(() => undefined);
      if (disk) this.#last.set(folder, disk);
    }
    return {
      music: folders.flatMap((folder) => this.#last.get(folder) ?? []),
      spares: this.#last.get(copiesFolder) ?? UNKNOWN_DISK,
      addresses: ownAddresses(),
      folders,
    };
  }
}
