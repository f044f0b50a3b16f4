// Finds problems with who can reach the house, and with the connections between its computers.
import type { ExposureJson } from '../api/network.ts';
import type { StatusJson } from '../api/status.ts';
import { type Detected, type Named, named } from './kinds.ts';

export type Exposure = ExposureJson & { readonly open: boolean };
export type ExposureKind =
  | 'away'
  | 'untrusted-network'
  | 'assumed-network'
  | 'exposed'
  | 'closed'
  | 'private-nearby'
  | 'still-open'
  | 'not-joined';

export function* exposureProblems(network: Exposure, members: readonly Named[] = []): Iterable<Detected<ExposureKind>> {
  const { open, away, asksIfHome = false, lans = [], publicHost, closedBy, privateNearby = [], joining = [] } = network;
  // `away` means that the house is open, and this computer is only on untrusted networks.
  if (away) yield { kind: 'away', lans: lans.filter(({ trusted, vpn }) => !trusted && !vpn), asksIfHome };
  for (const lan of open ? lans : []) {
    // An open house is not meant to be used over a VPN, which may be a provider's network.
    if (lan.vpn) continue;
    if (!lan.trusted && !away) yield { kind: 'untrusted-network', lan };
    if (lan.assumed) yield { kind: 'assumed-network', lan };
  }

  if (publicHost && !closedBy) yield { kind: 'exposed', host: publicHost };
  if (closedBy) yield { kind: 'closed', by: named({ id: closedBy.peer, name: closedBy.name }), nearby: privateNearby };
  else if (privateNearby.length > 0) yield { kind: 'private-nearby', nearby: privateNearby };

  const waiting = joining.filter(({ state }) => state !== 'joined');
  // An open computer that is listed as a member had joined, and has been made open on purpose since.
  const stillOpen = waiting.filter(
    ({ state, closed, peer }) => state === 'open' && !closed && !members.some(({ id }) => id === peer),
  );
  if (stillOpen.length > 0) yield { kind: 'still-open', joining, names: stillOpen.map(({ name }) => name) };
  else if (waiting.length > 0) yield { kind: 'not-joined', joining, names: waiting.map(({ name }) => name) };
}

/** Whether a computer only seems offline because either it or this one has gone private, and the other has not. */
export const isAcrossPrivacy = ({ network: { privateNearby = [], joining = [] } }: StatusJson, id: string): boolean =>
  [...privateNearby, ...joining.filter(({ state }) => state === 'open')].some(({ peer }) => peer === id);

export function* networkProblems(status: StatusJson): Iterable<Detected> {
  const { network, members, offline = [], unreachable = [], replication } = status;
  const known = (id: string): Named | undefined => [...members, ...offline].find((one) => one.id === id);

  // Once this house has several computers, a private house nearby is taken for a neighbour's, unless its computer is a
  // known one.
  const privateNearby = network.privateNearby?.filter(({ peer }) => members.length === 0 || known(peer));
  yield* exposureProblems({ ...network, privateNearby }, members);

  if (status.peer.leaving) yield { kind: 'leaving' };
  if (network.finding) yield { kind: 'network-trouble', finding: network.finding };
  for (const member of unreachable) yield { kind: 'unreachable', member };
  for (const { peer, ...failure } of replication.failures ?? [])
    yield { kind: 'sync-failing', other: named(known(peer) ?? { id: peer, name: '' }), ...failure };

  for (const other of network.otherVersions ?? [])
    yield { kind: 'other-version', other, ownVersion: network.version ?? 0 };
  for (const { id, peer, name } of network.apart ?? [])
    yield { kind: 'other-house', house: id, other: named({ id: peer, name }) };
}
