// Naming groups: a multicast address for each function, so that a peer joins what it needs and the network's switches
// and kernels do the filtering. `members` carries beats and elections, `catalog` carries new operations. Only `doctor`
// joins `checks`, for some seconds: a switch that has forgotten the other groups still knows this one.
import assert from 'node:assert/strict';
import { isIPv4 } from 'node:net';
import { PeerError } from '../lib/errors.ts';
import { DATAGRAM_BYTES_MAX } from '../lib/limits.ts';
import type { Interface } from './interfaces.ts';
import { MulticastSocket, type Udp } from './multicast-socket.ts';

export const GROUP_BASE = '239.255.83.80';
export const GROUP_PORT = 17_783;

const OFFSETS = { members: 0, catalog: 1, checks: 2 } as const;
export type GroupName = keyof typeof OFFSETS;
/** The groups that every peer joins. */
export type PeerGroup = Exclude<GroupName, 'checks'>;

/** The groups' addresses follow each other from `base`.
 *  @throws PeerError ADDRESS_INVALID when that is no IPv4 multicast address */
export function groupAddress(base: string, name: GroupName): string {
  const number = isIPv4(base) ? Buffer.from(base.split('.').map(Number)).readUInt32BE() + OFFSETS[name] : 0;
  if (number < 0xe000_0000 || number > 0xefff_ffff) {
    throw new PeerError('ADDRESS_INVALID', `'${base}' is not a valid multicast group address, such as ${GROUP_BASE}`);
  }
  return [24, 16, 8, 0].map((shift) => (number >>> shift) & 0xff).join('.');
}

export interface GroupOptions {
  readonly name: GroupName;
  readonly base: string;
  readonly port: number;
  readonly interfaces: readonly Interface[];
  readonly rejoins?: boolean;
  readonly udp?: Udp;
}

export class Group extends MulticastSocket {
  readonly name: GroupName;
  readonly #base: string;

  constructor({ name, base, port, interfaces, rejoins = true, udp }: GroupOptions) {
    // TTL 1: nothing of ours crosses a router, whatever its multicast routing.
    super({ address: groupAddress(base, name), port, sendFrom: 'own', ttl: 1, interfaces, rejoins, ...(udp && { udp }) });
    this.name = name;
    this.#base = base;
  }

  /** @param to another group, which need not be joined */
  override send(bytes: Uint8Array, via?: string, to: GroupName = this.name): void {
    assert(bytes.byteLength <= DATAGRAM_BYTES_MAX, 'a datagram fits one frame');
    super.send(bytes, via, groupAddress(this.#base, to));
  }
}
