// The backup disks of the house: those in this computer's settings, merged with the other computers' registers.
import { isDeepStrictEqual } from 'node:util';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { Keyring } from '../../lib/crypto/keyring.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { Clock } from '../../lib/time.ts';
import { wereCreatedApart } from '../../storage/backup-disk/birth-time.ts';
import type { DiskWriter } from '../../storage/backup-disk/layout.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { Replica } from '../replication/replica.ts';
import { readable } from '../user-data/base/merge.ts';
import {
  decodeDisk,
  DISK_PREFIX,
  type DiskRecord,
  type DiskReport,
  encodeDisk,
  isConnectedState,
  NEW_DISK,
  NO_REPORT,
  parseStoredDisk,
  type StoredDisk,
} from './disk-record.ts';
import { type DiskMode, isUnconverted, storageModeOf, type StoredMode } from './storage-mode.ts';

export interface KnownDisksOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly keys: Pick<Keyring, 'current'>;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly replica: Pick<Replica, 'listen' | 'write'>;
  readonly settings: {
    readonly copies: StoredMode;
    saveCopies(changed: StoredMode): Promise<void>;
    areOneHouse(one: string, other: string): boolean;
  };
}

export interface HouseDisk extends DiskRecord {
  /** The computer that had the disk last. `report` is what that computer says about it. */
  readonly computer: PeerId;
  readonly report: DiskReport;
}

export class KnownDisks {
  readonly #options: KnownDisksOptions;
  readonly #registers = new Map<string, HouseDisk>();
  readonly #saves = new SerialQueue();

  /** @param onChange is called when another computer's register has changed */
  constructor(options: KnownDisksOptions, onChange: () => void) {
    this.#options = options;
    options.replica.listen({
      prefix: DISK_PREFIX,
      changed: (_, winners) => {
        this.#take(winners);
        if (winners.some(({ origin }) => origin !== options.self)) onChange();
      },
    });
  }

  async load(): Promise<void> {
    for await (const winners of this.#options.store.registers(DISK_PREFIX)) this.#take(winners);
  }

  /** The settings, with the house's latest decision about each disk. */
  get settings(): StoredMode {
    const disks = this.stored.map((disk) => {
      const { withData = false, isForgotten = disk.isForgotten } = this.get(disk.id) ?? {};
      return { ...disk, withData, isForgotten };
    });
    return { ...this.#options.settings.copies, disks };
  }

  /** Undefined for a forgotten disk. */
  modeOf(id: string): DiskMode | undefined {
    return storageModeOf(this.settings).disks.find((disk) => disk.id === id);
  }

  get stored(): StoredDisk[] {
    return (this.#options.settings.copies.disks ?? []).flatMap((disk) => parseStoredDisk(disk) ?? []);
  }

  /** Including forgotten disks. */
  get all(): HouseDisk[] {
    const ids = new Set([...this.stored, ...this.#registers.values()].map(({ id }) => id));
    return [...ids].flatMap((id) => this.get(id) ?? []);
  }

  /** This computer's own record of a disk, from its settings. */
  here(id: string | undefined): StoredDisk | undefined {
    return this.stored.find((disk) => disk.id === id);
  }

  /** Merges the computers' records of a disk. The highest turn shows who had it last. `withData` and `isForgotten` come
   *  from the latest decision, and a tie goes to the one without user data. */
  get(id: string): HouseDisk | undefined {
    const { self } = this.#options;
    const records = [...this.#registers.values()].filter((one) => one.id === id && one.computer !== self);
    const own = this.#own(id);
    if (own) records.unshift({ ...own, computer: self, report: NO_REPORT });
    const [last] = records.toSorted((a, b) => b.turn - a.turn);
    const [decision] = records.toSorted(
      (a, b) => b.decidedAtMs - a.decidedAtMs || Number(a.withData) - Number(b.withData),
    );
    if (!last || !decision) return undefined;
    return {
      ...last,
      withData: decision.withData,
      isForgotten: decision.isForgotten,
      decidedAtMs: decision.decidedAtMs,
    };
  }

  /** The disks that this computer last had at this place. */
  lastAt(root: string): StoredDisk[] {
    return this.stored.filter(
      (disk) => disk.root === root && !isUnconverted(disk) && this.get(disk.id)?.isForgotten === false,
    );
  }

  /** Whether the computer that a disk names as its writer has since reported that the disk isn't connected to it. */
  wasReleased(id: string, { computer, turn }: DiskWriter): boolean {
    const record = this.#registers.get(`${id} ${computer}`);
    return record !== undefined && record.turn >= turn && !isConnectedState(record.report.state);
  }

  isThisHouse(keyHash: string): boolean {
    const { keys, settings } = this.#options;
    return keyHash === keys.current.store || settings.areOneHouse(keyHash, keys.current.store);
  }

  /** Whether a backup with this id was created at another time than the one that this computer knows. */
  isCopy(id: string, birthMs: number): boolean {
    return wereCreatedApart(this.here(id)?.birthMs ?? 0, birthMs);
  }

  save(id: string, changed: Partial<StoredDisk>): Promise<void> {
    const { settings, keys } = this.#options;
    return this.#saves.run(async () => {
      const { library = '', name = '', pathOnDrive = '' } = this.get(id) ?? {};
      const before = this.here(id) ?? { ...NEW_DISK, id, library, name, pathOnDrive, house: keys.current.store };
      await settings.saveCopies({
        disks: [...this.stored.filter((disk) => disk.id !== id), { ...before, ...changed }],
      });
    });
  }

  /** Records a person's choice, which outranks all that this computer has heard of, whatever the clocks say. */
  decide(id: string, choice: Pick<DiskRecord, 'withData' | 'isForgotten'>): Promise<void> {
    const { clock, keys } = this.#options;
    const decidedAtMs = Math.max(Math.round(clock.wall()), (this.get(id)?.decidedAtMs ?? 0) + 1);
    return this.save(id, { ...choice, decidedAtMs, decidedIn: keys.current.store });
  }

  /** Copies the house's latest decision into this computer's settings, and writes the disk's register if it has
   *  changed. */
  async publish(id: string, report: DiskReport): Promise<void> {
    const { self, keys, replica } = this.#options;
    const own = this.#own(id);
    const merged = this.get(id);
    if (!own || !merged) return;
    const { withData, isForgotten, decidedAtMs } = merged;
    if (decidedAtMs > own.decidedAtMs)
      await this.save(id, { withData, isForgotten, decidedAtMs, decidedIn: keys.current.store });
    const value = encodeDisk({ ...own, withData, isForgotten, decidedAtMs }, report);
    if (!isDeepStrictEqual({ ...decodeDisk(value), computer: self }, this.#registers.get(`${id} ${self}`)))
      await replica.write([{ key: DISK_PREFIX + id, value }]);
  }

  /** This computer's record of a disk, if the disk backs up the present house. Consent to save user data is dropped if
   *  it was given in another house. */
  #own(id: string): StoredDisk | undefined {
    const disk = this.here(id);
    if (!disk || !this.isThisHouse(disk.house)) return undefined;
    return this.isThisHouse(disk.decidedIn) ? disk : { ...disk, withData: false, decidedAtMs: 0 };
  }

  #take(winners: readonly Operation[]): void {
    for (const { origin, key, value } of winners) {
      const record = key.startsWith(DISK_PREFIX) && value ? readable(value, decodeDisk) : undefined;
      if (record) this.#registers.set(`${record.id} ${origin}`, { ...record, computer: origin });
    }
  }
}
