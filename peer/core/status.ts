// The state of a peer at one moment, as `status` shows it.
import { tunnelNames } from '../../discovery/tunnels.ts';
import type { ExposureJson } from '../../lib/api/network.ts';
import type { StatusJson, VerificationJson } from '../../lib/api/status.ts';
import type { Network } from '../../lib/crypto/network-key.ts';
import type { PeerId } from '../../lib/ids.ts';
import { ROLES } from '../../lib/protocol/roles.ts';
import type { Millis } from '../../lib/time.ts';
import { coordinationShown } from '../coordination/shown.ts';
import { playbackShown } from '../streaming/status.ts';
import { PROTOCOL_VERSION } from '../transport/stream/hello.ts';
import type { OwnMusic } from './this-computer/local-music.ts';
import { scanProgressJson } from '../library/scan-states.ts';
import type { Session } from './session/session.ts';

/** Facts that belong to the machine and not to its session. */
export interface StatusFacts {
  readonly self: { readonly id: PeerId; readonly name: string; readonly version: string };
  readonly uptimeMs: Millis;
  readonly key: Network;
  readonly appPassword: string | null;
  readonly exposure: ExposureJson;
  readonly copies: StatusJson['copies'];
  readonly verification: VerificationJson;
  readonly trash: StatusJson['trash'];
  readonly copyOnly: StatusJson['copyOnly'];
  readonly disk: StatusJson['disk'];
  readonly database: StatusJson['database'];
  readonly copiesDiskMissing: boolean;
  readonly music: Pick<
    OwnMusic,
    'folderWarnings' | 'ignoreNotices' | 'lostPlaces' | 'progress' | 'scanning' | 'sample' | 'stats'
  >;
  /** Name of a machine; empty where it is not known. */
  readonly nameOf: (peer: PeerId) => string;
}

export function statusOf(session: Session, facts: StatusFacts): StatusJson {
  const { self, uptimeMs, copies, music, nameOf } = facts;
  const { catalog, roles, neighbours, replica, sharing } = session;
  const { chunks } = session.cache;
  const missingLibraries = session.people.libraryNames.missing();
  const withoutBackup = session.savedExtras.computersWithout.filter(
    (id) => id === self.id || !(catalog.leaves(id) || catalog.isForgotten(id)),
  );
  return {
    peer: { ...self, uptimeMs: Math.round(uptimeMs), leaving: catalog.leaves(self.id) },
    network: networkStatus(session, facts),
    members: memberStatuses(session),
    offline: session.members.offline(),
    unreachable: session.reachability.unreachable,
    ...coordinationShown(roles, neighbours.names.gatewayNameHeard ?? null),
    catalog: catalogStatus(session, facts),
    sounds: session.suggestions.describedSoFar,
    loudness: session.loudness.progress,
    copies,
    verification: facts.verification,
    trash: facts.trash,
    trashAtRisk: session.copies.trashAtRisk,
    copyOnly: facts.copyOnly,
    disk: facts.disk,
    database: facts.database,
    copiesDiskMissing: facts.copiesDiskMissing,
    ...(missingLibraries.length > 0 && { missingLibraries }),
    ...(withoutBackup.length > 0 && { extrasWithoutBackup: withoutBackup.map((id) => ({ id, name: nameOf(id) })) }),
    lookup: session.people.lookup.isOn(),
    cache: { bytes: chunks.bytes, bytesMax: chunks.bytesMax, songs: chunks.songs },
    playback: playbackShown(music.stats, sharing.payloads.rates(), nameOf),
    replication: {
      digest: replica.digest,
      lamport: replica.clock.time,
      behind: replica.behind,
      localOnly: replica.localOnly,
      transfer: replica.transfers.progress,
      failures: session.traffic.failures,
    },
    sample: music.sample.offered,
  };
}

function networkStatus(session: Session, { key, appPassword, exposure, nameOf }: StatusFacts): StatusJson['network'] {
  const { neighbours, otherNetworks, replica } = session;
  return {
    name: key.name,
    id: replica.network ?? '',
    open: key.open,
    appPassword,
    mode: neighbours.presence.mode,
    pace: session.members.pace,
    apart: [...otherNetworks.present].map(([id, peer]) => ({ id, peer, name: nameOf(peer) })),
    version: PROTOCOL_VERSION,
    otherVersions: [...neighbours.otherVersions],
    dropped: { ...neighbours.dropped },
    finding: session.selfCheck.finding ?? null,
    ...exposure,
    tunnels: tunnelNames(),
  };
}

function memberStatuses({ members, roles, catalog }: Session): StatusJson['members'] {
  const shown = members.all().filter(({ peer }) => members.isOnline(peer) || !catalog.isForgotten(peer));
  return shown.map(({ peer, name, programVersion, state, address, lastHeardMs, inSync, apart, distant }) => ({
    id: peer,
    name,
    version: programVersion ?? null,
    state,
    address: address ? `${address.host}:${address.port}` : '',
    roles: ROLES.filter((role) => roles.holder(role)?.peer === peer),
    lastHeardMs: Math.round(lastHeardMs),
    inSync,
    leaving: catalog.leaves(peer),
    distant,
    apart: apart ?? null,
  }));
}

function catalogStatus({ catalog, savedExtras }: Session, { music }: StatusFacts): StatusJson['catalog'] {
  const { problems, rereading } = music.progress;
  return {
    ...catalog.counts,
    indexingPercent: catalog.indexingPercent,
    scanning: music.scanning(),
    scan: scanProgressJson(music.progress),
    problems,
    unreadableFolders: music.folderWarnings.length,
    lostSongs: music.lostPlaces().reduce((sum, { songs, isAway }) => sum + (isAway ? 0 : songs), 0),
    ignoredSongs: music.ignoreNotices.reduce((sum, { songs }) => sum + songs, 0),
    rereading,
    otherFiles: savedExtras.otherFiles.length,
  };
}
