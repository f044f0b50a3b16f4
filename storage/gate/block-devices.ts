// On Linux, the mount of a pulled disk stays and answers from memory, but its device leaves the kernel's list.
import { existsSync, readdirSync } from 'node:fs';

const LIST = '/sys/dev/block';

const majorOf = (device: number): number => (device >>> 8) & 0xfff;
const minorOf = (device: number): number => (device & 0xff) | ((device >>> 12) & 0xfff00);

class BlockDevices {
  readonly #seen = new Set<number>();

  /** Shares are never listed, and containers may hide the list, so only a device that we have seen there counts. */
  wasPulled(device: number): boolean {
    if (!this.isListed(device)) return this.#seen.has(device);
    this.#seen.add(device);
    return false;
  }

  /** Weaker evidence than `wasPulled`, which also covers a disk that was pulled before the program started. */
  seemsPulled(device: number): boolean {
    try {
      return majorOf(device) !== 0 && !this.isListed(device) && readdirSync(LIST).length > 0;
    } catch {
      return false;
    }
  }

  /** The kernel answers this itself, so it never blocks. Tests replace it. @param device a file's `dev` */
  isListed(device: number): boolean {
    return process.platform === 'linux' && existsSync(`${LIST}/${majorOf(device)}:${minorOf(device)}`);
  }
}

export const blockDevices = new BlockDevices();
