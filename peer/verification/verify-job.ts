// A job of the `verify` command, which reads at full speed because somebody is waiting for it.
import type { VerifyJson } from '../../lib/api/recovery.ts';
import { messageOf } from '../../lib/errors.ts';
import { VERIFY_PROBLEMS_MAX } from '../../lib/limits.ts';
import { pathShown } from '../../lib/path-bytes.ts';
import type { Item, StoredAudio } from './stored-audio.ts';

type Problem = VerifyJson['damagedFiles'][number];

export class VerifyJob {
  /** Never rejects. */
  readonly ended: Promise<void>;
  readonly #audio: StoredAudio;
  readonly #onDone: (result: VerifyJson) => Promise<void>;
  readonly #abort = new AbortController();
  readonly #counts = { total: 0, done: 0, bytes: 0, intact: 0, replaced: 0, damaged: 0, unreadable: 0, skipped: 0 };
  readonly #problems = { damaged: [] as Problem[], unreadable: [] as Problem[] };
  #state: VerifyJson['state'] = 'running';
  #error: string | null = null;

  /** @param items undefined for everything on this computer @param onDone called after the last item */
  constructor(audio: StoredAudio, items: readonly Item[] | undefined, onDone: (result: VerifyJson) => Promise<void>) {
    this.#audio = audio;
    this.#onDone = onDone;
    this.ended = this.#run(items);
  }

  get progress(): VerifyJson {
    const { damaged, unreadable } = this.#problems;
    return {
      state: this.#state,
      error: this.#error,
      ...this.#counts,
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

  async #run(chosen: readonly Item[] | undefined): Promise<void> {
    const { signal } = this.#abort;
    const counts = this.#counts;
    const items = (): AsyncIterable<Item> | readonly Item[] => chosen ?? this.#audio.after();
    try {
      for await (const _ of items()) counts.total += 1;
      for await (const item of items()) {
        signal.throwIfAborted();
        await this.#verify(item, signal);
        counts.done += 1;
        counts.total = Math.max(counts.total, counts.done);
      }
      counts.total = counts.done;
      await this.#onDone(this.progress);
      this.#state = 'done';
    } catch (error) {
      this.#state = signal.aborted ? 'cancelled' : 'failed';
      if (!signal.aborted) this.#error = messageOf(error);
    }
  }

  async #verify(item: Item, signal: AbortSignal): Promise<void> {
    const found = await this.#audio.verify(item, (bytes) => {
      this.#counts.bytes += bytes;
      signal.throwIfAborted();
    });
    const verdict =
      found === 'damaged' && item.kind === 'copy' ? await this.#audio.replace(item.payload, signal) : found;
    if (verdict === 'absent') return;
    this.#counts[verdict === 'changed' || verdict === 'online-only' ? 'skipped' : verdict] += 1;
    if (verdict !== 'damaged' && verdict !== 'unreadable') return;
    if (this.#problems[verdict].length >= VERIFY_PROBLEMS_MAX) return;
    const path = item.kind === 'original' ? pathShown(item.path) : null;
    this.#problems[verdict].push({ ...(await this.#audio.namesOf(item)), path });
  }
}
