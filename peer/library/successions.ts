// Records which song replaced a deleted one. User data stays under the deleted file's id and finds the replacement by
// its tags, so without this record, retagging the replacement later would cut it off from its likes and playlists.
import { setImmediate } from 'node:timers/promises';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Trouble } from '../../lib/log.ts';
import { descriptionKey, encodeHolding } from '../../lib/music/song.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Replica } from '../replication/replica.ts';
import type { Change } from '../replication/transaction.ts';

const DELAY_MS: Millis = 1_000;
const SONGS_PER_TURN = 256;

export interface SuccessionsOptions {
  readonly clock: Clock;
  readonly catalog: Pick<Catalog, 'library' | 'deleted' | 'onChange'>;
  readonly replica: Pick<Replica, 'write'>;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}

export class Successions {
  readonly #options: SuccessionsOptions;
  readonly #task: Task;
  #version = 0;
  /** Deleted songs whose replacement is on another computer. That computer gets one round to record it. Then this one
   *  does, because the other may be offline. */
  #waiting = new Set<SongId>();

  constructor(options: SuccessionsOptions) {
    this.#options = options;
    const onError = options.trouble('cannot record replaced songs');
    this.#task = options.tasks.add('replaced songs', { delayMs: DELAY_MS, onError }, (signal) => this.#record(signal));
  }

  start(): void {
    this.#options.catalog.onChange(() => this.#task.request());
  }

  async #record(signal: AbortSignal): Promise<void> {
    const { clock, catalog, replica } = this.#options;
    const library = await catalog.library();
    if (library.version === this.#version && this.#waiting.size === 0) return;
    this.#version = library.version;

    const startedAt = performance.now();
    const waited = this.#waiting;
    this.#waiting = new Set();

    const songs = [...library.unreplaced];
    for (let i = 0; i < songs.length && !signal.aborted; i += SONGS_PER_TURN) {
      const changes: Change[] = [];
      for (const song of songs.slice(i, i + SONGS_PER_TURN)) {
        const { id, audio, storedId } = song;
        const replacement = library.unreplaced.has(song) ? library.song(id) : undefined;
        const successor = replacement?.storedId;
        if (!successor || successor === storedId) continue;

        const isDue = replacement.is('own') || waited.has(id);
        const file = isDue ? await catalog.deleted({ id, audio }) : undefined;
        const record = file && { ...file, goneAtMs: file.goneAtMs ?? Math.round(clock.wall()), successor };
        if (record) changes.push({ key: descriptionKey(record), value: encodeHolding(record) });
        if (!isDue) this.#waiting.add(id);
      }
      await (changes.length > 0 ? replica.write(changes) : setImmediate());
    }

    this.#task.restAfter(performance.now() - startedAt);
    if (this.#waiting.size > 0) this.#task.request();
  }
}
