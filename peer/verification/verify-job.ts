// A job of the `verify` command, which reads at full speed because somebody is waiting for it.
import { REPAIR_FAILURES, type RepairFailure, type VerifyJson } from '../../lib/api/recovery.ts';
import { messageOf } from '../../lib/errors.ts';
import { VERIFY_PROBLEMS_MAX } from '../../lib/limits.ts';
import { displayPath } from '../../lib/system/path-bytes.ts';
import { unlessAborted } from '../sharing/waiting.ts';
import type { Item, StoredAudio, Verdict } from './stored-audio.ts';

type Problem = VerifyJson['damagedFiles'][number];

export interface VerifyTask {
  /** Undefined for everything on this computer. */
  readonly items: readonly Item[] | undefined;
  /** The action for damaged originals. Without one they are only listed. */
  readonly action: 'repair' | 'accept' | undefined;
}

type Outcome = Verdict | 'replaced' | 'repaired' | 'accepted' | RepairFailure;

const isFailure = (outcome: Outcome): outcome is RepairFailure => REPAIR_FAILURES.some((each) => each === outcome);

export class VerifyJob {
  /** Never rejects. */
  readonly ended: Promise<void>;
  readonly #audio: StoredAudio;
  readonly #onDone: (result: VerifyJson) => Promise<void>;
  readonly #abort = new AbortController();
  readonly #counts = { total: 0, done: 0, bytes: 0, intact: 0, replaced: 0, damaged: 0, unreadable: 0, skipped: 0 };
  readonly #fixed = { repaired: 0, accepted: 0 };
  readonly #problems = { damaged: [] as Problem[], unreadable: [] as Problem[] };
  #state: VerifyJson['state'] = 'running';
  #wasDiskAway = false;
  #error: string | null = null;

  /** @param onDone called after the last item, unless a disk was away */
  constructor(audio: StoredAudio, task: VerifyTask, onDone: (result: VerifyJson) => Promise<void>) {
    this.#audio = audio;
    this.#onDone = onDone;
    this.ended = this.#run(task);
  }

  get progress(): VerifyJson {
    const { damaged, unreadable } = this.#problems;
    return {
      state: this.#state,
      error: this.#error,
      ...this.#counts,
      ...this.#fixed,
      damagedFiles: [...damaged],
      unreadableFiles: [...unreadable],
    };
  }

  get isRunning(): boolean {
    return this.#state === 'running';
  }

  cancel(): Promise<void> {
    this.#abort.abort();
    return this.ended;
  }

  async #run({ items: chosen, action }: VerifyTask): Promise<void> {
    const { signal } = this.#abort;
    const counts = this.#counts;
    const items = (): AsyncIterable<Item> | readonly Item[] => chosen ?? this.#everything();
    try {
      for await (const _ of items()) counts.total += 1;
      for await (const item of items()) {
        signal.throwIfAborted();
        await this.#count(item, await this.#verify(item, action, signal));
        counts.done += 1;
        counts.total = Math.max(counts.total, counts.done);
      }
      counts.total = counts.done;
      if (!this.#wasDiskAway) await this.#onDone(this.progress);
      this.#state = 'done';
    } catch (error) {
      this.#state = signal.aborted ? 'cancelled' : 'failed';
      if (!signal.aborted) this.#error = messageOf(error);
    }
  }

  /** Known damage comes first, so that repairing it doesn't wait for a whole library to be read. */
  async *#everything(): AsyncGenerator<Item> {
    const damaged = await this.#audio.damaged();
    const paths = new Set(damaged.flatMap((item) => (item.kind === 'original' ? item.path : [])));
    yield* damaged;
    for await (const item of this.#audio.after()) if (item.kind === 'copy' || !paths.has(item.path)) yield item;
  }

  async #verify(item: Item, action: VerifyTask['action'], signal: AbortSignal): Promise<Outcome> {
    const verifying = this.#audio.verify(item, (bytes) => {
      this.#counts.bytes += bytes;
      signal.throwIfAborted();
    });
    const verdict = await unlessAborted(verifying, signal);
    if (verdict !== 'damaged') return verdict;
    if (item.kind === 'copy') return this.#audio.replace(item.payload, signal);
    if (action === 'repair') return this.#audio.repair(item.path, signal);
    return action === 'accept' ? this.#audio.accept(item.path) : verdict;
  }

  async #count(item: Item, outcome: Outcome): Promise<void> {
    if (outcome === 'away') {
      this.#wasDiskAway = true;
      return this.#count(item, 'unreadable');
    }
    const [result, reason] = isFailure(outcome) ? (['damaged', outcome] as const) : [outcome, null];
    if (result === 'absent') return;
    if (result === 'repaired' || result === 'accepted') this.#fixed[result] += 1;
    else this.#counts[result === 'changed' || result === 'online-only' ? 'skipped' : result] += 1;
    if (result !== 'damaged' && result !== 'unreadable') return;
    if (this.#problems[result].length >= VERIFY_PROBLEMS_MAX) return;
    const path = item.kind === 'original' ? displayPath(item.path) : null;
    this.#problems[result].push({ ...(await this.#audio.namesOf(item)), path, reason });
  }
}
