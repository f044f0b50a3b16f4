// Sends the doctor's multicast and unicast probes, and records every machine that is heard. The sender is a random peer
// id that never answers challenges, so no machine mistakes it for a member.
import { randomInt } from 'node:crypto';
import type { RemoteInfo } from 'node:dgram';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, formatAddress } from '../../discovery/address.ts';
import { Group, type GroupName } from '../../discovery/group.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import { Names } from '../../discovery/names.ts';
import { Unicast } from '../../discovery/unicast.ts';
import { type BootId, type PeerId, randomId } from '../../lib/ids.ts';
import type { Keyring } from '../../lib/crypto/keyring.ts';
import { decodeMessage, encodeMessage, type Message } from '../../lib/protocol/messages.ts';
import { PROBE_PADDING_MIN, type ProbeAnswer, type Probed } from '../../lib/protocol/probe-messages.ts';
import { Opener, PROBE_PAYLOAD_BYTES_MAX, SEAL_BYTES, Sealer } from '../../lib/crypto/seal.ts';
import type { Millis } from '../../lib/time.ts';
import { ProbedMachine, type Size } from './probed-machine.ts';

/** The time to wait after the last probe, for replies that are still on their way. */
export const SETTLE_MS: Millis = 250;

const RUN_MAX = 2 ** 32;
/** The size of a probe without its padding. */
const PROBE_BYTES = SEAL_BYTES + 20;
/** The number of addresses per batch when searching a whole subnet. */
const SEARCH_BATCH = 64;
const SEARCH_EVERY_MS: Millis = 20;
/** More than any home has. Forged peers must not be able to fill the memory. */
const MACHINES_MAX = 512;

export interface ProberOptions {
  readonly keys: Keyring;
  /** Network's name. */
  readonly network: string;
  readonly group: Address;
  readonly interfaces: readonly Interface[];
  /** This machine's own peer, which is ignored. */
  readonly self: PeerId;
  readonly now: () => Millis;
}

interface SentProbe {
  readonly at: Millis;
  /** Undefined for a small probe. */
  readonly size: Size | undefined;
  /** Undefined if the probe went to a group or to an unconfirmed address. */
  readonly machine: ProbedMachine | undefined;
}

export class Prober {
  readonly machines = new Map<PeerId, ProbedMachine>();
  /** Nearby peers that belong to another network or have another key. Only DNS-SD tells their names. */
  readonly elsewhere = new Map<PeerId, { readonly host: string; readonly name?: string }>();
  /** The number of our multicast probes that looped back, by the address of the sending interface. */
  readonly echoes = new Map<string, number>();
  /** The number of multicast rounds so far. Each round sends one probe on every interface. */
  calls = 0;

  readonly #options: ProberOptions;
  readonly #own: { readonly peer: PeerId; readonly bootId: BootId } = { peer: randomId(), bootId: randomId() };
  /** Distinguishes the replies to this prober from those to another examination. */
  readonly #run = randomInt(RUN_MAX);
  readonly #sealer: Sealer;
  readonly #opener: Opener;
  readonly #groups: readonly Group[];
  readonly #unicast: Unicast;
  readonly #names: Names;
  /** A reply names its probe by the position in this list, counted from 1. */
  readonly #sentProbes: SentProbe[] = [];

  private constructor(options: ProberOptions, unicast: Unicast, { rejoins }: { readonly rejoins: boolean }) {
    this.#options = options;
    const { keys, group, interfaces } = options;
    this.#sealer = new Sealer({ keys, ...this.#own });
    this.#opener = new Opener({ keys });

    this.#unicast = unicast;
    unicast.on('message', (bytes, from) => this.#onDatagram(bytes, from, undefined));
    this.#groups = (['members', 'checks'] as const).map((name) => {
      const socket = new Group({ name, base: group.host, port: group.port, interfaces, rejoins });
      socket.on('message', (bytes, from) => this.#onDatagram(bytes, from, name));
      return socket;
    });

    // DNS-SD finds peers of any network and protocol version.
    this.#names = new Names({ interfaces });
    this.#names.on('candidate', ({ peer, name, network, version, host, port, addresses }) => {
      if (network !== options.network) {
        this.elsewhere.set(peer, { host, name });
        return;
      }

      const machine = this.#findOrAddMachine(peer);
      if (!machine) return;
      machine.name = name;
      machine.version = version;
      machine.heardAt ??= { host, port };
      for (const address of addresses) this.addAddress(peer, { host: address, port });
    });
  }

  /** @param how.rejoins false joins the groups only once, to test whether the membership expires */
  static async open(options: ProberOptions, how = { rejoins: true }): Promise<Prober> {
    const prober = new Prober(options, await Unicast.open({ port: 0 }), how);
    await Promise.all([...prober.#groups, prober.#names].map(({ ready }) => ready));
    prober.#names.browse();
    return prober;
  }

  /** The error code of each interface on which the system refuses to multicast, by the interface's address. */
  get sendErrors(): ReadonlyMap<string, string> {
    return new Map(this.#groups[0]?.sendErrors);
  }

  async close(): Promise<void> {
    await Promise.all([this.#unicast.close(), this.#names.stop(), ...this.#groups.map((group) => group.close())]);
  }

  /** Records a possible address of a peer. */
  addAddress(peer: PeerId, address: Address, name = ''): void {
    const machine = this.#findOrAddMachine(peer);
    if (!machine) return;
    machine.name ||= name;
    machine.knownAt.set(formatAddress(address), address);
  }

  /** Probes all machines at once, by multicast. */
  probeByMulticast(): void {
    this.calls += 1;
    // Each interface gets its own datagram, or the second to arrive would be dropped as a replay.
    for (const { address } of this.#options.interfaces)
      this.#groups[0]?.send(this.#createProbe({ answer: 'sender' }), address);
  }

  probeAddress({ host, port }: Address): void {
    this.#unicast.send(this.#createProbe({ answer: 'sender' }), host, port);
  }

  /**
   * Pings addresses that are probably unused, once each. The search uses its own sockets, because a datagram for an
   * unused address stays in its socket for seconds.
   * @returns a function that ends the search
   */
  async search(addresses: readonly Address[]): Promise<() => Promise<void>> {
    const sockets: Unicast[] = [];
    for (let i = 0; i < addresses.length; i += SEARCH_BATCH) {
      const socket = await Unicast.open({ port: 0 });
      sockets.push(socket);
      socket.on('message', (bytes, from) => this.#onDatagram(bytes, from, undefined));
      for (const { host, port } of addresses.slice(i, i + SEARCH_BATCH)) socket.send(this.#createPing(), host, port);
      await sleep(SEARCH_EVERY_MS);
    }

    return async () => {
      await Promise.all(sockets.map((socket) => socket.close()));
    };
  }

  /** Probes one machine, and counts whether the reply arrives. */
  ask(
    machine: ProbedMachine,
    { answer = 'sender', size }: { readonly answer?: ProbeAnswer; readonly size?: Size } = {},
  ): void {
    const { address } = machine;
    if (!address) return;

    if (answer !== 'sender') machine.multicastReplies[answer].sent += 1;
    else if (size) machine.sizes[size].sent += 1;
    else machine.questions.sent += 1;

    this.#unicast.send(this.#createProbe({ answer, size, machine }), address.host, address.port);
  }

  #createPing(): Buffer {
    return this.#sealer.seal(encodeMessage({ kind: 'ping', nonce: this.#run }));
  }

  /** Also records the probe, so that its reply can be matched to it. */
  #createProbe({
    answer,
    size,
    machine,
  }: {
    readonly answer: ProbeAnswer;
    readonly size?: Size | undefined;
    readonly machine?: ProbedMachine;
  }): Buffer {
    const number = this.#sentProbes.push({ at: this.#options.now(), size, machine });
    const padding = new Uint8Array(size ? size - PROBE_BYTES : PROBE_PADDING_MIN);
    return this.#sealer.seal(
      encodeMessage({ kind: 'probe', run: this.#run, number, answer, padding }),
      PROBE_PAYLOAD_BYTES_MAX,
    );
  }

  /** @returns undefined for this computer's own peer, and for a new one if the table is full */
  #findOrAddMachine(peer: PeerId): ProbedMachine | undefined {
    if (peer === this.#options.self) return undefined;
    const known = this.machines.get(peer);
    if (known || this.machines.size >= MACHINES_MAX) return known;

    const machine = new ProbedMachine(peer);
    this.machines.set(peer, machine);
    return machine;
  }

  /** @param group undefined for unicast */
  #onDatagram(bytes: Buffer, { address: host, port }: RemoteInfo, group: GroupName | undefined): void {
    const opened = this.#opener.open(bytes);
    if (opened.kind === 'dropped') {
      const peer = opened.reason === 'foreign' ? opened.elsewhere?.peer : undefined;
      if (peer && !this.elsewhere.has(peer)) this.elsewhere.set(peer, { host });
      return;
    }

    let message: Message | undefined;
    try {
      message = decodeMessage(opened.payload);
    } catch {
      return; // damaged, or of a later version
    }

    // Our own multicast probes loop back.
    if (opened.sender === this.#own.peer) {
      this.echoes.set(host, (this.echoes.get(host) ?? 0) + 1);
      return;
    }

    // A probe comes from another examination, not from a member.
    if (message?.kind === 'probe') return;
    const machine = this.#findOrAddMachine(opened.sender);
    if (!machine) return;

    if (message?.kind === 'probed') this.#onReply(machine, message, { host, port }, group);
    else if (message?.kind === 'challenge' && !group) {
      // A challenge is the reply to our ping.
      machine.answersAt ??= { host, port };
      machine.answeredFrom.set(host, { host, port });
    } else if (group === 'members') {
      machine.beats += 1;
      if (message?.kind === 'beat') machine.heardAt = { host, port: message.port };
    }
  }

  #onReply(
    machine: ProbedMachine,
    { run, number, answer, heard }: Probed,
    from: Address,
    group: GroupName | undefined,
  ): void {
    if (run !== this.#run) return;
    machine.callsHeard = Math.max(machine.callsHeard ?? 0, heard);

    if (answer !== 'sender') {
      machine.multicastReplies[answer].arrived += 1;
      return;
    }

    const probe = this.#sentProbes[number - 1];
    if (!probe) return;
    if (group) {
      // Multicast probes are sent from the group's sockets, so their replies arrive there too.
      machine.heardAt ??= from;
      return;
    }

    machine.answersAt = from;
    machine.answeredFrom.set(from.host, from);

    // Loss and round trips are measured only with the probes that `ask` sent to this machine.
    if (probe.machine !== machine) return;
    if (probe.size) machine.sizes[probe.size].arrived += 1;
    else {
      machine.questions.arrived += 1;
      machine.roundTripsMs.push(this.#options.now() - probe.at);
    }
  }
}
