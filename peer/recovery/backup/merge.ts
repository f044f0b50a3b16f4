// Merges a backup: adds whatever the library lacks, and changes nothing that it has. Merging twice therefore does
// nothing more, and an interrupted merge can be repeated.
import type { MergedJson } from '../../../lib/api/recovery.ts';
import type { SongId } from '../../../lib/ids.ts';
import { forEachReason } from '../../../lib/restore-skips.ts';
import { forEachCount } from '../../../lib/user-data-kinds.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import type { MergeContext, MergeTarget, SongTags } from '../../user-data/base/backup.ts';
import { piecesOf } from '../../user-data/base/chosen-cover.ts';
import type { People } from '../../user-data/user-data.ts';
import { type BackupFile, decodeBackup } from './file.ts';
import { backupOf, type BackupRecord, KIND_BACKUPS, type KindBackup, type SongRecord } from './records.ts';

const CHANGES_PER_WRITE = 2_000;

export interface MergeOptions {
  readonly people: People;
  readonly library: Library;
  readonly write: (changes: readonly Change[]) => Promise<Acknowledgement>;
  /** Finds songs by their tags. */
  readonly match: (songs: readonly SongTags[]) => Promise<readonly (SongId | undefined)[]>;
}

export class Merge {
  readonly added = forEachCount(0);
  readonly skipped = forEachReason(() => 0);
  acknowledged: Acknowledgement | null = null;
  readonly #target: MergeTarget<People> & Pick<MergeOptions, 'write'>;
  readonly #mergers: ReadonlyMap<KindBackup, ReturnType<KindBackup['merger']>>;
  readonly #pending = new Map<string, Change>();
  #lastSong: SongId | undefined;

  constructor(target: MergeTarget<People> & Pick<MergeOptions, 'write'>) {
    this.#target = target;
    const context: MergeContext<People> = {
      ...target,
      count: (name, amount = 1) => (this.added[name] += amount),
      skip: (reason, amount = 1) => (this.skipped[reason] += amount),
      isPending: (key) => this.#pending.has(key),
      flush: () => this.flush(),
      acknowledge: (acknowledged) => (this.acknowledged = acknowledged),
    };
    this.#mergers = new Map(KIND_BACKUPS.map((backup) => [backup, backup.merger(context)]));
  }

  async add(record: BackupRecord): Promise<void> {
    const song = 'song' in record ? record.song : undefined;
    // The records of one song are compared with the same state, so that two plays with the same time both count.
    if (this.#pending.size >= CHANGES_PER_WRITE && (song === undefined || song !== this.#lastSong)) await this.flush();
    this.#lastSong = song;
    for (const change of await this.#changesFor(record)) this.#pending.set(change.key, change);
  }

  async flush(): Promise<void> {
    if (this.#pending.size === 0) return;
    const changes = [...this.#pending.values()];
    this.#pending.clear();
    const acknowledged = await this.#target.write(changes);
    if (this.acknowledged !== 'local only') this.acknowledged = acknowledged;
    await this.#target.people.settled();
  }

  async #changesFor(record: BackupRecord): Promise<readonly Change[]> {
    if (record.type === 'song') return [];
    if (record.type !== 'cover') return this.#mergers.get(backupOf(record))?.(record) ?? [];
    const { cover, changes } = piecesOf(Buffer.from(record.base64, 'base64'));
    return (await this.#target.people.corrections.cover(cover)) ? [] : changes;
  }
}

/** @throws PeerError BAD_FILE before anything is written, DISK_FULL */
export async function mergeBackup(file: BackupFile, options: MergeOptions): Promise<MergedJson> {
  const { people, library, match } = options;
  const missing: SongRecord[] = [];
  let [createdAtMs, hasPrivateData] = [0, false];
  for await (const record of decodeBackup(file)) {
    if (record.type === 'header') createdAtMs = record.createdAtMs;
    else if (record.type === 'song') {
      if (!library.entry(record.id)) missing.push(record);
    } else if (record.type !== 'cover' && record.type !== 'unknown')
      hasPrivateData ||= backupOf(record).isPrivate?.(record) ?? false;
  }

  // A song keeps its id as long as its audio is the same. Other encodings are found by their tags.
  const matches = missing.length > 0 ? await match(missing) : [];
  const ids = new Map<SongId, SongId>();
  const unknown = new Map<SongId, SongTags>();
  for (const [i, song] of missing.entries()) {
    if (matches[i]) ids.set(song.id, library.recordings.idToStore(matches[i]));
    else unknown.set(song.id, song);
  }

  const merge = new Merge({ ...options, isRestore: true, unknown, idOf: (song) => ids.get(song) ?? song });
  for await (const record of decodeBackup(file)) {
    if (record.type === 'unknown') merge.skipped.unsupported += 1;
    else if (record.type !== 'header') await merge.add(record);
  }
  await merge.flush();
  const exposed = hasPrivateData && people.accounts.all().length === 0;
  return {
    createdAtMs,
    added: merge.added,
    skipped: merge.skipped,
    unknownSongs: unknown.size,
    exposed,
    acknowledged: merge.acknowledged,
  };
}
