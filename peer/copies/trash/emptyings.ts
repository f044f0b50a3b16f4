// Tracks the deletions emptied from the trash. An emptying names the deletion records that its computer had seen, so it
// never reaches a song that was deleted later or elsewhere. The time in a record only serves as part of its name.
//
// Anyone on the network can add a computer to an open house. So an emptying there only counts on the computer that made
// it, unless that computer also deleted the file. This still holds after the house is made private.
//
// Release 0.3 stored only the time of an emptying. That applies to the deletions that are earlier in both wall time and
// logical time, and is ignored while it is more than a minute in the future.
//
// A register names up to 256 deletions. A copy is deleted once all deletion records of its song are named.
import { type PeerId, randomId, type SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import type { Operation, Value } from '../../../lib/protocol/operation.ts';
import { TRASH_SETTING } from '../../../lib/protocol/setting.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { Clock, Millis, WallClock } from '../../../lib/time.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { Change } from '../../replication/transaction.ts';
import { readable } from '../../user-data/base/merge.ts';
import { readDeletionRecords } from './stored-deletions.ts';

const deletionField = codec.tuple({
  song: codec.binaryId<SongId>(),
  /** The wall time in its deletion record. */
  goneAtMs: codec.count,
});

export type Deletion = Readonly<codec.Decoded<typeof deletionField>>;

/** The value of `gone/trash/<random id>`, or of `gone/trash/open/<random id>` if it was written in an open house. */
const NAMED_EMPTYING = defineValue({ deletions: codec.list(deletionField) });

/** The value of `setting/trash`. */
const LAST_EMPTYING = defineValue({
  /** The wall time at which the whole trash was emptied. */
  atMs: codec.count,
  /** Whether the deletions were also named, so that the time empties nothing. */
  isNamed: codec.flag,
});

export interface EmptyingsOptions {
  readonly self: PeerId;
  readonly isOpenHouse: boolean;
  readonly clock: Pick<Clock, 'wall'>;
  readonly store: Pick<OperationStore, 'held' | 'registers'>;
}

interface Emptying {
  readonly origin: PeerId;
  /** Whether it counts on every computer, whoever deleted the file. */
  readonly isTrusted: boolean;
}

/** An emptying by release 0.3. */
interface EmptyingByTime extends Emptying {
  readonly atMs: WallClock;
  readonly lamport: Lamport;
}

const NAMED_PREFIX = 'gone/trash/';
const OPEN_HOUSE_PREFIX = `${NAMED_PREFIX}open/`;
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
  /** This and the following maps are keyed by the deletion's name. */
  readonly #named = new Map<string, readonly Emptying[]>();
  readonly #deleters = new Map<string, readonly PeerId[]>();
  readonly #emptiedByTime = new Map<string, { readonly deletion: Deletion; readonly by: readonly Emptying[] }>();
  #byTime: readonly EmptyingByTime[] = [];

  constructor(options: EmptyingsOptions) {
    this.#options = options;
  }

  /** Whether a deletion was emptied as far as this computer and its disks are concerned. */
  has(deletion: Deletion): boolean {
    return this.#emptyingsOf(deletion).some(
      ({ origin, isTrusted }) =>
        isTrusted || origin === this.#options.self || this.deletersOf(deletion).includes(origin),
    );
  }

  /** Whether any computer has emptied a deletion, even if that doesn't count here. */
  hasAnywhere(deletion: Deletion): boolean {
    return this.#emptyingsOf(deletion).length > 0;
  }

  /** The computers whose emptying of a deletion counts everywhere, once its song is resolved. */
  deletersOf(deletion: Deletion): readonly PeerId[] {
    return this.#deleters.get(deletionName(deletion)) ?? [];
  }

  #emptyingsOf(deletion: Deletion): Emptying[] {
    const name = deletionName(deletion);
    return [...(this.#named.get(name) ?? []), ...(this.#emptiedByTime.get(name)?.by ?? [])];
  }

  async load(): Promise<void> {
    const { clock, store, isOpenHouse } = this.#options;
    for await (const operations of store.registers(NAMED_PREFIX)) for (const each of operations) this.learn(each);
    const byTime: EmptyingByTime[] = [];
    for await (const operations of store.registers(`${TRASH_SETTING}\0`)) {
      for (const { value, lamport, origin } of operations) {
        const atMs = value ? readable(value, decodeTime) : undefined;
        if (atMs !== undefined && atMs <= clock.wall() + CLOCK_SKEW_MS)
          byTime.push({ atMs, lamport, origin, isTrusted: !isOpenHouse });
      }
    }
    this.#byTime = byTime;
  }

  /** @returns the songs that a changed register empties; 'unknown' if everything has to be loaded again to tell */
  learn({ key, value, origin }: Operation): readonly SongId[] | 'unknown' {
    if (value === null) return [];
    if (key === TRASH_SETTING) return readable(value, decodeTime) === undefined ? [] : 'unknown';
    const deletions = key.startsWith(NAMED_PREFIX) ? (readable(value, NAMED_EMPTYING.decode)?.deletions ?? []) : [];

    const emptying = { origin, isTrusted: !this.#options.isOpenHouse && !key.startsWith(OPEN_HOUSE_PREFIX) };
    for (const name of deletions.map(deletionName)) this.#named.set(name, [...(this.#named.get(name) ?? []), emptying]);
    return deletions.map(({ song }) => song);
  }

  /** Finds out who deleted these songs, and which of the deletions release 0.3 has emptied: those that are earlier in
   *  both wall time and logical time. By wall time alone, a deletion with a slow clock would fall under an emptying of
   *  long ago. */
  async resolve(songs: readonly SongId[], library: Library): Promise<void> {
    for (const record of await readDeletionRecords(songs, library, this.#options.store)) {
      const { song, goneAtMs, deleters } = record;
      const name = deletionName(record);
      this.#deleters.set(name, deleters);

      const by = this.#byTime.filter(({ atMs, lamport }) => goneAtMs <= atMs && record.lamport < lamport);
      if (by.length > 0) this.#emptiedByTime.set(name, { deletion: { song, goneAtMs }, by });
    }
  }

  /** The changes that empty only these deletions. */
  changesFor(listed: readonly Deletion[]): Change[] {
    const { self, isOpenHouse } = this.#options;
    const makesRedundant = ({ origin, isTrusted }: Emptying): boolean => isTrusted || (isOpenHouse && origin === self);
    const distinct = new Map(listed.map((one) => [deletionName(one), one]));
    const deletions = [...distinct].flatMap(([name, one]) => (this.#named.get(name)?.some(makesRedundant) ? [] : one));

    const prefix = isOpenHouse ? OPEN_HOUSE_PREFIX : NAMED_PREFIX;
    const changes: Change[] = [];
    for (let i = 0; i < deletions.length; i += DELETIONS_PER_REGISTER) {
      const value = NAMED_EMPTYING.encode({ deletions: deletions.slice(i, i + DELETIONS_PER_REGISTER) });
      changes.push({ key: prefix + randomId<SongId>(), value });
    }
    return changes;
  }

  /** The changes that empty the whole trash. They also name what was emptied by time, because the last of them may
   *  replace the record of that. */
  changesForAll(listed: readonly Deletion[]): Change[] {
    const emptiedByTime = [...this.#emptiedByTime.values()].map(({ deletion }) => deletion);
    const changes = this.changesFor([...listed, ...emptiedByTime]);
    const value = LAST_EMPTYING.encode({ atMs: Math.ceil(this.#options.clock.wall()), isNamed: true });
    return [...changes, { key: TRASH_SETTING, value }];
  }
}
