// On Linux, the mount of a pulled disk stays and answers from memory, but its device leaves the kernel's list.
import { existsSync } from 'node:fs';

class BlockDevices {
  readonly #seen = new Set<number>();

  /** Shares are never listed, and containers may hide the list, so only a device that we have seen there counts. */
  wasPulled(device: number): boolean {
    if (!this.isListed(device)) return this.#seen.has(device);
    this.#seen.add(device);
    return false;
  }

  /** The kernel answers this itself, so it never blocks. Tests replace it. @param device a file's `dev` */
  isListed(device: number): boolean {
    const [major, minor] = [(device >>> 8) & 0xfff, (device & 0xff) | ((device >>> 12) & 0xfff00)];
    return process.platform === 'linux' && existsSync(`/sys/dev/block/${major}:${minor}`);
  }
}

export const blockDevices = new BlockDevices();
