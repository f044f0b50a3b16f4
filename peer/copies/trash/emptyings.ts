// Tracks the deletions emptied from the trash. An emptying names the deletion records that its computer had seen, so it
// never reaches a song that was deleted later or elsewhere. The time in a record only serves as part of its name.
//
// Release 0.3 stored only the time of an emptying. That applies to the deletions that are earlier in both wall time and
// logical time, and is ignored while it is more than a minute in the future.
//
// A register names up to 256 deletions. A copy is deleted once all deletion records of its song are named.
import { randomId, type SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { decodeHolding, isGoneKey, parseDescriptionKey } from '../../../lib/music/song.ts';
import type { Operation, Value } from '../../../lib/protocol/operation.ts';
import { TRASH_SETTING } from '../../../lib/protocol/setting.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { Clock, Millis, WallClock } from '../../../lib/time.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { Change } from '../../replication/transaction.ts';
import { readable } from '../../user-data/base/merge.ts';

const deletionField = codec.tuple({
  song: codec.binaryId<SongId>(),
  /** The wall time in its deletion record. */
  goneAtMs: codec.count,
});

export type Deletion = Readonly<codec.Decoded<typeof deletionField>>;

/** The value of `gone/trash/<random id>`. */
const NAMED_EMPTYING = defineValue({ deletions: codec.list(deletionField) });

/** The value of `setting/trash`. */
const LAST_EMPTYING = defineValue({
  /** The wall time at which the whole trash was emptied. */
  atMs: codec.count,
  /** Whether the deletions were also named, so that the time empties nothing. */
  isNamed: codec.flag,
});

export interface EmptyingsOptions {
  readonly clock: Pick<Clock, 'wall'>;
  readonly store: Pick<OperationStore, 'held' | 'registers'>;
}

/** An emptying by release 0.3. */
interface EmptyingByTime {
  readonly atMs: WallClock;
  readonly lamport: Lamport;
}

const NAMED_PREFIX = 'gone/trash/';
/** Each takes 27 bytes of a register. */
const DELETIONS_PER_REGISTER = 256;
/** A computer whose clock is further ahead would otherwise empty songs that it has not heard of. */
const CLOCK_SKEW_MS: Millis = 60_000;

/** The time of an emptying by release 0.3. Undefined for one by a later release. */
function decodeTime(value: Value): WallClock | undefined {
  const { atMs, isNamed } = LAST_EMPTYING.decode(value);
  return isNamed ? undefined : atMs;
}

export const deletionName = ({ song, goneAtMs }: Deletion): string => `song:${song}:${goneAtMs}`;

export class Emptyings {
  readonly #options: EmptyingsOptions;
  readonly #named = new Set<string>();
  #byTime: readonly EmptyingByTime[] = [];
  readonly #emptiedByTime = new Map<string, Deletion>();

  constructor(options: EmptyingsOptions) {
    this.#options = options;
  }

  has(deletion: Deletion): boolean {
    const name = deletionName(deletion);
    return this.#named.has(name) || this.#emptiedByTime.has(name);
  }

  async load(): Promise<void> {
    const { clock, store } = this.#options;
    for await (const operations of store.registers(NAMED_PREFIX)) for (const each of operations) this.learn(each);
    const byTime: EmptyingByTime[] = [];
    for await (const operations of store.registers(`${TRASH_SETTING}\0`)) {
      for (const { value, lamport } of operations) {
        const atMs = value ? readable(value, decodeTime) : undefined;
        if (atMs !== undefined && atMs <= clock.wall() + CLOCK_SKEW_MS) byTime.push({ atMs, lamport });
      }
    }
    this.#byTime = byTime;
  }

  /** @returns the songs that a changed register empties; 'unknown' if everything has to be loaded again to tell */
  learn({ key, value }: Operation): readonly SongId[] | 'unknown' {
    if (value === null) return [];
    if (key === TRASH_SETTING) return readable(value, decodeTime) === undefined ? [] : 'unknown';
    const deletions = key.startsWith(NAMED_PREFIX) ? (readable(value, NAMED_EMPTYING.decode)?.deletions ?? []) : [];
    for (const deletion of deletions) this.#named.add(deletionName(deletion));
    return deletions.map(({ song }) => song);
  }

  /** Finds the deletions of these songs that release 0.3 has emptied: those that are earlier in both wall time and
   *  logical time. By wall time alone, a deletion with a slow clock would fall under an emptying of long ago. */
  async resolve(songs: readonly SongId[], { holders }: Library): Promise<void> {
    if (this.#byTime.length === 0) return;
    const registers = songs.flatMap((song) => holders.registersOf(song)).filter(({ key }) => isGoneKey(key));
    for (const record of await this.#options.store.held(registers)) {
      const ids = record && parseDescriptionKey(record.key);
      if (!ids || !record.value) continue;
      const goneAtMs = readable(record.value, (value) => decodeHolding(ids, value).goneAtMs);
      if (goneAtMs === undefined) continue;
      const deletion = { song: ids.song, goneAtMs };
      if (this.#byTime.some(({ atMs, lamport }) => goneAtMs <= atMs && record.lamport < lamport))
        this.#emptiedByTime.set(deletionName(deletion), deletion);
    }
  }

  /** The changes that empty only these deletions. */
  changesFor(listed: readonly Deletion[]): Change[] {
    const deletions = listed.filter((one) => !this.#named.has(deletionName(one)));
    const changes: Change[] = [];
    for (let i = 0; i < deletions.length; i += DELETIONS_PER_REGISTER) {
      const value = NAMED_EMPTYING.encode({ deletions: deletions.slice(i, i + DELETIONS_PER_REGISTER) });
      changes.push({ key: NAMED_PREFIX + randomId<SongId>(), value });
    }
    return changes;
  }

  /** The changes that empty the whole trash. They also name what was emptied by time, because the last of them may
   *  replace the record of that. */
  changesForAll(listed: readonly Deletion[]): Change[] {
    const changes = this.changesFor([...listed, ...this.#emptiedByTime.values()]);
    const value = LAST_EMPTYING.encode({ atMs: Math.ceil(this.#options.clock.wall()), isNamed: true });
    return [...changes, { key: TRASH_SETTING, value }];
  }
}
