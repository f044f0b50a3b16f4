// Keeps track of which LANs this computer is on. Many LANs use the same subnet, so a LAN is identified by its subnet
// together with its router's hardware address, or with its UPnP ids if the system hides that address.
import { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { everySecond } from '../lib/clocks/every-second.ts';
import type { Millis, WallClock } from '../lib/time.ts';
import { isContainerNetwork, type ReadFile, readSystemFile } from './container.ts';
import { kindOfInterface } from './interface-kind.ts';
import { perTable } from './interface-table.ts';
import { askUpnpIds, probeRouter } from './router-probes.ts';
import { HAS_PROC, readRouterTables, routerOf, type RouterTables } from './routers.ts';
import { listSubnets, type Subnet } from './subnets.ts';

export interface Lan extends Subnet {
  /** The router's hardware address, or null if there is no router or the address can't be read. */
  readonly router: string | null;
  /** Whether the LAN has a router. It is assumed to have one if the routing table can't be read. */
  readonly hasRouter: boolean;
  /** Whether the system shows the hardware address of every router that answers. */
  readonly isArpReliable: boolean;
  /** The router is only asked for these if its hardware address may be hidden. */
  readonly upnpIds: readonly string[];
}

/** The operating system calls that the watcher uses. A result that is the same object as before counts as unchanged. */
export interface LanSystem {
  subnets(): readonly Subnet[];
  tables(): Promise<RouterTables>;
  /** The interval between calls of `tables`, on systems where it has to run programs. Default: at every poll. */
  readonly tablesEveryMs?: Millis;
  probe(router: string): void;
  upnpIds(router: string, options: { readonly from: string }): Promise<readonly string[]>;
  readonly readFile: ReadFile;
  sleep(ms: Millis): Promise<void>;
  wall(): WallClock;
}

const SYSTEM: LanSystem = {
  subnets: perTable(listSubnets),
  tables: readRouterTables,
  tablesEveryMs: HAS_PROC ? 0 : 30_000,
  probe: probeRouter,
  upnpIds: askUpnpIds,
  readFile: readSystemFile,
  sleep,
  wall: Date.now,
};

const UPNP_POLL_MS: Millis = 20_000;
/** After a gap this long between polls, the computer has probably slept, and may have woken up somewhere else. */
const SLEEP_GAP_MS: Millis = 3_000;
/** Leaving one LAN and getting an address on another takes longer, so a list of subnets this young has missed no move. */
const FRESH_MS: Millis = 250;
/** The waits for a router that is not in the ARP cache. They add up to more than ARP's own retry of one second. */
const PROBE_WAITS_MS: readonly Millis[] = [10, 40, 150, 400, 900];

const signatureOf = (subnets: readonly Subnet[]): string =>
  subnets.map((subnet) => `${subnet.interface} ${subnet.cidr} ${subnet.lease} ${subnet.addresses.join()}`).join('\n');
const areSame = (a: readonly Subnet[], b: readonly Subnet[]): boolean => a === b || signatureOf(a) === signatureOf(b);
const isSameSubnet = (a: Subnet, b: Subnet): boolean => a.interface === b.interface && a.cidr === b.cidr;
/** Differs between two LANs if anything that this computer can see of them does. */
export const identityOf = ({ cidr, router, hasRouter, upnpIds, lease }: Lan): string =>
  [cidr, router, hasRouter, lease, ...upnpIds].join();

/** Emits `change` each time it has identified the LANs after a move, or has found a different router. */
export class LanWatcher extends EventEmitter<{ change: [] }> {
  readonly #interfaces: readonly string[];
  readonly #system: LanSystem;
  #lans: readonly Lan[] = [];
  #subnets: readonly Subnet[] = [];
  /** The tables from which `#lans` was made, unless a router still has to be probed or asked. */
  #completeTables: RouterTables | undefined;
  /** Earlier results that still apply if a router stops answering, because their interfaces have stayed connected. */
  #continuing: readonly Lan[] = [];
  /** Interfaces whose router didn't answer last time. They are not waited for again. */
  #silent = new Set<string>();
  /** Counts possible moves to another LAN: sleeps, and changes of the subnets. The LANs are known once
   *  `#identifiedMove` has caught up. */
  #move = 0;
  #identifiedMove = -1;
  #polledAt: WallClock;
  #listedAt: WallClock = 0;
  #identifiedAt: WallClock = 0;
  #upnpAskedAt: WallClock = 0;
  #identifying: Promise<void> | undefined;
  #stopPolling: (() => void) | undefined;

  /** @param interfaces the names given with `--interface`. Nothing is sent on other interfaces. */
  constructor(interfaces: readonly string[] = [], system: LanSystem = SYSTEM) {
    super();
    this.#interfaces = interfaces;
    this.#system = system;
    this.#polledAt = system.wall();
  }

  get lans(): readonly Lan[] {
    return this.#lans;
  }

  /** Whether a network exists only inside this computer, like that of a container or a virtual machine. */
  isInsideComputer(lan: Lan): boolean {
    if (lan.kind === 'inside') return true;
    const isChosen = this.#interfaces.includes(lan.interface);
    return isContainerNetwork(lan, { isChosen, read: this.#system.readFile });
  }

  /** False while the computer may be somewhere other than `lans` says. */
  get isCurrent(): boolean {
    const wall = this.#system.wall();
    if (this.#hasSleptBy(wall)) this.poll();
    else if (Math.abs(wall - this.#listedAt) > FRESH_MS) this.checkSubnets();
    return this.#identifiedMove === this.#move;
  }

  /** Notices a move that has happened since the last poll. It is cheaper than `poll`, which also reads the routers. */
  checkSubnets(): void {
    this.#listedAt = this.#system.wall();
    if (!areSame(this.#system.subnets(), this.#subnets)) this.poll();
  }

  #hasSleptBy(wall: WallClock): boolean {
    return Math.abs(wall - this.#polledAt) > SLEEP_GAP_MS;
  }

  async start(): Promise<void> {
    this.#stopPolling ??= everySecond(() => this.poll());
    this.poll();
    await this.settled();
  }

  stop(): void {
    this.#stopPolling?.();
  }

  /** Resolves when `lans` is up to date. */
  async settled(): Promise<void> {
    while (!this.isCurrent) await this.#identifySoon();
  }

  poll(): void {
    // The clock is read once, and first, so that a sleep which begins during this poll shows up as a gap after it.
    const wall = this.#system.wall();
    const hasSlept = this.#hasSleptBy(wall);
    this.#polledAt = wall;
    this.#listedAt = wall;

    const subnets = this.#system.subnets();
    if (hasSlept || !areSame(subnets, this.#subnets)) {
      const hasStayed = (lan: Lan): boolean => !hasSlept && subnets.some((subnet) => isSameSubnet(subnet, lan));
      this.#continuing = this.#continuing.filter(hasStayed);
      this.#silent = new Set(this.#continuing.map((lan) => lan.interface).filter((name) => this.#silent.has(name)));
      this.#completeTables = undefined;
      this.#move += 1;
    }
    this.#subnets = subnets;

    const isDue = Math.abs(this.#polledAt - this.#identifiedAt) >= (this.#system.tablesEveryMs ?? 0);
    if (isDue || this.#identifiedMove !== this.#move) void this.#identifySoon();
  }

  #identifySoon(): Promise<void> {
    return (this.#identifying ??= this.#identify().finally(() => (this.#identifying = undefined)));
  }

  async #identify(): Promise<void> {
    const move = this.#move;
    const subnets = this.#subnets;
    const firstTables = await this.#system.tables();
    if (firstTables === this.#completeTables) return;

    const tables = await this.#resolveRouters(subnets, firstTables);
    const upnpIds = await this.#askHiddenRouters(subnets, tables);
    // The computer may have moved again in the meantime, which makes these results stale.
    if (move !== this.#move) return this.#identify();

    const before = this.#lans;
    this.#lans = subnets.map((subnet, i) => this.#lanOf(subnet, tables, upnpIds[i] ?? []));
    this.#continuing = this.#lans;
    this.#completeTables = tables.isArpReliable && this.#silent.size === 0 ? tables : undefined;
    this.#identifiedAt = this.#system.wall();

    const hasChanged =
      move !== this.#identifiedMove || this.#lans.map(identityOf).join() !== before.map(identityOf).join();
    this.#identifiedMove = move;
    if (hasChanged) this.emit('change');
  }

  #lanOf(subnet: Subnet, tables: RouterTables, upnpIds: readonly string[]): Lan {
    const { gateways, isArpReliable = false } = tables;
    if (kindOfInterface({ name: subnet.interface }) !== 'lan')
      return { ...subnet, router: null, hasRouter: false, isArpReliable, upnpIds };

    // Some systems hide the router's address. A new lease (this computer's IP and MAC address) may then be the only
    // sign of a move, so the last result is only reused with the same lease.
    const last = this.#continuing.find(
      (lan) => isSameSubnet(lan, subnet) && (isArpReliable || lan.lease === subnet.lease),
    );
    const found = routerOf(subnet, tables);
    const router = found?.mac ?? last?.router ?? null;
    return {
      ...subnet,
      router,
      hasRouter: found !== undefined || (last?.hasRouter ?? gateways === undefined),
      isArpReliable,
      upnpIds: upnpIds.length > 0 || found?.mac ? upnpIds : (last?.upnpIds ?? []),
    };
  }

  #isInUse({ interface: name }: Subnet): boolean {
    return kindOfInterface({ name }) === 'lan' && (this.#interfaces.length === 0 || this.#interfaces.includes(name));
  }

  /** @returns the UPnP ids for each subnet, or nothing if it isn't time to ask */
  async #askHiddenRouters(subnets: readonly Subnet[], tables: RouterTables): Promise<(readonly string[])[]> {
    const isDue = this.#identifiedMove !== this.#move || Math.abs(this.#polledAt - this.#upnpAskedAt) >= UPNP_POLL_MS;
    if (tables.isArpReliable || !isDue) return [];
    this.#upnpAskedAt = this.#polledAt;
    return Promise.all(
      subnets.map(async (subnet) => {
        const router = this.#isInUse(subnet) ? routerOf(subnet, tables) : undefined;
        return router && !router.mac ? this.#system.upnpIds(router.address, { from: subnet.address }) : [];
      }),
    );
  }

  /** Gives routers that are missing from the ARP cache a moment to answer. @returns the latest tables */
  async #resolveRouters(subnets: readonly Subnet[], firstTables: RouterTables): Promise<RouterTables> {
    const inUse = subnets.filter((subnet) => this.#isInUse(subnet));
    for (let attempt = 0; ; attempt++) {
      const tables = attempt === 0 ? firstTables : await this.#system.tables();
      const missing = inUse.flatMap((subnet) => {
        const router = routerOf(subnet, tables);
        return router && router.mac === undefined ? [{ name: subnet.interface, address: router.address }] : [];
      });
      for (const { address } of missing) this.#system.probe(address);

      const waitMs = PROBE_WAITS_MS[attempt];
      if (waitMs === undefined || missing.every(({ name }) => this.#silent.has(name))) {
        this.#silent = new Set(missing.map(({ name }) => name));
        return tables;
      }
      await this.#system.sleep(waitMs);
    }
  }
}
