// A USB disk as the guest's backup disk: what the peer reports about it, interrupting it, and what is really on it.
import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DiskJson } from '../../../../lib/api/backup-disks.ts';
import { type Home, restorableFrom, switchOn, type Trial } from './home.ts';
import { assertHasSongs, AWKWARD_SONGS, misplaced, type Song } from './songs.ts';
import type { UsbDisk } from './usb-disk.ts';
import { eventually } from './wait.ts';

export const BACKUP = 'spotify-peer backup';
export const BACKUP_MUSIC = `${BACKUP}/Music/`;
/** Each run interrupts other writes. */
const DELAY_MS_MAX = 1_000;

export type Interruption = 'a pull' | 'a power cut';

/** The files of a disk's Music folder, by their paths in it. */
export function musicAmong(files: ReadonlyMap<string, Buffer>): Map<string, Buffer> {
  const music = [...files].filter(([path]) => path.startsWith(BACKUP_MUSIC));
  return new Map(music.map(([path, bytes]) => [path.slice(BACKUP_MUSIC.length), bytes]));
}

export class BackupDisk {
  readonly usb: UsbDisk;
  readonly #home: Home;
  readonly #name: string;

  constructor(home: Home, usb: UsbDisk) {
    this.usb = usb;
    this.#home = home;
    this.#name = basename(usb.path);
  }

  async add(): Promise<void> {
    await this.#home.peer.client.api('POST /api/storage/disks', { body: { folder: this.usb.path } });
  }

  /** Unlike the storage route, the status doesn't make the peer look for its disks. */
  async report(): Promise<DiskJson | undefined> {
    const { copies } = await this.#home.peer.client.status();
    return copies?.protection?.backupDisks?.find(({ name }) => name === this.#name);
  }

  untilReported(claim: string, holds: (report: DiskJson) => boolean): Promise<DiskJson | undefined> {
    const read = () => this.report();
    return eventually(`${this.#name} ${claim}`, read, (report) => report !== undefined && holds(report));
  }

  async untilComplete(count: number): Promise<void> {
    const isDone = ({ state, songs, canUnplug }: DiskJson) => state === 'complete' && songs === count && canUnplug;
    await this.untilReported(`is complete with ${count} songs`, isDone);
  }

  /** Plugs it in once the peer has missed it, so that no earlier report is taken for a new one. */
  async reconnect(options?: string): Promise<void> {
    await this.untilReported('is unplugged', ({ state }) => state === 'unplugged');
    await this.usb.plug(options);
  }

  /**
   * The unplugged disk has just these songs as ordinary files, and restores them under their true names.
   * @returns all its files
   */
  async assertHolds(songs: readonly Song[]): Promise<Map<string, Buffer>> {
    const files = await this.usb.files();
    const music = musicAmong(files);
    const ordinary = songs.filter((song) => !AWKWARD_SONGS.includes(song));
    assertHasSongs(music, songs);
    assert.deepEqual(misplaced(music, ordinary), []);
    assert.equal(music.size, songs.length, [...music.keys()].join('\n'));
    assert.deepEqual(misplaced(await restorableFrom(this.#home, files), songs), []);
    return files;
  }
}

/** Runs each trial on all disks at once. */
export function trialsOn(disks: readonly BackupDisk[], trial: Trial) {
  return (claim: string, check: (disk: BackupDisk) => Promise<unknown>): Promise<unknown> =>
    Promise.all(disks.map((disk) => trial(`${disk.usb.format}: ${claim}`, () => check(disk))));
}

/**
 * Interrupts each disk soon after its moment has come, and leaves them all unplugged.
 * @returns how many songs each was last reported to have
 */
export async function interrupt(
  home: Home,
  disks: readonly BackupDisk[],
  { by, moment }: { readonly by: Interruption; readonly moment: (disk: BackupDisk) => Promise<void> },
): Promise<Map<BackupDisk, number>> {
  const stop = async (disk: BackupDisk): Promise<[BackupDisk, number]> => {
    await moment(disk);
    await sleep(Math.random() * DELAY_MS_MAX);
    await (by === 'a pull' ? disk.usb.pull() : disk.usb.stall());
    return [disk, (await disk.report())?.songs ?? 0];
  };
  const reported = new Map(await Promise.all(disks.map(stop)));
  if (by === 'a power cut') {
    await home.guest.cutPower();
    await switchOn(home);
  }
  for (const { usb } of disks) usb.repairIfRefused();
  return reported;
}
