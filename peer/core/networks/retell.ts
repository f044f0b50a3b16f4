// Copies operations from the state of one network into that of another, on the same disk.
import { type EpochId, type FileId, type PeerId, randomEpochId } from '../../../lib/ids.ts';
import { parseDescriptionKey } from '../../../lib/music/song.ts';
import { forgottenPeer, HERE_KEY } from '../../../lib/protocol/forget.ts';
import { LEAVING_KEY } from '../../../lib/protocol/leaving.ts';
import { UNREADABLE_FOLDERS_KEY, UNREADABLE_PREFIX } from '../../../lib/protocol/unreadable.ts';
import { type Operation, retold } from '../../../lib/protocol/operation.ts';
import { EMPTY_VECTOR, type Vector } from '../../../lib/protocol/vector.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { Replica } from '../../replication/replica.ts';
import { keepStrictest, privacySettingsIn } from './people/strictest.ts';
import type { Transfer } from './people/transfer.ts';

const vectorOf = (epoch: EpochId, head: number | undefined): Vector =>
  head === undefined ? EMPTY_VECTOR : new Map([[epoch, head]]);

/** Songs that exist only as copies, with the computers that had their files and have left. */
export interface BroughtSongs {
  readonly files: ReadonlySet<FileId | undefined>;
  readonly owners: ReadonlySet<PeerId | undefined>;
}

interface Selection {
  readonly transfer: Transfer;
  /** A machine whose copies of other machines' songs move too. */
  readonly copiedBy?: PeerId;
  readonly songs?: BroughtSongs | undefined;
}

/** Copies user data from the store `there` into another network. Origins and times stay the same. The copies are
 *  numbered in a new epoch, so the target doesn't claim to have the operations that stay behind, and can still get them
 *  later.
 *  @returns whether any of it was new */
export async function retell(
  there: OperationStore,
  { store, replica }: { readonly store: OperationStore; readonly replica: Replica },
  selection: Selection,
): Promise<boolean> {
  await keepStrictest(replica, await privacySettingsIn(store), selection.transfer.settings);
  const epoch = randomEpochId();
  const heads = new Map<PeerId, number>();
  for await (const operations of missing(there, store, selection)) {
    for (const origin of new Set(operations.map((operation) => operation.origin))) {
      const base = vectorOf(epoch, heads.get(origin));
      const again = retold(
        operations.filter((operation) => operation.origin === origin),
        epoch,
        heads,
      );
      await replica.apply({ origin, base, vector: vectorOf(epoch, heads.get(origin)), operations: again }, null);
    }
  }
  return heads.size > 0;
}

/** The registers that move to another network. */
async function* portable(
  store: OperationStore,
  { transfer, copiedBy, songs }: Selection,
): AsyncGenerator<readonly Operation[]> {
  // Profiles and privacy settings come first, because a copy that fails half way is shared as it is.
  const first = ['profile/', 'privacy/', 'visibility/'].map((prefix) => store.registers(prefix));
  for (const registers of [...first, store.userData()])
    for await (const operations of registers) yield operations.flatMap((operation) => transfer.carry(operation) ?? []);
  yield* store.deletionRecords();
  if (songs && songs.files.size > 0) yield* registersOf(songs, store);
  if (copiedBy === undefined) return;
  yield* store.descriptionsOfCopies(copiedBy);
  yield* store.registers('forget/');
  yield* store.registers(`${HERE_KEY}\0`);
}

/** The descriptions of these songs, and the registers that say that their owners won't return or can't read them. */
async function* registersOf({ files, owners }: BroughtSongs, store: OperationStore): AsyncGenerator<Operation[]> {
  for await (const operations of store.registers('holding/'))
    yield operations.filter(({ origin, key }) => owners.has(origin) && files.has(parseDescriptionKey(key)?.file));
  for await (const operations of store.registers('forget/'))
    yield operations.filter(({ key }) => owners.has(forgottenPeer(key)));
  // The names of folders are not shared with another household.
  for await (const operations of store.registers(UNREADABLE_PREFIX))
    yield operations.filter(({ origin, key }) => owners.has(origin) && key !== UNREADABLE_FOLDERS_KEY);
  for (const key of [HERE_KEY, LEAVING_KEY])
    for await (const operations of store.registers(`${key}\0`))
      yield operations.filter(({ origin }) => owners.has(origin));
}

/** The operations to copy, without those for which `here` already has one that is as late or later. */
async function* missing(
  there: OperationStore,
  here: Pick<OperationStore, 'held'>,
  selection: Selection,
): AsyncGenerator<readonly Operation[]> {
  for await (const operations of portable(there, selection)) {
    const held = await here.held(operations);
    const more = operations.flatMap((operation, i) => {
      const before = held[i];
      if (before === undefined) return selection.transfer.pastClearing(operation);
      return before.lamport < operation.lamport ? operation : [];
    });
    if (more.length > 0) yield more;
  }
}
