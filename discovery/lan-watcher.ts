// Keeps track of which LANs this computer is on. Many LANs use the same subnet, so a LAN is identified by its subnet
// together with its router's hardware address.
import { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { everySecond } from '../lib/every-second.ts';
import type { Millis, WallClock } from '../lib/time.ts';
import { kindOfInterface } from './interface-kind.ts';
import { HAS_PROC, probeRouter, readRouterTables, routerOf, type RouterTables } from './routers.ts';
import { listSubnets, type Subnet } from './subnets.ts';

export interface Lan extends Subnet {
  /** The router's hardware address, or null if there is no router or it doesn't answer. */
  readonly router: string | null;
}

/** The operating system calls that the watcher uses. */
export interface LanSystem {
  subnets(): readonly Subnet[];
  tables(): Promise<RouterTables>;
  probe(router: string): void;
  wall(): WallClock;
}

const SYSTEM: LanSystem = { subnets: listSubnets, tables: readRouterTables, probe: probeRouter, wall: Date.now };

const ROUTER_POLL_MS: Millis = HAS_PROC ? 0 : 30_000;
/** After a gap this long between polls, the computer has probably slept, and may have woken up somewhere else. */
const SLEEP_GAP_MS: Millis = 3_000;
/** Leaving one LAN and getting an address on another takes longer, so a list of subnets this young has missed no move. */
const FRESH_MS: Millis = 250;
/** The waits for a router that is not in the ARP cache. They add up to more than ARP's own retry of one second. */
const PROBE_WAITS_MS: readonly Millis[] = [10, 40, 150, 400, 900];

const signatureOf = (subnets: readonly Subnet[]): string =>
  subnets.map((subnet) => `${subnet.interface} ${subnet.cidr} ${subnet.addresses.join()}`).join('\n');
const isSameSubnet = (a: Subnet, b: Subnet): boolean => a.interface === b.interface && a.cidr === b.cidr;

/** Emits `change` each time it has identified the LANs after a move, or has found a different router. */
export class LanWatcher extends EventEmitter<{ change: [] }> {
  readonly #interfaces: readonly string[];
  readonly #system: LanSystem;
  #lans: readonly Lan[] = [];
  #subnets: readonly Subnet[] = [];
  /** Earlier results that still apply if a router stops answering, because their interfaces have stayed connected. */
  #continuing: readonly Lan[] = [];
  /** Interfaces whose router didn't answer last time. They are not waited for again. */
  #silent = new Set<string>();
  /** Counts possible moves. The LANs are known once `#identifiedMove` has caught up. */
  #move = 0;
  #identifiedMove = -1;
  #polledAt: WallClock;
  #listedAt: WallClock = 0;
  #identifiedAt: WallClock = 0;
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
    if (signatureOf(this.#system.subnets()) !== signatureOf(this.#subnets)) this.poll();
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
    if (hasSlept || signatureOf(subnets) !== signatureOf(this.#subnets)) {
      const hasStayed = (lan: Lan): boolean => !hasSlept && subnets.some((subnet) => isSameSubnet(subnet, lan));
      this.#continuing = this.#continuing.filter(hasStayed);
      this.#silent = new Set(this.#continuing.map((lan) => lan.interface).filter((name) => this.#silent.has(name)));
      this.#subnets = subnets;
      this.#move += 1;
    }
    const isDue = Math.abs(this.#polledAt - this.#identifiedAt) >= ROUTER_POLL_MS;
    if (isDue || this.#identifiedMove !== this.#move) void this.#identifySoon();
  }

  #identifySoon(): Promise<void> {
    return (this.#identifying ??= this.#identify().finally(() => (this.#identifying = undefined)));
  }

  async #identify(): Promise<void> {
    const move = this.#move;
    const subnets = this.#subnets;
    const tables = await this.#resolveRouters(subnets);
    if (move !== this.#move) return this.#identify();
    const before = this.#lans;
    this.#lans = subnets.map((subnet) => {
      const last = this.#continuing.find((lan) => isSameSubnet(lan, subnet));
      const mac = kindOfInterface({ name: subnet.interface }) === 'lan' ? routerOf(subnet, tables)?.mac : undefined;
      return { ...subnet, router: mac ?? last?.router ?? null };
    });
    this.#continuing = this.#lans;
    this.#identifiedAt = this.#system.wall();
    const hasChanged = move !== this.#identifiedMove || this.#lans.some((lan, i) => lan.router !== before[i]?.router);
    this.#identifiedMove = move;
    if (hasChanged) this.emit('change');
  }

  /** Reads the tables, and gives routers that are missing from the ARP cache a moment to answer. */
  async #resolveRouters(subnets: readonly Subnet[]): Promise<RouterTables> {
    const inUse = subnets.filter(
      ({ interface: name }) =>
        kindOfInterface({ name }) === 'lan' && (this.#interfaces.length === 0 || this.#interfaces.includes(name)),
    );
    for (let attempt = 0; ; attempt++) {
      const tables = await this.#system.tables();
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
      await sleep(waitMs);
    }
  }
}
