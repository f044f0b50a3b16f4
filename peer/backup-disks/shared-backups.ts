// Knows which computers share a folder inside each backup, whether or not they are online, and announces this one's.
import { isDeepStrictEqual } from 'node:util';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Trouble } from '../../lib/log.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import { SHARED_BACKUPS, SHARED_BACKUPS_KEY, type SharedBackup } from '../../lib/protocol/shared-backups.ts';
import type { Millis } from '../../lib/time.ts';
import { wereCreatedApart } from '../../storage/backup-disk/birth-time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { OwnRegisters } from '../replication/own-registers.ts';
import type { Replica } from '../replication/replica.ts';
import { readable } from '../user-data/base/merge.ts';
import type { FoldersInBackups } from './folders-in-backups.ts';

const SCAN_WAIT_MS: Millis = 500;
const RETRY_MS: Millis = 60_000;

export interface SharedBackupsOptions {
  readonly self: PeerId;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly replica: Pick<Replica, 'listen' | 'write'>;
  readonly catalog: Pick<Catalog, 'isForgotten'>;
  readonly ownRegisters: Pick<OwnRegisters, 'reconcile'>;
  readonly machine: { readonly foldersInBackups: FoldersInBackups; readonly scanning: () => boolean };
}

export class SharedBackups {
  readonly #options: SharedBackupsOptions;
  readonly #announced = new Map<PeerId, readonly SharedBackup[]>();
  readonly #task: Task;

  constructor(options: SharedBackupsOptions, onChange: () => void) {
    this.#options = options;
    const onError = options.trouble('cannot announce the music folders that are inside a backup');
    this.#task = options.tasks.add('shared backups', { retryMs: RETRY_MS, onError }, () => this.#announce());
    options.replica.listen({
      prefix: SHARED_BACKUPS_KEY,
      changed: (_, winners) => {
        this.#take(winners);
        onChange();
      },
    });
  }

  get isEmpty(): boolean {
    return this.#announced.size === 0;
  }

  async load(): Promise<void> {
    await this.#options.machine.foldersInBackups.loaded;
    for await (const winners of this.#options.store.registers(SHARED_BACKUPS_KEY)) this.#take(winners);
  }

  /** @param birthMs when the backup's id file was created; without it, a folder in a copy of the backup counts too */
  sharersOf(id: string, birthMs = 0): PeerId[] {
    const { self, catalog, machine } = this.#options;
    const isThis = (backup: SharedBackup): boolean => backup.id === id && !wereCreatedApart(backup.birthMs, birthMs);
    const sharers = new Set(machine.foldersInBackups.backups.some(isThis) ? [self] : []);
    for (const [peer, backups] of this.#announced)
      if (backups.some(isThis) && !catalog.isForgotten(peer)) sharers.add(peer);
    return [...sharers];
  }

  announce(): Promise<void> {
    return this.#task.runNow();
  }

  /** Writes the register of the backups that this computer has a music folder inside. A backup is announced before that
   *  folder's songs, and withdrawn after them, so a withdrawal waits for the scan. */
  async #announce(): Promise<void> {
    const { self, machine, ownRegisters, replica } = this.#options;
    const before = this.#announced.get(self) ?? [];
    const { backups } = machine.foldersInBackups;
    const ended = before.filter((backup) => !backups.some((other) => isDeepStrictEqual(backup, other)));
    if (ended.length > 0 && machine.scanning()) {
      backups.push(...ended);
      this.#task.request(SCAN_WAIT_MS);
    } else if (ended.length > 0) await ownRegisters.reconcile();
    if (isDeepStrictEqual(backups, before)) return;
    await replica.write([
      { key: SHARED_BACKUPS_KEY, value: backups.length > 0 ? SHARED_BACKUPS.encode({ backups: [...backups] }) : null },
    ]);
  }

  #take(winners: readonly Operation[]): void {
    for (const { origin, value } of winners.filter(({ key }) => key === SHARED_BACKUPS_KEY)) {
      const backups = value && readable(value, SHARED_BACKUPS.decode)?.backups;
      if (backups) this.#announced.set(origin, backups);
      else this.#announced.delete(origin);
    }
  }
}
