// When this computer first saw each deletion of a song or playlist, by its own count of elapsed time. The time in a
// deletion record comes from another computer's clock, which must not decide how long something can be restored.
//
// `elapsed`  -> [elapsed ms, latest wall ms]
// <deletion> -> [elapsed ms when it was first seen, whether it was news: this computer saw the item disappear]
//
// This count applies to every song that the computer has a copy of, and to every song and playlist that it saw
// disappear. Other deletions, such as those from before it joined, are listed for 30 days after the time in their
// record.
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { type ElapsedState, ElapsedTime } from '../../lib/clocks/elapsed-time.ts';
import { TRASH_KEPT_MS } from '../../lib/limits.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { Clock, Millis, WallClock } from '../../lib/time.ts';
import { type Database, type Section, section, written } from '../database.ts';

export interface DeletionTime {
  readonly ageMs: Millis;
  /** The time to show to people. */
  readonly atMs: WallClock;
}

interface Sighting {
  readonly elapsedMs: Millis;
  /** False for a deletion that may be much older, such as one from before an upgrade. */
  readonly isNews: boolean;
}

export interface SeenDeletionsOptions {
  readonly clock: Clock;
  readonly onError: (error: unknown) => void;
}

const ELAPSED_ROW = 'elapsed';
const ROW_BYTES_MAX = 64;
/** A crash loses at most this much of the count, which only keeps the trash for longer. */
const SAVE_EVERY_MS: Millis = 6 * 3_600_000;
const MINUTE_MS: Millis = 60_000;

const check = checker('BAD_FILE');
const rowsOf = (database: Database): Section => section(database, 'deletions');

export class SeenDeletions {
  readonly #database: Database;
  readonly #options: SeenDeletionsOptions;
  readonly #elapsed: ElapsedTime;
  readonly #sightings: Map<string, Sighting>;
  readonly #unsaved = new Map<string, Sighting>();
  readonly #saves = new SerialQueue();
  #isSaveQueued = false;
  #cancelTimer: (() => void) | undefined;
  #isClosed = false;

  static async open(database: Database, options: SeenDeletionsOptions): Promise<SeenDeletions> {
    const sightings = new Map<string, Sighting>();
    let saved: ElapsedState | undefined;
    for (const [row, value] of await rowsOf(database).iterator().all()) {
      try {
        const [elapsed, more] = check.list(decode(value, { bytesMax: ROW_BYTES_MAX, code: 'BAD_FILE' }), 2);
        const elapsedMs = check.count(elapsed);
        if (row === ELAPSED_ROW) saved = { elapsedMs, latestWallMs: check.count(more) };
        else sightings.set(row, { elapsedMs, isNews: more === true });
      } catch {
        // Without its row, a cached song starts its 30 days again.
      }
    }
    return new SeenDeletions(database, options, { sightings: saved ? sightings : new Map(), saved });
  }

  private constructor(
    database: Database,
    options: SeenDeletionsOptions,
    { sightings, saved }: { readonly sightings: Map<string, Sighting>; readonly saved: ElapsedState | undefined },
  ) {
    this.#database = database;
    this.#options = options;
    this.#sightings = sightings;
    this.#elapsed = new ElapsedTime(options.clock, saved);
    // Saving at once keeps the time for which the peer was stopped from being counted again after a crash.
    if (sightings.size > 0) this.#save();
  }

  /** Starts the age of a deletion at zero, unless it was seen before. */
  add(deletion: string, { isNews }: Pick<Sighting, 'isNews'>): void {
    if (this.#isClosed || this.#sightings.has(deletion)) return;
    const sighting = { elapsedMs: this.#elapsed.now(), isNews };
    this.#sightings.set(deletion, sighting);
    this.#unsaved.set(deletion, sighting);
    this.#save();
  }

  /** @param recordedAtMs the time in the deletion's record, which only decides the age if it was never added here */
  timeOf(deletion: string, recordedAtMs: WallClock): DeletionTime {
    const wall = this.#options.clock.wall();
    const recordedAgeMs = wall - recordedAtMs;
    const sighting = this.#sightings.get(deletion);
    if (!sighting) return { ageMs: Math.max(0, recordedAgeMs), atMs: recordedAtMs };
    const ageMs = Math.max(0, this.#elapsed.now() - sighting.elapsedMs);
    // The recorded time is shown, unless it is too far off for a deletion that was news when it was first seen.
    const isPlausible = recordedAgeMs > -MINUTE_MS && recordedAgeMs < ageMs + TRASH_KEPT_MS;
    if (isPlausible || !sighting.isNews) return { ageMs, atMs: recordedAtMs };
    // Whole minutes keep the estimate the same from one request to the next.
    return { ageMs, atMs: Math.max(0, Math.floor((wall - ageMs) / MINUTE_MS) * MINUTE_MS) };
  }

  close(): Promise<void> {
    if (!this.#isClosed && this.#sightings.size > 0) this.#save();
    this.#isClosed = true;
    this.#cancelTimer?.();
    return this.#saves.settled();
  }

  #save(): void {
    if (this.#isSaveQueued) return;
    this.#isSaveQueued = true;
    this.#cancelTimer?.();
    this.#cancelTimer = this.#options.clock.after(SAVE_EVERY_MS, () => this.#save(), { ref: false });
    this.#saves.run(() => this.#write()).catch(this.#options.onError);
  }

  /** The count goes into every batch, so that no saved sighting is ahead of it. */
  async #write(): Promise<void> {
    this.#isSaveQueued = false;
    const rows = [...this.#unsaved];
    const { elapsedMs, latestWallMs } = this.#elapsed.checkpoint();
    await written(this.#database, () => {
      const { prefix } = rowsOf(this.#database);
      const batch = this.#database.batch().put(prefix + ELAPSED_ROW, encode([elapsedMs, latestWallMs]));
      for (const [row, sighting] of rows) batch.put(prefix + row, encode([sighting.elapsedMs, sighting.isNews]));
      return batch.write({ sync: rows.length > 0 });
    });
    for (const [row] of rows) this.#unsaved.delete(row);
  }
}
