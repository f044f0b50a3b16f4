// An examination of the network, in three steps: who is here, who is missing, and how well each way works. It takes
// about five seconds, because a resting computer that doesn't answer can only be found by its heartbeat.
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, isPrivate, parseAddress } from '../../discovery/address.ts';
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import { type Interface, numberOf, ownAddresses } from '../../discovery/interfaces.ts';
import { tunnelNames } from '../../discovery/tunnels.ts';
import type { LanJson } from '../../lib/api/network.ts';
import type { StatusJson, UnreachableJson } from '../../lib/api/status.ts';
import { Keyring } from '../../lib/crypto/keyring.ts';
import type { Network } from '../../lib/crypto/network-key.ts';
import { codeOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { PACE_TIMES } from '../../lib/pace.ts';
import type { Millis } from '../../lib/time.ts';
import type { KnownMachine } from '../transport/known-peers.ts';
import { PEER_PORT_DEFAULT } from '../transport/ports.ts';
import type { Evidence } from './evidence.ts';
import { type Finding, findingsOf } from './findings.ts';
import { firewallAdvice, nodePath } from './firewall.ts';
import { measureMulticastTimeout } from './multicast-timeout.ts';
import { locate } from './locate.ts';
import { type ProbedMachine, SIZES } from './probed-machine.ts';
import { type MeshJson, meshRow } from './mesh.ts';
import {
  addressOf,
  datagramsDropped,
  isInside,
  multicastsArrived,
  neighboursByArp,
  portsTaken,
  sampleHosts,
  wrongRoutes,
} from './this-computer.ts';
import { blockedNetworks } from './windows-firewall.ts';
import { Prober, type ProberOptions } from './prober.ts';

export interface ExamineOptions {
  readonly network: Network;
  readonly self: PeerId;
  readonly group: Address;
  /** Interfaces to use, without loopback. */
  readonly interfaces: readonly Interface[];
  /** The LANs that this computer is on, if the network is open and it trusts none of them. */
  readonly untrusted?: readonly LanJson[];
  readonly known: readonly KnownMachine[];
  /** Members on other LANs, according to the peer here. */
  readonly distant?: ReadonlySet<string>;
  /** Members that others are connected to while the peer here is not. */
  readonly unreachable?: readonly UnreachableJson[];
  /** Ports of the peer here, to look for datagrams that it lost. */
  readonly ports: readonly number[];
  /** Also looks for minutes whether the network forgets a group; called with the time that is left. */
  readonly long?: (leftMs: Millis) => void;
}

export interface Examination {
  readonly findings: readonly Finding[];
  readonly mesh: readonly MeshJson[];
}

/** Calls to everybody: at a loss of 30% each machine hears some of them. */
const CALLS = 12;
const CALL_EVERY_MS: Millis = 70;
/** The last answers are on their way. */
const SETTLE_MS: Millis = 250;
const QUESTIONS = 20;
/** Even at 50% loss, these and the first four are all lost only once in 65,000 times. */
const LARGE_RETRIES = 12;
const QUESTION_EVERY_MS: Millis = 45;
/** Machines that are asked to answer aloud: all of a large house at once would fill its Wi-Fi. */
const ALOUD_MAX = 12;
const SEARCH_HOSTS_MAX = 256;
/** ARP repeats a lost question after a second. */
const SEARCH_SETTLE_MS: Millis = 600;
const NEIGHBOURS_MAX = 16;
const CONNECT_MS: Millis = 500;
/** Heartbeats drift by up to a tenth of their period. */
const LISTEN_MS: Millis = 1.1 * PACE_TIMES.resting.heartbeatMs + 100;

const now = (): Millis => performance.now();

/** The computers to look for, according to the peer that runs here. */
export function membersIn(status: StatusJson): Pick<ExamineOptions, 'known' | 'distant' | 'unreachable'> {
  const { members, unreachable = [] } = status;
  const tunnels = unreachable.map(({ id, name, tunnel }) => ({ id, name, address: tunnel }));
  const known = [...members, ...tunnels].flatMap(({ id, name, address }) =>
    address ? [{ peer: id as PeerId, name, address: parseAddress(address, PEER_PORT_DEFAULT) }] : [],
  );
  return { known, distant: new Set(members.flatMap(({ id, distant }) => (distant ? [id] : []))), unreachable };
}

export async function examine(options: ExamineOptions): Promise<Examination> {
  const first = await examineOnce(options);
  if (!first.findings.some(({ id }) => id === 'one-way')) return first;

  // A computer that stalls or wakes discards the probes in its queue, which looks like a firewall, but only once.
  // One whose heartbeat came after the last probe hasn't been asked at all.
  const unanswered = first.mesh.flatMap(({ id, name, address, answers }) =>
    answers || !address ? [] : [{ peer: id, name, address: parseAddress(address, PEER_PORT_DEFAULT) }],
  );
  return examineOnce({ ...options, known: [...options.known, ...unanswered], long: undefined });
}

async function examineOnce(options: ExamineOptions): Promise<Examination> {
  const { network, self, group, interfaces, untrusted = [], known, distant, unreachable = [], ports, long } = options;
  const local = Promise.all([
    portsTaken(group),
    isInside(),
    firewallAdvice({ tcp: [PEER_PORT_DEFAULT, 7_700], udp: [group.port, PEER_PORT_DEFAULT, 5_353] }),
    process.platform === 'win32' ? nodePath().then(blockedNetworks) : [],
  ]);

  const arrivedBefore = await multicastsArrived();
  const proberOptions = {
    keys: new Keyring(network, { wall: Date.now }),
    network: network.name,
    group,
    interfaces,
    self,
    now,
  };
  const prober = await Prober.open(proberOptions);
  const listensUntil = interfaces.length > 0 ? now() + LISTEN_MS : 0;

  try {
    for (const { peer, name, address } of known) prober.know(peer, address, name);
    await callEverybody(prober);
    const arrived = arrivedBefore === undefined ? undefined : ((await multicastsArrived()) ?? 0) - arrivedBefore;

    const others = (): ProbedMachine[] => [...prober.machines.values()].filter((machine) => !isHere(machine));
    await Promise.all(others().map((machine) => locate(machine, distant?.has(machine.peer) ?? false)));

    // Somebody else's LAN is not ours to scan.
    const isAway = untrusted.length > 0;
    if (!isAway && (others().length === 0 || others().some(({ answers, isDistant }) => !answers && !isDistant)))
      await search(prober, interfaces);
    const isAlone = !others().some((machine) => machine.answers || machine.isHeard);
    const neighbours = isAlone && !isAway && interfaces.length > 0 ? await lookForNeighbours(others()) : undefined;

    await measure(prober, others());
    await sleep(Math.max(0, listensUntil - now()));

    const machines = others();
    const hosts = [
      ...interfaces.filter((one) => kindOfInterface(one) === 'lan').flatMap(sampleHosts),
      ...machines.flatMap(({ addresses }) => addresses.map(({ host }) => host)),
    ];
    const [taken, inside, firewall, blocked] = await local;
    const evidence: Evidence = {
      platform: process.platform,
      inside,
      interfaces,
      untrusted,
      portsTaken: taken,
      wrongRoutes: await wrongRoutes(interfaces, hosts),
      dropped: await datagramsDropped([group.port, ...ports]),
      firewall,
      blocked,
      calls: prober.calls,
      echoes: prober.echoes,
      sendErrors: prober.sendErrors,
      arrived,
      machines,
      unreachable,
      elsewhere: prober.elsewhere,
      neighbours,
      forgottenAfterMs:
        long && machines.some((machine) => machine.multicastReplies.checks.arrived > 0)
          ? await lookLong(proberOptions, machines, long)
          : undefined,
    };

    return { findings: findingsOf(evidence), mesh: machines.map((machine) => meshRow(machine, prober.calls)) };
  } finally {
    await prober.close();
  }
}

/** A group that was joined a moment ago would not be joined anew, so this begins when the short look is over. */
async function lookLong(
  options: ProberOptions,
  machines: readonly ProbedMachine[],
  tell: (leftMs: Millis) => void,
): Promise<Millis | undefined> {
  const prober = await Prober.open(options, { rejoins: false });
  for (const { peer, address } of machines) if (address) prober.know(peer, address);
  return measureMulticastTimeout(prober, { now, tell }).finally(() => prober.close());
}

/** Another peer on this computer says nothing about the network. Addresses of earlier runs do not count: this computer
 *  may have got that of another machine. */
const isHere = ({ answersAt, heardAt }: ProbedMachine): boolean => {
  const own = ownAddresses();
  return [answersAt, heardAt].some((address) => address && own.includes(address.host));
};

async function callEverybody(prober: Prober): Promise<void> {
  for (let i = 0; i < CALLS; i += 1) {
    prober.call();
    for (const { answers, addresses } of prober.machines.values())
      if (!answers) for (const address of addresses) prober.greet(address);
    await sleep(CALL_EVERY_MS);
  }
  await sleep(SETTLE_MS);
}

/** Asks every address of the home's network, since multicast may be what is broken. */
async function search(prober: Prober, interfaces: readonly Interface[]): Promise<void> {
  const tunnels = tunnelNames();
  const hosts = interfaces
    .filter((one) => kindOfInterface(one) === 'lan' && !tunnels.includes(one.name) && isPrivate(one.address))
    .flatMap(hostsAround);
  const end = await prober.search(hosts.map((host) => ({ host, port: PEER_PORT_DEFAULT })));
  await sleep(SEARCH_SETTLE_MS);
  await end();
}

/** At most 256 addresses around the own one: homes have no larger networks. */
function hostsAround({ address, netmask }: Interface): readonly string[] {
  const own = numberOf(address);
  const size = Math.min(2 ** 32 - numberOf(netmask), SEARCH_HOSTS_MAX);
  const first = own - (own % size);
  return Array.from({ length: Math.max(0, size - 2) }, (_, i) => first + 1 + i)
    .filter((number) => number !== own)
    .map(addressOf);
}

/** Devices that are there at all, and whether anything passes between them and this computer. */
async function lookForNeighbours(missing: readonly ProbedMachine[]): Promise<Evidence['neighbours']> {
  const found = await neighboursByArp();
  if (!found) return undefined;

  const wanted = missing.flatMap(({ addresses }) => addresses.map(({ host }) => host));
  const first = [...found]
    .sort((a, b) => Number(wanted.includes(b)) - Number(wanted.includes(a)))
    .slice(0, NEIGHBOURS_MAX);

  const reached = await Promise.all(first.map(isReached));
  return { addresses: found, isAnyReached: reached.includes(true) };
}

/** A device that refuses a connection was reached as well. */
function isReached(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port: PEER_PORT_DEFAULT });
    const end = (isReached: boolean): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(isReached);
    };
    const timer = setTimeout(() => end(false), CONNECT_MS);
    socket.once('connect', () => end(true));
    socket.once('error', (error) => end(codeOf(error) === 'ECONNREFUSED'));
  });
}

async function measure(prober: Prober, machines: readonly ProbedMachine[]): Promise<void> {
  const reached = machines.filter(({ answers }) => answers);
  if (reached.length === 0) return;

  for (let i = 0; i < QUESTIONS; i += 1) {
    for (const [at, machine] of reached.entries()) {
      prober.ask(machine);
      const size = SIZES[i % 5];
      if (size) prober.ask(machine, { size });
      else if (at < ALOUD_MAX && !machine.isDistant)
        prober.ask(machine, { answer: i % 5 === 3 ? 'members' : 'checks' });
    }
    await sleep(QUESTION_EVERY_MS);
  }

  // Answers that are still crossing a slow link must not count as lost.
  const slowestMs = Math.max(0, ...reached.flatMap(({ isDistant, roundTripsMs }) => (isDistant ? roundTripsMs : [])));
  await sleep(SETTLE_MS + slowestMs);
  await retryLargeProbes(prober, reached);
}

/** A weak connection can lose all of the first few large probes by chance, which would look like a small MTU. */
async function retryLargeProbes(prober: Prober, machines: readonly ProbedMachine[]): Promise<void> {
  const unanswered = (): ProbedMachine[] =>
    machines.filter(({ questions, sizes }) => questions.arrived > 0 && sizes[1_232].arrived === 0);
  for (let i = 0; i < LARGE_RETRIES && unanswered().length > 0; i += 1) {
    for (const machine of unanswered()) prober.ask(machine, { size: 1_232 });
    await sleep(QUESTION_EVERY_MS);
  }
}
