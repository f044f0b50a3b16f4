// Tracks whether each backup disk has the latest playlists and likes, wherever they were edited.
import { EventEmitter } from 'node:events';
import type { DiskJson, UserDataState } from '../../lib/api/backup-disks.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { isGoneKey } from '../../lib/music/song.ts';
import { kindOf } from '../../lib/protocol/kinds.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import { registersWhere } from '../../lib/user-data/kinds.ts';
import type { Replica } from '../replication/replica.ts';
import type { DiskReport } from './disk-record.ts';

const EDITED = new Set(registersWhere(({ backup }) => 'outdatesDisks' in backup && backup.outdatesDisks));
/** These keys start with `gone/` like the records of deleted playlists, but are bookkeeping for backups and the
 *  trash. */
const BOOKKEEPING = /^gone\/(series|trash)\b/;

/** Whether a change to this register makes a disk's user data out of date. A deleted file counts, because it may have
 *  passed its likes on to another song, which the backup has to name. */
const isEdit = (key: string): boolean => (EDITED.has(kindOf(key)) ? !BOOKKEEPING.test(key) : isGoneKey(key));

/** The wait after an edit. Every backup is complete, so a large one is saved less often. */
export const saveDelayMs = (lastSaveMs: Millis): Millis => Math.max(30_000, 20 * lastSaveMs);

interface Disk {
  readonly id: string;
  readonly withData: boolean;
  readonly savesData: boolean;
}

export type SaveOutcome = Extract<UserDataState, 'saved' | 'outranked' | 'failed' | 'off'>;

interface Save {
  /** A save only counts for one connection, because anything can happen to a disk while it is away. */
  readonly disk: WeakRef<Disk>;
  readonly outcome: SaveOutcome;
  readonly edits: number;
  readonly upTo: Lamport;
}

export class UserDataStates extends EventEmitter<{ edit: []; change: [] }> {
  /** Whether this computer also saves user data beside a moved cache. */
  isBesideCache = false;
  readonly #replica: Pick<Replica, 'committedTime'>;
  readonly #saves = new Map<string, Save>();
  readonly #savedAtMs = new Map<string, WallClock>();
  /** Counts the batches of edits. `#editedAt` alone would miss those of a computer that was away, which can have
   *  earlier logical times. */
  #edits = 0;
  #editedAt: Lamport = 0;

  constructor(replica: Pick<Replica, 'committedTime' | 'listen'>) {
    super();
    this.#replica = replica;
    replica.listen({
      changed: (_, winners) => {
        const edits = winners.filter(({ key }) => isEdit(key));
        if (edits.length === 0) return;
        this.#edits += 1;
        for (const { lamport } of edits) this.#editedAt = Math.max(this.#editedAt, lamport);
        this.emit('edit');
        this.emit('change');
      },
    });
  }

  /** Runs a save, and records its outcome. Edits that arrive meanwhile stay pending. */
  async track(disk: Disk, atMs: WallClock, save: () => Promise<SaveOutcome>): Promise<void> {
    const covered = { edits: this.#edits, upTo: Math.max(this.#editedAt, this.#replica.committedTime) };
    let outcome: SaveOutcome = 'failed';
    try {
      outcome = await save();
      if (outcome === 'off') this.#savedAtMs.delete(disk.id);
      else this.#savedAtMs.set(disk.id, Math.round(atMs));
    } finally {
      this.#saves.set(disk.id, { ...covered, disk: new WeakRef(disk), outcome });
      this.emit('change');
    }
  }

  /** The latest save since the disk was connected, or began to get user data. */
  latestOn(disk: Disk): Save | undefined {
    const save = this.#saves.get(disk.id);
    if (save?.disk.deref() !== disk) return undefined;
    return save.outcome === 'off' && disk.savesData ? undefined : save;
  }

  /** @param disk undefined unless it is connected to this computer */
  reportOn(id: string, disk: Disk | undefined): Partial<DiskReport> {
    const dataSavedAtMs = this.#savedAtMs.get(id);
    const last = dataSavedAtMs === undefined ? {} : { dataSavedAtMs };
    if (!disk?.withData) return last;
    const save = this.latestOn(disk);
    if (!save || (save.edits !== this.#edits && ['saved', 'outranked'].includes(save.outcome)))
      return { ...last, userData: 'pending', canUnplug: false };
    return { ...last, userData: save.outcome, dataUpTo: save.upTo };
  }

  /** Combines music and user data into one state. An edit counts before the disk's computer has heard of it. */
  combine({ dataUpTo = Infinity, ...disk }: DiskJson & DiskReport): DiskJson {
    const { withData, state, userData = 'unknown' } = disk;
    if (!withData) return { ...disk, userData: 'off' };
    if (userData === 'pending' || (userData === 'saved' && dataUpTo < this.#editedAt))
      return { ...disk, userData: 'pending', canUnplug: false, state: state === 'complete' ? 'copying' : state };
    if (userData === 'failed' && state === 'complete')
      return { ...disk, state: 'failing', error: 'playlists and likes could not be saved' };
    return { ...disk, userData };
  }
}
