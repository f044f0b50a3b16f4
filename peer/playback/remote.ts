// Music on the devices of the house, and the control of it from any of them.
import { setTimeout as pause } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import type { DeviceId, PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Device } from '../user-data/device.ts';
import { indexAtParty, isParty, PARTY_QUEUE, withBegun, withWaiting } from '../user-data/party.ts';
import { type NamedProfile, PARTY } from '../user-data/profile.ts';
import type { OwnedQueue, Queue, QueueOwner, Wish } from '../user-data/queue.ts';
import type { People } from '../user-data/user-data.ts';
import type { Activity } from './activity.ts';
import type { OpenDevice } from './open-devices.ts';
import { type LengthOf, type Place, placeNow, queueOfEach } from './position.ts';
import { changesFor, without } from './remote-control.ts';

export interface RemoteOptions {
  /** Waits until everything that was written so far is shown. */
  readonly people: <T>(work: (people: People) => T | Promise<T>) => Promise<T>;
  readonly library: () => Promise<Library>;
  /** The house's clock. */
  readonly now: () => Millis;
  readonly activities: () => Promise<ReadonlyMap<PeerId, Activity>>;
  /** Called when the party has come to another song. */
  readonly onPartySong: () => void;
  /** Only tests set it. */
  readonly looksMs?: readonly Millis[];
}

/** Pauses before each look whether a device has come back that only changes its connection. One look is not enough:
 *  people reload a page twice in a row. */
const LOOKS_MS: readonly Millis[] = [3_000, 2_000];

export interface HouseQueue extends QueueOwner {
  /** Name of the person. */
  readonly person: string;
  readonly queue: Queue;
  /** Place of the queue at the time `now` of the house's clock. */
  readonly place: Place;
  readonly now: Millis;
  /** Devices that follow this queue, and no other one. */
  readonly devices: readonly DeviceId[];
}

export interface HouseDevice extends OpenDevice, Omit<Device, 'rest'> {
  /** The machine that the device is connected to. */
  readonly machine: PeerId;
}

/** All queues of the house. That of the party goes on with the songs that people added. */
const queuesOf = ({ queues, party }: People): readonly OwnedQueue[] =>
  queues.all().map((one) => (isParty(one) ? { ...one, queue: withWaiting(one.queue, party.waiting()) } : one));

export class Remote {
  readonly #options: RemoteOptions;

  constructor(options: RemoteOptions) {
    this.#options = options;
  }

  async #lengths(): Promise<LengthOf> {
    const library = await this.#options.library();
    return (song) => library.song(song)?.durationMs ?? 0;
  }

  /** Queues of the house, the latest first. */
  async queues(): Promise<readonly HouseQueue[]> {
    const lengthOf = await this.#lengths();
    const now = this.#options.now();
    return this.#options.people((people) => {
      const { profiles } = people;
      const all = queuesOf(people);
      const followed = queueOfEach(all);
      const devices = new Map<Queue, DeviceId[]>();
      for (const [device, { queue }] of followed) devices.set(queue, [...(devices.get(queue) ?? []), device]);
      const shown = all.map(({ profile, device, queue }) => ({
        profile,
        device,
        queue,
        person: profiles.nameOf(profile),
        place: placeNow(queue, now, lengthOf),
        now,
        devices: inOrder(devices.get(queue) ?? [], queue),
      }));
      return shown.sort((a, b) => b.queue.at - a.queue.at);
    });
  }

  /** Changes a queue as somebody wishes it. */
  async change(owner: { readonly who: NamedProfile; readonly device: DeviceId }, wish: Wish): Promise<Acknowledgement> {
    const lengthOf = await this.#lengths();
    const acknowledgement = await this.#options.people((people) =>
      people.queues.change((lamport) => {
        const { nameOf } = people.profiles;
        const moment = { lamport, now: this.#options.now(), lengthOf, nameOf };
        const all = queuesOf(people);
        const party = isParty({ profile: owner.who.profile, device: owner.device }) ? all.find(isParty) : undefined;
        const meant = party ? { ...wish, index: indexAtParty(party.queue, wish) } : wish;
        const changes = changesFor(meant, owner, all, moment);
        for (const { queue } of changes)
          if (queue.index >= Math.max(1, queue.songs.length))
            throw new PeerError('BAD_USAGE', 'the index is beyond the end of the queue');
        return changes.map((change) => withBegun(change, people.queues));
      }),
    );
    if (isParty({ profile: owner.who.profile, device: owner.device })) await this.#takeTurn();
    return acknowledgement;
  }

  /** The song that the party plays waits no more. */
  async #takeTurn(): Promise<void> {
    const { recordings } = await this.#options.library();
    await this.#options.people(async ({ queues, party }) => {
      const { songs = [], index = 0 } = queues.of(PARTY.profile).get(PARTY_QUEUE.device) ?? {};
      const current = songs[index];
      const playing = current && recordings.idOf(current);
      // Two computers may have added different encodings at the same time.
      const played = party.waiting().filter(({ song }) => recordings.idOf(song) === playing);
      if (played.length === 0) return;
      await party.take(played.map(({ song }) => song));
      this.#options.onPartySong();
    });
  }

  /** Has the music of a device wait where it was, because the device has left this machine. Pages that are reloaded, or
   *  go on from another machine, come back soon. */
  async lost(device: DeviceId): Promise<void> {
    const now = this.#options.now();
    for (const ms of this.#options.looksMs ?? LOOKS_MS) {
      await pause(ms, undefined, { ref: false });
      const activities = await this.#options.activities();
      if ([...activities.values()].some(({ devices }) => devices.some(({ id }) => id === device))) return;
    }
    const lengthOf = await this.#lengths();
    await this.#options.people(async ({ queues, profiles }) => {
      const followed = queueOfEach(queues.all()).get(device);
      if (followed === undefined || (followed.device === device && !followed.queue.playing)) return;
      await queues.change(() => [without(followed, new Set([device]), { now, lengthOf, nameOf: profiles.nameOf })]);
    });
  }

  /** Devices that are on, in the order of their names. */
  async devices(): Promise<readonly HouseDevice[]> {
    const activities = await this.#options.activities();
    return this.#options.people(({ devices }) => {
      const found = new Map<DeviceId, HouseDevice>();
      for (const [machine, { devices: open }] of activities)
        for (const device of open) found.set(device.id, { ...device, ...devices.get(device.id), machine });
      return [...found.values()].sort((a, b) => (a.name ?? a.person).localeCompare(b.name ?? b.person));
    });
  }
}

/** Devices in the order in which somebody chose them. */
const inOrder = (devices: readonly DeviceId[], { sounding }: Queue): readonly DeviceId[] =>
  sounding === undefined ? devices : sounding.devices.filter((device) => devices.includes(device));
