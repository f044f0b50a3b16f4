// Remembers what is on each of this computer's disks, so that one in a drawer still counts in its reports.
//
//     <id>            JSON: [when it was last complete, when it was last seen, drive, whether that has the music too, or null,
//                     neighbours]
//     <id> payloads   the ids of its audio, joined
//     <id> unknown    the ids of its songs that the library never had, joined
import { checker } from '../../lib/check.ts';
import { hex } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import { type Database, section, type Section, written } from '../../storage/database.ts';
import type { Disk } from '../../storage/disks/disk.ts';
import { diskField } from '../copies/protection/layout-register.ts';
import { readable } from '../user-data/base/merge.ts';
import type { Separation } from './separation.ts';

export interface Inventory {
  /** The drive, with its ids hashed as in the register of a computer's disks (layout-register.ts). */
  readonly drive: Disk;
  readonly separation: Separation;
  /** The ids of the other backups on that drive, and of the computers whose cache or music is on it. */
  readonly neighbours: readonly string[];
  readonly seenAtMs: WallClock;
  readonly completeAtMs: WallClock | null;
  readonly payloads: ReadonlySet<string>;
  /** The songs in the disk's Music folder that the library has no record of. */
  readonly unknown?: readonly string[] | undefined;
}

const check = checker('BAD_FILE');

/** The identity of a drive while it is unplugged. The system renumbers its drives at every boot, so the id of its
 *  backup stands in for the drive's ids. */
export const whileAway = (id: string, drive: Disk): Disk =>
  drive.isShare || drive.ids.length === 0 ? drive : { ...drive, ids: [id.slice(0, 8)] };

export class Inventories {
  readonly #database: Database;
  readonly #rows: Section;
  readonly #loaded = new Map<string, Inventory>();
  readonly #saved = new Map<string, Inventory>();

  constructor(database: Database) {
    this.#database = database;
    this.#rows = section(database, 'backup-disk');
  }

  get(id: string): Inventory | undefined {
    return this.#loaded.get(id);
  }

  set(id: string, inventory: Inventory): void {
    this.#loaded.set(id, inventory);
  }

  /** Without usable rows, a disk counts for nothing until it returns. */
  async load(id: string): Promise<void> {
    const [record, ids, unknown] = await this.#rows.getMany([id, `${id} payloads`, `${id} unknown`]);
    if (!record || !ids) return;

    const inventory = readable(record, (value): Inventory => {
      const fields = check.list(JSON.parse(Buffer.from(value).toString()), 4);
      const [completeAtMs, seenAtMs, drive, isSameDisk, neighbours = []] = fields;
      return {
        drive: diskField.decode(drive),
        separation: isSameDisk === null ? 'unknown' : isSameDisk ? 'same' : 'separate',
        neighbours: check.list(neighbours).map((neighbour) => check.text(neighbour, 32)),
        seenAtMs: check.count(seenAtMs),
        completeAtMs: typeof completeAtMs === 'number' ? completeAtMs : null,
        payloads: new Set(hex(ids).match(/.{32}/g)),
        unknown: (unknown && hex(unknown).match(/.{32}/g)) ?? [],
      };
    });
    if (inventory) for (const map of [this.#loaded, this.#saved]) map.set(id, inventory);
  }

  async save(): Promise<void> {
    for (const [id, inventory] of this.#loaded) {
      const saved = this.#saved.get(id);
      if (saved === inventory) continue;
      const { completeAtMs, seenAtMs, drive, separation, neighbours, payloads, unknown } = inventory;
      const isSameDisk = separation === 'unknown' ? null : separation === 'same';
      const record = [completeAtMs, seenAtMs, diskField.encode(whileAway(id, drive)), isSameDisk, neighbours];
      await written(this.#database, async () => {
        if (saved?.payloads !== payloads)
          await this.#rows.put(`${id} payloads`, Buffer.from([...payloads].join(''), 'hex'));
        if (unknown && saved?.unknown !== unknown)
          await this.#rows.put(`${id} unknown`, Buffer.from(unknown.join(''), 'hex'));
        await this.#rows.put(id, Buffer.from(JSON.stringify(record)));
      });
      this.#saved.set(id, inventory);
    }
  }
}
