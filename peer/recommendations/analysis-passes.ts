// Schedules an analysis of songs, such as their audio features or their loudness, for times when this computer is idle.
// Each song is analysed once for the house, by the first online computer in an order that differs from song to song.
// A pass goes through the songs that are due, analyses and stores those whose turn is this computer's, and announces
// the results in batches. Songs that are left to other computers are checked again in the next pass.
import { setImmediate } from 'node:timers/promises';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { codeOf } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import { mix } from '../../lib/mix.ts';
import { type Millis, systemClock } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Change } from '../replication/transaction.ts';
import type { IdleDetector } from './idle.ts';

interface Job {
  /** The id under which the result is stored. */
  readonly id: SongId;
}

interface Closable {
  close(): Promise<void>;
}

export interface Analysis<Item extends Job, Result, Reader extends Closable> {
  /** The number of songs that are analysed at a time. */
  readonly readers: number;
  readonly makeReader: () => Reader;
  /** Resolves when `has` and `computersFor` can answer. */
  readonly loaded?: (() => Promise<void>) | undefined;
  /** The work of one pass. Yielding undefined lets a long search pause. */
  readonly items: (library: Library, due: readonly Item[] | 'all') => Iterator<Item | undefined>;
  /** Whether any computer has announced a result. */
  readonly has: (id: SongId) => boolean;
  /** The online computers that share a song's work. It is skipped unless this one is among them. */
  readonly computersFor: (item: Item, library: Library) => readonly PeerId[];
  /** @returns null if the song has nothing to announce, and undefined if its file is gone
   *  @throws if the song isn't to blame, so that the next pass tries again */
  readonly analyse: (item: Item, reader: Reader) => Promise<Result | null | undefined | 'unsupported'>;
  readonly store: {
    get(id: SongId): Promise<Result | null | undefined>;
    put(id: SongId, result: Result | null): Promise<void>;
  };
  readonly toChange: (id: SongId, result: Result) => Change;
}

export interface PassOptions {
  readonly self: PeerId;
  readonly tasks: Tasks;
  readonly catalog: Pick<Catalog, 'library'>;
  readonly write: (changes: readonly Change[]) => Promise<unknown>;
  readonly idle: IdleDetector;
  readonly onError: (error: unknown) => void;
  /** Called at intervals during a pass, and at its end. */
  readonly onProgress?: () => void;
  /** The pause before a pass. */
  readonly delayMs?: Millis | undefined;
  readonly patienceMs?: Millis | undefined;
  readonly announceEveryMs?: Millis;
}

/** The pause before a pass, because a computer that has just started or found songs has other work. */
export const DELAY_MS: Millis = 60_000;
/** After this long without a new result, a computer also analyses the songs whose turn is that of other computers.
 *  Those computers may run an earlier version, be on battery, or lack a decoder. */
const PATIENCE_MS: Millis = 10 * 60_000;
/** The shortest pause before songs that were left to other computers are checked again. */
const RETRY_MS: Millis = 30_000;
/** Results are announced in batches, because pages that show the progress fetch everything again. */
const ANNOUNCE_EVERY_MS: Millis = 10_000;
/** With more files than this to come back to, the next pass goes through all files instead. */
const DUE_MAX = 4_096;
/** Going through a long list of songs that are the turn of others earns a longer pause. */
const RETRY_MS_PER_SONG: Millis = 5;
const FILES_PER_TURN = 1_024;
const WRITTEN_AT_ONCE = 256;

/** The state of a pass over the files, shared by all readers. */
interface Pass<Item> {
  readonly signal: AbortSignal;
  readonly library: Library;
  readonly items: Iterator<Item | undefined>;
  /** The songs that the readers are working on. */
  readonly current: Set<SongId>;
  seen: number;
  leftToOthers: number;
}

export class AnalysisPasses<Item extends Job, Result, Reader extends Closable> {
  readonly #analysis: Analysis<Item, Result, Reader>;
  readonly #options: PassOptions;
  readonly #task: Task;
  readonly #announcing: Task;
  /** Songs that this computer has no decoder for. Somebody may install ffmpeg before the next start. */
  readonly #unsupported = new Set<SongId>();
  /** The files for the next pass: new ones, unreadable ones, and those that were the turn of others. */
  #due: Item[] | 'all' = 'all';
  /** Results that are stored here. If the program ends before they are announced, the next start finds them. */
  readonly #unannounced = new Map<SongId, Result>();
  #isWorking = false;
  #progressAt = performance.now();

  constructor(analysis: Analysis<Item, Result, Reader>, options: PassOptions) {
    this.#analysis = analysis;
    this.#options = options;
    const { tasks, delayMs = DELAY_MS, announceEveryMs: repeatMs = ANNOUNCE_EVERY_MS, onError, onProgress } = options;

    // The analysis waits until the real processor is idle, so a test's clock doesn't hurry it.
    const shared = { clock: systemClock, onError };
    this.#announcing = tasks.add('analysis', { ...shared, repeatMs }, () => this.#announce().finally(onProgress));
    this.#task = tasks.add('analysis', { ...shared, delayMs }, async (signal) => {
      this.#isWorking = true;
      this.#announcing.runWithin(repeatMs);
      await this.#analyseAll(signal).finally(() => {
        void this.#announcing.cancel();
        this.#isWorking = false;
        onProgress?.();
      });
    });
  }

  /** Whether songs are being analysed here. */
  get isWorking(): boolean {
    return this.#isWorking;
  }

  /** Number of songs that ffmpeg could decode, if it were installed here. */
  get unsupported(): number {
    return this.#unsupported.size;
  }

  /** Schedules a pass over all songs, as when this computer has started or another one has gone offline. */
  look(): void {
    this.#due = 'all';
    this.#task.debounce();
  }

  /** Schedules a pass that includes these songs. */
  lookAt(items: readonly Item[]): void {
    for (const item of items) this.#addToNextPass(item);
    if (items.length > 0) this.#task.debounce();
  }

  /** Call this when a new result arrives. It postpones taking over the songs of other computers. */
  postponeTakeover(): void {
    this.#progressAt = performance.now();
  }

  stop(): Promise<void> {
    return this.#task.stop();
  }

  #addToNextPass(item: Item): void {
    if (this.#due !== 'all' && this.#due.push(item) > DUE_MAX) this.#due = 'all';
  }

  async #analyseAll(signal: AbortSignal): Promise<void> {
    const { catalog, delayMs = DELAY_MS } = this.#options;
    const analysis = this.#analysis;
    await analysis.loaded?.();

    const readers = Array.from({ length: analysis.readers }, analysis.makeReader);
    const closeReaders = (): Promise<unknown> => Promise.all(readers.map((reader) => reader.close()));
    signal.addEventListener('abort', closeReaders, { once: true });

    try {
      const due = this.#due;
      this.#due = [];
      const library = await catalog.library();
      const items = analysis.items(library, due);
      const pass: Pass<Item> = { signal, library, items, current: new Set(), seen: 0, leftToOthers: 0 };

      const results = await Promise.allSettled(readers.map((reader) => this.#workThrough(pass, reader)));
      for (const result of results) if (result.status === 'rejected') throw result.reason;
      await this.#announce();

      const pauseMs = Math.max(RETRY_MS, pass.leftToOthers * RETRY_MS_PER_SONG);
      const hasShorterDelay = delayMs < DELAY_MS;
      if (pass.leftToOthers > 0) this.#task.debounce(hasShorterDelay ? delayMs : pauseMs);
    } catch (error) {
      this.#due = 'all';
      throw error;
    } finally {
      signal.removeEventListener('abort', closeReaders);
      await closeReaders();
    }
  }

  async #workThrough(pass: Pass<Item>, reader: Reader): Promise<void> {
    for (let next = pass.items.next(); !next.done && !pass.signal.aborted; next = pass.items.next()) {
      if (++pass.seen % FILES_PER_TURN === 0) await setImmediate();
      if (!next.value) continue;
      const { id } = next.value;
      if (this.#analysis.has(id) || this.#unsupported.has(id) || pass.current.has(id)) continue;

      pass.current.add(id);
      await this.#analyse(next.value, pass, reader);
      pass.current.delete(id);
      if (this.#unannounced.size >= WRITTEN_AT_ONCE) await this.#announce();
    }
  }

  /** `now` if this computer should analyse a song, `later` if another one goes first, and `never` if this one isn't
   *  among those that can. */
  #turnOf(item: Item, library: Library): 'now' | 'later' | 'never' {
    const { self, patienceMs = PATIENCE_MS } = this.#options;
    const computers = this.#analysis.computersFor(item, library);
    if (!computers.includes(self)) return 'never';

    const haveOthersStalled = performance.now() - this.#progressAt > patienceMs;
    if (haveOthersStalled) return 'now';

    const isFirst = computers.every((peer) => peer === self || rankOf(self, item.id) < rankOf(peer, item.id));
    return isFirst ? 'now' : 'later';
  }

  async #analyse(item: Item, pass: Pass<Item>, reader: Reader): Promise<void> {
    const { idle, onError } = this.#options;
    const { store, has, analyse } = this.#analysis;
    const { signal } = pass;
    const { id } = item;

    if (this.#turnOf(item, pass.library) === 'never') return;
    // A stored result only needs announcing. Null means that the song was analysed and has nothing to announce.
    const known = await store.get(id);
    if (known) this.#unannounced.set(id, known);
    if (known !== undefined) return;

    if (this.#turnOf(item, pass.library) === 'now') await idle.here(signal);
    if (signal.aborted || has(id)) return;

    // A computer that came online during the wait may be the first one now.
    const turn = this.#turnOf(item, pass.library);
    if (turn === 'never') return;
    if (turn === 'later') {
      pass.leftToOthers += 1;
      return this.#addToNextPass(item);
    }

    try {
      const result = await analyse(item, reader);
      if (result === 'unsupported') return void this.#unsupported.add(id);
      if (result !== undefined) await store.put(id, result);
      if (result) this.#unannounced.set(id, result);
    } catch (error) {
      this.#addToNextPass(item);
      if (!signal.aborted && codeOf(error) === undefined) onError(error);
    }
  }

  async #announce(): Promise<void> {
    const { has, toChange } = this.#analysis;
    const changes = [...this.#unannounced].flatMap(([id, result]) => (has(id) ? [] : toChange(id, result)));
    this.#unannounced.clear();
    if (changes.length === 0) return;
    await this.#options.write(changes).catch((error: unknown) => {
      this.#due = 'all';
      if (codeOf(error) === undefined) throw error;
    });
  }
}

/** A computer's rank for a song. The lowest one analyses it. */
const rankOf = (peer: PeerId, song: SongId): number =>
  mix(Number.parseInt(peer.slice(0, 8), 16) ^ Number.parseInt(song.slice(0, 8), 16));
