// A computer: the real queues, places and user data over registers in memory, which outlast a crash.
import type { ApiEvent } from '../../../lib/api/events.ts';
import { contentId, type DeviceId, type PeerId, type SongId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { type Millis, systemClock } from '../../../lib/time.ts';
import type { Activity } from '../../../peer/playback/activity.ts';
import { MoreSongs } from '../../../peer/playback/more-songs.ts';
import type { OpenDevice } from '../../../peer/playback/open-devices.ts';
import { QueueRunner } from '../../../peer/playback/queue-runner.ts';
import { Remote } from '../../../peer/playback/remote.ts';
import type { RadioQuery } from '../../../peer/recommendations/suggestions.ts';
import type { People } from '../../../peer/user-data/user-data.ts';
import { type PeopleInMemory, peopleInMemory } from '../../fixtures/parts/people.ts';
import { library, listOf, songWith } from './music.ts';
import { EPOCH_MS, type Time, Timers } from './time.ts';

/** The wait of `Remote.lost`, whose own timer isn't virtual. */
const LOST_AFTER_MS: Millis = 5_000;

export interface ComputerOptions {
  readonly name: string;
  readonly time: Time;
  /** The error of its time of day. The clock that devices play by is shared, and doesn't depend on it. */
  readonly clockErrorMs: Millis;
  /** The other computers that it can reach now. */
  readonly others: () => readonly Computer[];
  readonly delayMs: () => Millis;
  readonly onError: (error: unknown) => void;
}

export class Computer {
  readonly name: string;
  readonly id: PeerId;
  readonly url: string;
  readonly remote: Remote;
  readonly songs = { getPlayable: async (ids: readonly SongId[]) => ids.map(songWith) };
  readonly #options: ComputerOptions;
  readonly #data: PeopleInMemory;
  readonly #moreSongs: MoreSongs;
  readonly #devices = new Set<OpenDevice>();
  readonly #listeners = new Set<(event: ApiEvent) => void>();
  readonly #sent = new WeakSet<Operation>();
  #runner: QueueRunner | undefined;
  timers: Timers;

  constructor(options: ComputerOptions) {
    const { name, time, clockErrorMs, others, onError } = options;
    this.#options = options;
    this.name = name;
    this.id = contentId<PeerId>('peer', name);
    this.url = `http://${name.replace(' ', '-').toLowerCase()}`;
    this.timers = new Timers(time);

    this.#data = peopleInMemory({
      self: this.id,
      knowsSong: () => true,
      wall: () => EPOCH_MS + Math.floor(time.now) + clockErrorMs,
      recordings: () => library.recordings,
      onChange: (kinds, changes) => {
        this.replicate();
        if (kinds.has('queues') || kinds.has('hidden')) this.emit('playing');
        if (changes?.length) this.#publish({ kind: 'userData', changes });
      },
      onError,
    });

    const sources = { people: this.people, library: async () => library };
    // Autoplay, which asks for `musicOnly`, finds nothing, so that queues end.
    const radio = async ({ musicOnly, limit }: RadioQuery) =>
      musicOnly
        ? []
        : listOf('radio')
            .slice(0, limit)
            .map((song) => ({ song, why: '', reason: { kind: 'rest' } as const }));
    const suggestions = { radio };
    this.#moreSongs = new MoreSongs({ ...sources, suggestions, availability: async () => () => true });
    this.remote = new Remote({
      ...sources,
      moreSongs: this.#moreSongs,
      now: this.houseNow,
      activities: async () =>
        new Map([this, ...others()].map((one) => [one.id, { devices: [...one.#devices] } as unknown as Activity])),
      localDevices: this.#localDevices,
      onUnsaved: () => this.emit('playing'),
      onPartySong() {},
      chaptersOf: async () => [],
    });
  }

  get isUp(): boolean {
    return this.#runner !== undefined;
  }

  /** For the oracle, a computer decides for itself. */
  get computer(): this | undefined {
    return this.isUp ? this : undefined;
  }

  get others(): readonly Computer[] {
    return this.#options.others();
  }

  readonly houseNow = (): Millis => EPOCH_MS + this.#options.time.now;

  readonly #localDevices = (): DeviceId[] => [...this.#devices].map(({ id }) => id);

  readonly people = async <T>(work: (people: People) => T | Promise<T>): Promise<T> => {
    await this.#data.people.settled();
    return work(this.#data.people);
  };

  start(): void {
    const { time, others, onError } = this.#options;
    this.timers = new Timers(time);
    this.#runner = new QueueRunner({
      people: this.people,
      remote: this.remote,
      moreSongs: this.#moreSongs,
      localDevices: this.#localDevices,
      rank: async () => others().filter(({ id }) => id < this.id).length,
      clock: systemClock,
      onLost: () => this.emit('playing'),
      onError,
    });
    this.#runner.check();
  }

  crash(): void {
    this.#runner?.stop();
    this.#runner = undefined;
    this.timers.hasEnded = true;
    this.#devices.clear();
    this.#listeners.clear();
  }

  /** Sends its new operations to the computers in reach. */
  replicate(): void {
    const { others, delayMs } = this.#options;
    for (const other of others()) {
      this.timers.setTimeout(() => {
        if (!others().includes(other)) return;
        const news = this.#data.store.all().filter((one) => one.origin === this.id && !this.#sent.has(one));
        for (const operation of news) this.#sent.add(operation);
        if (news.length > 0) other.#data.receive(news);
      }, delayMs());
    }
  }

  onEvent(listener: (event: ApiEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  emit(kind: 'catalog' | 'members' | 'playing'): void {
    if (kind === 'playing') this.#runner?.check();
    this.#publish({ kind });
  }

  #publish(event: ApiEvent): void {
    for (const listener of this.#listeners) listener(event);
  }

  /** Lists a device. @returns a function for when its connection has ended */
  connect(device: OpenDevice): () => void {
    this.#devices.add(device);
    this.emit('playing');

    return () => {
      if (!this.#devices.delete(device)) return;
      this.emit('playing');
      this.#releaseUnlessBack(device.id).catch(this.#options.onError);
    };
  }

  async #releaseUnlessBack(device: DeviceId): Promise<void> {
    const leftAt = this.houseNow();
    await this.timers.sleep(LOST_AFTER_MS);
    if (!(await this.remote.allDevices()).some(({ id }) => id === device)) await this.remote.release(device, leftAt);
  }
}
