// What a computer knows about a backup disk, and the register in which it tells the house. The register is below
// `holding/`, so it isn't user data.
import { basename } from 'node:path';
import { DISK_STATES, type DiskJson, USER_DATA_STATES } from '../../lib/api/backup-disks.ts';
import { isId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineValue } from '../../lib/records/values.ts';
import { displayPath } from '../../lib/system/path-bytes.ts';
import type { WallClock } from '../../lib/time.ts';
import type { DiskIdentity } from '../../storage/backup-disk/layout.ts';

export const DISK_PREFIX = 'holding/disk/';

export interface DiskRecord extends DiskIdentity {
  readonly name: string;
  /** The backup's root, relative to its mount point, by which any computer finds it. */
  readonly pathOnDrive: string;
  /** The disk's count of connections (`DiskWriter.turn`) when this computer last had it; 0 if it never had it. */
  readonly turn: number;
  /** Whether a person has agreed to save user data on it. */
  readonly withData: boolean;
  readonly isForgotten: boolean;
  /** When a person last changed the two fields above. The latest decision in the house counts. */
  readonly decidedAtMs: WallClock;
}

/** A record as it is kept in the settings, so that it outlives the database. */
export interface StoredDisk extends DiskRecord {
  /** The path at which it was last connected here; empty if it never was. */
  readonly root: string;
  /** The creation time of the backup's id file, which tells the backup from a copy of it; 0 if unknown. */
  readonly birthMs: number;
  /** The key hashes of the house that it backs up, and of the house in which `withData` was decided. */
  readonly house: string;
  readonly decidedIn: string;
  /** The music folders that a person has confirmed it to be separate from, joined by NUL. */
  readonly separateFrom: string;
}

/** A computer's report on a disk. Its `state` only describes the music, and not the user data. */
export interface DiskReport extends Omit<DiskJson, 'id' | 'name' | 'computer' | 'withData'> {
  /** The logical time of its user data. Edits with a later one aren't on it. */
  readonly dataUpTo?: Lamport;
}

export const NEW_DISK: StoredDisk = {
  id: '',
  library: '',
  name: '',
  pathOnDrive: '',
  turn: 0,
  withData: false,
  isForgotten: false,
  decidedAtMs: 0,
  root: '',
  birthMs: 0,
  house: '',
  decidedIn: '',
  separateFrom: '',
};

export const NO_REPORT: DiskReport = {
  state: 'unplugged',
  error: null,
  songs: 0,
  songsLeft: 0,
  bytesLeft: 0,
  neededBytes: 0,
  heldSongs: 0,
  onlyThere: 0,
  isSameDisk: false,
  mayBeSeparate: false,
  canUnplug: false,
  seenAtMs: null,
  completeAtMs: null,
};

/** Takes the fields that have the same type as in `defaults`. */
function withDefaults<T extends object>(value: unknown, defaults: T): T {
  const fields = Object.entries(defaults).map(([name, fallback]) => {
    const field: unknown = Object(value)[name];
    const isValid =
      typeof fallback === 'number'
        ? Number.isSafeInteger(field) && Number(field) >= 0
        : typeof field === typeof fallback;
    return [name, isValid ? field : fallback];
  });
  return Object.fromEntries(fields) as T;
}

export function parseStoredDisk(value: unknown): StoredDisk | undefined {
  const disk = withDefaults(value, NEW_DISK);
  return isId(disk.id) && isId(disk.library) && !disk.pathOnDrive.split(/[/\\]/).includes('..') ? disk : undefined;
}

export function parseReport(value: unknown): DiskReport {
  const report = withDefaults(value, { ...NO_REPORT, error: '', seenAtMs: 0, completeAtMs: 0 });
  const { sharedBy, secondsLeft, userData, dataSavedAtMs, dataUpTo } = Object(value);
  return {
    ...report,
    ...(Number.isSafeInteger(secondsLeft) && secondsLeft >= 0 && { secondsLeft }),
    ...(Array.isArray(sharedBy) && { sharedBy: sharedBy.map(String) }),
    ...(USER_DATA_STATES.includes(userData) && { userData }),
    ...(Number.isSafeInteger(dataSavedAtMs) && dataSavedAtMs >= 0 && { dataSavedAtMs }),
    ...(Number.isSafeInteger(dataUpTo) && { dataUpTo }),
    state: DISK_STATES.includes(report.state) ? report.state : 'waiting',
    error: report.error || null,
    seenAtMs: report.seenAtMs || null,
    completeAtMs: report.completeAtMs || null,
  };
}

const jsonField: codec.Codec<Readonly<Record<string, unknown>>> = {
  encode: (fields) => JSON.stringify(fields),
  decode: (wire) => JSON.parse(String(wire)),
};

/** `disk` is a DiskRecord with its `report`. Their fields are declared by NEW_DISK and NO_REPORT. */
const DISK = defineValue({ disk: jsonField }, { least: 1 });

/** Leaves out the fields that only concern this computer. */
export const encodeDisk = (
  { root, birthMs, house, decidedIn, separateFrom, ...record }: StoredDisk,
  report: DiskReport,
): Value => DISK.encode({ disk: { ...record, report } });

/** @throws if the value is malformed */
export function decodeDisk(value: Value): (DiskRecord & { readonly report: DiskReport }) | undefined {
  const { disk } = DISK.decode(value);
  const record = parseStoredDisk(disk);
  return record && { ...record, report: parseReport(disk['report']) };
}

export const isConnectedState = (state: DiskJson['state']): boolean =>
  !['unplugged', 'overdue', 'unrecognised'].includes(state);

/** Names a disk after its folder, with a number if that name is taken: disks that take turns are often mounted under
 *  one name. A drive letter isn't used as a name, because it passes on to other disks. */
export function diskNameOf(folder: string, others: readonly DiskRecord[]): string {
  const name = displayPath(basename(folder) || 'Backup');
  const taken = others.flatMap((disk) => (disk.isForgotten ? [] : disk.name.toLowerCase()));
  for (let number = 1; ; number++) {
    const numbered = number === 1 ? name : `${name} ${number}`;
    if (!taken.includes(numbered.toLowerCase())) return numbered;
  }
}
