// A USB disk for the guest, which is an image file outside it.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { Guest } from './guest.ts';
import { scratch } from './prepare.ts';

const FORMATS = {
  FAT32: { type: 'vfat', options: 'utf8,flush', make: ['mkfs.vfat', '-F', '32', '-s', '64'] },
  exFAT: { type: 'exfat', options: 'defaults', make: ['mkfs.exfat'] },
  NTFS: { type: 'ntfs-3g', options: 'windows_names', make: ['mkfs.ntfs', '--fast', '--force'] },
} as const;
export type Format = keyof typeof FORMATS;
export const ALL_FORMATS = Object.keys(FORMATS) as Format[];

const SEARCH_BYTES = 16 << 20;
const SLOW_WRITES_PER_SECOND = 20;
let serialNumbers = 0;

export class UsbDisk {
  readonly format: Format;
  /** Its mount point. */
  path: string;
  readonly #guest: Guest;
  readonly #serial = `disk${++serialNumbers}`;
  readonly image = join(scratch, `${this.#serial}.img`);
  readonly #device = `/dev/disk/by-id/usb-QEMU_QEMU_HARDDISK_${this.#serial}-0:0`;

  constructor(guest: Guest, format: Format) {
    this.#guest = guest;
    this.format = format;
    this.path = `/mnt/${format}-${this.#serial}`;
    const [program, ...args] = FORMATS[format].make;
    execFileSync('truncate', ['--size=4G', this.image]);
    execFileSync(program, [...args, this.image], { stdio: 'pipe' });
  }

  /** Plugs it in, and mounts it by hand, so that nothing unmounts it when it is pulled. */
  async plug(options = 'uid=1000'): Promise<void> {
    await this.#guest.run(`umount --lazy --no-canonicalize ${this.path} || true`);
    await this.#mount(this.path, options);
  }

  async pull(): Promise<void> {
    await this.#guest.unplug(this.#serial);
    await this.#guest.run(`while [ -L ${this.#device} ]; do sleep 1; done`);
  }

  /** Makes it as slow as a cheap stick until it is pulled, so that an interruption falls between its writes. */
  slowDown(): Promise<void> {
    return this.#guest.limitWrites(this.#serial, { perSecond: SLOW_WRITES_PER_SECOND });
  }

  /** Holds back its writes, so that one power cut can catch several disks at the right moment. */
  stall(): Promise<void> {
    return this.#guest.limitWrites(this.#serial, { bytesPerSecond: 1 });
  }

  /** Waits until no file on it is open, and removes it safely. */
  async eject(): Promise<void> {
    await this.#guest.run(`until umount ${this.path}; do sleep 1; done; sync ${this.#device}`);
    await this.pull();
  }

  /**
   * Reads the image of an unplugged disk through a new, read-only mount that only root can reach.
   * @returns the contents of its files, by path
   */
  async files(): Promise<Map<string, Buffer>> {
    const path = `/root/${this.#serial}`;
    try {
      await this.#mount(path, 'ro');
      const files = await this.#guest.readFiles(path);
      await this.#guest.run(`umount ${path}`);
      return files;
    } finally {
      await this.pull();
    }
  }

  /** ntfs-3g keeps no journal, so after an interruption it may refuse a disk until its file table has been repaired. */
  repairIfRefused(): void {
    if (this.format !== 'NTFS' || spawnSync('ntfs-3g.probe', ['--readonly', this.image]).status === 0) return;
    console.log('# NTFS needs ntfsfix');
    execFileSync('ntfsfix', ['--clear-dirty', this.image], { stdio: 'pipe' });
  }

  /** Finds these bytes in the image of an unplugged disk, and changes the first. */
  async damage(bytes: Buffer): Promise<void> {
    const image = await open(this.image, 'r+');
    const buffer = Buffer.alloc(SEARCH_BYTES + bytes.length);
    try {
      for (let position = 0; (await image.read({ buffer, position })).bytesRead > 0; position += SEARCH_BYTES) {
        const at = buffer.indexOf(bytes);
        if (at >= 0) return void (await image.write(Buffer.of(~buffer.readUInt8(at)), 0, 1, position + at));
      }
      assert.fail(`the bytes to damage aren't on ${this.format}`);
    } finally {
      await image.close();
    }
  }

  async #mount(path: string, extraOptions: string): Promise<void> {
    const { type, options } = FORMATS[this.format];
    await this.#guest.plug(this.#serial, this.image);
    await this.#guest.run(`until [ -e ${this.#device} ]; do sleep 1; done
      mount --mkdir -t ${type} -o ${options},${extraOptions} ${this.#device} ${path}`);
  }
}
