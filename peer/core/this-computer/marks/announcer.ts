// Keeps this computer's registers for shown folders and libraries equal to its file store and its marks. After a scan's
// changes it compares only their directories, and after a change to a library only its folder. After anything else it
// compares everything, which without marks means finding that there are no such registers.
import { dirname } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { Task } from '../../../../lib/async/task.ts';
import { isDeepStrictEqual } from 'node:util';
import { contentId } from '../../../../lib/ids.ts';
import { LIBRARY_FILES, LIBRARY_FILES_KEY, SHOWN_FOLDER_KEY } from '../../../../lib/protocol/folder-registers.ts';
import { forgetKey } from '../../../../lib/protocol/forget.ts';
import type { Operation, Value } from '../../../../lib/protocol/operation.ts';
import type { Clock, Millis } from '../../../../lib/time.ts';
import type { FileStore } from '../../../../storage/file-store.ts';
import { isBelow } from '../../../../storage/scanner/folders/is-below.ts';
import { lastMatchOf } from '../../../replication/last-match.ts';
import type { Change } from '../../../replication/transaction.ts';
import type { Session } from '../../session/session.ts';
import { type Marks, prefixesOf, registersOf } from './directory-registers.ts';

const LIBRARY_PREFIX = LIBRARY_FILES_KEY.prefix({});
const PREFIXES = [SHOWN_FOLDER_KEY.prefix({}), LIBRARY_PREFIX];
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
  /** Whether the library at this path has to keep its registers for now. See library-follower.ts. */
  readonly mayBeMoving: (path: string) => Promise<boolean>;
}

const markedFolders = ({ shown, libraries }: Marks): string[] => [...shown, ...libraries.map(({ path }) => path)];

const outermost = (folders: readonly string[]): string[] =>
  [...new Set(folders)].filter((inner) => !folders.some((outer) => isBelow(inner, outer)));

/** The folders whose library differs between two sets of marks; undefined if anything else differs. */
function changedLibraries(before: Marks, after: Marks): string[] | undefined {
  if (!isDeepStrictEqual({ ...before, libraries: [] }, { ...after, libraries: [] })) return undefined;

  const namesIn = ({ libraries }: Marks): Map<string, string> =>
    new Map(libraries.map(({ path, name }) => [path, name]));
  const old = namesIn(before);
  const now = namesIn(after);
  return [...old.keys(), ...now.keys()].filter((path) => old.get(path) !== now.get(path));
}

export class FolderAnnouncer {
  readonly #options: AnnouncerOptions;
  readonly #task: Task;
  /** The marks that all registers were last compared with. Undefined while that has to be done again. */
  #marks: Marks | undefined;
  /** Counts the reasons to compare everything. A comparison that a later one has overtaken writes nothing more. */
  #version = 0;
  #haveMarksChanged = false;
  /** Whether a register was kept for a moving library since everything was last compared. */
  #hasKeptRegisters = false;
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
    await this.#untilCompared();
  }

  /** Like `update`, but if only libraries have changed, it reads nothing outside their folders. */
  async updateLibraries(): Promise<void> {
    this.#haveMarksChanged = true;
    await this.#task.runNow();
    await (this.#hasKeptRegisters ? this.update() : this.#untilCompared());
  }

  /** Announces the directories that `filesChanged` has noted, without the usual delay. */
  flush(): Promise<void> {
    return this.#task.runNow();
  }

  async #untilCompared(): Promise<void> {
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
    const haveMarksChanged = this.#haveMarksChanged;
    this.#changedDirectories = new Set();
    this.#haveMarksChanged = false;
    this.#changes = [];
    this.#failure = undefined;

    try {
      const known = this.#marks;
      const marks = known && !haveMarksChanged ? known : await this.#options.marks();
      if (!isCurrent()) return;

      const libraries = known && changedLibraries(known, marks);
      // `filesChanged` has to judge the changes that come during this run by the new marks.
      this.#marks = libraries && marks;
      const changes = libraries ? this.#changesIn({ libraries, directories }, marks) : this.#allChanges(marks);
      for await (const change of changes) {
        if (!isCurrent()) return;
        if (change && this.#changes.push(change) >= CHANGES_MAX) await this.#write(marks, isCurrent);
      }
      if (!isCurrent()) return;

      await this.#write(marks, isCurrent);
      if (isCurrent()) this.#marks = marks;
      if (known && !haveMarksChanged) this.#task.restAfter(clock.now() - startedAt);
    } catch (error) {
      this.#marks = undefined;
      this.#failure = { error };
      throw error;
    }
  }

  async #write(marks: Marks, isCurrent: () => boolean): Promise<void> {
    const changes = await this.#withoutMovingLibraries(this.#changes.splice(0), marks);
    if (changes.length > 0 && isCurrent()) await this.#options.session.replica.write(changes);
  }

  /** This asks after the files have been read, because a folder may move at any moment. */
  async #withoutMovingLibraries(changes: Change[], { libraries }: Marks): Promise<Change[]> {
    const { session, mayBeMoving } = this.#options;
    const keys = changes.map(({ key }) => key).filter((key) => key.startsWith(LIBRARY_PREFIX));
    if (keys.length === 0) return changes;

    const answers = await Promise.all(libraries.map(({ path }) => mayBeMoving(path)));
    const moving = new Set(libraries.filter((_, i) => answers[i]).map(({ name }) => name));
    if (moving.size === 0) return changes;

    const kept = new Set<string>();
    for (const prefix of keys) {
      for await (const operations of session.store.registers(prefix)) {
        for (const { origin, key, value } of operations)
          if (origin === session.replica.self && value && moving.has(LIBRARY_FILES.decode(value).name)) kept.add(key);
      }
    }
    this.#hasKeptRegisters ||= kept.size > 0;
    return changes.filter(({ key }) => !kept.has(key));
  }

  async *#changesIn(
    { libraries, directories }: { readonly libraries: readonly string[]; readonly directories: ReadonlySet<string> },
    marks: Marks,
  ): AsyncGenerator<Change | undefined> {
    for (const folder of outermost(libraries)) {
      for await (const [directory, songs] of this.#options.files.songsIn(folder, { isDeep: true })) {
        const announced = await this.#announced(prefixesOf(directory, marks));
        yield* differences(registersOf(directory, songs, marks), announced);
        yield* withdrawals(announced);
      }
    }

    for (const directory of directories) {
      const announced = await this.#announced(prefixesOf(directory, marks));
      for await (const [, songs] of this.#options.files.songsIn(directory, { isDeep: false }))
        yield* differences(registersOf(directory, songs, marks), announced);
      yield* withdrawals(announced);
    }
  }

  async *#allChanges(marks: Marks): AsyncGenerator<Change | undefined> {
    const { session, files } = this.#options;
    this.#hasKeptRegisters = false;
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
    for (const folder of outermost(markedFolders(marks))) {
      for await (const [directory, songs] of this.#options.files.songsIn(folder, { isDeep: true }))
        yield* differences(registersOf(directory, songs, marks), announced);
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
  registers: Iterable<[string, Value]>,
  announced: Map<string, string>,
): AsyncGenerator<Change | undefined> {
  let count = 0;
  for (const [key, value] of registers) {
    yield announced.get(key) === hashOf(value) ? undefined : { key, value };
    announced.delete(key);
    // A single directory may have thousands of pieces.
    if (++count > 2) await setImmediate();
  }
}

function* withdrawals(announced: ReadonlyMap<string, string>): Generator<Change> {
  for (const key of announced.keys()) yield { key, value: null };
}
