// The wire as an examination uses it: calls to the group, questions to single addresses, and a record of every machine
// that was heard. The sender is a made-up peer that proves nothing, so no machine takes it for a member.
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

const RUN_MAX = 2 ** 32;
/** Bytes of a question beside its padding. */
const QUESTION_BYTES = SEAL_BYTES + 20;
/** Addresses that are asked in a row when all of a network are. */
const SEARCH_BATCH = 64;
const SEARCH_EVERY_MS: Millis = 20;
/** More machines than any house has; whoever makes peers up must not fill the memory. */
const MACHINES_MAX = 512;

export interface ProberOptions {
  readonly keys: Keyring;
  /** Network's name. */
  readonly network: string;
  readonly group: Address;
  readonly interfaces: readonly Interface[];
  /** Peer of this machine, which is no neighbour. */
  readonly self: PeerId;
  readonly now: () => Millis;
}

interface Question {
  readonly at: Millis;
  /** Undefined for a small one. */
  readonly size: Size | undefined;
  readonly machine: ProbedMachine | undefined;
}

export class Prober {
  readonly machines = new Map<PeerId, ProbedMachine>();
  /** Peers here that are in another network, or hold another key. */
  readonly elsewhere = new Set<PeerId>();
  /** Own calls that came back from the group, by the address of the interface that sent them. */
  readonly echoes = new Map<string, number>();
  calls = 0;
  readonly #options: ProberOptions;
  readonly #own: { readonly peer: PeerId; readonly bootId: BootId } = { peer: randomId(), bootId: randomId() };
  readonly #run = randomInt(RUN_MAX);
  readonly #sealer: Sealer;
  readonly #opener: Opener;
  readonly #groups: readonly Group[];
  readonly #unicast: Unicast;
  readonly #names: Names;
  readonly #questions: Question[] = [];

  private constructor(options: ProberOptions, unicast: Unicast, { rejoins }: { readonly rejoins: boolean }) {
    this.#options = options;
    const { keys, group, interfaces } = options;
    this.#sealer = new Sealer({ keys, ...this.#own });
    this.#opener = new Opener({ keys });
    this.#unicast = unicast;
    unicast.on('message', (bytes, from) => this.#heard(bytes, from, undefined));
    this.#groups = (['members', 'checks'] as const).map((name) => {
      const socket = new Group({ name, base: group.host, port: group.port, interfaces, rejoins });
      socket.on('message', (bytes, from) => this.#heard(bytes, from, name));
      return socket;
    });
    this.#names = new Names({ interfaces });
    this.#names.on('candidate', ({ peer, name, network, version, host, port, addresses }) => {
      if (network !== options.network) {
        this.elsewhere.add(peer);
        return;
      }
      const machine = this.#machine(peer);
      if (!machine) return;
      machine.isNamed = true;
      machine.name = name;
      machine.version = version;
      machine.heardAt ??= { host, port };
      for (const address of addresses) this.know(peer, { host: address, port });
    });
  }

  /** @param how.rejoins false: the groups are joined once, to see whether the network forgets that */
  static async open(options: ProberOptions, how = { rejoins: true }): Promise<Prober> {
    const wire = new Prober(options, await Unicast.open({ port: 0 }), how);
    await Promise.all([...wire.#groups, wire.#names].map(({ ready }) => ready));
    wire.#names.browse();
    return wire;
  }

  /** The error code of each interface on which the system refuses to send calls, by the interface's address. */
  get sendErrors(): ReadonlyMap<string, string> {
    return new Map(this.#groups[0]?.sendErrors);
  }

  async close(): Promise<void> {
    await Promise.all([this.#unicast.close(), this.#names.stop(), ...this.#groups.map((group) => group.close())]);
  }

  /** A peer may be at this address. */
  know(peer: PeerId, address: Address, name = ''): void {
    const machine = this.#machine(peer);
    if (!machine) return;
    machine.name ||= name;
    machine.knownAt.set(formatAddress(address), address);
  }

  /** Asks all machines at once, by multicast. */
  call(): void {
    this.calls += 1;
    // each of its own, or what comes by a second interface would count as a repetition
    for (const { address } of this.#options.interfaces)
      this.#groups[0]?.send(this.#question({ answer: 'sender' }), address);
  }

  /** Asks whoever is at an address. Older versions know only the ping. */
  greet({ host, port }: Address): void {
    this.#unicast.send(this.#question({ answer: 'sender' }), host, port);
    this.#unicast.send(this.#sealer.seal(encodeMessage({ kind: 'ping', nonce: this.#run })), host, port);
  }

  /** Asks addresses where probably nobody is, each once. The search has sockets of its own, since what is sent to
   *  nobody waits in its socket for seconds. @returns ends the search */
  async search(addresses: readonly Address[]): Promise<() => Promise<void>> {
    const ping = (): Buffer => this.#sealer.seal(encodeMessage({ kind: 'ping', nonce: this.#run }));
    const sockets: Unicast[] = [];
    for (let i = 0; i < addresses.length; i += SEARCH_BATCH) {
      const socket = await Unicast.open({ port: 0 });
      sockets.push(socket);
      socket.on('message', (bytes, from) => this.#heard(bytes, from, undefined));
      for (const { host, port } of addresses.slice(i, i + SEARCH_BATCH)) socket.send(ping(), host, port);
      await sleep(SEARCH_EVERY_MS);
    }
    return async () => {
      await Promise.all(sockets.map((socket) => socket.close()));
    };
  }

  /** Asks one machine, and counts whether the answer comes. */
  ask(
    machine: ProbedMachine,
    { answer = 'sender', size }: { readonly answer?: ProbeAnswer; readonly size?: Size } = {},
  ): void {
    const { address } = machine;
    if (!address) return;
    const share = answer !== 'sender' ? machine.aloud[answer] : size ? machine.sizes[size] : machine.questions;
    share.sent += 1;
    this.#unicast.send(this.#question({ answer, size, machine }), address.host, address.port);
  }

  #question({
    answer,
    size,
    machine,
  }: {
    readonly answer: ProbeAnswer;
    readonly size?: Size | undefined;
    readonly machine?: ProbedMachine;
  }): Buffer {
    const number = this.#questions.push({ at: this.#options.now(), size, machine });
    const padding = new Uint8Array(size ? size - QUESTION_BYTES : PROBE_PADDING_MIN);
    return this.#sealer.seal(
      encodeMessage({ kind: 'probe', run: this.#run, number, answer, padding }),
      PROBE_PAYLOAD_BYTES_MAX,
    );
  }

  #machine(peer: PeerId): ProbedMachine | undefined {
    if (peer === this.#options.self) return undefined;
    const known = this.machines.get(peer);
    if (known || this.machines.size >= MACHINES_MAX) return known;
    const machine = new ProbedMachine(peer);
    this.machines.set(peer, machine);
    return machine;
  }

  /** @param group undefined for what came to the own port */
  #heard(bytes: Buffer, { address: host, port }: RemoteInfo, group: GroupName | undefined): void {
    const opened = this.#opener.open(bytes);
    if (opened.kind === 'dropped') {
      if (opened.reason === 'foreign' && opened.elsewhere) this.elsewhere.add(opened.elsewhere.peer);
      return;
    }
    let message: Message | undefined;
    try {
      message = decodeMessage(opened.payload);
    } catch {
      return; // damaged, or of a later version
    }
    if (opened.sender === this.#own.peer) {
      this.echoes.set(host, (this.echoes.get(host) ?? 0) + 1);
      return;
    }
    // another examination, and no machine
    if (message?.kind === 'probe') return;
    const machine = this.#machine(opened.sender);
    if (!machine) return;
    if (message?.kind === 'probed') this.#answered(machine, message, { host, port }, group);
    else if (message?.kind === 'challenge' && !group) {
      machine.answersAt ??= { host, port };
      machine.answeredFrom.set(host, { host, port });
      machine.isOlder ||= machine.callsHeard === undefined;
    } else if (group === 'members') {
      machine.beats += 1;
      if (message?.kind === 'beat') machine.heardAt = { host, port: message.port };
    }
  }

  #answered(
    machine: ProbedMachine,
    { run, number, answer, heard }: Probed,
    from: Address,
    group: GroupName | undefined,
  ): void {
    if (run !== this.#run) return;
    machine.isOlder = false;
    machine.callsHeard = Math.max(machine.callsHeard ?? 0, heard);
    if (answer !== 'sender') {
      machine.aloud[answer].arrived += 1;
      return;
    }
    const question = this.#questions[number - 1];
    if (!question) return;
    if (group) {
      // calls are sent from the group's sockets, so their answers come there too
      machine.heardAt ??= from;
      return;
    }
    machine.answersAt = from;
    machine.answeredFrom.set(from.host, from);
    if (question.machine !== machine) return;
    if (question.size) machine.sizes[question.size].arrived += 1;
    else {
      machine.questions.arrived += 1;
      machine.roundTripsMs.push(this.#options.now() - question.at);
    }
  }
}
