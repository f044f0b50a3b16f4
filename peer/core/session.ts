// One peer's part in one network, from joining to leaving. A session makes the parts, connects them, and starts and
// stops them. What outlives a change of networks is in core.ts.
import type { Network } from '../../lib/crypto/network-key.ts';
import { messageOf } from '../../lib/errors.ts';
import type { NetworkId, PeerId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { headOf } from '../../lib/protocol/vector.ts';
import { eachStep } from '../../lib/steps.ts';
import type { Millis } from '../../lib/time.ts';
import type { EventLog } from '../../storage/event-log.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Duties } from '../coordination/duties.ts';
import type { DutyTraffic } from '../coordination/duty-traffic.ts';
import { CopiesApi } from '../copies/copies-api.ts';
import { examine } from '../doctor/examine.ts';
import { SelfCheck } from '../doctor/self-check.ts';
import { LibraryApi } from '../library/browse.ts';
import type { SongList } from '../library/song-list.ts';
import { Suggestions } from '../recommendations/suggestions.ts';
import { OtherNetworks } from '../replication/other-networks.ts';
import type { Replica } from '../replication/replica.ts';
import { Settled } from '../replication/settled.ts';
import { Traffic } from '../replication/traffic.ts';
import type { MachineAddress } from '../transport/http-addresses.ts';
import { type Neighbour, Neighbourhood } from '../transport/transport.ts';
import type { SmartLists } from '../user-data/playlists/smart-lists.ts';
import type { People } from '../user-data/user-data.ts';
import { NeighbourTalk } from './membership-events.ts';
import { Music } from './music.ts';
import { openDuties } from './open-roles.ts';
import type { SessionOptions } from './options.ts';
import { type NetworkStores, openNetworkStores } from './stores.ts';
import { TableViews } from './views.ts';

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
  readonly catalog: Catalog;
  readonly people: People;
  readonly smartLists: SmartLists;
  readonly library: LibraryApi;
  readonly songList: SongList;
  readonly suggestions: Suggestions;
  readonly music: Music;
  readonly copies: CopiesApi;
  readonly duties: Duties;
  readonly otherNetworks: OtherNetworks;
  readonly selfCheck: SelfCheck;
  readonly #options: SessionOptions;
  readonly #views: TableViews;
  readonly #talk: NeighbourTalk;
  readonly #traffic: Traffic;
  readonly #dutyTraffic: DutyTraffic;
  readonly #settled: Settled;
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
    const { keys, cache, store, replica, bootId, random } = stores;
    const self = options.identity.peer;
    const trouble = this.#trouble;
    this.#options = options;
    this.network = network;
    this.replica = replica;
    this.eventLog = store.eventLog;
    this.#views = new TableViews({
      self,
      clock,
      store,
      replica,
      open: network.open,
      lives: this.lives,
      duties: () => this.duties,
      onPeopleChange: () => {
        this.suggestions.userDataChanged();
        options.onChange('userData');
      },
      onPlaying: () => options.onChange('playing'),
      trouble,
    });
    this.catalog = this.#views.catalog;
    this.people = this.#views.people;
    this.smartLists = this.#views.smartLists;
    this.songList = this.#views.songList;
    this.library = new LibraryApi(this);

    const neighbours = new Neighbourhood({
      ...options,
      networkName: network.name,
      bootId,
      keys,
      random,
      beat: (said) => this.#talk.beat(said),
      pulse: () => this.duties.pulse(),
      trouble,
    });
    this.neighbours = neighbours;
    this.otherNetworks = new OtherNetworks({
      replica,
      presence: neighbours.presence,
      open: network.open,
      wereIn: options.wereIn,
      log,
    });

    this.selfCheck = new SelfCheck({
      clock,
      interfaces: () => options.interfaces.interfaces,
      isApart: () => neighbours.isApart,
      examine: (interfaces) => examine({ network, self, group: options.group, interfaces, known: neighbours.known, ports: [options.port] }),
      onFinding: (finding) => {
        log('alone', { finding: finding ?? null });
        options.onChange('network');
      },
      onOver: () => options.onChange('network'),
      onMachine: (peer, address) => neighbours.links.candidate(peer, address, 'exchanged'),
      onError: trouble('cannot look for the cause'),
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
      onMembers: () => options.onChange('members'),
    });
    this.music = new Music({
      self,
      clock,
      log,
      machine: options.music,
      cache,
      replica,
      store,
      catalog: this.catalog,
      people: this.people,
      paths: neighbours.paths,
      duties,
      network: this.otherNetworks,
      trouble,
    });
    this.copies = new CopiesApi({
      copies: this.music.copies,
      catalog: this.catalog,
      knows: (peer) => this.knows(peer),
      scanning: options.music.scanning,
      nameOf: options.nameOf,
      onChange: () => options.onChange('network'),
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
      holdsRole: () => duties.holds('recommendations'),
      isPlaying: () => options.isPlaying(this.people),
      onProgress: () => options.onChange('scan'),
      onError: trouble('cannot suggest songs'),
    });
    for (const part of [this.#traffic, duties, this.music]) neighbours.serve(part.handlers());
    neighbours.serve(options.handlers);
  }

  readonly #trouble =
    (what: string) =>
    (error: unknown): void => {
      if (!this.#stopped) this.#options.log('trouble', { what, why: messageOf(error) });
    };

  async #start(): Promise<void> {
    this.replica.listen({
      changed: (changes) => {
        const after = changes.map((change) => change.after);
        this.#views.refresh(after);
        this.music.copies.refresh(after);
        this.suggestions.refresh(after);
        this.#settled.moved();
        this.#options.onApplied(after, () => this.settledTime);
      },
      dropped: () => {
        this.#views.dropped();
        this.music.copies.dropped();
        this.suggestions.dropped();
        this.#settled.dropped();
        this.#options.onDropped();
      },
    });
    this.catalog.onChange(() => this.#options.onChange('catalog'));
    this.#talk.follow();

    await this.music.open();
    await this.neighbours.listen();
    this.duties.start();
    this.neighbours.start();
    this.selfCheck.start();
    const { salvaged } = this.replica;
    if (salvaged) {
      const { missing, kept, dropped } = salvaged;
      this.#options.log('store-salvaged', { commits: missing.commits, kept, dropped });
    }
    this.replica.feed({ kind: 'started' });
    this.#views.load();
    this.music.start();
    this.suggestions.start();
  }

  /** Passes the roles of this machine to others. Wait for this before `stop`: the machine still has to answer. */
  handOver(): Promise<void> {
    return this.#dutyTraffic.handOver();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    this.selfCheck.stop();
    this.neighbours.rest();
    await eachStep([
      () => this.duties.stop(),
      () => this.music.stop(),
      () => this.suggestions.stop(),
      () => this.neighbours.leave(),
      () => this.music.ownRegisters.settled(),
      () => this.replica.close(),
      () => this.catalog.settled(),
      () => this.people.close(),
      // A full disk refuses this, so it comes late.
      () => this.neighbours.remember(),
      () => this.music.close(),
    ]);
  }

  // --- what others see of it

  /** Is this machine itself, or another of this network, here? */
  readonly lives = (peer: PeerId): boolean => this.music.copies.machines.lives(peer);

  /** Whether this machine was ever part of the network. */
  knows(peer: PeerId): boolean {
    if (peer === this.#options.identity.peer || this.replica.origins.has(peer)) return true;
    return this.neighbours.members.some((member) => member.peer === peer);
  }

  members(): MemberView[] {
    return this.neighbours.members.map((member) => ({
      ...member,
      inSync: this.replica.isInSync(member.peer),
      apart: this.otherNetworks.of(member.peer),
    }));
  }

  /** Other machines of this network that are here. */
  living(): Iterable<PeerId> {
    return this.otherNetworks.living();
  }

  /** Asks another machine, once. */
  ask(peer: PeerId, method: string, timeoutMs: Millis): Promise<unknown> {
    return this.neighbours.paths.sync(peer, (link) => link.request(method, null, { timeoutMs }));
  }

  /** Other machines of this network that are here and show their web page to the house. */
  webMachines(): MachineAddress[] {
    return this.members().flatMap(({ peer, name, state, apart }) => {
      const address = this.neighbours.webPages.addressOf(peer);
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
