// Everybody's mixes of today. The holder of the role `recommendations` makes them each morning. Whoever is asked before
// that, or while no machine holds the role that can, makes them at once.
import type { Operation } from '../../lib/protocol/operation.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { People } from '../user-data/user-data.ts';
import type { Profile } from '../user-data/profile.ts';
import type { Change } from '../replication/transaction.ts';
import { encodeMix, mixesOf, mixKey, mixPrefix } from './mix-records.ts';
import type { Mix } from './mixes.ts';

export interface DailyMixesOptions {
  readonly store: Pick<OperationStore, 'registers'>;
  readonly write: (changes: readonly Change[]) => Promise<unknown>;
  readonly people: Pick<People, 'settled'> & {
    readonly profiles: Pick<People['profiles'], 'all'>;
    readonly plays: Pick<People['plays'], 'historyOf'>;
  };
  /** Makes the mixes of a person for a day. */
  readonly make: (profile: Profile, day: string) => Promise<readonly Mix[]>;
  /** Whether enough is known of the music for mixes that may stay all day. */
  readonly isReady: () => boolean;
  readonly wall: () => WallClock;
  /** Whether this machine makes them for everybody. */
  readonly holdsRole: () => boolean;
  readonly onError: (error: unknown) => void;
}

/** Start of a day of mixes. A listener at midnight still has the evening's. */
const DAY_BEGINS_MS: Millis = 4 * 3_600_000;
const LOOK_MS: Millis = 10 * 60_000;

/** Day that a moment belongs to, by the clock of this machine, as 2026-12-24. */
function dayAt(now: WallClock): string {
  const date = new Date(now - DAY_BEGINS_MS);
  const two = (number: number): string => String(number).padStart(2, '0');
  return `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
}

interface Edition {
  readonly day: string;
  /** Names the day, and what the person wants of their history. */
  readonly edition: string;
}

export class DailyMixes {
  readonly #options: DailyMixesOptions;
  readonly #making = new Map<string, Promise<readonly Mix[]>>();
  #timer: NodeJS.Timeout | undefined;

  constructor(options: DailyMixesOptions) {
    this.#options = options;
  }

  start(): void {
    this.#timer = setInterval(() => void this.look(), LOOK_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** Makes what is missing, if that is this machine's job. */
  async look(): Promise<void> {
    const { people, holdsRole, onError } = this.#options;
    if (!holdsRole()) return;
    await people.settled();
    for (const { profile } of people.profiles.all()) await this.of(profile).catch(onError);
  }

  async of(profile: Profile): Promise<{ readonly day: string; readonly mixes: readonly Mix[] }> {
    const { people, wall } = this.#options;
    await people.settled();
    const day = dayAt(wall());
    const { counts, clearedAt } = people.plays.historyOf(profile);
    // whoever clears their history, or keeps it to themselves, gets others at once
    const edition = `${day} ${clearedAt}${counts ? '' : ' alone'}`;
    const mixes = (await this.#stored(profile, edition)) ?? (await this.#makeOnce(profile, { day, edition }));
    return { day, mixes };
  }

  async #stored(profile: Profile, edition: string): Promise<readonly Mix[] | undefined> {
    const operations: Operation[] = [];
    for await (const some of this.#options.store.registers(mixPrefix(profile))) operations.push(...some);
    return mixesOf(edition, operations);
  }

  #makeOnce(profile: Profile, when: Edition): Promise<readonly Mix[]> {
    const key = `${when.edition} ${profile}`;
    const known = this.#making.get(key);
    if (known) return known;
    const making = this.#make(profile, when).finally(() => this.#making.delete(key));
    this.#making.set(key, making);
    return making;
  }

  async #make(profile: Profile, { day, edition }: Edition): Promise<readonly Mix[]> {
    const { make, isReady, write, onError } = this.#options;
    const mixes = await make(profile, day);
    const changes = mixes.map((mix, number) => ({ key: mixKey(profile, number), value: encodeMix(edition, mix) }));
    if (changes.length > 0 && isReady()) await write(changes).catch(onError);
    return mixes;
  }
}
