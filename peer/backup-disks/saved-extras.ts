// Remembers which of this computer's extras each backup disk has, also while it is away, and tells the house whether
// any has no backup. Nothing but that one fact leaves this computer.
//
//     <id> extras   the stamps of the extras on that disk, joined; in the section of inventory.ts
import { isDeepStrictEqual } from 'node:util';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { hex, type PeerId } from '../../lib/ids.ts';
import type { Trouble } from '../../lib/log.ts';
import type { Millis } from '../../lib/time.ts';
import { isInMusic } from '../../storage/backup-disk/entry.ts';
import { type Database, section, type Section, written } from '../../storage/database.ts';
import { FeatureRegister, type FeatureRegisterOptions } from '../replication/feature-register.ts';
import type { Replica } from '../replication/replica.ts';
import type { BackupDisks } from './backup-disks.ts';
import type { ConnectedDisk } from './connected-disk.ts';
import { DISK_PREFIX } from './disk-record.ts';
import { originOn } from './extras-plan.ts';
import type { Extra, OwnExtras } from './own-extras.ts';

const DELAY_MS: Millis = 200;
/** The task rests in proportion to the time that it took. A run that takes longer has mostly been waiting. */
const WORK_MS_MAX: Millis = 500;

export interface SavedExtrasOptions extends FeatureRegisterOptions {
  readonly self: PeerId;
  readonly database: Database;
  readonly replica: FeatureRegisterOptions['replica'] & Pick<Replica, 'listen'>;
  readonly machine: { readonly extras: OwnExtras };
  readonly disks: BackupDisks;
  readonly tasks: Tasks;
  readonly shutdown: Shutdown;
  readonly trouble: Trouble;
  readonly onChange: () => void;
}

export class SavedExtras {
  readonly #options: SavedExtrasOptions;
  readonly #rows: Section;
  readonly #register: FeatureRegister;
  readonly #task: Task;
  readonly #stampsByDisk = new Map<string, ReadonlySet<string>>();
  /** This computer's extras and other files at the last run, if it has had a disk. They show whether any has changed. */
  #last: { readonly extras: readonly Extra[]; readonly otherFiles: readonly string[] } | undefined;
  /** The full paths of the extras that some disk has. */
  #saved: ReadonlySet<string> = new Set();
  #computers: readonly PeerId[] = [];

  constructor(options: SavedExtrasOptions) {
    this.#options = options;
    const { database, tasks, trouble } = options;
    this.#rows = section(database, 'backup-disk');
    this.#register = new FeatureRegister('extras-without-backup', options);

    const onError = trouble('cannot keep track of the extras');
    this.#task = tasks.add('extras', { delayMs: DELAY_MS, mayHang: true, onError }, (signal) => this.#run(signal));
  }

  /** Call this once the session is online. */
  start(): void {
    const { machine, disks, replica, shutdown } = this.#options;
    const request = (): void => this.#task.request();
    request();

    shutdown.addFirst(machine.extras.onChange(request));
    disks.on('progress', request).on('change', request);
    replica.listen({
      changed: (_, winners) => {
        if (winners.some(({ key }) => key === this.#register.key || key.startsWith(DISK_PREFIX))) request();
      },
    });
  }

  /** The computers that have extras which no backup disk has. */
  get computersWithout(): readonly PeerId[] {
    return this.#computers;
  }

  /** The files in this computer's music folders that no backup disk has, apart from songs and their sidecars. */
  get otherFiles(): string[] {
    return this.#options.machine.extras.otherFiles.filter((path) => !this.#saved.has(path));
  }

  async #run(signal: AbortSignal): Promise<void> {
    const { self, machine, disks, onChange } = this.#options;
    const startedAt = performance.now();
    const before = { saved: this.#saved, computers: this.#computers };
    let isAnyUnsaved = this.#computers.includes(self);

    if (machine.extras.isKnown) {
      const isUnsaved = await this.#compare();
      signal.throwIfAborted();

      // A disk that is copying is about to get them.
      if (!isUnsaved || !disks.connected.some(({ state }) => state === 'copying')) {
        isAnyUnsaved = isUnsaved;
        await (isUnsaved ? this.#register.announce() : this.#register.withdraw());
      }
    }

    this.#computers = [...(isAnyUnsaved ? [self] : []), ...(await this.#register.having())];
    if (!isDeepStrictEqual(before, { saved: this.#saved, computers: this.#computers })) onChange();
    this.#task.restAfter(Math.min(performance.now() - startedAt, WORK_MS_MAX));
  }

  /** Tells the connected disks if the extras have changed. @returns whether any is on no disk */
  async #compare(): Promise<boolean> {
    const { machine, disks } = this.#options;
    const ids = disks.known.stored.flatMap(({ id }) => (disks.known.get(id)?.isForgotten === false ? id : []));
    if (ids.length === 0) {
      this.#saved = new Set();
      // Without a disk, the first extra settles the question.
      for await (const _ of machine.extras.all()) return true;
      return false;
    }

    const extras = await Array.fromAsync(machine.extras.all());
    const current = { extras, otherFiles: machine.extras.otherFiles };
    const hasChanged = !isDeepStrictEqual(current, this.#last);
    for (const disk of disks.connected) if (hasChanged || disk.areExtrasPostponed) disk.extrasChanged();
    this.#last = current;

    for (const disk of disks.connected) await this.#record(disk);
    const onDisks = await Promise.all(ids.map((id) => this.#stampsOn(id)));
    const saved = extras.filter(({ origin }) => onDisks.some((stamps) => stamps.has(origin.stamp)));
    this.#saved = new Set(saved.map(({ source }) => source));
    return saved.length < extras.length;
  }

  async #stampsOn(id: string): Promise<ReadonlySet<string>> {
    if (!this.#stampsByDisk.has(id)) {
      const row = await this.#rows.get(`${id} extras`);
      this.#stampsByDisk.set(id, new Set(row && hex(row).match(/.{32}/g)));
    }
    return this.#stampsByDisk.get(id) as ReadonlySet<string>;
  }

  async #record({ id, backup }: ConnectedDisk): Promise<void> {
    const { self, database } = this.#options;
    const stamps = new Set(backup.index.extras.filter(isInMusic).flatMap((one) => originOn(one, self)?.stamp ?? []));
    if (stamps.symmetricDifference(await this.#stampsOn(id)).size === 0) return;

    await written(database, () => this.#rows.put(`${id} extras`, Buffer.from([...stamps].join(''), 'hex')));
    this.#stampsByDisk.set(id, stamps);
  }
}
