// Everybody's mixes of today. The holder of the role `recommendations` makes them each morning, or when another
// computer asks for them. While no holder can, the computer that needs them makes them itself.
import { LRUCache } from 'lru-cache';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { APP_MIXES } from '../../lib/music/mix-keys.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { People } from '../user-data/user-data.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { Change } from '../replication/transaction.ts';
import { editionsIn, MIX, MIX_KEY, mixesOf, type MixesOfEdition } from './mix-records.ts';
import type { Mix } from './mixes.ts';

export interface DailyMixesOptions {
  readonly tasks: Tasks;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly write: (changes: readonly Change[]) => Promise<unknown>;
  readonly people: Pick<People, 'settled'> & {
    readonly profiles: Pick<People['profiles'], 'all'>;
    readonly plays: Pick<People['plays'], 'historyOf'>;
  };
  /** Makes the mixes of a person for a day. */
  readonly make: (profile: Profile, day: string) => Promise<readonly Mix[]>;
  /** Asks the holder of the role for them. Resolves with undefined if they have to be made here. */
  readonly fetch: (profile: Profile, edition: string) => Promise<readonly Mix[] | undefined>;
  /** A text that changes when it is worth making unstored mixes again: empty ones, or those made before `isReady`. */
  readonly circumstances: (profile: Profile) => Promise<string>;
  /** Whether enough is known of the music for mixes that may stay all day. */
  readonly isReady: () => boolean;
  readonly wall: () => WallClock;
  /** Whether this machine makes them for everybody. That needs no lease, because any computer may make them. */
  readonly keepsRole: () => boolean;
  readonly onError: (error: unknown) => void;
}

/** A day's mixes begin at 4 a.m., so that a listener at midnight still has those of the evening. */
const DAY_BEGINS_MS: Millis = 4 * 3_600_000;
const PEOPLE_KEPT = 100;
const LOOK_MS: Millis = 10 * 60_000;

/** Day that a moment belongs to, by the clock of this machine, as 2026-12-24. */
function dayAt(now: WallClock): string {
  const date = new Date(now - DAY_BEGINS_MS);
  const two = (number: number): string => String(number).padStart(2, '0');
  return `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
}

interface Edition {
  readonly day: string;
  /** Identifies one set of a person's mixes: the day, when they last cleared their history, and whether recommendations
   *  may use it. */
  readonly edition: string;
}

export interface MixesOfDay {
  readonly day: string;
  readonly mixes: readonly Mix[];
}

/** Finds the mix of a kind in the latest edition that has one. Editions from before a change of the person's history
 *  don't count, and those of days to come count last, because they may stem from a wrong clock. */
function latestOfKind(
  kind: Mix['kind'],
  editions: readonly MixesOfEdition[],
  { day, edition: today }: Edition,
): { readonly edition: string; readonly mix: Mix } | undefined {
  return editions
    .filter(({ edition }) => edition.slice(day.length) === today.slice(day.length))
    .sort((a, b) => Number(a.edition > today) - Number(b.edition > today) || b.edition.localeCompare(a.edition))
    .flatMap(({ edition, mixes }) => mixes.filter((mix) => mix.kind === kind).map((mix) => ({ edition, mix })))[0];
}

export class DailyMixes {
  readonly #options: DailyMixesOptions;
  /** The latest mixes of each person, since empty ones and those made before `isReady` are not stored. */
  readonly #kept = new LRUCache<Profile, { state: string; mixes: Promise<readonly Mix[]> }>({ max: PEOPLE_KEPT });

  /** The mixes that each person was last given. */
  readonly #given = new LRUCache<Profile, MixesOfEdition>({ max: PEOPLE_KEPT });

  /** The people whose music apps have asked before today's mixes were stored. */
  readonly #awaited = new Set<Profile>();
  #task: Task | undefined;

  constructor(options: DailyMixesOptions) {
    this.#options = options;
  }

  start(): void {
    const { tasks, onError } = this.#options;
    this.#task = tasks.add('daily mixes', { repeatMs: LOOK_MS, mayHang: true, onError }, (signal) => this.look(signal));
    this.#task.runWithin(LOOK_MS);
  }

  /** Gets the mixes that apps have asked for, and makes everybody's missing ones if this machine holds the role. */
  async look(signal?: AbortSignal): Promise<void> {
    const { people, keepsRole, onError } = this.#options;
    for (const profile of this.#awaited) {
      if (!signal?.aborted) await this.of(profile).catch(onError);
      this.#awaited.delete(profile);
    }

    if (!keepsRole()) return;
    await people.settled();
    for (const { profile } of people.profiles.all()) if (!signal?.aborted) await this.of(profile).catch(onError);
  }

  async of(profile: Profile): Promise<MixesOfDay> {
    const when = await this.#editionOf(profile);
    const mixes = await this.#find(profile, when, this.#options.fetch);
    this.#given.set(profile, { edition: when.edition, mixes });
    return { day: when.day, mixes };
  }

  /** Today's mixes if they exist already. This neither makes them nor waits for them. */
  async existing(profile: Profile): Promise<MixesOfDay> {
    const { day, edition } = await this.#editionOf(profile);
    const stored = await this.#stored(profile, edition);
    const given = this.#given.get(profile);
    return { day, mixes: stored ?? (given?.edition === edition ? given.mixes : []) };
  }

  /** Today's mix of a kind, or else the last one that was made. Today's are made in the background if necessary. */
  async latest(profile: Profile, kind: Mix['kind']): Promise<Mix | undefined> {
    const when = await this.#editionOf(profile);
    const stored = editionsIn(await this.#registers(profile));
    if (!stored.some(({ edition }) => edition === when.edition)) {
      this.#awaited.add(profile);
      this.#task?.request();
    }

    const given = this.#given.get(profile);
    return latestOfKind(kind, given ? [...stored, given] : stored, when)?.mix;
  }

  /** Mixes for another computer. Undefined if it wants another edition than this one would make: one of the two may
   *  not know yet that the history was cleared. */
  async serve(profile: Profile, edition: string): Promise<readonly Mix[] | undefined> {
    const when = await this.#editionOf(profile);
    return when.edition === edition ? this.#find(profile, when) : undefined;
  }

  async #editionOf(profile: Profile): Promise<Edition> {
    const { people, wall } = this.#options;
    await people.settled();
    const day = dayAt(wall());
    const { counts, clearedAt } = people.plays.historyOf(profile);
    // A person who clears their history, or keeps it to themselves, gets new mixes at once.
    return { day, edition: `${day} ${clearedAt}${counts ? '' : ' alone'}` };
  }

  async #find(profile: Profile, when: Edition, fetch?: DailyMixesOptions['fetch']): Promise<readonly Mix[]> {
    const stored = await this.#stored(profile, when.edition);
    if (stored) return stored;

    const { circumstances, isReady } = this.#options;
    const state = `${when.edition} ${await circumstances(profile)} ${isReady()}`;
    const kept = this.#kept.get(profile);
    if (kept?.state === state) return kept.mixes;

    const fetched = await fetch?.(profile, when.edition);
    // Another request may have begun to make them in the meantime.
    const begun = this.#kept.get(profile);
    if (begun?.state === state) return begun.mixes;

    const mixes = fetched ? Promise.resolve(fetched) : this.#make(profile, when);
    this.#kept.set(profile, { state, mixes });
    mixes.catch(() => this.#kept.delete(profile));
    return mixes;
  }

  async #stored(profile: Profile, edition: string): Promise<readonly Mix[] | undefined> {
    return mixesOf(edition, await this.#registers(profile));
  }

  async #registers(profile: Profile): Promise<readonly Operation[]> {
    const operations: Operation[] = [];
    for await (const some of this.#options.store.registers(MIX_KEY.prefix({ profile }))) operations.push(...some);
    return operations;
  }

  async #make(profile: Profile, { day, edition }: Edition): Promise<readonly Mix[]> {
    const { make, isReady, write, onError } = this.#options;
    const wasReady = isReady();
    const mixes = await make(profile, day);

    // Today's mixes overwrite earlier ones. Music apps still need those of a kind that today lacks, perhaps only because
    // a computer with music is off. They keep their edition, so that they don't pass for today's.
    const earlier = editionsIn(await this.#registers(profile));
    const carried = [...APP_MIXES.values()]
      .filter((kind) => !mixes.some((mix) => mix.kind === kind))
      .flatMap((kind) => latestOfKind(kind, earlier, { day, edition }) ?? []);

    const records = [...mixes.map((mix) => ({ edition, mix })), ...carried];
    const changes = records.map((record, number) => ({
      key: MIX_KEY.of({ profile, number: String(number) }),
      value: MIX.encode({ ...record.mix, edition: record.edition }),
    }));
    if (mixes.length > 0 && wasReady) await write(changes).catch(onError);
    return mixes;
  }
}
