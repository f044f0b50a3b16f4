// Which network interfaces peers can meet on. Multicast is sent and joined per interface, so every other file here asks
// this one. Node has no event for a cable that is pulled or an address that changes, so we ask once a second.
// Carrier loss shows too: the system lists an interface only while it is up and running.
import { EventEmitter } from 'node:events';
import { everySecond } from '../lib/clocks/every-second.ts';
import { INTERFACES_MAX } from '../lib/limits.ts';
import { lanFirst, perTable, type ReadInterfaces, readInterfaces } from './interface-table.ts';
import { defaultRouteSource } from './route.ts';

export interface Interface {
  readonly name: string;
  /** IPv4. */
  readonly address: string;
  readonly netmask: string;
  readonly loopback: boolean;
}

export interface InterfaceChange {
  readonly interfaces: readonly Interface[];
  /** An interface whose address changed is in both, with its new and its old address. */
  readonly added: readonly Interface[];
  readonly removed: readonly Interface[];
}

export type { ReadInterfaces };

export const LOOPBACK: Interface = { name: 'loopback', address: '127.0.0.1', netmask: '255.0.0.0', loopback: true };

export const isLinkLocal = (address: string): boolean => address.startsWith('169.254.');

/** The interfaces to use now, LANs first, one IPv4 address each, because a group is joined once per interface. The loopback
 *  interface is among them only when it is named or nothing else is there: then several peers on one machine still meet.
 *  @param names what `--interface` allows; empty allows all */
export function listInterfaces(names: readonly string[] = [], read: ReadInterfaces = readInterfaces): readonly Interface[] {
  let table: ReturnType<ReadInterfaces>;
  try {
    table = read();
  } catch {
    // Some systems forbid the question (Android since 13); peers on this machine can still meet.
    table = {};
  }
  const found: Interface[] = [];
  for (const [name, entries] of lanFirst(table)) {
    if (names.length > 0 && !names.includes(name)) continue;
    const ipv4 = (entries ?? []).filter((entry) => entry.family === 'IPv4');
    const entry = ipv4.find((candidate) => !isLinkLocal(candidate.address)) ?? ipv4[0];
    if (entry !== undefined) found.push({ name, address: entry.address, netmask: entry.netmask, loopback: entry.internal });
  }
  if (names.length > 0) return found.slice(0, INTERFACES_MAX);
  const outward = found.filter((candidate) => !candidate.loopback).slice(0, INTERFACES_MAX);
  return outward.length > 0 ? outward : found.slice(0, 1);
}

/** All IP addresses of this machine, LANs first, also those that `--interface` leaves out: its web page answers there too. */
export function ownAddresses(read: ReadInterfaces = readInterfaces): readonly string[] {
  try {
    return lanFirst(read()).flatMap(([, entries = []]) => entries.map(({ address }) => address));
  } catch {
    return [];
  }
}

/** The interface by which this address is reached without a router. */
export const interfaceTowards = (interfaces: readonly Interface[], address: string): Interface | undefined =>
  interfaces.find((own) => own.address === address) ?? interfaces.find((own) => isOnLink(own, address));

/** An IPv4 address as a number. */
export const numberOf = (address: string): number => address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);

export function isOnLink({ address, netmask }: Pick<Interface, 'address' | 'netmask'>, other: string): boolean {
  const mask = numberOf(netmask);
  return (numberOf(address) & mask) === (numberOf(other) & mask);
}

const isSame = (a: Interface, b: Interface): boolean => a.name === b.name && a.address === b.address && a.netmask === b.netmask;

export const differenceOf = (before: readonly Interface[], after: readonly Interface[]): InterfaceChange => ({
  interfaces: after,
  added: after.filter((one) => !before.some((other) => isSame(one, other))),
  removed: before.filter((one) => !after.some((other) => isSame(one, other))),
});

export interface InterfaceWatcherOptions {
  readonly names?: readonly string[];
  readonly read?: ReadInterfaces;
  readonly readDefaultRoute?: typeof defaultRouteSource;
}

/** Emits `change` when the usable interfaces are no longer the same. */
export class InterfaceWatcher extends EventEmitter<{ change: [InterfaceChange] }> {
  readonly #list: () => readonly Interface[];
  readonly #readDefaultRoute: typeof defaultRouteSource;
  #interfaces: readonly Interface[];
  #defaultRoute: string | undefined;
  #stopPolling: (() => void) | undefined;

  constructor({ names = [], read = readInterfaces, readDefaultRoute = defaultRouteSource }: InterfaceWatcherOptions = {}) {
    super();
    this.#list = perTable((table) => listInterfaces(names, table), read);
    this.#readDefaultRoute = readDefaultRoute;
    this.#interfaces = this.#list();
  }

  get interfaces(): readonly Interface[] {
    return this.#interfaces;
  }

  /** The address of the interface that has the default route. Only tracked while there are several to choose from.
   *  The lookup does not wait for I/O, so it finishes before anything that a caller reads or writes after `start()`. */
  get defaultRoute(): string | undefined {
    return this.#defaultRoute;
  }

  start(): void {
    void this.#updateDefaultRoute();
    this.#stopPolling ??= everySecond(() => {
      this.poll();
      void this.#updateDefaultRoute();
    });
  }

  async #updateDefaultRoute(): Promise<void> {
    this.#defaultRoute = this.#interfaces.length > 1 ? await this.#readDefaultRoute() : undefined;
  }

  stop(): void {
    this.#stopPolling?.();
    this.#stopPolling = undefined;
  }

  /** Looks now. */
  poll(): void {
    const interfaces = this.#list();
    if (interfaces === this.#interfaces) return;
    const change = differenceOf(this.#interfaces, interfaces);
    if (change.added.length === 0 && change.removed.length === 0) return;
    this.#interfaces = change.interfaces;
    this.emit('change', change);
  }
}
