// Lists the house's queues and devices, and applies the updates with which any device controls a queue.
import { setTimeout as pause } from 'node:timers/promises';
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { PeerError } from '../../lib/errors.ts';
import type { DeviceId, PeerId, SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Device } from '../user-data/device.ts';
import { allowedVersionOf } from '../user-data/queues/explicit.ts';
import { isParty, PARTY_QUEUE, withBegun, withWaiting } from '../user-data/party.ts';
import { PARTY, type Profile } from '../user-data/base/profile.ts';
import type { OwnedQueue, Queue, QueueOwner } from '../user-data/queues/queue.ts';
import type { People } from '../user-data/user-data.ts';
import type { Activity } from './activity.ts';
import { type Contents, isEndless, sourceOf } from './edit-queue.ts';
import type { MoreSongs } from './more-songs.ts';
import { onlineDevices } from './online-devices.ts';
import type { OpenDevice } from './open-devices.ts';
import { indexAfter, type LengthOf, type QueuePosition, positionAt, queuesByDevice } from './position.ts';
import { changesFor, type Owner, withoutDevices } from './remote-control.ts';
import { isResumable, resumePosition } from './resume.ts';

export interface RemoteOptions {
  /** Runs `work` on the user data, once that reflects everything written so far. */
  readonly people: <T>(work: (people: People) => T | Promise<T>) => Promise<T>;
  readonly library: () => Promise<Library>;
  /** The house's clock. */
  readonly now: () => Millis;
  readonly activities: () => Promise<ReadonlyMap<PeerId, Activity>>;
  readonly moreSongs: Pick<MoreSongs, 'extend'>;
  /** Called when the party has come to another song. */
  readonly onPartySong: () => void;
  /** Replaces `LOOKS_MS`. Only tests set it. */
  readonly looksMs?: readonly Millis[];
}

/** The pauses before each check of whether a device that has left is back, as it is if it only reconnected. One check
 *  is not enough, because people reload a page twice in a row. */
const LOOKS_MS: readonly Millis[] = [3_000, 2_000];

/** The fields of an update that edit a queue's list, which a party refuses. */
const EDITS = ['insert', 'move', 'remove', 'clear', 'shuffle', 'source'] as const;

export interface HouseQueue extends QueueOwner {
  /** Name of the person. */
  readonly person: string;
  readonly queue: Queue;
  /** Place of the queue at the time `now` of the house's clock. */
  readonly place: QueuePosition;
  readonly now: Millis;
  /** Index of the song that will play next by itself. */
  readonly next: number | undefined;
  /** Whether the current song is a long recording or a book. */
  readonly isResumable: boolean;
  /** Devices that follow this queue, and no other one. */
  readonly devices: readonly DeviceId[];
}

export interface HouseDevice extends OpenDevice, Omit<Device, 'rest'> {
  /** The machine that the device is connected to. For a network speaker, its driver if it has one. */
  readonly machine: PeerId;
}

/** All queues of the house. The party's queue is followed by its waiting songs. */
const queuesOf = ({ queues, party }: People): readonly OwnedQueue[] =>
  queues.all().map((one) => (isParty(one) ? { ...one, queue: withWaiting(one.queue, party.waiting()) } : one));

/** The next song, for devices to preload. There is none after a station, which never ends, and a station is never
 *  preloaded, because it would be out of date by the time that its turn comes. */
function indexToPreload(queue: Queue, lengthOf: LengthOf): number | undefined {
  const next = queue.sleep?.kind === 'song' ? undefined : indexAfter(queue, lengthOf);
  return [queue.index, next ?? -1].some((index) => isStationId(queue.songs[index])) ? undefined : next;
}

function resumes(library: Library, id: SongId | undefined): boolean {
  const song = id && library.song(id);
  return song !== undefined && isResumable(song);
}

export class Remote {
  readonly #options: RemoteOptions;

  constructor(options: RemoteOptions) {
    this.#options = options;
  }

  async #lengths(): Promise<LengthOf> {
    const library = await this.#options.library();
    const stations = await this.#options.people((people) => people.stations);
    return (song) => (stations.get(song) ? 0 : library.song(song)?.durationMs);
  }

  /** Queues of the house, the latest first. */
  async queues(): Promise<readonly HouseQueue[]> {
    const library = await this.#options.library();
    const lengthOf = await this.#lengths();
    const now = this.#options.now();
    return this.#options.people((people) => {
      const { profiles } = people;
      const all = queuesOf(people);
      const followed = queuesByDevice(all);
      const devices = new Map<Queue, DeviceId[]>();
      for (const [device, { queue }] of followed) devices.set(queue, [...(devices.get(queue) ?? []), device]);
      const shown = all.map(({ profile, device, queue }) => ({
        profile,
        device,
        queue,
        person: profiles.nameOf(profile),
        place: positionAt(queue, now, lengthOf),
        now,
        next: indexToPreload(queue, lengthOf),
        isResumable: resumes(library, queue.songs[queue.index]),
        devices: inOrder(devices.get(queue) ?? [], queue),
      }));
      return shown.sort((a, b) => b.queue.at - a.queue.at);
    });
  }

  /** @param by the account that asks for it, if any
   *  @throws PeerError BAD_USAGE, FORBIDDEN, NOT_FOUND, TOO_LARGE */
  async change(owner: Owner, update: QueueUpdate, by?: Profile): Promise<Acknowledgement> {
    const isAtParty = isParty({ profile: owner.who.profile, device: owner.device });
    if (isAtParty && EDITS.some((field) => update[field] !== undefined))
      throw new PeerError('BAD_USAGE', "votes decide the order of a party's songs");

    const [library, lengthOf] = await Promise.all([this.#options.library(), this.#lengths()]);
    await this.#checkExplicit(owner, update, library);
    const first = await this.#firstSongs(owner, update);
    const borrowers = await this.#borrowers(owner, update);

    const acknowledgement = await this.#options.people((people) =>
      people.queues.change(
        (lamport) => {
          const resumeAt = (song: SongId): Millis => resumePosition(owner.who.profile, song, { people, library });
          const moment = {
            lamport,
            now: this.#options.now(),
            lengthOf,
            nameOf: people.profiles.nameOf,
            resumeAt,
            isResumable: (song: SongId) => resumes(library, song),
            isBook: (song: SongId) => isAudiobook(library.song(song)),
            first,
            borrowers,
            isBySomeoneElse: by !== undefined && by !== owner.who.profile,
          };
          return changesFor(update, owner, queuesOf(people), moment).map((change) => withBegun(change, people.queues));
        },
        update.songs &&
          update.source && { href: update.source.href, clearedAt: people.plays.historyOf(owner.who.profile).clearedAt },
      ),
    );
    if (isAtParty) await this.#takeTurn();
    return acknowledgement;
  }

  /** The other people who are logged in on the devices that an update chooses. */
  async #borrowers({ who, device }: Owner, { devices = [] }: QueueUpdate): Promise<ReadonlyMap<DeviceId, Profile>> {
    const others = devices.filter((id) => id !== device);
    // Listing the devices means asking the other computers, so it is avoided where possible.
    const mayBeLent = others.length > 0 && (await this.#options.people(({ accounts }) => accounts.all().length > 0));
    const chosen = mayBeLent ? (await this.allDevices()).filter(({ id, person }) => person && others.includes(id)) : [];
    return this.#options.people(({ profiles }) => {
      const users = chosen.map(({ id, person }) => [id, profiles.idOf(person)] as const);
      return new Map(users.filter(([, profile]) => profile !== who.profile));
    });
  }

  /** Storing a queue drops its explicit songs. If that would leave nothing of a request, it is refused instead.
   *  @throws PeerError FORBIDDEN */
  async #checkExplicit({ who }: Owner, update: QueueUpdate, { recordings }: Library): Promise<void> {
    const songs = update.songs ?? (update.insert?.isAdded === false ? [] : (update.insert?.songs ?? []));
    if (songs.length === 0 || songs.some((song) => allowedVersionOf(song, recordings))) return;
    if (await this.#options.people(({ privacy }) => privacy.avoidsExplicit(who.profile)))
      throw new PeerError('FORBIDDEN', `explicit songs are turned off for ${who.name}, and there is no clean version`);
  }

  /** The first songs of the radio or library shuffle that an update starts with an empty `songs`.
   *  @throws PeerError NOT_FOUND */
  async #firstSongs({ who }: Owner, { songs, source: asked }: QueueUpdate): Promise<Contents | undefined> {
    const source = asked && sourceOf(asked, Math.round(this.#options.now()));
    if (songs?.length !== 0 || source === undefined || !isEndless(source)) return undefined;
    const empty = { entries: [], index: 0, source };
    const first = (await this.#options.moreSongs.extend(who.profile, empty))(empty);
    if (first.entries.length === 0) throw new PeerError('NOT_FOUND', 'no songs are available to play right now');
    return first;
  }

  /** Removes the party's current song from the waiting songs. */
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

  /** Handles a device that has left this machine, by releasing it at the position where it left. It waits a few seconds
   *  first, because a page that is reloaded or moves to another machine comes back soon. */
  async lost(device: DeviceId): Promise<void> {
    const now = this.#options.now();
    for (const ms of this.#options.looksMs ?? LOOKS_MS) {
      await pause(ms, undefined, { ref: false });
      const activities = await this.#options.activities();
      if ([...activities.values()].some(({ devices }) => devices.some(({ id }) => id === device))) return;
    }
    await this.release(device, now);
  }

  /** Takes a device out of its queue, which pauses unless other devices are playing it. */
  async release(device: DeviceId, now = this.#options.now()): Promise<void> {
    const lengthOf = await this.#lengths();
    await this.#options.people(async ({ queues, profiles }) => {
      const followed = queuesByDevice(queues.all()).get(device);
      if (followed === undefined || (followed.device === device && !followed.queue.playing)) return;
      await queues.change(() => [
        withoutDevices(followed, new Set([device]), { now, lengthOf, nameOf: profiles.nameOf }),
      ]);
    });
  }

  /** Pauses a queue at its last stored position, unless it has changed since `seen`. This doesn't count as pressing a
   *  button, because someone may have moved the queue on through a computer that this one hasn't heard from yet. */
  async pauseWhereLastHeard({ profile, person, device, queue: seen }: HouseQueue): Promise<void> {
    await this.#options.people(({ queues }) =>
      queues.change(() => {
        const queue = queues.of(profile).get(device);
        if (queue === undefined || queue.sounding?.placeAt !== seen.sounding?.placeAt) return [];
        return [{ who: { profile, name: person }, device, queue: { ...queue, playing: false } }];
      }),
    );
  }

  /** Devices that are on, in the order of their names. Hidden network speakers are left out. */
  async devices(): Promise<readonly HouseDevice[]> {
    return (await this.allDevices()).filter(({ isHidden }) => !isHidden);
  }

  /** Like `devices`, but with the hidden ones. */
  async allDevices(): Promise<readonly HouseDevice[]> {
    const online = onlineDevices(await this.#options.activities());
    return this.#options.people(({ devices }) =>
      online
        .map((device): HouseDevice => {
          const stored = devices.get(device.id);
          const { network } = device;
          if (network === undefined) return { ...device, ...stored, isHidden: false };
          return { ...device, ...stored, name: stored.name ?? network.name, volume: network.volume, lateMs: 0 };
        })
        .sort((a, b) => (a.name ?? a.person).localeCompare(b.name ?? b.person)),
    );
  }
}

/** Devices in the order in which somebody chose them. */
const inOrder = (devices: readonly DeviceId[], { sounding }: Queue): readonly DeviceId[] =>
  sounding === undefined ? devices : sounding.devices.filter((device) => devices.includes(device));
