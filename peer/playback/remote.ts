// Lists the house's queues and devices, and applies the updates with which any device controls a queue.
import { setTimeout as pause } from 'node:timers/promises';
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { PeerError } from '../../lib/errors.ts';
import type { DeviceId, PeerId, SongId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import type { Chapter } from '../../lib/music/extended-tags.ts';
import type { Millis } from '../../lib/time.ts';
import { hasPlace, type Recording, START_MS } from '../../lib/playback/resumable.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import { withWinningTrips } from '../../lib/playback/trips.ts';
import type { Library } from '../../storage/library/library.ts';
import { reportsInFiles } from '../library/chapter-places.ts';
import { recordingOf, saveProgress } from '../library/progress.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Change } from '../replication/transaction.ts';
import type { Device } from '../user-data/device.ts';
import { savedInCurrentCuts } from '../user-data/queues/current-cuts.ts';
import { allowedVersionOf } from '../user-data/queues/explicit.ts';
import { isParty, PARTY_QUEUE, withBegun, withWaiting } from '../user-data/party.ts';
import { type NamedProfile, PARTY, type Profile } from '../user-data/base/profile.ts';
import type { OwnedQueue, Queue, QueueChange, QueueOwner } from '../user-data/queues/queue.ts';
import type { SavedQueue } from '../user-data/queues/queues.ts';
import { savedWithWholeFiles } from '../user-data/queues/whole-files.ts';
import type { People } from '../user-data/user-data.ts';
import type { Activity } from './activity.ts';
import { type PlacesRequest, reportsOf, withDelay } from './bookmarks-json.ts';
import { type Contents, isEndless, sourceOf } from './edit-queue.ts';
import type { MoreSongs } from './more-songs.ts';
import { onlineDevices } from './online-devices.ts';
import type { OpenDevice } from './open-devices.ts';
import { type LengthOf, type QueuePosition, positionAt, queuesByDevice } from './position.ts';
import { type QueueMoment, QueuePlaces } from './queue-places.ts';
import { changesFor, type Owner, type ResolvedUpdate, withoutDevices } from './remote-control.ts';
import { nextIndexIn, type QueueRules, skipRulesOf } from './skip-rules.ts';
import { UnsavedPlayback } from './unsaved-playback.ts';

export interface RemoteOptions {
  /** Runs `work` on the user data, once that reflects everything written so far. */
  readonly people: <T>(work: (people: People) => T | Promise<T>) => Promise<T>;
  readonly library: () => Promise<Library>;
  readonly chaptersOf: (song: SongId) => Promise<readonly Chapter[]>;
  /** The house's clock. */
  readonly now: () => Millis;
  readonly activities: () => Promise<ReadonlyMap<PeerId, Activity>>;
  readonly moreSongs: Pick<MoreSongs, 'extend'>;
  /** The devices that are connected to this computer. */
  readonly localDevices: () => readonly DeviceId[];
  /** Called when a queue has changed only in memory. */
  readonly onUnsaved: () => void;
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
  /** The rules by which it skips songs. */
  readonly rules: QueueRules;
  /** The current song; undefined for a station, and outside the owner's limit. */
  readonly recording: Recording | undefined;
  /** Whether the current song is a long recording or a book. */
  readonly isResumable: boolean;
  /** Devices that follow this queue, and no other one. */
  readonly devices: readonly DeviceId[];
}

export interface HouseDevice extends OpenDevice, Omit<Device, 'rest'> {
  /** The machine that the device is connected to. For a network speaker, its driver if it has one. */
  readonly machine: PeerId;
}

/** The next song, for devices to preload. There is none after a station, which never ends, and a station is never
 *  preloaded, because it would be out of date by the time that its turn comes. */
function indexToPreload(queue: Queue, rules: QueueRules): number | undefined {
  const next = queue.sleep?.kind === 'song' ? undefined : nextIndexIn(queue, rules);
  return [queue.index, next ?? -1].some((index) => isStationId(queue.songs[index])) ? undefined : next;
}

export class Remote {
  readonly #options: RemoteOptions;
  readonly #unsaved = new UnsavedPlayback();

  constructor(options: RemoteOptions) {
    this.#options = options;
  }

  async #lengths(): Promise<LengthOf> {
    const library = await this.#options.library();
    const stations = await this.#options.people((people) => people.stations);
    return (song) => (stations.get(song) ? 0 : library.song(song)?.durationMs);
  }

  /** All queues of the house. The party's is followed by its waiting songs, and a paused one is at its owner's place. */
  #queuesOf({ queues, party }: People, { now, lengthOf, places }: QueueMoment): readonly OwnedQueue[] {
    return queues.all().map((one) => {
      if (isParty(one)) return { ...one, queue: withWaiting(one.queue, party.waiting()) };
      return this.#unsaved.over(one) ?? places.atOwnersPlace(one, positionAt(one.queue, now, lengthOf));
    });
  }

  /** Queues of the house, the latest first. */
  async queues(): Promise<readonly HouseQueue[]> {
    const library = await this.#options.library();
    const lengthOf = await this.#lengths();
    const now = this.#options.now();
    return this.#options.people((people) => {
      const { profiles } = people;
      const places = new QueuePlaces({ people, library });
      const all = this.#queuesOf(people, { now, lengthOf, places });
      const followed = queuesByDevice(all);
      const devices = new Map<Queue, DeviceId[]>();
      for (const [device, { queue }] of followed) devices.set(queue, [...(devices.get(queue) ?? []), device]);
      const shown = all.map(({ profile, device, queue }) => {
        const rules = skipRulesOf(profile, people, library);
        const current = queue.entries[queue.index];
        const recording = current && !rules.isOutsideLimit(current) ? places.recordingOf(current.song) : undefined;
        return {
          profile,
          device,
          queue,
          person: profiles.nameOf(profile),
          place: positionAt(queue, now, lengthOf),
          now,
          next: indexToPreload(queue, rules),
          rules,
          recording,
          isResumable: hasPlace(recording),
          devices: inOrder(devices.get(queue) ?? [], queue),
        };
      });
      return shown.sort((a, b) => b.queue.at - a.queue.at);
    });
  }

  /** @param by the account that asks for it, if any
   *  @throws PeerError BAD_USAGE, FORBIDDEN, NOT_FOUND, TOO_LARGE */
  async change(owner: Owner, update: ResolvedUpdate, by?: Profile): Promise<Acknowledgement> {
    const isAtParty = isParty({ profile: owner.who.profile, device: owner.device });
    if (isAtParty && EDITS.some((field) => update[field] !== undefined))
      throw new PeerError('BAD_USAGE', "votes decide the order of a party's songs");

    const [library, lengthOf] = await Promise.all([this.#options.library(), this.#lengths()]);
    await this.#checkExplicit(owner, update, library);
    const first = await this.#firstSongs(owner, update);
    const borrowers = await this.#borrowers(owner, update);
    const unheard = await this.#unheardQueue(owner, update);

    const acknowledgement = await this.#options.people((people) => {
      const places = new QueuePlaces({ people, library });
      const isBySomeoneElse = by !== undefined && by !== owner.who.profile;
      const rules = skipRulesOf(owner.who.profile, people, library);
      let changes: readonly QueueChange[] = [];
      let chapters: readonly Chapter[] = [];
      let chaptersBefore: readonly Chapter[] = [];
      const loadChapters = async (): Promise<void> => {
        const all = this.#queuesOf(people, { now: this.#options.now(), lengthOf, places });
        const own = all.find(({ profile, device }) => profile === owner.who.profile && device === owner.device);
        chapters = own ? await this.chaptersIn(own.queue) : [];
        chaptersBefore = own ? await this.chaptersIn({ ...own.queue, index: own.queue.index - 1 }) : [];
      };

      const decide = (lamport: Lamport): readonly QueueChange[] => {
        const reading = { now: this.#options.now(), lengthOf, places };
        const moment = {
          ...reading,
          lamport,
          rules,
          nameOf: people.profiles.nameOf,
          first,
          chapters,
          chaptersBefore,
          borrowers,
          isBySomeoneElse,
        };
        const all = this.#queuesOf(people, reading).map((one) =>
          unheard && one.queue.sounding === unheard.sounding
            ? { ...one, queue: { ...one.queue, playing: false } }
            : one,
        );
        changes = changesFor(update, owner, all, moment);
        return changes.map((change) => withBegun(change, people.queues));
      };

      const { clearedAt } = people.plays.historyOf(owner.who.profile);
      const start = update.songs && update.source && { href: update.source.href, clearedAt };
      const options = { start, places: () => places.changes(), prepare: update.press && loadChapters };
      return people.queues.change(decide, options).catch((error: unknown) => {
        if (!this.#keepUnsaved(changes, people, places)) throw error;
        return 'local only' as const;
      });
    });
    if (isAtParty) await this.#takeTurn();
    return acknowledgement;
  }

  /** The chapters of a queue's current file. */
  async chaptersIn({ songs, index }: Queue): Promise<readonly Chapter[]> {
    const song = songs[index];
    return song === undefined || isStationId(song) ? [] : this.#options.chaptersOf(song);
  }

  /** Stores a whole queue, as music apps do. They also send it unchanged or at the start of a file, whenever they open
   *  or close. Only a new position says that someone has listened. */
  async save({ who, device }: Owner, sent: SavedQueue): Promise<Acknowledgement> {
    const library = await this.#options.library();
    const saved = savedInCurrentCuts(savedWithWholeFiles(sent, library.recordings), library.recordings);
    return this.#options.people((people) => {
      const places = new QueuePlaces({ people, library });
      const before = people.queues.of(who.profile).get(device);
      const { songs, index, positionMs } = saved;
      const recording = places.recordingOf(songs[index]);
      const isUnchanged = before?.songs[before.index] === songs[index] && before?.positionMs === positionMs;

      const savePlace = (): Promise<readonly Change[]> => {
        if (recording && !isUnchanged && sent.positionMs >= START_MS)
          places.of(who.profile).progress?.add({ recording, positionMs });
        return places.changes();
      };
      return people.queues.save(who, device, saved, { places: savePlace });
    });
  }

  /** Keeps a book going after its change couldn't be stored. Only the devices of this computer can follow that.
   *  @returns false for any other change, such as an edit of the list */
  #keepUnsaved([change, another]: readonly QueueChange[], { queues }: People, places: QueuePlaces): boolean {
    if (change === undefined || another !== undefined) return false;

    const { who, device, queue } = change;
    const stored = queues.of(who.profile).get(device);
    const isHere = queue.sounding?.devices.every((id) => this.#options.localDevices().includes(id));
    const hasSameList = stored?.entries.map(({ id }) => id).join() === queue.entries.map(({ id }) => id).join();
    if (!stored || !isHere || !hasSameList || !hasPlace(places.recordingOf(stored.songs[stored.index]))) return false;

    this.#unsaved.keep({ profile: who.profile, device }, stored, queue);
    this.#options.onUnsaved();
    return true;
  }

  /** The queue that an update starts or pauses, if it counts as playing although it has no device, or those that
   *  play its book are offline. Nobody is known to have heard anything since their last report. */
  async #unheardQueue({ who, device }: Owner, update: QueueUpdate): Promise<Queue | undefined> {
    const { playing, renewedBy } = update;
    if (playing === undefined) return undefined;
    const all = await this.#options.people(({ queues }) => queues.all());
    const own = all.find((one) => one.profile === who.profile && one.device === device);
    if (!own?.queue.playing || !own.queue.sounding) return undefined;

    // Listing the devices means asking the other computers, so it is avoided where possible.
    const { queue } = own;
    const devices = [...queuesByDevice(all)].flatMap(([id, followed]) => (followed === own ? id : []));
    if (devices.length === 0) return queue;

    // A book that was started on an offline device has never been renewed, and mustn't move on with the time since.
    const movesBook = update.devices && hasPlace(recordingOf(queue.songs[queue.index], await this.#options.library()));
    if (!queue.sounding?.isRenewed && !movesBook) return undefined;
    if (devices.some((id) => id === renewedBy || this.#options.localDevices().includes(id))) return undefined;
    const online = onlineDevices(await this.#options.activities());
    return online.some(({ id }) => devices.includes(id)) ? undefined : queue;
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
    const [library, lengthOf] = await Promise.all([this.#options.library(), this.#lengths()]);
    await this.#options.people(async (people) => {
      const { queues, profiles } = people;
      const followed = queuesByDevice(queues.all()).get(device);
      if (followed === undefined || (followed.device === device && !followed.queue.playing)) return;

      const places = new QueuePlaces({ people, library });
      const moment = { now, lengthOf, places, nameOf: profiles.nameOf };
      await queues.change(() => [withoutDevices(followed, new Set([device]), moment, this.#options.now() - now)], {
        places: () => places.changes(),
      });
    });
  }

  /** Saves places and marks that come from no queue, such as those of a phone that returns home. */
  async savePlaces(who: NamedProfile, request: PlacesRequest): Promise<Acknowledgement> {
    const library = await this.#options.library();
    const reports = reportsOf(request, library);

    // A queue that played on would undo Mark as finished with its next report.
    const marked = new Set(
      reports.flatMap((one) => (one.isFinished && one.lateByMs === undefined ? one.recording.id : [])),
    );
    for (const { profile, device, queue, place } of marked.size > 0 ? await this.queues() : []) {
      const isMarked = marked.has(recordingOf(queue.songs[place.index], library)?.id ?? '');
      if (profile === who.profile && place.playing && isMarked) await this.change({ who, device }, { playing: false });
    }
    return this.#options.people((people) =>
      saveProgress(who, { people, library }, (progress) => {
        const inFiles = reportsInFiles(withDelay(reports, request, progress.now), progress);
        progress.addAll(withWinningTrips(inFiles, progress));
      }),
    );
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
