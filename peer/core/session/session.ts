// One peer's part in one network, from joining to leaving. A session makes the parts, connects them, and starts and
// stops them. What outlives a change of networks is in core.ts.
import { tunnelNames } from '../../../discovery/tunnels.ts';
import type { Network } from '../../../lib/crypto/network-key.ts';
import { messageOf } from '../../../lib/errors.ts';
import type { NetworkId, PeerId } from '../../../lib/ids.ts';
import { type Feature, lacks, supports } from '../../../lib/protocol/features.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { headOf } from '../../../lib/protocol/vector.ts';
import { eachStep } from '../../../lib/shutdown.ts';
import type { Millis } from '../../../lib/time.ts';
import type { EventLog } from '../../../storage/event-log.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Duties } from '../../coordination/duties.ts';
import type { DutyTraffic } from '../../coordination/duty-traffic.ts';
import { DistantLinks } from '../../transport/distant-links.ts';
import { CopiesApi } from '../../copies/copies-api.ts';
import { examine } from '../../doctor/examine.ts';
import { type Link, Reachability } from '../../doctor/reachability.ts';
import { SelfCheck } from '../../doctor/self-check.ts';
import { LibraryApi } from '../../library/browse.ts';
import { ChangeTimes } from '../../library/change-times.ts';
import { LateLikeResolver } from '../../library/late-like-resolver.ts';
import { matchSongs } from '../../library/playlist-files.ts';
import type { SongList } from '../../library/song-list.ts';
import { Suggestions } from '../../recommendations/suggestions.ts';
import { OtherNetworks } from '../../replication/other-networks.ts';
import type { Replica } from '../../replication/replica.ts';
import { Settled } from '../../replication/settled.ts';
import { Traffic } from '../../replication/traffic.ts';
import type { MachineAddress } from '../../transport/http-addresses.ts';
import type { Browser } from '../../transport/overlay.ts';
import { type Neighbour, Neighbourhood } from '../../transport/transport.ts';
import type { SmartLists } from '../../user-data/smart-lists.ts';
import { Summaries } from '../../user-data/summaries.ts';
import type { People } from '../../user-data/user-data.ts';
import { DepartureCheck } from '../../verification/departure-check.ts';
import { verifyRemoteFile } from '../../verification/remote-file.ts';
import { FeatureRegister } from '../../replication/feature-register.ts';
import { NeighbourTalk } from './membership-events.ts';
import { Music } from './music.ts';
import { Household } from '../../members/household.ts';
import { SharedTrust } from '../../members/shared-trust.ts';
import { openDuties } from './roles.ts';
import type { SessionOptions } from './options.ts';
import { type NetworkStores, openNetworkStores } from './stores.ts';
import { TableViews } from './views.ts';
import { ComputerNames } from '../../members/computer-names.ts';
import { CopyWarnings } from '../../copies/copy-warnings.ts';
import { recordDeletedPlaylists, recordDeletions } from '../compat/missing-deletion-records.ts';
import { Successions } from '../../library/successions.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';

export interface MemberView extends Neighbour {
  readonly inSync: boolean;
  /** Id of its network, if that is a separate one. Nothing passes between that and ours. */
  readonly apart: NetworkId | undefined;
}

export class Session {
  readonly network: Network;
  readonly neighbours: Neighbourhood;
  readonly replica: Replica;
  readonly eventLog: EventLog;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly catalog: Catalog;
  readonly people: People;
  readonly smartLists: SmartLists;
  readonly library: LibraryApi;
  readonly changeTimes: ChangeTimes;
  readonly songList: SongList;
  readonly suggestions: Suggestions;
  readonly music: Music;
  readonly copies: CopiesApi;
  readonly verificationOff: FeatureRegister;
  readonly duties: Duties;
  readonly otherNetworks: OtherNetworks;
  readonly household: Household;
  readonly selfCheck: SelfCheck;
  readonly reachability: Reachability;
  readonly #options: SessionOptions;
  readonly #successions: Successions;
  readonly #lateLikes: LateLikeResolver;
  readonly #names: ComputerNames;
  readonly #departureCheck: DepartureCheck;
  readonly #warnings: CopyWarnings;
  readonly #views: TableViews;
  readonly #talk: NeighbourTalk;
  readonly #traffic: Traffic;
  readonly #dutyTraffic: DutyTraffic;
  readonly #settled: Settled;
  readonly #sharedTrust: SharedTrust;
  readonly #distantLinks: DistantLinks;
  readonly #seenDeletions: NetworkStores['seenDeletions'];
  #stopped = false;

  static async start(options: SessionOptions): Promise<Session> {
    let session: Session | undefined;
    const stores = await openNetworkStores(options, (effect) => {
      // While a session ends, the last batches are still on their way to the disk. Nobody is told of them any more.
      if (session && !session.#stopped) session.#traffic.carryOut(effect);
    });
    try {
      session = new Session(options, stores);
      await session.#start();
      return session;
    } catch (error) {
      // The next session needs the port and the cache. The first error is the one to tell.
      await (session ? session.stop() : stores.close()).catch(() => undefined);
      throw error;
    }
  }

  private constructor(options: SessionOptions, stores: NetworkStores) {
    const { network, clock, log } = options;
    const { keys, cache, store, replica, seenDeletions, bootId, random } = stores;
    const self = options.identity.peer;
    const trouble = this.#trouble;
    this.#options = options;
    this.network = network;
    this.replica = replica;
    this.eventLog = store.eventLog;
    this.store = store;
    this.#seenDeletions = seenDeletions;
    this.#views = new TableViews({
      self,
      dataFolder: options.music.caches.data,
      clock,
      store,
      replica,
      seenDeletions,
      open: network.open,
      lives: this.lives,
      duties: () => this.duties,
      onPeopleChange: (changes) => options.onChange('userData', changes),
      onIndexing: () => {
        options.log('indexing', { percent: this.catalog.indexingPercent });
        options.onChange('scan');
      },
      living: () => this.living(),
      onPlaying: () => options.onChange('playing'),
      trouble,
    });
    this.catalog = this.#views.catalog;
    this.people = this.#views.people;
    this.smartLists = this.#views.smartLists;
    this.songList = this.#views.songList;
    this.library = new LibraryApi(this);
    this.changeTimes = new ChangeTimes(store, () => clock.wall());
    const onError = trouble('cannot record replaced songs');
    this.#successions = new Successions({ clock, catalog: this.catalog, replica, onError });
    this.#lateLikes = new LateLikeResolver({
      self,
      clock,
      people: this.people,
      match: (songs) => matchSongs(songs, { files: options.music.files, catalog: this.catalog }),
      isOnline: this.lives,
      isBehind: () => this.behind > 0,
      onError: trouble('cannot add imported likes'),
    });

    this.household = new Household({
      ...options,
      self,
      origins: () => replica.origins,
      isForgotten: (peer) => this.catalog.isForgotten(peer),
      otherKeyOf: (peer) => this.neighbours.nearby.networkOf(peer),
    });
    const neighbours: Neighbourhood = new Neighbourhood({
      ...options,
      networkName: network.name,
      bootId,
      keys,
      random,
      beat: (said) => this.#talk.beat(said),
      pulse: () => this.duties.pulse(),
      isKnown: (peer) => this.household.has(peer),
      apart: () => [...this.neighbours.presence.living()].filter(this.mayBeApart),
      trouble,
    });
    this.neighbours = neighbours;
    neighbours.on('webAddresses', () => options.onChange('members'));
    neighbours.on('interfaces', () => options.onChange('network'));
    neighbours.on('nearby', () => options.onChange('network'));
    this.#sharedTrust = new SharedTrust({
      lans: options.lans,
      connections: () => neighbours.connections,
      isHousehold: (peer) => this.household.has(peer) && this.otherNetworks.lives(peer),
      onError: trouble('cannot trust this local network'),
    });
    this.otherNetworks = new OtherNetworks({
      replica,
      presence: neighbours.presence,
      open: network.open,
      wereIn: options.wereIn,
      log,
    });

    this.selfCheck = new SelfCheck({
      clock,
      interfaces: () => neighbours.interfaces,
      // Computers that have yet to join are not a network fault.
      isApart: () => neighbours.isApart && !this.household.joining.some(({ state }) => state === 'open'),
      examine: (interfaces) => examine({ network, self, group: options.group, interfaces, known: neighbours.known, ports: [options.port] }),
      onFinding: (finding) => {
        log('alone', { finding: finding ?? null });
        options.onChange('network');
      },
      onOver: () => options.onChange('network'),
      onMachine: (peer, address) => neighbours.links.candidate(peer, address, 'exchanged'),
      onError: trouble('cannot diagnose the connection problem'),
    });

    this.reachability = new Reachability({
      self,
      clock,
      isOpen: network.open,
      hasTunnel: () => tunnelNames().length > 0,
      links: () => this.#links(),
      members: () => neighbours.members,
      isLinked: (peer) => neighbours.isLinked(peer),
      ask: (peer, method, timeoutMs) => this.ask(peer, method, timeoutMs),
    });
    const logLocation = (peer: PeerId): void =>
      log('located', { peer, name: options.nameOf(peer), distant: this.isDistant(peer) });
    this.#distantLinks = new DistantLinks({
      clock,
      connectionTo: (peer) => neighbours.links.settledWith(peer),
      onChange: (peer) => {
        this.music.linksChanged();
        this.music.copies.moved(peer);
        options.onChange('members');
      },
    });
    neighbours.on('moved', (peer) => {
      this.#distantLinks.linked(peer);
      logLocation(peer);
    });
    neighbours.on('linked', (peer) => {
      this.#distantLinks.linked(peer);
      this.reachability.linked(peer);
      if (this.isDistant(peer)) logLocation(peer);
    });

    this.#settled = new Settled({
      head: (origin, epoch) => headOf(replica.vector(origin), epoch),
      root: () => replica.root,
      time: () => replica.committedTime,
    });
    this.#traffic = new Traffic({
      replica,
      neighbours,
      settled: this.#settled,
      otherNetworks: this.otherNetworks,
      reconcile: () => this.music.ownRegisters.reconcile(),
      onNetwork: () => options.onChange('network'),
      onClone: options.onClone,
      onProgress: () => options.onChange('scan'),
      log,
      trouble,
    });

    const { duties, dutyTraffic } = openDuties({ session: this, options, stores, trouble });
    this.duties = duties;
    this.#dutyTraffic = dutyTraffic;
    this.#talk = new NeighbourTalk({
      session: this,
      bootId,
      port: options.port,
      dutyTraffic,
      settled: this.#settled,
      onMembers: () => {
        this.#warnings.changed();
        options.onChange('members');
      },
    });
    this.music = new Music({
      self,
      clock,
      log,
      machine: options.music,
      cache,
      replica,
      store,
      seenDeletions,
      catalog: this.catalog,
      people: this.people,
      smartLists: this.smartLists,
      onCacheChange: () => {
        this.#warnings.changed();
        options.onChange('cache');
      },
      paths: neighbours.paths,
      duties,
      network: this.otherNetworks,
      isDistant: (peer) => neighbours.presence.isDistant(peer),
      distantLinks: this.#distantLinks,
      keepsLastCopies: (peer) => this.#supports(peer, 'last-copies'),
      trouble,
    });
    this.verificationOff = new FeatureRegister('verification-off', { store, replica, catalog: this.catalog });
    this.#departureCheck = new DepartureCheck({
      self,
      catalog: this.catalog,
      verify: (file, signal) => verifyRemoteFile(file, neighbours.paths, signal),
      nameOf: options.nameOf,
    });
    this.copies = new CopiesApi({
      copies: this.music.copies,
      departureCheck: this.#departureCheck,
      catalog: this.catalog,
      knows: (peer) => this.knows(peer),
      scanning: options.music.scanning,
      nameOf: options.nameOf,
      onChange: () => options.onChange('network'),
    });
    this.#names = new ComputerNames({ ...options, store, replica, lives: this.lives });
    this.#warnings = new CopyWarnings({
      clock,
      log,
      trash: this.music.trash,
      copies: this.copies,
      onChange: () => options.onChange('cache'),
      onError: trouble('cannot check the copies'),
    });
    this.suggestions = new Suggestions({
      self,
      store,
      database: options.database,
      files: options.music.files,
      catalog: this.catalog,
      people: this.people,
      smartLists: this.smartLists,
      lives: this.lives,
      write: (changes) => replica.write(changes),
      wall: () => clock.wall(),
      duties,
      summaries: new Summaries({ store, vectors: () => replica.origins }),
      isPlaying: () => options.isPlaying(this.people),
      onProgress: () => options.onChange('scan'),
      onError: trouble('cannot make recommendations'),
    });
    for (const part of [this.#traffic, duties, this.music, this.#sharedTrust, this.reachability, this.#distantLinks])
      neighbours.serve(part.handlers());
    neighbours.serve(options.handlers);
  }

  readonly #trouble =
    (what: string) =>
    (error: unknown): void => {
      if (!this.#stopped) this.#options.log('trouble', { what, why: messageOf(error) });
    };

  async #start(): Promise<void> {
    const { self } = this.replica;
    this.replica.listen({
      changed: (changes) => {
        const after = changes.map((change) => change.after);
        recordDeletedPlaylists(after, this).catch(this.#trouble('cannot record a deleted playlist'));
        this.#views.refresh(after);
        this.#views.playlistDeletions.refresh(changes);
        this.music.trash.refresh(changes);
        this.music.outdatedCopies.refresh(changes);
        this.people.plays.completeClearings(changes).catch(this.#trouble('cannot clear a listening history'));
        this.#names.learn(after);
        if (after.some(({ key, value }) => value !== null && key.startsWith('late-like/'))) this.#lateLikes.changed();
        const { catalog, replica } = this;
        const writesRecords = (peer: PeerId): boolean => this.#supports(peer, 'deletion-records');
        recordDeletions(changes, { ...this.#options, self, catalog, replica, writesRecords }).catch(
          this.#trouble('cannot record deleted songs'),
        );
        this.music.refresh(after);
        this.suggestions.refresh(after);
        this.#settled.moved();
        this.#options.onApplied(after, () => this.settledTime);
      },
      dropped: () => {
        this.#views.dropped();
        this.music.dropped();
        this.suggestions.dropped();
        this.#settled.dropped();
        void this.announceVerification();
        this.#options.onDropped();
      },
    });
    this.catalog.onChange(() => {
      this.#successions.catalogChanged();
      this.#lateLikes.changed();
      this.#warnings.changed();
      if (this.catalog.counts.ownSongs > 0 && !this.#stopped) this.#names.announce().catch(this.#trouble("cannot share this computer's name"));
      this.#options.onChange('catalog');
    });
    this.#talk.follow();

    await this.music.open();
    await this.household.load();
    await this.neighbours.listen();
    this.duties.start();
    this.neighbours.start();
    this.selfCheck.start();
    this.#sharedTrust.start();
    const { salvaged } = this.replica;
    if (salvaged) {
      const { missing, kept, dropped } = salvaged;
      this.#options.log('store-salvaged', { commits: missing.commits, kept, dropped });
    }
    this.replica.feed({ kind: 'started' });
    this.#views.load();
    this.#lateLikes.changed();
    this.music.start();
    this.suggestions.start();
    void this.announceVerification();
  }

  /** Tells the other computers whether this one has turned its monthly check off. */
  announceVerification(): Promise<void> {
    const announcing = this.#options.verifies() ? this.verificationOff.withdraw() : this.verificationOff.announce();
    return announcing.catch(this.#trouble('cannot announce whether files are verified'));
  }

  /** Passes the roles of this machine to others. Wait for this before `stop`: the machine still has to answer. */
  handOver(): Promise<void> {
    return this.#dutyTraffic.handOver();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.selfCheck.stop();
    this.#lateLikes.stop();
    this.#departureCheck.cancel();
    this.#warnings.stop();
    this.#sharedTrust.stop();
    this.#distantLinks.stop();
    this.household.addOrigins();
    this.neighbours.rest();
    await eachStep([
      () => this.duties.stop(),
      () => this.music.stop(),
      () => this.suggestions.stop(),
      () => this.#successions.stop(),
      () => this.neighbours.leave(),
      () => this.music.ownRegisters.settled(),
      () => this.replica.close(),
      () => this.catalog.close(),
      () => this.people.close(),
      () => this.#views.playlistDeletions.settled(),
      () => this.#seenDeletions.close(),
      // A full disk refuses this, so it comes late.
      () => this.neighbours.remember(),
      () => this.music.close(),
    ]);
  }

  // --- what others see of it

  /** Is this machine itself, or another of this network, here? */
  readonly lives = (peer: PeerId): boolean => this.music.copies.machines.lives(peer);

  /** Whether a member is in a separate network, or could be until its first beat says otherwise. */
  readonly mayBeApart = (peer: PeerId): boolean =>
    this.otherNetworks.mayBeApart(peer, { isKnown: this.household.has(peer) });

  /** Whether somebody is listening on this computer. */
  get isPlaying(): boolean {
    return this.#options.isPlaying(this.people);
  }

  /** Whether a member is on another LAN. */
  isDistant(peer: PeerId): boolean {
    return this.neighbours.presence.isDistant(peer);
  }

  #supports(peer: PeerId, feature: Feature): boolean {
    const member = this.neighbours.members.find((each) => each.peer === peer);
    return supports(member, feature);
  }

  #links(): Link[] {
    const controls = [...this.neighbours.connections].filter(({ purpose }) => purpose === 'control');
    const hellos = new Map(controls.map(({ hello }) => [hello.peer, hello]));
    return this.members().flatMap(({ peer, name, state, apart, distant, lastHeardMs }) => {
      const hello = hellos.get(peer);
      if (hello === undefined || state !== 'alive' || apart !== undefined) return [];
      return [
        { peer, name, distant, lastHeardMs, tunnel: hello.tunnels?.[0] ?? '', isOlder: lacks(hello, 'tunnel-addresses') },
      ];
    });
  }

  /** Whether this machine was ever part of the network. */
  knows(peer: PeerId): boolean {
    if (peer === this.#options.identity.peer || this.replica.origins.has(peer)) return true;
    if (this.household.joining.some((computer) => computer.peer === peer)) return true;
    return this.neighbours.members.some((member) => member.peer === peer);
  }

  get syncFailures(): Traffic['failures'] {
    return this.#traffic.failures;
  }

  members(): MemberView[] {
    return this.neighbours.members.map((member) => ({
      ...member,
      inSync: this.replica.isInSync(member.peer),
      apart: this.otherNetworks.of(member.peer),
    }));
  }

  /** Computers whose version ignores privacy settings. */
  withoutPrivacy(): Promise<readonly PeerId[]> {
    return this.#views.privacySupport.lacking(this.living());
  }

  /** Other machines of this network that are here. */
  living(): Iterable<PeerId> {
    return this.otherNetworks.living();
  }

  /** Asks another machine, once. */
  ask(peer: PeerId, method: string, timeoutMs: Millis, params: unknown = null): Promise<unknown> {
    return this.neighbours.paths.sync(peer, (link) => link.request(method, params, { timeoutMs }));
  }

  /** The other online computers whose web app this browser can reach, nearby ones first. */
  webMachines(browser: Browser): MachineAddress[] {
    const members = this.members().toSorted((a, b) => Number(a.distant) - Number(b.distant));
    return members.flatMap(({ peer, name, state, apart, distant }) => {
      const address = this.neighbours.webPages.addressOf({ peer, distant }, browser);
      return state === 'alive' && apart === undefined && address ? [{ id: peer, name, ...address }] : [];
    });
  }

  /** Number of operations that are still to come: living members say that they wrote them. */
  get behind(): number {
    let behind = 0;
    for (const [peer, { head }] of this.replica.beats) {
      if (head) behind += Math.max(0, head.seq - headOf(this.replica.vector(peer), head.epoch));
    }
    return behind;
  }

  /** Events up to this time are settled. */
  get settledTime(): Lamport {
    return this.#settled.time;
  }
}
