// One import: collects files, matches their songs, and previews or writes the result in the background.
import { setImmediate } from 'node:timers/promises';
import type { ImportJson } from '../../lib/api/imports.ts';
import { messageOf, PeerError } from '../../lib/errors.ts';
import { randomId, type SongId } from '../../lib/ids.ts';
import type { SerialQueue } from '../../lib/serial-queue.ts';
import type { WallClock } from '../../lib/time.ts';
import { Merge, type MergeOptions } from '../recovery/backup/merge.ts';
import type { PlaylistEntry } from '../user-data/playlists/files/entries.ts';
import type { NamedProfile } from '../user-data/base/profile.ts';
import { Collection } from './collected.ts';
import { Plan } from './plan.ts';
import type { FormatRecord } from './readers/records.ts';

export interface ImportOptions {
  /** Waits until the whole library is known, since a song that is not would count as missing. */
  readonly target: () => Promise<Omit<MergeOptions, 'match'>>;
  readonly match: (songs: readonly PlaylistEntry[]) => Promise<readonly (SongId | undefined)[]>;
  readonly wall: () => WallClock;
  readonly queue: SerialQueue;
}

/** The matcher goes through this computer's paths once for each batch. */
const MATCHED_AT_ONCE = 5_000;
/** Steps of a plan before other work gets its turn: a few milliseconds. */
const STEPS_PER_TURN = 100;

export class Import {
  readonly id: string = randomId();
  readonly who: NamedProfile;
  readonly #options: ImportOptions;
  #collection = new Collection();
  /** Kept from the preview, which took most of the time. */
  #matches: Map<string, SongId> | undefined;
  #status: Omit<ImportJson, 'id' | 'profile'> = {
    state: 'open',
    files: [],
    done: 0,
    total: 0,
    summary: null,
    error: null,
    acknowledged: null,
  };

  constructor(who: NamedProfile, options: ImportOptions) {
    this.who = who;
    this.#options = options;
  }

  toJson(): ImportJson {
    return { id: this.id, profile: this.who.name, ...this.#status };
  }

  /** Adds all of a file's records, or none of them. @throws PeerError */
  async add(name: string, records: AsyncIterable<FormatRecord>): Promise<void> {
    const file = new Collection();
    const formats = new Set<string>();
    const now = Math.round(this.#options.wall());
    let count = 0;
    for await (const record of records) {
      file.add(record, now);
      formats.add(record.format);
      count += 1;
    }
    this.#checkIdle();
    this.#collection.merge(file);
    this.#matches = undefined;
    this.#set({
      state: 'open',
      summary: null,
      files: [...this.#status.files, { name, formats: [...formats], records: count }],
    });
  }

  /** @throws PeerError BAD_USAGE */
  start({ isPreview }: { readonly isPreview: boolean }): ImportJson {
    this.#checkIdle();
    this.#set({ state: 'matching', done: 0, total: this.#collection.songs.size, summary: null, error: null });
    this.#options.queue
      .run(() => this.#run(isPreview))
      .catch((error: unknown) => this.#set({ state: 'failed', error: messageOf(error) }));
    return this.toJson();
  }

  #set(change: Partial<ImportJson>): void {
    this.#status = { ...this.#status, ...change };
  }

  #checkIdle(): void {
    const { state } = this.#status;
    if (state === 'done') throw new PeerError('BAD_USAGE', 'this import is finished; start a new one');
    if (state === 'matching' || state === 'writing') throw new PeerError('BAD_USAGE', 'this import is still running');
  }

  async #match(): Promise<Map<string, SongId>> {
    const matches = new Map<string, SongId>();
    const all = [...this.#collection.songs];
    for (let first = 0; first < all.length; first += MATCHED_AT_ONCE) {
      const some = all.slice(first, first + MATCHED_AT_ONCE);
      const found = await this.#options.match(some.map(([, { song }]) => (song.id ? {} : song)));
      for (const [i, [key, { song }]] of some.entries()) {
        const id = song.id ?? found[i];
        if (id) matches.set(key, id);
      }
      this.#set({ done: first + some.length });
    }
    return matches;
  }

  async #run(isPreview: boolean): Promise<void> {
    const target = await this.#options.target();
    const collection = this.#collection;
    this.#matches ??= await this.#match();
    const plan = new Plan({
      ...target,
      who: this.who,
      collection,
      matches: this.#matches,
      now: Math.round(this.#options.wall()),
    });
    const merge = isPreview ? undefined : new Merge({ ...target, idOf: (song) => song, unknown: new Map() });
    const total = collection.playlists.length + collection.songs.size + collection.likedNames.length;
    if (merge) this.#set({ state: 'writing', done: 0, total });
    let done = 0;
    for (const records of plan.steps()) {
      if (merge) for (const record of records) await merge.add(record);
      done += 1;
      if (done % STEPS_PER_TURN !== 0 && records[0]?.type !== 'playlist') continue;
      if (merge) this.#set({ done: Math.min(done, total) });
      await setImmediate();
    }
    await merge?.flush();
    if (merge) await target.people.lateLikes.add(this.who, plan.lateLikes);
    this.#set({
      state: merge ? 'done' : 'previewed',
      done: this.#status.total,
      summary: plan.summary(),
      acknowledged: merge?.acknowledged ?? null,
    });
    if (merge) [this.#collection, this.#matches] = [new Collection(), undefined];
  }
}
