// The system's mount points, under the paths by which one look reaches them.
import { join, relative } from 'node:path';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { realpath } from '../../gate/fs.ts';
import { isBelow } from './is-below.ts';

export class KnownMounts {
  readonly #real: ReadonlySet<string>;
  readonly #linked = new Set<string>();

  /** @param mountPoints real paths */
  constructor(mountPoints: ReadonlySet<string>) {
    this.#real = mountPoints;
  }

  has(folder: string): boolean {
    return this.#real.has(folder) || this.#linked.has(folder);
  }

  /** Adds the paths that lead through a linked folder to the mount points inside it. */
  async addLink(link: string): Promise<void> {
    const target = this.#real.size > 0 && (await realpath(pathOnDisk(link)).catch(() => undefined));
    if (!target) return;
    for (const mount of this.#real) if (isBelow(mount, target)) this.#linked.add(join(link, relative(target, mount)));
  }
}
