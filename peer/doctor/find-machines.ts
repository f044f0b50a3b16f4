// The ways in which an examination looks for other machines: by multicast, at known addresses, across the subnet, and
// among the devices that ARP has found.
import { connect } from 'node:net';
import { isPrivate } from '../../discovery/address.ts';
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import { type Interface, numberOf } from '../../discovery/interfaces.ts';
import { tunnelNames } from '../../discovery/tunnels.ts';
import { codeOf } from '../../lib/errors.ts';
import { type Millis, sleep, systemClock } from '../../lib/time.ts';
import { PEER_PORT_DEFAULT } from '../transport/ports.ts';
import type { Evidence } from './evidence.ts';
import type { ProbedMachine } from './probed-machine.ts';
import { type Prober, SETTLE_MS } from './prober.ts';
import { addressOf, neighboursByArp } from './this-computer.ts';

/** Even at 30% loss, each machine receives some of this many multicast probes. */
const PROBE_ROUNDS = 12;
const ROUND_EVERY_MS: Millis = 70;
/** Homes have no larger networks. */
const SEARCH_HOSTS_MAX = 256;
/** ARP repeats a lost request after a second. */
const SEARCH_SETTLE_MS: Millis = 600;
const NEIGHBOURS_MAX = 16;
const CONNECT_MS: Millis = 500;

/** Probes the whole group by multicast, and each known address of the machines that haven't answered yet. */
export async function probeEverybody(prober: Prober): Promise<void> {
  for (let i = 0; i < PROBE_ROUNDS; i += 1) {
    prober.probeByMulticast();
    for (const { answers, addresses } of prober.machines.values())
      if (!answers) for (const address of addresses) prober.probeAddress(address);
    await sleep(systemClock, ROUND_EVERY_MS);
  }
  await sleep(systemClock, SETTLE_MS);
}

/** Asks every address of the home's network, since multicast may be what is broken. */
export async function searchSubnets(prober: Prober, interfaces: readonly Interface[]): Promise<void> {
  const tunnels = tunnelNames();
  const hosts = interfaces
    .filter((one) => kindOfInterface(one) === 'lan' && !tunnels.includes(one.name) && isPrivate(one.address))
    .flatMap(hostsAround);
  const endSearch = await prober.search(hosts.map((host) => ({ host, port: PEER_PORT_DEFAULT })));
  await sleep(systemClock, SEARCH_SETTLE_MS);
  await endSearch();
}

/** The other hosts of the interface's subnet, without its network and broadcast addresses. Of a subnet larger than /24,
 *  only the block of SEARCH_HOSTS_MAX addresses around the interface's own is used. */
function hostsAround({ address, netmask }: Interface): readonly string[] {
  const own = numberOf(address);
  const size = Math.min(2 ** 32 - numberOf(netmask), SEARCH_HOSTS_MAX);
  const first = own - (own % size);
  return Array.from({ length: Math.max(0, size - 2) }, (_, i) => first + 1 + i)
    .filter((number) => number !== own)
    .map(addressOf);
}

/** Lists the devices that ARP has found, and tests whether this computer can reach any of them. The addresses of the
 *  missing machines are tried first. */
export async function lookForNeighbours(missing: readonly ProbedMachine[]): Promise<Evidence['neighbours']> {
  const found = await neighboursByArp();
  if (!found) return undefined;

  const wanted = missing.flatMap(({ addresses }) => addresses.map(({ host }) => host));
  const sample = [...found]
    .sort((a, b) => Number(wanted.includes(b)) - Number(wanted.includes(a)))
    .slice(0, NEIGHBOURS_MAX);

  const reached = await Promise.all(sample.map(isReached));
  return { addresses: found, isAnyReached: reached.includes(true) };
}

/** A device that refuses a connection was reached as well. */
function isReached(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port: PEER_PORT_DEFAULT });
    const end = (isReached: boolean): void => {
      cancelTimeout();
      socket.destroy();
      resolve(isReached);
    };
    const cancelTimeout = systemClock.after(CONNECT_MS, () => end(false));
    socket.once('connect', () => end(true));
    socket.once('error', (error) => end(codeOf(error) === 'ECONNREFUSED'));
  });
}
