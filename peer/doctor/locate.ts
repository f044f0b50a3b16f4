// Decides which machines are on another LAN. Multicast doesn't reach those, so its absence is not a fault.
import type { Address } from '../../discovery/address.ts';
import { sourceTowards } from '../../discovery/route.ts';
import { type Route, routeOf } from '../../discovery/tunnels.ts';
import type { ProbedMachine } from './probed-machine.ts';

async function routeTowards({ host }: Address): Promise<Route> {
  const local = await sourceTowards(host);
  return local === undefined ? 'routed' : routeOf({ local, remote: host });
}

/** Sets `isDistant`, and picks an address on the LAN for a machine that also answered in a tunnel.
 *  @param wasDistant what the running peer says, which also covers a VPN on the router */
export async function locate(machine: ProbedMachine, wasDistant: boolean, routeTo = routeTowards): Promise<void> {
  const addresses = machine.answers ? [...machine.answeredFrom.values()] : machine.addresses;
  const routes = await Promise.all(addresses.map((address) => routeTo(address)));
  const onLan = addresses.find((_, i) => routes[i] === 'lan');
  if (machine.answers && onLan) machine.answersAt = onLan;
  machine.isDistant = !machine.isHeard && (wasDistant || (!onLan && routes.includes('tunnel')));
}
