// Finds the disks of this computer's music folders and copies.
import { isDeepStrictEqual } from 'node:util';
import { type Disk, type DiskOf, UNKNOWN_DISK } from '../../../storage/disks/disk.ts';
import { ownAddresses } from '../../../storage/disks/file-server.ts';
import { withMountsInside } from '../../../storage/disks/system.ts';
import type { Layout } from './rule.ts';

export class OwnDisks {
  musicFolders: readonly string[];
  #linkedFiles: readonly string[] = [];
  readonly #diskOf: DiskOf;
  /** A folder that has just been unplugged still holds songs until that is noticed, so it keeps its last disk. */
  readonly #last = new Map<string, Disk>();

  constructor(diskOf: DiskOf, musicFolders: readonly string[]) {
    this.#diskOf = diskOf;
    this.musicFolders = musicFolders;
  }

  /** @param files one on each disk that the scanner has reached through a link or a mount
   *  @returns whether they have changed */
  setLinkedFiles(files: readonly string[]): boolean {
    if (isDeepStrictEqual(files, this.#linkedFiles)) return false;
    this.#linkedFiles = files;
    return true;
  }

  async layout(copiesFolder: string): Promise<Layout> {
    const folders = await withMountsInside(this.musicFolders);
    const music = [...folders, ...this.#linkedFiles];

    // One at a time, so that a dead share blocks only one thread.
    for (const path of [copiesFolder, ...music]) {
      const disk = await this.#diskOf(path).catch(() => undefined);
      if (disk) this.#last.set(path, disk);
    }

    return {
      music: music.flatMap((path) => this.#last.get(path) ?? []),
      spares: this.#last.get(copiesFolder) ?? UNKNOWN_DISK,
      addresses: ownAddresses(),
      folders,
    };
  }
}
