// Connects the replica to the network, and keeps this computer's own registers in line with its disk.
import { headOf } from '../../../lib/protocol/vector.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import { isPart } from '../../../storage/library/grouping/parts.ts';
import type { BackupDisks } from '../../backup-disks/backup-disks.ts';
import type { Copies } from '../../copies/copies.ts';
import { Joining } from '../../replication/joining.ts';
import { OwnRegisters } from '../../replication/own-registers.ts';
import { Settled } from '../../replication/settled.ts';
import { Traffic } from '../../replication/traffic.ts';
import { withAudience } from '../../transport/requests/declared.ts';
import type { MemberParts } from './members.ts';
import type { SessionContext } from './stores.ts';
import type { Views } from './views.ts';

export function openOwnRegisters(
  context: SessionContext,
  later: () => { readonly catalog: Catalog; readonly copies: Copies; readonly backupDisks: BackupDisks },
): OwnRegisters {
  const { self, machine, cache, shutdown, trouble } = context;
  const { chunks } = cache;
  const ownRegisters = new OwnRegisters({
    ...context,
    files: machine.files,
    copies: () => chunks.completed().map((payload) => [payload, chunks.filesOf(payload)] as const),
    otherCopies: {
      payloads: () => later().backupDisks.copies.payloads,
      filesOf: (payload) => later().backupDisks.copies.filesOf(payload),
      beforeAnnouncing: (payload) => later().backupDisks.copies.beforeAnnouncing(payload),
    },
    onCopyGone: (payload) => later().copies.copyGone(payload),
    hasCopyElsewhere: async (song) =>
      (await later().catalog.encoding(song))?.copiers.some((peer) => peer !== self) === true,
    isPart: async (song) => (await later().catalog.soFar()).entriesOf(song).some(isPart),
    onFilesUnannounced: machine.scanFailed,
    onError: trouble('cannot write the catalog'),
  });
  shutdown.add(() => ownRegisters.settled());
  return ownRegisters;
}

export interface Sync {
  readonly traffic: Traffic;
  readonly settled: Settled;
  readonly joining: Joining;
}

/** Passes the members' operations and state changes to the replica, and answers their sync requests. `settled` tracks
 *  the logical time up to which the order of the event log is final. */
export function openSync(context: SessionContext & MemberParts & Views, ownRegisters: OwnRegisters): Sync {
  const { bootId, replica, members, neighbours, catalog, people, emit } = context;
  const settled = new Settled({
    head: (origin, epoch) => headOf(replica.vector(origin), epoch),
    root: () => replica.root,
    time: () => replica.committedTime,
  });
  replica.listen({ changed: () => settled.moved() });
  members.on('beat', (peer, beat, isOurs) => {
    // No events will arrive from another network, or from a process that has left.
    if (isOurs && neighbours.presence.lives(peer)) settled.beat(peer, beat);
    else settled.gone(peer);
  });
  members.on('state', ({ peer, from, to, reason }) => {
    // A suspected member was online all along, unless it has restarted.
    if (to === 'alive' && (from !== 'suspect' || reason === 'restarted')) settled.came(peer);
    if (to !== 'dead' && to !== 'left') return;
    settled.gone(peer);
    replica.feed({ kind: 'gone', peer });
  });
  neighbours.on('message', ({ peer, message }) => {
    if (message.kind !== 'operations') return;
    replica.feed({ kind: 'operations', from: peer, network: message.network, operations: message.operations });
  });
  neighbours.on('linked', (peer) => replica.feed({ kind: 'linked', peer }));
  // If two processes have the same identity, the one with the lower boot id takes a new one.
  neighbours.on('clone', (other) => replica.feed({ kind: 'cloned', yields: bootId < other }));

  const joining = new Joining({
    ...context,
    indexed: () => catalog.settled().then(() => people.settled()),
    onChange: () => emit('network'),
  });
  const traffic = new Traffic({
    ...context,
    settled,
    joining,
    reconcile: () => ownRegisters.reconcile(),
    onNetwork: () => emit('network'),
    onProgress: () => emit('scan'),
  });
  neighbours.serve(withAudience('connected', traffic.handlers()));
  return { traffic, settled, joining };
}
