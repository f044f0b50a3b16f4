// Counts the library's protected songs by the rule in rule.ts, for `status`, `safe`, the metrics and the web app.
import type { ProtectionJson } from '../../../lib/api/protection.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { Named } from '../../../lib/problems/kinds.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import { playersOf } from '../../../storage/library/earlier-files.ts';
import { machinesOf } from '../../../storage/library/song-view.ts';
import type { Members } from '../../members/members.ts';
import { reliableHolders } from '../holders/reliable.ts';
import type { OtherStores } from './other-stores.ts';
import type { Places } from './places.ts';
import { isProtected } from './rule.ts';

export interface ReportOptions {
  readonly self: PeerId;
  readonly catalog: Pick<Catalog, 'holderCounts'>;
  readonly members: Pick<Members, 'isOnline' | 'nameOf' | 'online'>;
  readonly places: Pick<Places, 'recent' | 'seenAt'>;
  readonly otherStores: Pick<OtherStores, 'json' | 'protectedAmong'>;
}

/** The same house, but with these computers gone offline a moment ago. */
export function withOffline(gone: ReadonlySet<PeerId>, options: ReportOptions, nowMs: WallClock): ReportOptions {
  const { members, places } = options;
  return {
    ...options,
    members: {
      nameOf: members.nameOf,
      isOnline: (peer) => members.isOnline(peer) && !gone.has(peer),
      online: () => [...members.online()].filter((peer) => !gone.has(peer)),
    },
    places: { recent: places.recent, seenAt: (peer) => (gone.has(peer) ? Math.round(nowMs) : places.seenAt(peer)) },
  };
}

/** The holders that count in reports, but are switched off. */
export const offlineAmong = (holders: readonly PeerId[], { members }: ReportOptions): PeerId[] =>
  holders.filter((peer) => !members.isOnline(peer));

export const withDates = (peers: Iterable<PeerId>, { places, members }: ReportOptions): ProtectionJson['offline'] =>
  [...new Set(peers)].sort().map((id) => ({ id, name: members.nameOf(id), seenAtMs: places.seenAt(id) }));

/** The holders that would count, if they weren't checking their files after damage. */
export function checkingComputers({ catalog, members, places: { recent } }: ReportOptions): Named[] {
  const peers = new Set([...(catalog.holderCounts ?? [])].flatMap(([holders]) => playersOf(holders)));
  return [...peers]
    .filter((peer) => recent.includes(peer) && recent.isSuspect?.(peer))
    .map((id) => ({ id, name: members.nameOf(id) }));
}

export function isOnlyComputer({ self, catalog, members, places }: Omit<ReportOptions, 'otherStores'>): boolean {
  const peers = [...(catalog.holderCounts ?? [])].flatMap(([holders]) => [...machinesOf(holders)]);
  return [...members.online()].length === 0 && peers.filter(places.recent.includes).every((peer) => peer === self);
}

/** For each computer, the songs that aren't safe and that no other online computer has. */
export function onlyUnsafeCounts({ catalog, members, places, otherStores }: ReportOptions): Map<PeerId, number> {
  const counts = new Map<PeerId, number>();
  for (const [holders, songs] of catalog.holderCounts ?? []) {
    const peers = [...machinesOf(holders)];
    const online = peers.filter(members.isOnline);
    if (online.length > 1 || isProtected(holders, places.recent)) continue;
    const unsafe = Math.max(0, songs - otherStores.protectedAmong(holders));
    for (const peer of online.length > 0 ? online : peers) counts.set(peer, (counts.get(peer) ?? 0) + unsafe);
  }
  return counts;
}

/** `protected` counts the songs that are safe on at least two online computers. `protection.songs` also counts on
 *  backup disks, and on offline computers that were seen recently. */
export function protectionReport(options: ReportOptions): { protected: number; protection: ProtectionJson } {
  const { catalog, members, places, otherStores } = options;
  const { recent } = places;
  const online = { ...recent, includes: members.isOnline };

  const totals = { songs: 0, total: 0, playable: 0, withoutSpare: 0, sameDisk: 0 };
  const offline = new Set<PeerId>();
  let protectedOnline = 0;
  for (const [holders, songs] of catalog.holderCounts ?? []) {
    const reliable = reliableHolders(holders, recent);
    const counted = [...machinesOf(reliable)];
    const isSafeOnline = isProtected(holders, online);

    totals.total += songs;
    if (playersOf(holders).some(members.isOnline)) totals.playable += songs;
    if (isSafeOnline && machinesOf(reliableHolders(holders, online)).size > 1) protectedOnline += songs;

    if (isProtected(holders, recent)) {
      totals.songs += songs;
      if (!isSafeOnline) for (const peer of offlineAmong(counted, options)) offline.add(peer);
      continue;
    }

    const backedUp = Math.min(songs, otherStores.protectedAmong(holders));
    totals.songs += backedUp;
    if (counted.length > 1) totals[reliable.copiers.length > 0 ? 'sameDisk' : 'withoutSpare'] += songs - backedUp;
  }

  return {
    protected: protectedOnline,
    protection: {
      ...totals,
      offline: withDates(offline, options),
      checking: checkingComputers(options),
      isOnlyComputer: isOnlyComputer(options),
      ...otherStores.json(),
    },
  };
}
