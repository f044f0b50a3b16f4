// Examines the network in three steps: find the machines that answer, look for those that are missing, and measure the
// link to each. It takes about five seconds, because a resting computer that doesn't answer can only be found by its
// heartbeat.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Address, parseAddress } from '../../discovery/address.ts';
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import { ipv6OnlyLans } from '../../discovery/subnets.ts';
import type { LanJson } from '../../lib/api/network.ts';
import type { OtherVersionJson, StatusJson, UnreachableJson } from '../../lib/api/status.ts';
import { Keyring } from '../../lib/crypto/keyring.ts';
import type { Network } from '../../lib/crypto/network-key.ts';
import type { PeerId } from '../../lib/ids.ts';
import { PACE_TIMES } from '../../lib/pace.ts';
import type { Millis } from '../../lib/time.ts';
import type { KnownMachine } from '../transport/known-peers.ts';
import { PEER_PORT_DEFAULT } from '../transport/ports.ts';
import type { Evidence } from './evidence.ts';
import { lookForNeighbours, probeEverybody, searchSubnets } from './find-machines.ts';
import { type Finding, findingsOf } from './findings.ts';
import { firewallAdvice, nodePath } from './firewall.ts';
import { measureMulticastTimeout } from './multicast-timeout.ts';
import { locate } from './locate.ts';
import { measureLinks } from './measure-links.ts';
import { isOnThisComputer, peersOnThisComputer } from './peers-here.ts';
import type { ProbedMachine } from './probed-machine.ts';
import { type MeshJson, meshRow } from './mesh.ts';
import {
  datagramsDropped,
  isInside,
  multicastsArrived,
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
  /** Members on other LANs, according to the local peer. */
  readonly distant?: ReadonlySet<string>;
  /** Members that others are connected to while the local peer is not. */
  readonly unreachable?: readonly UnreachableJson[];
  /** Computers that the local peer refuses as too old. */
  readonly outdated?: readonly OtherVersionJson[];
  /** The local peer's ports, which are checked for dropped datagrams. */
  readonly ports: readonly number[];
  /** Adds a test of several minutes for multicast that stops arriving. It is called with the time that is left. */
  readonly long?: (leftMs: Millis) => void;
}

export interface Examination {
  readonly findings: readonly Finding[];
  readonly mesh: readonly MeshJson[];
  /** The names of the other peers on this computer, in any house. */
  readonly alsoHere?: readonly string[];
}

/** Heartbeats drift by up to a tenth of their period. */
const LISTEN_MS: Millis = 1.1 * PACE_TIMES.resting.heartbeatMs + 100;

const now = (): Millis => performance.now();

/** The computers to look for, according to the peer that runs here. */
export function membersIn(status: StatusJson): Pick<ExamineOptions, 'known' | 'distant' | 'unreachable' | 'outdated'> {
  const { members, unreachable = [] } = status;
  const tunnels = unreachable.map(({ id, name, tunnel }) => ({ id, name, address: tunnel }));
  const known = [...members, ...tunnels].flatMap(({ id, name, address }) =>
    address ? [{ peer: id as PeerId, name, address: parseAddress(address, PEER_PORT_DEFAULT) }] : [],
  );
  const distant = new Set(members.flatMap(({ id, distant }) => (distant ? [id] : [])));
  const outdated = status.network.otherVersions?.filter(({ isOutdated }) => isOutdated) ?? [];
  return { known, distant, unreachable, outdated };
}

export async function examine(options: ExamineOptions): Promise<Examination> {
  const first = await examineOnce(options);
  if (!first.findings.some(({ id }) => id === 'one-way')) return first;

  // A computer that stalls or wakes discards the probes in its queue, which looks like a firewall, but only once.
  // A computer whose heartbeat came after the last probe hasn't been probed at all. A second examination settles both.
  const unanswered = first.mesh.flatMap(({ id, name, address, answers }) =>
    answers || !address ? [] : [{ peer: id, name, address: parseAddress(address, PEER_PORT_DEFAULT) }],
  );
  return examineOnce({ ...options, known: [...options.known, ...unanswered], long: undefined });
}

async function examineOnce(options: ExamineOptions): Promise<Examination> {
  const {
    network,
    self,
    group,
    interfaces,
    untrusted = [],
    known,
    distant,
    unreachable = [],
    outdated = [],
    ports,
    long,
  } = options;
  const localChecks = startLocalChecks(group);

  const arrivedBefore = await multicastsArrived();
  const keys = new Keyring(network, { wall: Date.now });
  const proberOptions = { keys, network: network.name, group, interfaces, self, now };
  const prober = await Prober.open(proberOptions);
  const listensUntil = interfaces.length > 0 ? now() + LISTEN_MS : 0;

  try {
    // 1. Find the machines that answer.
    for (const { peer, name, address } of known) prober.addAddress(peer, address, name);
    await probeEverybody(prober);
    const arrived = arrivedBefore === undefined ? undefined : ((await multicastsArrived()) ?? 0) - arrivedBefore;
    await Promise.all(otherMachines(prober).map((machine) => locate(machine, distant?.has(machine.peer) ?? false)));

    // 2. Look for the missing ones, but never scan somebody else's LAN.
    const isAway = untrusted.length > 0;
    const neighbours = isAway ? undefined : await lookForMissing(prober, interfaces);

    // 3. Measure the links, and wait for the heartbeats of resting computers.
    await measureLinks(prober, otherMachines(prober));
    await sleep(Math.max(0, listensUntil - now()));

    const machines = otherMachines(prober);
    const hosts = hostsToCheckRoutesFor(interfaces, machines);
    const [taken, inside, firewall, blocked] = await localChecks;
    const { alsoHere, elsewhere, isWholeHouseHere } = peersOnThisComputer(prober, options);
    const evidence: Evidence = {
      platform: process.platform,
      inside,
      interfaces,
      ipv6Only: ipv6OnlyLans(),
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
      machines: machines.filter(({ peer }) => !outdated.some((other) => other.peer === peer)),
      unreachable,
      outdated,
      elsewhere,
      isWholeHouseHere,
      neighbours,
      forgottenAfterMs: long && canRunLongTest(machines) ? await runLongTest(proberOptions, machines, long) : undefined,
    };

    const mesh = machines.map((machine) => meshRow(machine, prober.calls));
    return { findings: findingsOf(evidence), mesh, alsoHere };
  } finally {
    await prober.close();
  }
}

/** The checks of this computer's own setup, which run while the network is being probed. Port 7700 is the web app's
 *  default, and 5353 is that of mDNS. */
const startLocalChecks = (group: Address) =>
  Promise.all([
    portsTaken(group),
    isInside(),
    firewallAdvice({ tcp: [PEER_PORT_DEFAULT, 7_700], udp: [group.port, PEER_PORT_DEFAULT, 5_353] }),
    process.platform === 'win32' ? nodePath().then(blockedNetworks) : [],
  ]);

/** Searches the subnets if no machine is known, or if one on this LAN doesn't answer.
 *  @returns the other devices on the LAN, if there is still no sign of any machine */
async function lookForMissing(prober: Prober, interfaces: readonly Interface[]): Promise<Evidence['neighbours']> {
  const beforeSearch = otherMachines(prober);
  const isAnyMissing = beforeSearch.some(({ answers, isDistant }) => !answers && !isDistant);
  if (beforeSearch.length === 0 || isAnyMissing) await searchSubnets(prober, interfaces);

  const afterSearch = otherMachines(prober);
  const isAlone = !afterSearch.some(({ answers, isHeard }) => answers || isHeard);
  return isAlone && interfaces.length > 0 ? lookForNeighbours(afterSearch) : undefined;
}

const hostsToCheckRoutesFor = (interfaces: readonly Interface[], machines: readonly ProbedMachine[]): string[] => [
  ...interfaces.filter((one) => kindOfInterface(one) === 'lan').flatMap(sampleHosts),
  ...machines.flatMap(({ addresses }) => addresses.map(({ host }) => host)),
];

/** The long test waits for multicast replies to stop, so some must have arrived. */
const canRunLongTest = (machines: readonly ProbedMachine[]): boolean =>
  machines.some(({ multicastReplies }) => multicastReplies.checks.arrived > 0);

/** Measures when the network stops forwarding a group. A group that was joined a moment ago would not be joined again,
 *  so this test begins when the short ones are over. */
async function runLongTest(
  options: ProberOptions,
  machines: readonly ProbedMachine[],
  tell: (leftMs: Millis) => void,
): Promise<Millis | undefined> {
  const prober = await Prober.open(options, { rejoins: false });
  for (const { peer, address } of machines) if (address) prober.addAddress(peer, address);
  return measureMulticastTimeout(prober, { now, tell }).finally(() => prober.close());
}

/** The machines found so far. Other peers on this computer are left out, because they say nothing about the network. */
const otherMachines = (prober: Prober): ProbedMachine[] =>
  [...prober.machines.values()].filter((machine) => !isOnThisComputer(machine));
