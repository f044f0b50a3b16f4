// The names under which browsers reach this computer: its Tailscale name, those given with `--advertise`, and
// those that a router may give it.
import { lookup, lookupService } from 'node:dns/promises';
import { EventEmitter } from 'node:events';
import { homeNamesOf, isHost, isPublicHost, normaliseName } from '../../discovery/address.ts';
import { perTable } from '../../discovery/interface-table.ts';
import { tunnelAddresses } from '../../discovery/tunnels.ts';
import { everySecond } from '../../lib/clocks/every-second.ts';
import { TUNNELS_MAX, WEB_NAMES_CHARACTERS_MAX, WEB_NAMES_MAX } from '../../lib/limits.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { isTailscaleAddress } from './overlay.ts';

/** At boot, a tunnel often comes up after this program. */
const POLL_EVERY_SECONDS = 5;
/** MagicDNS may start after its tunnel, and a computer can be renamed. */
const LOOKUP_MS: Millis = 60_000;

/** Any DNS server, such as a café's, can answer a reverse lookup. It must not be able to name a website. */
const TAILSCALE_NAME = /^([^.]+)\.[^.]+\.ts\.net$/;

export interface Resolver {
  nameOf(address: string): Promise<string>;
  addressesOf(name: string): Promise<readonly string[]>;
}

/** Unlike `dns.reverse`, these use the hosts file and per-domain resolvers, which is where MagicDNS installs itself. */
const systemResolver: Resolver = {
  nameOf: async (address) => (await lookupService(address, 0)).hostname,
  addressesOf: async (name) => (await lookup(name, { all: true, family: 4 })).map(({ address }) => address),
};

export interface OwnNamesOptions {
  readonly advertised: readonly string[];
  /** The system's host name, which routers know, rather than the name that people gave this computer in the app. */
  readonly hostname: string;
  readonly clock: Clock;
  readonly tunnels?: () => readonly string[];
  readonly resolver?: Resolver;
}

/** Emits `change` when this computer's names or tunnel addresses have changed. */
export class OwnNames extends EventEmitter<{ change: [] }> {
  readonly #options: Required<OwnNamesOptions>;
  readonly #homeNames: readonly string[];
  /** The full and the short name of each tunnel address. */
  #found = new Map<string, readonly string[]>();
  #lookedUpAt: Millis = -Infinity;
  #isLookingUp = false;
  #stopPolling: (() => void) | undefined;

  constructor(options: OwnNamesOptions) {
    super();
    this.#options = { tunnels: perTable(tunnelAddresses), resolver: systemResolver, ...options };
    this.#homeNames = homeNamesOf(options.hostname);
  }

  get all(): readonly string[] {
    const tailscale = [...this.#found.values()].flat();
    const advertised = this.#options.advertised.map(normaliseName);
    return [...new Set([...tailscale, ...advertised, ...this.#homeNames])];
  }

  /** The names that other members are told, as many as fit in a hello. */
  announced({ isOpen }: { readonly isOpen: boolean }): readonly string[] {
    // Members of an open network don't believe public names, so its neighbours needn't learn them.
    const names = this.all.filter((name) => !isOpen || !isPublicHost(name)).slice(0, WEB_NAMES_MAX);
    while (names.join('').length > WEB_NAMES_CHARACTERS_MAX) names.pop();
    return names;
  }

  start(): void {
    void this.refresh();
    let seconds = 0;
    this.#stopPolling = everySecond(() => {
      if (++seconds % POLL_EVERY_SECONDS === 0) void this.refresh();
    });
  }

  stop(): void {
    this.#stopPolling?.();
  }

  /** Never rejects. */
  async refresh(): Promise<void> {
    const addresses = this.#options.tunnels().slice(0, TUNNELS_MAX);
    if (addresses.join() !== [...this.#found.keys()].join()) {
      this.#found = new Map(addresses.map((address) => [address, this.#found.get(address) ?? []]));
      this.#lookedUpAt = -Infinity;
      this.emit('change');
    }
    const now = this.#options.clock.now();
    if (this.#isLookingUp || now - this.#lookedUpAt < LOOKUP_MS) return;
    this.#isLookingUp = true;
    this.#lookedUpAt = now;
    for (const address of addresses.filter(isTailscaleAddress)) {
      // A failed lookup keeps the last name, so that open pages survive a DNS outage.
      const names = await this.#lookUp(address).catch(() => undefined);
      const before = this.#found.get(address);
      if (names === undefined || before === undefined || names.join() === before.join()) continue;
      this.#found.set(address, names);
      this.emit('change');
    }
    this.#isLookingUp = false;
  }

  async #lookUp(address: string): Promise<readonly string[]> {
    const { resolver } = this.#options;
    const name = normaliseName(await resolver.nameOf(address));
    const short = TAILSCALE_NAME.exec(name)?.[1];
    if (short === undefined || !isHost(name)) return [];
    // The short name can't be confirmed, because many systems resolve their own hostname to a loopback address.
    return (await resolver.addressesOf(name)).includes(address) ? [name, short] : [];
  }
}
