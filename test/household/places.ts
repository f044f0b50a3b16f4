// Where the household's folders are. Each disk is a folder at the top of the house, so a path tells which disk it is on.
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { access } from 'node:fs/promises';
import { join, relative, sep } from 'node:path';
import type { DiskOf } from '../../storage/disks/disk.ts';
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
    const { isOnNas, folderOf } = this.#model.computer(computer);
    return isOnNas ? join(this.#root, NAS, folderOf, 'music') : join(this.#root, computer, 'music');
  }

  /** Unplugging a backup disk renames its folder. */
  backupOf(computer: string): Record<'plugged' | 'unplugged', string> {
    const disks = { 'a USB disk': `${computer}-usb`, 'its own disk': computer, 'the NAS': NAS };
    const plugged = join(this.#root, disks[this.#model.computer(computer).backupPlace], `${computer}-backup`);
    return { plugged, unplugged: `${plugged}-unplugged` };
  }

  diskAt(path: string): string {
    return relative(this.#root, path).split(sep)[0] as string;
  }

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
        const [source, target] = [join(from, name), join(to, name)];
        if (!existsSync(source)) rmSync(target);
        else if (!existsSync(target) || !readFileSync(source).equals(readFileSync(target)))
          cpSync(source, target, { preserveTimestamps: true });
      }
    }
  }
}
