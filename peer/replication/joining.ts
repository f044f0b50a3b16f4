// Tracks a new computer's first fetch of its house's data, during which its library is incomplete. The fetch begins
// when a pull finds a lot to be missing, and ends when all of that has been merged and indexed. It outlasts a restart.
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { idToBytes, type PeerId } from '../../lib/ids.ts';
import { SUMMARY_BYTES_MAX } from '../../lib/limits.ts';
import type { Trouble } from '../../lib/log.ts';
import { covers, distance, joined, type Vector, vectorFromTuples, vectorToTuples } from '../../lib/protocol/vector.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import { ifReadable } from '../../storage/stores/file-rows.ts';
import type { Replica } from './replica.ts';

/** Fewer operations than this arrive within a second or two, which is too short to tell anyone about. */
export const JOINING_OPERATIONS = 10_000;
/** How long a computer that started empty counts as new. After that it is a house of its own, which keeps working while
 *  it fetches a newcomer's data. */
const NEW_MS: Millis = 10 * 60_000;
/** The computer that has the rest may never return, so after this long the library is taken as it is. */
const GIVE_UP_MS: Millis = 24 * 60 * 60_000;
/** The time without a transfer after which the fetch counts as paused. */
const PAUSED_MS: Millis = 5_000;
/** The longest wait for what was written during the fetch, such as the queue that this computer's page is playing. */
const LATEST_CHANGES_MS: Millis = 10_000;
const CHECK_MS: Millis = 250;
const ROW = 'joining';

const check = checker('BAD_OPERATION');

type Vectors = ReadonlyMap<PeerId, Vector>;

interface Fetch {
  readonly startedAtMs: number;
  /** The versions that this computer must reach. */
  readonly targets: Vectors;
}

export interface JoiningProgress {
  readonly percent: number;
  /** Whether no computer is sending the rest. */
  readonly isPaused: boolean;
}

export interface JoiningOptions {
  readonly replica: Pick<Replica, 'behind' | 'origins' | 'self' | 'transfers' | 'user' | 'vector'>;
  readonly store: Pick<OperationStore, 'saveSummary' | 'summary' | 'tableId'>;
  readonly clock: Clock;
  readonly tasks: Tasks;
  /** Resolves when the library and the user data show everything that has been merged. */
  readonly indexed: () => Promise<unknown>;
  /** Called when the fetch begins or ends. */
  readonly onChange: () => void;
  readonly trouble: Trouble;
}

export class Joining {
  readonly #options: JoiningOptions;
  readonly #task: Task;
  readonly #newUntil: Millis;
  #fetch: Fetch | undefined;
  #source: PeerId | undefined;
  /** When a transfer was last running. */
  #busyAt: Millis;

  constructor(options: JoiningOptions) {
    const { replica, clock, tasks, trouble } = options;
    this.#options = options;
    this.#busyAt = clock.now();

    const isEmpty = !replica.user && replica.origins.keys().every((origin) => origin === replica.self);
    this.#newUntil = isEmpty ? clock.now() + NEW_MS : -Infinity;

    const onError = trouble("cannot finish fetching the house's data");
    this.#task = tasks.add('joining', { retryMs: PAUSED_MS, mayHang: true, onError }, (signal) => this.#check(signal));
  }

  /** Takes up the fetch that the previous start didn't finish. */
  async load(): Promise<void> {
    const { store } = this.#options;
    const row = await store.summary(ROW);
    this.#fetch = row?.length ? ifReadable(() => fetchIn(row, store.tableId)) : undefined;
    if (this.#fetch) this.#task.runWithin(0);
  }

  /** Undefined unless the fetch is unfinished. */
  get progress(): JoiningProgress | undefined {
    if (!this.#fetch) return undefined;
    const { replica, clock } = this.#options;
    const { targets } = this.#fetch;

    const missing = this.#missing(targets);
    const total = targets.values().reduce((sum, vector) => sum + distance(new Map(), vector), 0);
    // Receiving and saving each count for half of a transfer.
    const { stage, done = 0, total: size = 0 } = replica.transfers.progress ?? {};
    const inTransit = (stage === 'saving' ? size + done : done) / 2;

    return {
      percent: Math.min(99, Math.floor((100 * (total - missing + inTransit)) / total)),
      isPaused: missing > 0 && !replica.transfers.isBusy && clock.now() - this.#busyAt > PAUSED_MS,
    };
  }

  /** Whether the fetch is unfinished, and will end without anyone's help. */
  get isRunning(): boolean {
    return this.progress?.isPaused === false;
  }

  /** The computer that last proved to hold everything that is missing here. */
  get source(): PeerId | undefined {
    return this.#source;
  }

  /** Whether a pull of this origin should compare all origins instead, to find out how much is missing in all. */
  wantsComparison(origin: PeerId): boolean {
    return this.#fetch !== undefined || (this.#isNew && this.#options.replica.vector(origin).size === 0);
  }

  /** Notes another computer's vectors of the origins in which it differs from this one, before they are fetched. */
  async compared(peer: PeerId, theirs: Vectors): Promise<void> {
    const { replica, store, clock, onChange, trouble } = this.#options;
    const before = this.#fetch;

    if ((before || this.#isNew) && this.#missing(theirs) >= JOINING_OPERATIONS) {
      const targets = new Map(before?.targets);
      for (const [origin, vector] of theirs) targets.set(origin, joined(targets.get(origin) ?? vector, vector));
      this.#fetch = { startedAtMs: before?.startedAtMs ?? clock.wall(), targets };
    }
    const fetch = this.#fetch;
    if (!fetch) return;

    const hasRest = fetch.targets
      .entries()
      .every(([origin, target]) => covers(joined(replica.vector(origin), theirs.get(origin) ?? new Map()), target));
    if (hasRest && this.#missing(fetch.targets) > 0) {
      this.#source = peer;
      this.#busyAt = clock.now();
    }

    this.#task.runWithin(CHECK_MS);
    if (!before) onChange();
    if (fetch !== before)
      await store.saveSummary(ROW, rowOf(fetch, store.tableId)).catch(trouble('cannot save the state of the sync'));
  }

  get #isNew(): boolean {
    return this.#options.clock.now() < this.#newUntil;
  }

  #missing(vectors: Vectors): number {
    const { replica } = this.#options;
    return vectors.entries().reduce((sum, [origin, vector]) => sum + distance(replica.vector(origin), vector), 0);
  }

  async #check(signal: AbortSignal): Promise<void> {
    const { replica, store, clock, indexed, onChange } = this.#options;
    const fetch = this.#fetch;
    if (!fetch) return;

    const isMerged = this.#missing(fetch.targets) === 0;
    if (!isMerged && replica.transfers.isBusy) this.#busyAt = clock.now();
    const isCurrent = replica.behind === 0 || clock.now() - this.#busyAt > LATEST_CHANGES_MS;
    const isOver = (isMerged && isCurrent) || clock.wall() - fetch.startedAtMs > GIVE_UP_MS;
    if (!isOver) return this.#task.runWithin(this.isRunning ? CHECK_MS : PAUSED_MS);

    await indexed();
    // Another computer may have turned out to hold more meanwhile.
    if (signal.aborted || fetch !== this.#fetch) return;
    this.#fetch = undefined;
    onChange();
    await store.saveSummary(ROW, new Uint8Array());
  }
}

function rowOf({ startedAtMs, targets }: Fetch, tableId: string): Uint8Array {
  const tuples = [...targets].map(([origin, vector]) => [idToBytes(origin), vectorToTuples(vector)]);
  return encode([tableId, Math.floor(startedAtMs), tuples]);
}

/** @returns undefined if the row is about a house that this computer has since dropped for another */
function fetchIn(row: Uint8Array, tableId: string): Fetch | undefined {
  const fields = decode(row, { bytesMax: SUMMARY_BYTES_MAX, code: 'BAD_OPERATION' });
  const [table, startedAtMs, targets] = check.list(fields, 3);
  if (table !== tableId) return undefined;

  const entries = check.list(targets).map((target) => {
    const [origin, vector] = check.list(target, 2);
    return [check.id<PeerId>(origin), vectorFromTuples(vector)] as const;
  });
  return { startedAtMs: check.count(startedAtMs), targets: new Map(entries) };
}
