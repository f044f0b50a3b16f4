// Merges the records of a backup: adds whatever the library lacks, and changes nothing that it has, except to make it
// more private. Merging twice therefore does nothing more, and an interrupted merge can be repeated.
import type { SongId } from '../../../lib/ids.ts';
import { forEachReason } from '../../../lib/user-data/restore-skips.ts';
import { forEachCount } from '../../../lib/user-data/kinds.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import type { MergeContext, MergeTarget } from '../../user-data/base/backup.ts';
import { piecesOf } from '../../user-data/base/chosen-cover.ts';
import type { People } from '../../user-data/user-data.ts';
import { backupOf, type BackupRecord, KIND_BACKUPS, type KindBackup } from './records.ts';

const CHANGES_PER_WRITE = 2_000;

export interface MergeOptions {
  readonly people: People;
  readonly library: Library;
  readonly write: (changes: readonly Change[]) => Promise<Acknowledgement>;
  readonly match: MergeContext<People>['match'];
}

export class Merge {
  readonly added = forEachCount(0);
  /** Records that changed something, but have no number in `added`. */
  addedOther = 0;
  readonly skipped = forEachReason(() => 0);
  acknowledged: Acknowledgement | null = null;
  readonly #target: MergeTarget<People> & Pick<MergeOptions, 'write'>;
  readonly #mergers: ReadonlyMap<KindBackup, ReturnType<KindBackup['merger']>>;
  readonly #pending = new Map<string, Change>();
  readonly #finalChecks: (() => void | Promise<void>)[] = [];
  #lastSong: SongId | undefined;
  /** The merger's report on the current record. */
  #current = { isCounted: false, isWritten: false };

  constructor(target: MergeTarget<People> & MergeOptions & Pick<MergeContext<People>, 'onlyMissing' | 'store'>) {
    this.#target = target;
    const context: MergeContext<People> = {
      ...target,
      playlistIds: new Map(),
      count: (name, amount = 1) => {
        this.added[name] += amount;
        this.#current.isCounted = true;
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
    this.#current = { isCounted: false, isWritten: false };
    const changes = await this.#changesFor(record);
    const { isCounted, isWritten } = this.#current;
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

  async #changesFor(record: BackupRecord): Promise<readonly Change[]> {
    if (record.type === 'song') return [];
    if (record.type !== 'cover') return this.#mergers.get(backupOf(record))?.(record) ?? [];
    const { cover, changes } = piecesOf(Buffer.from(record.base64, 'base64'));
    return (await this.#target.people.corrections.cover(cover)) ? [] : changes;
  }
}
