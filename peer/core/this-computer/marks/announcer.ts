// Keeps this computer's registers for shown folders and libraries equal to its file store and its marks. After a scan's
// changes it compares only their directories. After anything else it compares everything, which without marks means
// finding that there are no such registers.
import { dirname } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Task } from '../../../../lib/async/task.ts';
import { contentId } from '../../../../lib/ids.ts';
import { LIBRARY_FILES_KEY, SHOWN_FOLDER_KEY } from '../../../../lib/protocol/folder-registers.ts';
import { forgetKey } from '../../../../lib/protocol/forget.ts';
import type { Operation, Value } from '../../../../lib/protocol/operation.ts';
import type { Clock, Millis } from '../../../../lib/time.ts';
import type { FileStore, SongFile } from '../../../../storage/file-store.ts';
import { isBelow } from '../../../../storage/scanner/folders/is-below.ts';
import { lastMatchOf } from '../../../replication/last-match.ts';
import type { Change } from '../../../replication/transaction.ts';
import type { Session } from '../../session/session.ts';
import { isAtOrBelow, type Marks, prefixesOf, registersOf } from './directory-registers.ts';

const PREFIXES = [SHOWN_FOLDER_KEY.prefix({}), LIBRARY_FILES_KEY.prefix({})];
const isMarkRegister = (key: string): boolean => PREFIXES.some((prefix) => key.startsWith(prefix));
/** An album that is being copied in is announced in a few writes, rather than in one for each file. */
const DELAY_MS: Millis = 250;
const RETRY_MS: Millis = 30_000;
/** The registers in one write, which are half a megabyte at most. */
const CHANGES_MAX = 64;

export interface AnnouncerOptions {
  readonly session: Pick<Session, 'replica' | 'store' | 'tasks' | 'trouble'>;
  readonly files: Pick<FileStore, 'revision' | 'songsIn'>;
  readonly clock: Pick<Clock, 'now'>;
  readonly marks: () => Promise<Marks>;
}

const markedFolders = ({ shown, libraries }: Marks): string[] => [...shown, ...libraries.map(({ path }) => path)];

export class FolderAnnouncer {
  readonly #options: AnnouncerOptions;
  readonly #task: Task;
  /** The marks that all registers were last compared with. Undefined while that has to be done again. */
  #marks: Marks | undefined;
  /** Counts the reasons to compare everything. A comparison that a later one has overtaken writes nothing more. */
  #version = 0;
  #changedDirectories = new Set<string>();
  #changes: Change[] = [];
  #failure: { readonly error: unknown } | undefined;

  constructor(options: AnnouncerOptions) {
    const { replica, tasks, trouble } = options.session;
    this.#options = options;
    const onError = trouble('cannot announce the shown folders and libraries');
    this.#task = tasks.add('folder names', { delayMs: DELAY_MS, retryMs: RETRY_MS, onError }, (signal) =>
      this.#run(signal),
    );

    const houseOf = (): string => `${replica.network} ${replica.networks.size}`;
    let house = houseOf();
    replica.listen({
      changed: (_, winners) => {
        if (house === houseOf() && !winners.some((operation) => this.#isSurprise(operation))) return;
        house = houseOf();
        void this.#compareAll();
      },
    });
    void this.#compareAll();
  }

  /** Resolves when the registers match the present marks. */
  async update(): Promise<void> {
    await this.#compareAll();
    while (!this.#marks && !this.#failure && !this.#task.isStopped) await this.#task.runNow();
    if (this.#failure) throw this.#failure.error;
  }

  filesChanged(paths: readonly string[]): void {
    const marked = this.#marks && markedFolders(this.#marks);
    for (const path of paths) {
      if (marked && !marked.some((folder) => isBelow(path, folder))) continue;
      this.#changedDirectories.add(dirname(path));
      this.#task.request();
    }
  }

  /** Whether this computer was forgotten, or another has sent back one of its registers that it had lost. */
  #isSurprise({ origin, key, epoch }: Operation): boolean {
    const { self, head } = this.#options.session.replica;
    if (origin !== self) return key.startsWith('forget/') && key === forgetKey(self);
    return epoch !== head?.epoch && isMarkRegister(key);
  }

  #compareAll(): Promise<void> {
    this.#version += 1;
    this.#marks = undefined;
    return this.#task.runNow();
  }

  async #run(stopped: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const version = this.#version;
    const startedAt = clock.now();
    const isCurrent = (): boolean => version === this.#version && !stopped.aborted;
    const directories = this.#changedDirectories;
    this.#changedDirectories = new Set();
    this.#changes = [];
    this.#failure = undefined;

    try {
      const known = this.#marks;
      const marks = known ?? (await this.#options.marks());
      for await (const change of known ? this.#changesIn(directories, marks) : this.#allChanges(marks)) {
        if (!isCurrent()) return;
        if (change && this.#changes.push(change) >= CHANGES_MAX) await this.#write();
      }
      if (!isCurrent()) return;

      await this.#write();
      if (isCurrent()) this.#marks = marks;
      if (known) this.#task.restAfter(clock.now() - startedAt);
    } catch (error) {
      this.#marks = undefined;
      this.#failure = { error };
      throw error;
    }
  }

  async #write(): Promise<void> {
    if (this.#changes.length > 0) await this.#options.session.replica.write(this.#changes.splice(0));
  }

  async *#changesIn(directories: ReadonlySet<string>, marks: Marks): AsyncGenerator<Change | undefined> {
    for (const directory of directories) {
      if (!markedFolders(marks).some((folder) => isAtOrBelow(directory, folder))) continue;
      const announced = await this.#announced(prefixesOf(directory, marks));
      for await (const [, songs] of this.#options.files.songsIn(directory, { isDeep: false }))
        yield* differences(directory, songs, { marks, announced });
      yield* withdrawals(announced);
    }
  }

  async *#allChanges(marks: Marks): AsyncGenerator<Change | undefined> {
    const { session, files } = this.#options;
    const lastMatch = await lastMatchOf({
      store: session.store,
      self: session.replica.self,
      name: 'own-folders-2',
      input: `${await files.revision()} ${JSON.stringify(marks)}`,
      isCompared: isMarkRegister,
    });

    let isMatch = true;
    for await (const change of lastMatch.stands ? [] : this.#changesEverywhere(marks)) {
      isMatch &&= !change;
      yield change;
    }
    if (isMatch) await lastMatch.confirm();
  }

  async *#changesEverywhere(marks: Marks): AsyncGenerator<Change | undefined> {
    const announced = await this.#announced(PREFIXES);
    const folders = [...new Set(markedFolders(marks))];
    for (const folder of folders.filter((inner) => !folders.some((outer) => isBelow(inner, outer)))) {
      for await (const [directory, songs] of this.#options.files.songsIn(folder, { isDeep: true }))
        yield* differences(directory, songs, { marks, announced });
    }
    yield* withdrawals(announced);
  }

  /** The hashes of this computer's registers that have a value, by key. */
  async #announced(prefixes: readonly string[]): Promise<Map<string, string>> {
    const { store, replica } = this.#options.session;
    const hashes = new Map<string, string>();
    for (const prefix of prefixes) {
      for await (const operations of store.registers(prefix)) {
        for (const { origin, key, value } of operations)
          if (origin === replica.self && value) hashes.set(key, hashOf(value));
      }
    }
    return hashes;
  }
}

const hashOf = (value: Value): string => contentId(value);

/** Yields undefined for each register that is right already, so that the caller can stop at any time. Takes the
 *  directory's keys out of `announced`. */
async function* differences(
  directory: string,
  songs: readonly SongFile[],
  { marks, announced }: { readonly marks: Marks; readonly announced: Map<string, string> },
): AsyncGenerator<Change | undefined> {
  for (const [key, value] of registersOf(directory, songs, marks)) {
    yield announced.get(key) === hashOf(value) ? undefined : { key, value };
    announced.delete(key);
    // A single directory may have thousands of pieces.
    if (songs.length > CHANGES_MAX) await setImmediate();
  }
}

function* withdrawals(announced: ReadonlyMap<string, string>): Generator<Change> {
  for (const key of announced.keys()) yield { key, value: null };
}
