// Decides which LANs count as home. An open network is only open to those; docs/internals/SECURITY.md has the rules.
import { EventEmitter } from 'node:events';
import { isIP } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import { isLoopback, isPrivate, isPublicHost } from '../../discovery/address.ts';
import { isLinkLocal } from '../../discovery/interfaces.ts';
import type { Lan, LanWatcher } from '../../discovery/lan-watcher.ts';
import type { LanJson } from '../../lib/api/network.ts';
import { PeerError } from '../../lib/errors.ts';
import { LANS_REMEMBERED_MAX } from '../../lib/limits.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { findStored, identifiedBy, learn, matches, type StoredLan, withEvidence } from './stored-lans.ts';
import { isTailscaleAddress, isTailscaleHost } from './overlay.ts';

export type { StoredLan };

export interface LanStore {
  /** Undefined until the computer has been on a LAN, or on a laptop until someone has said whether it is at home. */
  readonly lans: readonly StoredLan[] | undefined;
  saveLans(lans: readonly StoredLan[]): Promise<void>;
  /** Like `saveLans`, but takes effect even if the disk is full, and never rejects. */
  recordLans(lans: readonly StoredLan[]): Promise<void>;
}

export interface TrustedLansOptions {
  readonly watcher: LanWatcher;
  readonly store: LanStore;
  /** The names given with `--interface`. */
  readonly interfaces: readonly string[];
  /** The hosts given with `--advertise`. */
  readonly advertised: readonly string[];
  /** The hosts given with `--join`. */
  readonly joined: readonly string[];
  readonly isOpen: () => boolean;
  /** Whether the computer has a built-in battery. It is only asked when the answer matters, as it may run a program. */
  readonly isLaptop: () => Promise<boolean>;
}

/** The location of a connection's other end: on this computer, at home, on some other LAN, or on the internet. */
export type Location = 'here' | 'trusted' | 'untrusted' | 'internet';

/** Removes an IPv6 zone, such as %eth0, and the ::ffff: in front of a mapped IPv4 address. */
const withoutZone = (host: string): string => host.replace(/^::ffff:(?=\d+\.)|%.*$/g, '');

/** Emits `change` when the computer has moved, or a LAN has gained or lost trust. */
export class TrustedLans extends EventEmitter<{ change: [] }> {
  /** The public name or address that the owner advertised, which lets in clients from the internet. */
  readonly publicHost: string | undefined;
  readonly #options: TrustedLansOptions;
  /** Interfaces whose networks exist only inside this computer. */
  #internalInterfaces = new Set<string>();
  /** Takes the place of the store's list, because what is learned about a LAN applies before it has been saved. */
  #latest: readonly StoredLan[] | undefined;
  readonly #saves = new SerialQueue();
  /** Whether this is a laptop that was started with no LANs stored. */
  #isNewLaptop = false;

  constructor(options: TrustedLansOptions) {
    super();
    this.#options = options;
    this.publicHost = options.advertised.find(isPublicHost);
    options.watcher.on('change', () => this.#onLansChanged());
  }

  async start(): Promise<void> {
    this.#isNewLaptop = this.#stored === undefined && (await this.#options.isLaptop());
    await this.#options.watcher.start();
    await this.#saves.settled();
  }

  async stop(): Promise<void> {
    this.#options.watcher.stop();
    await this.#saves.settled();
  }

  /** False for a moment after a move. During that moment, nothing beyond this computer is trusted. */
  get isCurrent(): boolean {
    return this.#options.watcher.isCurrent;
  }

  /** Looks for a move now, rather than at the next poll. */
  poll(): void {
    this.#options.watcher.poll();
  }

  /** Waits until the LANs are known. @param local an address of this computer that a client has just connected to */
  settled(local?: string): Promise<void> {
    this.#pollIfUnknown(local);
    return this.#options.watcher.settled();
  }

  get all(): readonly LanJson[] {
    return this.#externalLans.map((lan) => ({
      interface: lan.interface,
      subnet: lan.cidr,
      router: lan.router,
      vpn: lan.kind === 'vpn',
      trusted: this.#trusts(lan),
      identifiedBy: identifiedBy(lan),
      assumed: this.#trusts(lan) && this.#storedFor(lan)?.assumed === true,
    }));
  }

  /** Whether the computer is on a LAN, but on none that it trusts. VPNs don't count either way. */
  get isAway(): boolean {
    const lans = this.#externalLans.filter((lan) => lan.kind === 'lan');
    return lans.length > 0 && !lans.some((lan) => this.#trusts(lan));
  }

  /** Whether to ask "Is this your home network?". Either answer is stored, which ends the question. */
  get asksIfHome(): boolean {
    return this.#options.isOpen() && this.isAway && !this.#stored?.length;
  }

  /** Untrusted LANs about which the owner has not decided yet. */
  get undecided(): readonly Lan[] {
    return this.#externalLans.filter((lan) => !this.#trusts(lan) && this.#storedFor(lan) === undefined);
  }

  /** Whether the computer is on this LAN, and a person has confirmed that it is home. */
  isConfirmed(subnet: unknown, router: unknown): boolean {
    const isSame = (lan: Lan): boolean => lan.router === router && (router !== null || !lan.hasRouter);
    const lan = this.#externalLans.find((one) => one.cidr === subnet && isSame(one));
    return lan !== undefined && this.#certainTrust(lan) === 'confirmed';
  }

  /** The trust level to report to a neighbour that can't identify their router.
   *  @param local the address of this computer that the neighbour is connected to */
  trustAt(subnet: unknown, local: string): StoredLan['trust'] | undefined {
    const lan = this.#lanWith(withoutZone(local));
    return lan && lan.cidr === subnet && lan.hasRouter ? this.#certainTrust(lan) : undefined;
  }

  /** The trusted LANs that have the same subnet as this one. */
  lookalikesOf({ cidr }: Lan): readonly StoredLan[] {
    return (this.#stored ?? []).filter(({ subnet, trust }) => subnet === cidr && trust !== 'refused');
  }

  /** The stored trust, unless the LAN's identity is a guess. This computer acts on a guess, but must not pass it on. */
  #certainTrust(lan: Lan): StoredLan['trust'] | undefined {
    const stored = this.#storedFor(lan);
    return this.isCurrent && identifiedBy(lan) !== 'address' && !stored?.assumed ? stored?.trust : undefined;
  }

  /** Whether the interface with this address of our own is trusted. */
  trustsAddress(local: string): boolean {
    const lan = this.#lanWith(local);
    return lan !== undefined && this.#trusts(lan);
  }

  /** Whether this address of our own is in a VPN. */
  isVpnAddress(local: string): boolean {
    return this.#lanWith(local)?.kind === 'vpn';
  }

  /** Whether Tailscale's interface is trusted. Without an interface, advertising its address has the same effect. */
  get trustsTailscale(): boolean {
    const { watcher, advertised } = this.#options;
    const lans = watcher.lans.filter(({ addresses }) => addresses.some(isTailscaleAddress));
    return lans.length > 0 ? lans.every((lan) => this.#trusts(lan)) : advertised.some(isTailscaleAddress);
  }

  /** @param localAddress the address that the host connected to, if known */
  locate(remoteAddress: string, localAddress?: string): Location {
    const host = withoutZone(remoteAddress);
    const local = localAddress && withoutZone(localAddress);
    if (isIP(host) === 0) return 'internet';
    if (isLoopback(host) || host === local) return 'here';

    this.#pollIfUnknown(local);
    const { watcher } = this.#options;
    const onLink = watcher.lans.filter((lan) => lan.contains(host));
    // A host outside every known subnet may be a neighbour on a LAN that the computer has only just joined.
    if (onLink.length === 0 && local === undefined) watcher.checkSubnets();
    if (!this.isCurrent) return 'untrusted';

    if (this.#lanWith(host)) return 'here';
    if (onLink.length > 0) return onLink.every((lan) => this.#trusts(lan)) ? 'trusted' : 'untrusted';
    if (!isPrivate(host)) return 'internet';

    return this.#locateRouted(local);
  }

  /** Locates a host with a private address that is on none of this computer's subnets. */
  #locateRouted(local: string | undefined): Location {
    const { watcher } = this.#options;
    // The host is behind a router or in a VPN, so it gets the trust of the interface through which it came.
    const via = local ? this.#lanWith(local) : undefined;
    if (via && !this.#internalInterfaces.has(via.interface)) return this.#trusts(via) ? 'trusted' : 'untrusted';

    const isUnlisted = local === undefined ? watcher.lans.length === 0 : via === undefined;
    // Some systems, such as Android, list no interfaces at all, so they have no stored LAN to compare with.
    const isUnknownInterface = isUnlisted && this.#stored !== undefined;
    return this.isAway || isUnknownInterface ? 'untrusted' : 'trusted';
  }

  /** Records the owner's decision about the current LANs. A VPN is only included when its interface is named.
   *  @throws PeerError NOT_FOUND, DISK_FULL */
  async decide(trust: 'confirmed' | 'refused', interfaceName?: string): Promise<void> {
    this.poll();
    await this.settled();

    const lans = this.#externalLans.filter((lan) =>
      interfaceName === undefined ? lan.kind === 'lan' : lan.interface === interfaceName,
    );
    if (lans.length === 0) {
      const where = interfaceName === undefined ? '' : ` through ${interfaceName}`;
      throw new PeerError('NOT_FOUND', `this computer is not connected to a local network${where}`);
    }

    await this.save(lans, trust);
  }

  /** @throws PeerError DISK_FULL */
  save(lans: readonly Lan[], trust: StoredLan['trust']): Promise<void> {
    return this.#saves.run(async () => {
      const others = (this.#stored ?? []).filter((stored) => !lans.some((lan) => matches(lan, stored)));
      const entries = lans.map((lan) => {
        const before = this.#storedFor(lan);
        return withEvidence({ ...(!before?.assumed && before), subnet: lan.cidr, trust }, lan);
      });
      const isHome = trust === 'confirmed' && lans.some(({ kind }) => kind === 'lan');
      const kept = isHome ? await this.#withoutUnconfirmedElsewhere(others) : others;
      const all = [...kept, ...entries].slice(-LANS_REMEMBERED_MAX);

      await this.#options.store.saveLans(all).catch((cause: unknown) => {
        throw new PeerError('DISK_FULL', 'the change could not be saved', { cause });
      });
      this.#latest = all;
      this.emit('change');
    });
  }

  /** Call this whenever the computer enters a house, or its house becomes private or open. Never rejects. */
  async enterHouse({ isAnother }: { readonly isAnother: boolean }): Promise<void> {
    await this.#saves.run(async () => {
      if (!isAnother || this.#stored === undefined) return;
      await this.settled();
      this.#latest = await this.#withoutUnconfirmedElsewhere(this.#stored);
      await this.#options.store.recordLans(this.#latest);
      this.emit('change');
    });

    // A laptop that was waiting for an answer needs none in a private house.
    if (this.#stored === undefined && this.isCurrent) this.#onLansChanged();
  }

  /** A laptop may have been set up anywhere, so it drops the networks that it is not on and that nobody has confirmed. */
  async #withoutUnconfirmedElsewhere(all: readonly StoredLan[]): Promise<readonly StoredLan[]> {
    const isDecided = ({ trust, assumed }: StoredLan): boolean =>
      trust === 'refused' || (trust === 'confirmed' && !assumed);
    const kept = all.filter((stored) => isDecided(stored) || this.#externalLans.some((lan) => matches(lan, stored)));
    return kept.length < all.length && (await this.#options.isLaptop()) ? kept : all;
  }

  /** Whether the first LAN is taken for home without a question. A laptop's may just as well be a café's. */
  get #trustsFirstLan(): boolean {
    const { isOpen, joined } = this.#options;
    return !this.#isNewLaptop || !isOpen() || joined.length > 0;
  }

  get #externalLans(): readonly Lan[] {
    return this.#options.watcher.lans.filter((lan) => !this.#internalInterfaces.has(lan.interface));
  }

  get #stored(): readonly StoredLan[] | undefined {
    return this.#latest ?? this.#options.store.lans;
  }

  #storedFor(lan: Lan): StoredLan | undefined {
    return findStored(lan, this.#stored ?? []);
  }

  #trusts(lan: Lan): boolean {
    if (this.#internalInterfaces.has(lan.interface)) return true;
    const stored = this.#storedFor(lan);
    if (stored) return stored.trust !== 'refused';

    if (lan.kind === 'vpn') return this.#isNamed(lan);
    return this.#stored === undefined && this.#trustsFirstLan;
  }

  /** Whether `--interface`, `--advertise` or `--join` names a VPN. */
  #isNamed(vpn: Lan): boolean {
    const { interfaces, advertised, joined } = this.#options;
    // Tailscale's interface has a single address, and no subnet that would contain the other computers.
    const leadsTo = (host: string): boolean =>
      (isIP(host) !== 0 && vpn.contains(host)) ||
      (isTailscaleHost(host.toLowerCase()) && vpn.addresses.some(isTailscaleAddress));
    return (
      interfaces.includes(vpn.interface) ||
      advertised.some((host) => vpn.addresses.includes(host)) ||
      joined.some(leadsTo)
    );
  }

  #lanWith(local: string): Lan | undefined {
    return this.#options.watcher.lans.find(({ addresses }) => addresses.includes(local));
  }

  /** A connection to an address that we don't know of means that the computer has moved since the last poll. */
  #pollIfUnknown(localAddress: string | undefined): void {
    const local = localAddress && withoutZone(localAddress);
    if (local && !isLoopback(local) && !this.#lanWith(local)) this.poll();
  }

  #onLansChanged(): void {
    const { watcher, store } = this.#options;
    this.#internalInterfaces = new Set(
      watcher.lans.filter((lan) => watcher.isInsideComputer(lan)).map((lan) => lan.interface),
    );

    const latest = this.#updatedLans();
    if (latest && !isDeepStrictEqual(latest, this.#stored)) {
      this.#latest = latest;
      void this.#saves.run(() => store.recordLans(this.#stored ?? latest));
    }
    this.emit('change');
  }

  /** Adds new evidence to the stored LANs. If none are stored yet, the current ones may become the home LANs. */
  #updatedLans(): readonly StoredLan[] | undefined {
    if (this.#stored !== undefined) return this.#externalLans.reduce(learn, this.#stored);

    // A link-local or IPv6 address alone may only mean that DHCP hasn't answered yet.
    const isRealLan = (lan: Lan): boolean => lan.kind === 'lan' && !isLinkLocal(lan.cidr) && !lan.cidr.includes(':');
    if (!this.#trustsFirstLan || !this.#externalLans.some(isRealLan)) return undefined;
    return this.#externalLans
      .filter((lan) => this.#trusts(lan))
      .map((lan) => withEvidence({ subnet: lan.cidr, trust: 'setup' }, lan));
  }
}
