// All about copies in one network: what this machine holds for others and what it keeps them by, and, where it holds the role
// `music`, what it has others fetch. Puts the parts together: what happens to cache, catalog, members and role goes to whom it
// concerns, and what holders and people ask for is answered from them.
import type { DistantLink, OffsiteJson } from '../../lib/api/copies.ts';
import type { Background } from '../../lib/async/background.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { OFFSITE_RATE } from '../../lib/limits.ts';
import type { Log, Trouble } from '../../lib/log.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { FencingToken, Role } from '../../lib/protocol/roles.ts';
import { SUSPECT_KEY, UNREADABLE_FOLDERS_KEY } from '../../lib/protocol/unreadable.ts';
import { COPIES_SETTING, encodeCopies, mergeCopies } from '../../lib/protocol/setting.ts';
import { sizeOf } from '../../lib/music/song.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { Shutdown } from '../../lib/async/shutdown.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { playersOf } from '../../storage/library/earlier-files.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { PinStore } from '../../storage/pin-store.ts';
import { type Holders, machinesOf, type Song, type SongFile } from '../../storage/library/song-view.ts';
import type { Members } from '../members/members.ts';
import type { Replica } from '../replication/replica.ts';
import type { CompanionReader } from '../sharing/companion-reader.ts';
import type { EdgeReader } from '../sharing/edge-reader.ts';
import type { PayloadReader } from '../sharing/payload-reader.ts';
import { ANYWHERE, RateLimit, type Reach } from '../sharing/reach.ts';
import type { OwnRegisters } from '../replication/own-registers.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Sources } from '../sharing/sources.ts';
import type { Handler } from '../transport/stream/connection.ts';
import type { People } from '../user-data/user-data.ts';
import { CopyAnnouncer } from './fetching/copy-announcer.ts';
import { Copying } from './copying.ts';
import { type DepartureOptions, type Leaving, lookAtDeparture, roomOf } from './departure.ts';
import { Director } from './director.ts';
import { changesFavourites, type Favourites } from './planning/favourites.ts';
import { Spares } from './spares.ts';
import { Eviction } from './eviction/eviction.ts';
import { LAST_COPY } from './eviction/verdict.ts';
import { startEvicting } from './eviction/start-evicting.ts';
import type { Places } from './protection/places.ts';
import { withoutMountsOf } from './protection/rule.ts';
import { Keeping } from './keeping.ts';
import { isForeign, type Lan } from './holders/lans.ts';
import { GRACE_MS, Machines } from './machines.ts';
import { COPY_METHOD, type CopyRequest, encodeRefused, encodeRoom, MORE_COPIES_METHOD, MORE_ROOM_METHOD, parseCopyParams, type Refused, type Room, ROOM_METHOD } from './messages.ts';
import { Mending } from './mending.ts';
import { MissingCompanions } from './fetching/missing-companions.ts';
import { Pins } from './pins.ts';
import { type Counted, Survey, type Vanishing } from './survey.ts';
import { Offline, type OfflineOptions } from './offline.ts';
import { offsiteProgress } from './fetching/offsite.ts';
import type { OtherStores } from './protection/other-stores.ts';
import { readEncodings } from './read-encodings.ts';
import { Space } from './space.ts';
import type { Trash } from './trash/trash.ts';

/** A computer that answers later than this makes its songs' copies stay for good, so it gets more time than usual. */
const CONFIRM_MS: Millis = 5_000;

/** The music folders and storage settings of this computer. */
export interface CopiesMachine extends Pick<OfflineOptions, 'fullCopy' | 'offsiteRate'> {
  readonly background: Background;
  /** Reports when music starts or stops being read for somebody. */
  readonly guard: { onChange(listener: (playing: boolean) => void): () => void };
  /** Are the music folders of this machine still being read? */
  readonly scanning: () => boolean;
  /** Resolves when their first scan has ended, and its results are in the library. */
  readonly firstScan: Promise<void>;
  /** Was one of them missing at the last look? Undefined as long as nobody has looked. */
  readonly folderMissing: () => boolean | undefined;
  /** Is one of them missing now? Undefined where that is to be found out first. */
  readonly lookForFolders: () => Promise<boolean | undefined>;
  /** Of a machine that went; tests are quicker. */
  readonly graceMs?: Millis | undefined;
}

/** The part of `Duties` that is needed here. Its folder is above this one. */
export interface CopiesRoles {
  on(event: 'role', listener: (change: { readonly role: Role; readonly token?: FencingToken }) => void): unknown;
  holds(role: 'music'): boolean;
  holder(role: 'music'): { readonly peer: PeerId } | undefined;
  call(role: 'music', method: string, params: unknown): Promise<unknown>;
  /** @throws PeerError ROLE_UNAVAILABLE for a token that is smaller than one that was seen */
  admit(role: 'music', token: FencingToken): void;
}

export interface CopiesOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly log: Log;
  readonly machine: CopiesMachine;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly replica: DepartureOptions['replica'] & Pick<Replica, 'listen' | 'writeForUser'>;
  readonly catalog: Catalog;
  readonly people: Pick<People, 'settled'>;
  readonly members: Members;
  readonly places: Pick<Places, 'present' | 'recent'>;
  readonly roles: CopiesRoles;
  readonly ownRegisters: OwnRegisters;
  readonly cache: ChunkCache;
  readonly pinStore: PinStore;
  readonly otherStores: Pick<OtherStores, 'roomBytes'>;
  readonly sharing: {
    readonly sources: Sources;
    readonly payloads: PayloadReader;
    readonly edges: EdgeReader;
    readonly companions: Pick<CompanionReader, 'bring' | 'lacks'>;
  };
  readonly favourites: Pick<Favourites, 'choicesChanged' | 'load' | 'isLikedOrListed' | 'weights'>;
  readonly trash: Pick<Trash, 'ageOf' | 'hasWipedTags' | 'settled' | 'songs' | 'worthOf'>;
  readonly contentsOf: OfflineOptions['contentsOf'];
  readonly onRoomChange: () => void;
  readonly shutdown: Shutdown;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}

export class Copies {
  readonly machines: Machines;
  readonly keeping: Keeping;
  readonly pins: Pins;
  readonly offline: Offline;
  readonly space: Space;
  readonly eviction: Eviction;
  readonly #options: CopiesOptions;
  readonly #copying: Copying;
  readonly #announcer: CopyAnnouncer;
  readonly #missingCompanions: MissingCompanions;
  readonly #mending: Mending;
  readonly #director: Director;
  readonly #spares: Spares;
  readonly survey: Survey;
  readonly #offsiteLimit: RateLimit;
  /** The off-site backup takes the songs of all other subnets, however fast their link is. */
  readonly #subnet: Lan;
  readonly #atHome: Reach = {
    links: (all) => all.filter(({ peer, distant }) => !distant || this.#options.members.distantLinks.isFast(peer)),
  };
  readonly #endings: (() => void)[] = [];
  /** Others that came and did not go. */
  readonly #here = new Set<PeerId>();
  readonly #settingReads = new SerialQueue();
  #token: FencingToken | undefined;
  #wanted = mergeCopies([]);
  #stopped = false;

  constructor(options: CopiesOptions) {
    this.#options = options;
    const { self, clock, log, machine, catalog, cache, replica, members, roles, shutdown, tasks, trouble } = options;
    const { background, fullCopy, offsiteRate } = machine;
    const { sources, payloads, edges, companions } = options.sharing;
    const { isOnline, isDistant, distantLinks, ask } = members;
    const favourites = (): ReadonlyMap<SongId, number> => options.favourites.weights;
    const keepsLastCopies = (peer: PeerId): boolean => members.supports(peer, 'last-copies');
    const wanted = (): number => this.#wanted;
    this.machines = new Machines({
      self,
      clock,
      lives: isOnline,
      isDistant: (peer) => isDistant(peer) && !distantLinks.isFast(peer),
      leaves: (peer) => catalog.leaves(peer),
      onOver: () => this.#changed(),
      graceMs: machine.graceMs,
    });
    const { machines } = this;
    this.#subnet = { isDistant, leaves: machines.leaves, lives: machines.lives };
    this.#offsiteLimit = new RateLimit(clock, () => offsiteRate() ?? OFFSITE_RATE.default);
    this.keeping = new Keeping({
      clock,
      cache,
      catalog,
      deletedWorth: (payload) => options.trash.worthOf(payload),
      onFound: (payload) => this.#mending.surround(payload),
      onRead: (song, payload) => this.#missingCompanions.look(song, payload),
      trouble: trouble('cannot look up which other computers have the songs that are copied here'),
    });
    this.#missingCompanions = new MissingCompanions({
      tasks,
      cache,
      edges,
      companions,
      sources,
      isHere: isOnline,
      reachOf: this.#reachOf,
      trouble: trouble('cannot fetch covers and lyrics of copied songs'),
    });
    this.#copying = new Copying({
      self,
      clock,
      background,
      cache,
      catalog,
      sources,
      payloads,
      edges,
      companions,
      songOf: (payload) => this.keeping.songOf(payload),
      note: (song) => this.keeping.note(song),
      isFavourite: (song) => favourites().has(song),
      reachOf: this.#reachOf,
      onIdle: () => this.#announcer.flush(),
      onGaveUp: ({ payload, song, why }, reason) => log('copy-failed', { song: song ?? payload, why, reason }),
    });
    const isCopying = (payload: PayloadId): boolean => !this.#stopped && this.#copying.isActive(payload);
    this.#announcer = new CopyAnnouncer({ ...options, isCopying });
    const isLastCopy = (payload: PayloadId): boolean => this.eviction.verdictOn(payload) === LAST_COPY;
    this.pins = new Pins({ self, store: options.pinStore, cache, catalog, sources, copying: this.#copying, keeping: this.keeping, isLastCopy });
    this.#mending = new Mending({
      cache,
      catalog,
      copying: this.#copying,
      keeping: this.keeping,
      pins: this.pins,
      isOutOfReach: this.#isOutOfReach,
      trouble: this.#missingTrouble,
    });
    this.#director = new Director({
      self,
      clock,
      background,
      catalog,
      machines,
      living: members.online,
      isOnOtherSubnet: (peer) => distantLinks.isFast(peer),
      countsSparesTwice: (peer) => peer !== self && !options.places.present.layoutOf(peer),
      isOlder: (peer) => !keepsLastCopies(peer),
      wanted,
      plays: favourites,
      room: () => this.#roomFor(self, machine.folderMissing()),
      copy: (request) => this.#take(request, self),
      ask,
      place: (params) => roles.call('music', 'place', params),
      token: () => (roles.holds('music') ? this.#token : undefined),
      trouble: trouble('cannot update copies'),
    });
    this.survey = new Survey({ catalog, machines, wanted, staying: () => this.#staying.length });
    this.offline = new Offline({
      ...options,
      fullCopy,
      offsiteRate: () => (options.otherStores.roomBytes() > 0 ? undefined : offsiteRate()),
      store: options.pinStore,
      machines: this.#subnet,
      copying: this.#copying,
      isPinned: (payload) => this.pins.has(payload),
      onError: this.#missingTrouble,
    });
    this.eviction = new Eviction({
      ...options,
      house: { isDistant: machines.isDistant, isExpected: machines.isExpected, self, wanted, keepsLastCopies, isSuspect: this.#isSuspect, present: options.places.present },
      subnet: this.#subnet,
      keeping: this.keeping,
      isPinned: (payload, song = this.keeping.songOf(payload)) => this.pins.has(payload) || this.offline.keeps(song),
      mayLackOriginals: () => machine.folderMissing() === true || options.ownRegisters.leaving || this.#isSuspect(self),
    });
    const planning = {
      clock,
      catalog,
      machines,
      wanted,
      staying: () => this.#staying,
      roomOf: async (peer: PeerId) => (peer === self ? this.#roomFor(self, undefined) : roomOf(peer, { ask })),
    };
    this.space = new Space(planning);
    this.#spares = new Spares({
      ...planning,
      self,
      tasks,
      copying: this.#copying,
      recent: options.places.recent,
      present: options.places.present,
      giveUp: async (payload) => {
        await this.keeping.settled();
        if (cache.has(payload)) await this.eviction.giveUp(payload);
      },
      delayMs: machine.graceMs ?? GRACE_MS,
      onError: this.#missingTrouble,
    });
    replica.listen({ changed: (_, winners) => this.#refresh(winners) });
    replica.listen({ prefix: COPIES_SETTING, changed: () => this.#readSetting() });
    replica.listen({ prefix: SUSPECT_KEY, changed: () => void catalog.settled().then(() => this.#stopped || this.resized()) });
    members.on('online', (peer) => this.#came(peer));
    members.on('offline', (peer) => this.#went(peer));
    members.on('moved', (peer) => this.#moved(peer));
    members.on('links', () => this.#missingCompanions.linksChanged());
    roles.on('role', ({ role, token }) => {
      if (role === 'music') this.#role(token);
    });
    shutdown.add(() => this.#stop());
  }

  start(): void {
    const { cache, catalog, machine, trash, favourites } = this.#options;
    this.#endings.push(
      machine.guard.onChange((playing) => this.#copying.playing(playing)),
      cache.listen({
        completed: (payload) => {
          this.keeping.cacheChanged(payload);
          if (!this.#copying.isActive(payload)) this.#mending.surround(payload);
        },
        edges: (payload) => {
          this.keeping.cacheChanged(payload);
          this.#mending.surround(payload);
        },
        lost: (payload) => {
          this.keeping.cacheChanged(payload);
          if (this.pins.has(payload)) this.#mending.damaged(payload);
        },
        damaged: (payload) => this.#mending.damaged(payload),
      }),
      catalog.onChange(() => {
        this.keeping.catalogChanged();
        this.#changed();
      }),
    );
    this.#readSetting();
    this.machines.start();
    this.keeping.load();
    const pinsKnown = this.offline.update().catch(this.#missingTrouble);
    // Nothing is evicted before likes, playlists and the trash are known.
    const loaded = Promise.all([favourites.load().catch(this.#missingTrouble), trash.settled()]);
    const known = Promise.all([this.keeping.settled(), pinsKnown, loaded]);
    void known.then(() =>
      startEvicting({
        ...this.#options,
        keeping: this.keeping,
        judge: this.eviction.judge,
        scanned: () => machine.firstScan.then(() => trash.settled()),
        isStopped: () => this.#stopped,
        onMoreRoom: () => this.resized(),
      }),
    );
    catalog.loaded.then(() => this.#mending.seek(() => true)).catch(() => undefined);
  }

  async #stop(): Promise<void> {
    this.#stopped = true;
    for (const end of this.#endings) end();
    this.#announcer.flush();
    this.machines.stop();
    this.#mending.stop();
    await Promise.all([this.#director.stop(), this.#copying.stop()]);
    await this.keeping.settled();
  }

  handlers(): ReadonlyMap<string, Handler> {
    return new Map<string, Handler>([
      [ROOM_METHOD, async (_params, { peer }) => ({ kind: 'value', value: encodeRoom(await this.#roomFor(peer, await this.#missingFor(peer))) })],
      [COPY_METHOD, async (params, { peer }) => ({ kind: 'value', value: encodeRefused(await this.#take(parseCopyParams(params), peer)) })],
      [
        MORE_COPIES_METHOD,
        async () => {
          this.#director.low();
          return { kind: 'value', value: null };
        },
      ],
      [
        MORE_ROOM_METHOD,
        async () => {
          this.#roomChanged();
          return { kind: 'value', value: null };
        },
      ],
    ]);
  }

  readonly #isSuspect = (peer: PeerId): boolean => this.#options.catalog.current?.holders.unreadable.isSuspect(peer) ?? true;

  /** A download only leaves this home for a pin, the off-site backup, a full copy, or `leave`. */
  readonly #reachOf = (song: Song, payload: PayloadId): Reach => {
    if (this.pins.has(payload) || this.offline.keeps(song.id)) return ANYWHERE;
    return this.reachFor(song, { isFull: this.#options.machine.fullCopy() });
  };

  readonly reachFor = (song: Holders, { isFull }: { readonly isFull: boolean }): Reach => {
    const { machines } = this;
    const holders = [...machinesOf(song)];
    if (holders.some(machines.lives) && !holders.some(machines.isExpected)) return ANYWHERE;
    const isOffsite = this.#options.machine.offsiteRate() !== undefined && isForeign(song, this.#subnet);
    if (isOffsite) return this.#offsiteLimit.reach(isFull ? holders : song.owners);
    return isFull ? ANYWHERE : this.#atHome;
  };

  readonly #isOutOfReach = (song: Song, payload: PayloadId): boolean => {
    const { self, cache, sharing: { edges } } = this.#options;
    const { isDistant } = this.machines;
    const others = [...machinesOf(song)].filter((peer) => peer !== self);
    const online = others.filter(this.machines.lives);
    const isDistantOnly = others.some(isDistant) && online.every(isDistant) && !song.owners.includes(self);
    if (!isDistantOnly || this.#reachOf(song, payload) !== this.#atHome) return false;
    // A song that was just played may have its tags in memory, and then becomes a copy without any download.
    const hasTags = ({ description }: SongFile): boolean =>
      description.payload === payload && edges.holds(description, 'prefix') && edges.holds(description, 'suffix');
    return !(cache.complete(payload) && song.files.some(hasTags));
  };

  // --- what happens

  /** Registers have these winners now. */
  #refresh(changed: readonly Operation[]): void {
    for (const { origin, key, value } of changed)
      if (key === UNREADABLE_FOLDERS_KEY && value) this.machines.folderWent(origin);
    this.keeping.refresh(changed);
    this.#director.refresh(changed);
    this.pins.refresh(changed).catch(this.#missingTrouble);
    const areFavouritesChanged = changesFavourites(changed);
    void this.#options.people.settled().then(() => {
      if (areFavouritesChanged) this.favouritesChanged();
      else this.offline.changed();
    });
  }

  favouritesChanged(): void {
    this.#options.favourites.choicesChanged();
    this.offline.changed();
    this.#director.changed();
  }

  /** The storage settings have changed. The computer that plans the copies would otherwise take minutes to notice. */
  resized(): void {
    const { members, machine } = this.#options;
    for (const { payload, why } of this.#copying.jobs) {
      if (why === 'offsite' && machine.offsiteRate() === undefined) this.#copying.unwant(payload);
    }
    this.#roomChanged();
    for (const peer of members.online()) members.ask(peer, MORE_ROOM_METHOD, []).catch(() => undefined);
  }

  #roomChanged(): void {
    this.space.invalidate();
    this.#forgetRefusals();
    this.#options.onRoomChange();
    this.#changed();
  }

  #forgetRefusals(): void {
    this.#director.forgetRefusals();
    this.#copying.forgetRefusals();
  }

  #came(peer: PeerId): void {
    this.machines.came(peer);
    // Songs that were given up while it was unreachable would otherwise wait for up to ten minutes.
    this.#forgetRefusals();
    this.#membersChanged();
    // one that was only suspected was here all the time
    if (this.#here.has(peer)) return;
    this.#here.add(peer);
    this.#mending.seek(({ providers }) => providers.includes(peer));
    this.#missingCompanions.came(peer);
  }

  /** An online member has arrived on this LAN or left it. */
  #moved(peer: PeerId): void {
    if (!this.#options.members.isOnline(peer)) return;
    this.#here.delete(peer);
    this.#came(peer);
  }

  #went(peer: PeerId): void {
    this.#here.delete(peer);
    this.machines.went(peer);
    this.#membersChanged();
  }

  /** The role `music` is held by this token, or not here any more. */
  #role(token: FencingToken | undefined): void {
    this.#token = token;
    if (token) this.#director.held();
    else this.#director.dropped();
  }

  #membersChanged(): void {
    this.space.invalidate();
    this.#changed();
  }

  disksChanged(): void {
    this.#spares.changed();
  }

  #changed(): void {
    this.#spares.changed();
    this.offline.changed();
    this.#director.changed();
  }

  #readSetting(): void {
    const { store, trouble } = this.#options;
    const read = async (): Promise<void> => {
      const winners: Operation[] = [];
      for await (const some of store.registers(`${COPIES_SETTING}\0`)) winners.push(...some);
      this.#wanted = mergeCopies(winners);
      this.#membersChanged();
    };
    // one after the other: the last to begin has to be the last to end
    this.#settingReads.run(read).catch((error: unknown) => {
      if (!this.#stopped) trouble("cannot read the house's settings")(error);
    });
  }

  // --- what this machine fetches

  /** A copy that this machine had said to have is not whole any more. */
  copyGone(payload: PayloadId): void {
    this.#mending.damaged(payload);
  }

  /** Resolves when the download of a damaged copy is queued, if any computer can provide it. */
  repair(payload: PayloadId): Promise<void> {
    return this.#mending.repair(payload);
  }

  /** Whether copies are being planned, made or announced. */
  get isWorking(): boolean {
    return this.#director.isWorking || this.#copying.isWorking || this.#announcer.isGathering;
  }

  /** Whether a download is under way or queued, and has neither failed nor been held up by playback. */
  isFetching(payload: PayloadId): boolean {
    return this.#copying.comes(payload) && this.#copying.reasonOf(payload) === undefined;
  }

  readonly #missingTrouble = (error: unknown): void => {
    if (!this.#stopped) this.#options.trouble('cannot fetch missing songs')(error);
  };

  /** A mount that has gone may not be noticed for an hour, and who leaves is switched off in a moment. */
  async #missingFor(asker: PeerId): Promise<boolean | undefined> {
    const { folderMissing, lookForFolders } = this.#options.machine;
    return this.machines.leaves(asker) ? lookForFolders() : folderMissing();
  }

  async #roomFor(asker: PeerId, missing: boolean | undefined): Promise<Room> {
    const { self, cache, ownRegisters, replica, machine } = this.#options;
    const roomFor = await cache.measureRoom();
    const { busy, slots } = this.#copying;
    // Spares give way to any other copy, so no space is set aside for them.
    const jobs = this.#copying.jobs.filter(({ why }) => why !== 'spare');
    // what was dropped for want of that knowledge is said when nothing is left to be written
    const said = this.machines.leaves(asker) && !this.machines.leaves(self) && !ownRegisters.leaving && ownRegisters.isSettled;
    const promised = jobs.reduce((sum, { payload, bytes }) => sum + (cache.has(payload) ? 0 : bytes), 0);
    const available = (bytes: number): number => (ownRegisters.leaving || busy ? 0 : Math.max(0, bytes - promised));
    const spareBytes = Math.max(roomFor('trash'), this.#options.otherStores.roomBytes());
    // These songs have their space already, but still count as lacking.
    const reserved = jobs.reduce((sum, { bytes }) => sum + bytes, 0) - promised;
    return {
      roomBytes: available(spareBytes),
      surplusBytes: available(roomFor('redundantTrash')),
      space: {
        spareBytes: spareBytes + reserved,
        favouriteBytes: available(roomFor('ordinary')),
        limitBytes: cache.bytesMax,
        diskFreeBytes: cache.diskFreeBytes,
      },
      // of the program and not of a network: it says how long this machine tends to be on
      uptimeMs: process.uptime() * 1_000,
      // what waits here while music plays for hours is for others to fetch
      payloads: busy ? [] : this.#copying.payloads,
      busy,
      slots,
      scanning: machine.scanning(),
      // what it says to have in a folder that is missing it cannot give
      log: said && missing === false ? replica.hashes.get(self) : undefined,
      missing,
      isAlone: this.#staying.every((peer) => peer === self),
      plans: this.#director.plans,
    };
  }

  /** @throws PeerError ROLE_UNAVAILABLE for an outdated token, or a machine that does not hold the role */
  #admit(token: FencingToken, from: PeerId): void {
    const { members, roles } = this.#options;
    // Another subnet of this home has its own elections, so its tokens can't be compared with those here.
    if (members.distantLinks.isFast(from)) return;
    // A claim from a damaged disk may be higher than all others, so only the known holder's token counts.
    if (roles.holder('music')?.peer !== from)
      throw new PeerError('ROLE_UNAVAILABLE', 'that computer does not currently hold the music role');
    roles.admit('music', token);
  }

  async #take({ token, songs }: CopyRequest, from: PeerId): Promise<Refused> {
    const { catalog, ownRegisters, self } = this.#options;
    this.#admit(token, from);
    const unknown: number[] = [];
    const refused: number[] = [];
    const encodings = await readEncodings(catalog, songs.map(({ song }) => song));
    for (const [place, { song: id, file: fileId }] of songs.entries()) {
      const song = encodings[place];
      const file = song?.files.find(({ description }) => description.file === fileId);
      if (song?.owners.includes(self)) continue;
      if (!song || !file) {
        unknown.push(place);
        continue;
      }
      if (!ownRegisters.leaving && sizeOf(file.description) < this.#options.otherStores.roomBytes()) continue;
      const { payload } = file.description;
      const why = [...machinesOf(song)].some((peer) => this.machines.isExpected(peer)) ? 'copy' : 'leaving';
      if (!ownRegisters.leaving && this.#copying.takes(payload, why)) this.#copying.want({ payload, song: id, file: fileId, why, bytes: sizeOf(file.description) });
      // asked for again when there is place in the queue
      else if (!ownRegisters.leaving && this.#copying.isFull(why)) unknown.push(place);
      else refused.push(place);
    }
    this.#copying.whenLow(() => {
      if (from === self) this.#director.low();
      // Releases before 0.4 don't know this request, and hand out more in their next round.
      else this.#options.members.ask(from, MORE_COPIES_METHOD, []).catch(() => undefined);
    });
    return { unknown, refused };
  }

  // --- what people say and ask

  /** Machines for each song. */
  get wanted(): number {
    return this.#wanted;
  }

  async setWanted(machines: number): Promise<Acknowledgement> {
    const acknowledgement = await this.#options.replica.writeForUser([{ key: COPIES_SETTING, value: encodeCopies(machines) }]);
    this.#wanted = machines;
    this.#membersChanged();
    return acknowledgement;
  }

  /** @returns undefined before the first count is over */
  counted(): Promise<Counted | undefined> {
    return this.survey.latest();
  }

  /** Without waiting for the catalog; undefined while that loads. */
  get lastCounted(): Counted | undefined {
    return this.survey.now;
  }

  /** The complete copies of audio that has lost a file. */
  get #deletedCopies(): PayloadId[] {
    const { cache, catalog } = this.#options;
    const holders = catalog.current?.holders;
    const files = holders ? [...holders.deletedAudios()].flatMap((audio) => holders.deletedFilesOf(audio)) : [];
    return [...new Set(files.map(({ payload }) => payload))].filter((payload) => cache.complete(payload));
  }

  get cacheUse(): { readonly usedBytes: number; readonly trashBytes: number } {
    const { cache, trash } = this.#options;
    const deleted = this.#deletedCopies.filter((payload) => trash.worthOf(payload) === 'trash');
    return { usedBytes: cache.bytes, trashBytes: deleted.reduce((sum, payload) => sum + cache.bytesOf(payload), 0) };
  }

  /** The number of deleted songs whose last copy is here, and is no longer protected from eviction. */
  get trashAtRisk(): number {
    const { trash } = this.#options;
    if (trash.songs.length === 0) return 0;
    return this.#deletedCopies.filter((payload) => trash.ageOf(payload) !== undefined && this.eviction.judge(payload) === 'trash').length;
  }

  /** Call this when the catalog is complete. */
  get offsite(): Omit<OffsiteJson, 'bytesPerSecond'> {
    const { self, catalog, cache, members, machine } = this.#options;
    return offsiteProgress({
      self,
      lan: this.#subnet,
      holderCounts: catalog.holderCounts ?? [],
      isOn: machine.offsiteRate() !== undefined,
      hasOtherHome: [...members.online()].some(members.isDistant),
      isQueued: this.#copying.jobs.some(({ why }) => why === 'offsite'),
      roomBytes: Math.max(cache.roomFor('trash'), this.#options.otherStores.roomBytes()),
    });
  }

  /** The online computers that get no automatic copies from this home, and why. */
  get elsewhere(): { readonly id: PeerId; readonly link: DistantLink }[] {
    const { online, distantLinks } = this.#options.members;
    return [...online()].filter(this.machines.isDistant).flatMap((id) => {
      const link = distantLinks.obstacleTo(id);
      return link ? { id, link } : [];
    });
  }

  countedNow(): Promise<Counted> {
    return this.survey.fresh();
  }

  /** Songs that no other machine holds whole that is here and stays. @param missing machines of which a music folder is missing: what they own is not relied on */
  vanishingWith(peer: PeerId, missing: ReadonlySet<PeerId> = new Set()): Promise<Vanishing> {
    return this.survey.only(peer, (song) => this.isAvailableWithout(peer, song, missing));
  }

  isAvailableWithout(peer: PeerId, song: Holders, missing: ReadonlySet<PeerId>): boolean {
    const has = (other: PeerId): boolean => other !== peer && this.machines.stays(other) && !(missing.has(other) && song.owners.includes(other));
    return playersOf(withoutMountsOf(peer, song, this.#options.places.present)).some(has);
  }

  /** Machines here, this one among them, that say that a music folder of theirs is missing. */
  async foldersMissing(): Promise<readonly PeerId[]> {
    const { self, members: { online, ask }, machine: { lookForFolders } } = this.#options;
    const others = [...online()].map(async (peer) => [peer, (await roomOf(peer, { ask }))?.missing] as const);
    const here = lookForFolders().then((missing) => [self, missing] as const);
    return (await Promise.all([here, ...others])).filter(([, missing]) => missing).map(([peer]) => peer);
  }

  /** The computers that are staying, and confirm now that they can read their music folders. */
  async confirmOriginals(): Promise<readonly PeerId[]> {
    const { online, ask } = this.#options.members;
    const others = [...online()].filter(this.machines.stays);
    const rooms = await Promise.all(others.map((peer) => roomOf(peer, { ask, answerMs: CONFIRM_MS })));
    return others.filter((peer, i) => rooms[i]?.missing === false && !this.#isSuspect(peer));
  }

  /** Are the music folders of this machine still being read? A machine that is away reads nothing. @returns undefined where it does not say */
  async isScanning(peer: PeerId): Promise<boolean | undefined> {
    const { self, members: { isOnline, ask }, machine: { scanning } } = this.#options;
    if (peer === self) return scanning();
    return isOnline(peer) ? (await roomOf(peer, { ask }))?.scanning : false;
  }

  /** @throws PeerError DISK_FULL, DATA_FOLDER_UNUSABLE, CLONE */
  async setLeaving(leaving: boolean): Promise<void> {
    await this.#options.ownRegisters.setLeaving(leaving);
  }

  async leaving(): Promise<Leaving> {
    const { machines } = this;
    return { leaving: this.#options.ownRegisters.leaving, ...(await lookAtDeparture({ ...this.#options, machines, survey: this.survey })) };
  }

  /** The computers of this LAN that can take copies. */
  get #staying(): readonly PeerId[] {
    const { self, members: { online }, ownRegisters } = this.#options;
    const others = [...online()].filter((peer) => !this.machines.leaves(peer) && !this.machines.isDistant(peer));
    return ownRegisters.leaving ? others : [self, ...others];
  }
}
