// Merges the records of a backup: adds whatever the library lacks, and changes nothing that it has, except to make it
// more private. Merging twice therefore does nothing more, and an interrupted merge can be repeated.
import type { SongId } from '../../../lib/ids.ts';
import { kindOf } from '../../../lib/protocol/kinds.ts';
import { forEachReason } from '../../../lib/user-data/restore-skips.ts';
import { forEachCount, isOffered, RESTORE_COUNTS, type RestoreCount } from '../../../lib/user-data/kinds.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import { type MergeContext, type MergeTarget, winnersByKey } from '../../user-data/base/backup.ts';
import { piecesOf } from '../../user-data/base/chosen-cover.ts';
import { isDeleted } from '../../user-data/base/merge.ts';
import type { People } from '../../user-data/user-data.ts';
import { backupOf, type BackupRecord, isOffering, KIND_BACKUPS, type KindBackup } from './records.ts';

const CHANGES_PER_WRITE = 2_000;

export interface MergeOptions {
  readonly people: People;
  readonly library: Library;
  readonly write: (changes: readonly Change[]) => Promise<Acknowledgement>;
  readonly match: MergeContext<People>['match'];
}

type Target = MergeTarget<People> & MergeOptions & Pick<MergeContext<People>, 'onlyMissing' | 'store'>;

/** What a merger, which is the code that merges one kind of user data, has counted and written for one record. */
interface Report {
  readonly counts: { readonly name: RestoreCount; readonly amount: number }[];
  isWritten: boolean;
}

export class Merge {
  readonly added = forEachCount(RESTORE_COUNTS, () => 0);
  /** Records that changed something, but have no number in `added`. */
  addedOther = 0;
  readonly skipped = forEachReason(() => 0);
  acknowledged: Acknowledgement | null = null;
  readonly #target: Target;
  readonly #mergers: ReadonlyMap<KindBackup, ReturnType<KindBackup['merger']>>;
  readonly #pending = new Map<string, Change>();
  readonly #finalChecks: (() => void | Promise<void>)[] = [];
  /** The keys that people have deleted here, by register. Each register is read when it is first needed. */
  readonly #deletedKeys = new Map<string, ReadonlySet<string>>();
  #lastSong: SongId | undefined;
  #current: Report = { counts: [], isWritten: false };

  constructor(target: Target) {
    this.#target = target;
    const context: MergeContext<People> = {
      ...target,
      playlistIds: new Map(),
      count: (name, amount = 1) => {
        this.added[name] += amount;
        this.#current.counts.push({ name, amount });
      },
      skip: (reason, amount = 1) => (this.skipped[reason] += amount),
      atEnd: (check) => this.#finalChecks.push(check),
      isPending: (key) => this.#pending.has(key),
      flush: () => this.flush(),
      acknowledge: (acknowledged) => {
        if (this.acknowledged !== 'local only') this.acknowledged = acknowledged;
        this.#current.isWritten = true;
      },
    };
    this.#mergers = new Map(KIND_BACKUPS.map((backup) => [backup, backup.merger(context)]));
  }

  async add(record: BackupRecord): Promise<void> {
    const song = 'song' in record ? record.song : undefined;
    // The records of one song are compared with the same state, so that two plays with the same time both count.
    if (this.#pending.size >= CHANGES_PER_WRITE && (song === undefined || song !== this.#lastSong)) await this.flush();
    this.#lastSong = song;

    this.#current = { counts: [], isWritten: false };
    const changes = await this.#changesFor(record);
    const { counts, isWritten } = this.#current;
    if (this.#target.onlyMissing && (await this.#revivesDeleted(record, changes))) {
      for (const { name, amount } of counts) this.added[name] -= amount;
      return;
    }

    const isCounted = counts.length > 0;
    if (!isCounted && (isWritten || changes.some(({ key }) => !this.#pending.has(key)))) this.addedOther += 1;
    for (const change of changes) this.#pending.set(change.key, change);
  }

  async flush(): Promise<void> {
    if (this.#pending.size === 0) return;
    const changes = [...this.#pending.values()];
    this.#pending.clear();
    const acknowledged = await this.#target.write(changes);
    if (this.acknowledged !== 'local only') this.acknowledged = acknowledged;
    await this.#target.people.settled();
  }

  async finish(): Promise<void> {
    await this.flush();
    await this.#target.people.settled();
    for (const check of this.#finalChecks) await check();
  }

  /** Whether a record would bring back something that people have deleted here. The app's offer to restore missing data
   *  doesn't count such things, so accepting it must not restore them. */
  async #revivesDeleted(record: BackupRecord, changes: readonly Change[]): Promise<boolean> {
    const key = changes.at(-1)?.key;
    if (key === undefined || !isOffering(record) || backupOf(record).unseenCounter) return false;
    if (!this.#current.counts.some(({ name }) => isOffered(name))) return false;
    return (await this.#deletedKeysOf(kindOf(key))).has(key);
  }

  async #deletedKeysOf(register: string): Promise<ReadonlySet<string>> {
    const known = this.#deletedKeys.get(register);
    if (known) return known;

    const deleted = new Set<string>();
    for await (const [key, winners] of winnersByKey(this.#target.store, register))
      if (isDeleted(winners)) deleted.add(key);
    this.#deletedKeys.set(register, deleted);
    return deleted;
  }

  async #changesFor(record: BackupRecord): Promise<readonly Change[]> {
    if (record.type === 'song') return [];
    if (record.type !== 'cover') return this.#mergers.get(backupOf(record))?.(record) ?? [];
    const { cover, changes } = piecesOf(Buffer.from(record.base64, 'base64'));
    return (await this.#target.people.corrections.cover(cover)) ? [] : changes;
  }
}
