// Networks that this machine was in before, whose states still lie on its disk under other keys.
//
// - A former network of the same house is merged into the present one. The merge is the same as with another peer: both
//   logs are united (anti-entropy).
// - From the network of another house only what people made is copied, and only when a person asks for it. A copy
//   cannot be taken back from the network that receives it.
// - Accounts pass between closed networks of one house only. Everybody on the LAN reads and writes the registers of an
//   open network. So password hashes stay out of it, and nobody makes an account there that counts when it is closed.
//
// Merging and copying happen between two sessions. A session that began earlier would show other machines one on which
// nobody ever made anything.
import { decodeCopy, parseDescriptionKey } from '../../../lib/music/song.ts';
import { forgottenPeer, HERE_KEY } from '../../../lib/protocol/forget.ts';
import { LEAVING_KEY } from '../../../lib/protocol/leaving.ts';
import { UNREADABLE_FOLDERS_KEY, UNREADABLE_PREFIX } from '../../../lib/protocol/unreadable.ts';
import { type EpochId, type FileId, type NetworkId, type PeerId, randomEpochId } from '../../../lib/ids.ts';
import { kindOf, uniteKey } from '../../../lib/protocol/kinds.ts';
import { type Operation, retold } from '../../../lib/protocol/operation.ts';
import { seededRandom } from '../../../lib/random.ts';
import type { Clock } from '../../../lib/time.ts';
import { EMPTY_VECTOR, type Vector } from '../../../lib/protocol/vector.ts';
import type { Move } from '../../../storage/cache/network-cache.ts';
import type { Database } from '../../../storage/database.ts';
import { exchangeStates, keysWithState, stateOf } from '../../../storage/network-states.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { hasUserData, type UserDataCounts, countUserDataIn } from './user-data-counts.ts';
import { USER_DATA_KINDS } from '../../../lib/user-data-kinds.ts';
import { Summaries } from '../../user-data/summaries.ts';
import { Replica } from '../../replication/replica.ts';
import { TRUE } from '../../replication/replication.ts';
import { pullBeside } from '../../replication/sync.ts';

export interface FormerNetworksOptions {
  readonly database: Database;
  readonly clock: Clock;
  /** Present id of this machine, which may take a new identity. */
  readonly self: () => PeerId;
}

/** The state of a former network. */
interface Former {
  /** The hash of its key. */
  readonly key: string;
  readonly store: OperationStore;
  readonly networks: ReadonlySet<NetworkId>;
  /** Other machines that wrote in it. */
  readonly others: ReadonlySet<PeerId>;
}

/** A state that is opened like a peer, but sends nothing. */
interface OfflineState {
  readonly store: OperationStore;
  readonly replica: Replica;
}

export class FormerNetworks {
  readonly #options: FormerNetworksOptions;

  constructor(options: FormerNetworksOptions) {
    this.#options = options;
  }

  /** Merges the state under `from` into the one under `to`. A repeated call finds nothing to do.
   *  @param open hash of the open key of this name
   *  @returns what people had made under `from` */
  async merge({ from, to }: Move, { open }: { readonly open: string }): Promise<UserDataCounts> {
    if ((from === open || to === open) && (await this.#hasAccounts(from)))
      return this.#mergeWithoutAccounts({ from, to }, { open });
    const states = [await this.#open(from), await this.#open(to)] as const;
    let [there, here] = states;
    try {
      const made = await countUserDataIn({ store: there.store, summaries: summariesOf(there) });
      // the smaller state goes into the larger one; mostly the new key has no state yet
      if (weightOf(there) > weightOf(here)) {
        await exchangeStates(this.#options.database, from, to);
        [there, here] = [here, there];
      }
      if (there.replica.origins.size > 0) {
        await unite(here.replica, there.replica);
        await there.replica.close();
        await there.store.clear();
      }
      return made;
    } finally {
      await Promise.all(states.map(({ replica }) => replica.close()));
    }
  }

  /** Copies what people made from another house's network. Settings stay there, since each house has its own.
   *  @returns how much people had made there; undefined when none of it was new */
  async copy({ from, to }: Move, songs?: BroughtSongs): Promise<UserDataCounts | undefined> {
    const { store: there } = await this.#look(from);
    const here = await this.#open(to);
    try {
      const isNew = await retell(there, here, { except: new Set(['setting', ...ACCOUNT_KINDS]), songs });
      return isNew ? await countUserDataIn({ store: there }) : undefined;
    } finally {
      await here.replica.close();
    }
  }

  /** Merges what people made, except their accounts. These stay in a closed network, for its next key or the way back,
   *  and vanish from an open one. Machines announce their songs again, but one that is lost never will, so the
   *  descriptions of the songs that are copied here come along. */
  async #mergeWithoutAccounts({ from, to }: Move, { open }: { readonly open: string }): Promise<UserDataCounts> {
    const [there, here] = [await this.#open(from), await this.#open(to)];
    const { networks } = there.replica;
    try {
      const [first] = [...networks].sort();
      if (here.replica.networks.size === 0 && first !== undefined) await here.replica.enter(first);
      if ([...networks].some((id) => !here.replica.networks.has(id))) await uniteIds(here.replica, networks);
      await retell(there.store, here, { except: ACCOUNT_KINDS, copiedBy: this.#options.self() });
      const made = await countUserDataIn({ store: there.store, summaries: summariesOf(there) });
      await there.replica.close();
      if (from === open) await there.store.clear();
      return made;
    } finally {
      await Promise.all([there, here].map(({ replica }) => replica.close()));
    }
  }

  async #hasAccounts(key: string): Promise<boolean> {
    const { store } = await this.#look(key);
    for await (const kind of store.kinds()) if (ACCOUNT_KINDS.has(kind)) return true;
    return false;
  }

  /** How many accounts lie under a key. */
  async accounts(key: string): Promise<number> {
    const { store } = await this.#look(key);
    const accounts = new Set<string>();
    for await (const operations of store.registers('account/'))
      for (const { key: account, value } of operations) if (value) accounts.add(idIn(account));
    for await (const operations of store.registers('removed/'))
      for (const { key: removed } of operations) accounts.delete(idIn(removed));
    return accounts.size;
  }

  /** States under other keys that belong to the same network as `here`: both have a network id in common. */
  async ofOneNetwork(here: string): Promise<readonly Move[]> {
    const { networks } = await this.#look(here);
    return (await this.#all({ except: here }))
      .filter((former) => intersects(former.networks, networks))
      .map(({ key }) => ({ from: key, to: here }));
  }

  /** How much people made under a key; undefined when they made nothing. */
  async made(key: string): Promise<UserDataCounts | undefined> {
    const state = await this.#open(key);
    try {
      const made = await countUserDataIn({ store: state.store, summaries: summariesOf(state) });
      return hasUserData(made) ? made : undefined;
    } finally {
      await state.replica.close();
    }
  }

  /** Whether all these machines were in that network, under another key than `here`. */
  async wereIn(
    network: NetworkId,
    { here, machines }: { readonly here: string; readonly machines: Iterable<PeerId> },
  ): Promise<boolean> {
    const others = [...machines].filter((peer) => peer !== this.#options.self());
    return (await this.#all({ except: here })).some(
      (former) => former.networks.has(network) && others.every((peer) => former.others.has(peer)),
    );
  }

  /** States that earlier versions left behind when this house closed its network. Earlier versions drew a new network
   *  id then, and did not record the change. So the machines that wrote in a state decide whether it belongs here:
   *
   *  - An open network's state belongs here if nobody else has written here yet, or if another machine wrote in both.
   *  - Another closed network's state may be that of friends. So it belongs here only if all machines that wrote there
   *    write here too.
   *  - Nothing moves into an open network by itself.
   *
   *  @param open hash of the open key of this name */
  async leftByEarlierVersions({
    here,
    open,
  }: {
    readonly here: string;
    readonly open: string;
  }): Promise<readonly Move[]> {
    if (here === open) return [];
    const { others } = await this.#look(here);
    const isOurs = (former: Former): boolean =>
      former.key === open
        ? others.size === 0 || intersects(former.others, others)
        : former.others.size > 0 && [...former.others].every((peer) => others.has(peer));
    return (await this.#all({ except: here })).filter(isOurs).map(({ key }) => ({ from: key, to: here }));
  }

  /** All former states except one. Empty and unreadable states are skipped. */
  async #all({ except }: { readonly except: string }): Promise<readonly Former[]> {
    const keys = (await keysWithState(this.#options.database)).filter((key) => key !== except);
    const all = await Promise.all(keys.map((key) => this.#look(key).catch(() => undefined)));
    return all.flatMap((former) => (former && !former.isEmpty ? former : []));
  }

  async #look(key: string): Promise<Former & { readonly isEmpty: boolean }> {
    const { database, self } = this.#options;
    const store = new OperationStore(database, await stateOf(database, key));
    const { network, united, vectors } = await store.look();
    const others = new Set([...vectors.keys()].filter((origin) => origin !== self()));
    return {
      key,
      store,
      networks: new Set(network === null ? united : [network, ...united]),
      others,
      isEmpty: vectors.size === 0,
    };
  }

  async #open(key: string): Promise<OfflineState> {
    const { database, clock, self } = this.#options;
    const store = new OperationStore(database, await stateOf(database, key));
    const replica = await Replica.open({
      self: self(),
      store,
      clock,
      random: seededRandom(1),
      carryOut: () => undefined,
    });
    // any task makes the replica finish a merge that a kill interrupted
    await replica.append([]);
    await replica.settled();
    return { store, replica };
  }
}

const ACCOUNT_KINDS: ReadonlySet<string> = new Set(USER_DATA_KINDS.accounts.registers);

const summariesOf = ({ store, replica }: OfflineState): Summaries =>
  new Summaries({ store, vectors: () => replica.origins });

const idIn = (key: string): string => key.split('/')[1] ?? '';

const vectorOf = (epoch: EpochId, head: number | undefined): Vector =>
  head === undefined ? EMPTY_VECTOR : new Map([[epoch, head]]);

function intersects<T>(some: ReadonlySet<T>, others: ReadonlySet<T>): boolean {
  for (const one of some) if (others.has(one)) return true;
  return false;
}

/** Size of a state: the number of operations ever written. A state with a network outweighs all states without one,
 *  which a kill may have left unfinished. */
function weightOf({ replica }: OfflineState): number {
  let operations = 0;
  for (const vector of replica.origins.values()) for (const head of vector.values()) operations += head;
  return operations + (replica.network === null ? 0 : Number.MAX_SAFE_INTEGER / 2);
}

async function unite(here: Replica, there: Replica): Promise<void> {
  if (there.networks.size > 0 && !intersects(there.networks, here.networks)) await uniteIds(here, there.networks);
  await pullBeside(here, there);
}

async function uniteIds(here: Replica, networks: ReadonlySet<NetworkId>): Promise<void> {
  await here.write([...new Set([...here.networks, ...networks])].map((id) => ({ key: uniteKey(id), value: TRUE })));
}

/** Songs that exist only as copies, with the computers that had their files and have left. */
export interface BroughtSongs {
  readonly files: ReadonlySet<FileId | undefined>;
  readonly owners: ReadonlySet<PeerId | undefined>;
}

interface Exceptions {
  /** Kinds that stay where they are. */
  readonly except: ReadonlySet<string>;
  /** A machine whose copies of other machines' songs move too. */
  readonly copiedBy?: PeerId;
  readonly songs?: BroughtSongs | undefined;
}

/** Writes what people made in one network into another. Origins and times stay the same. The new epoch claims nothing of
 *  what stays behind, so it may still come later.
 *  @returns whether any of it was new */
async function retell(
  there: OperationStore,
  { store, replica }: OfflineState,
  exceptions: Exceptions,
): Promise<boolean> {
  const epoch = randomEpochId();
  const heads = new Map<PeerId, number>();
  for await (const operations of missing(there, store, exceptions)) {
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
async function* portable(store: OperationStore, { copiedBy, songs }: Exceptions): AsyncGenerator<readonly Operation[]> {
  yield* store.userData();
  yield* store.deletionRecords();
  if (songs && songs.files.size > 0) yield* registersOf(songs, store);
  if (copiedBy === undefined) return;
  const copied = new Set<FileId | undefined>();
  for await (const operations of store.registers('copy/'))
    for (const { origin, value } of operations)
      if (origin === copiedBy && value) for (const file of decodeCopy(value)) copied.add(file);
  for await (const operations of store.registers('holding/'))
    yield operations.filter(({ origin, key }) => origin !== copiedBy && copied.has(parseDescriptionKey(key)?.file));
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

/** Operations of people that `here` lacks. A register that has something later here is left out. */
async function* missing(
  there: OperationStore,
  here: Pick<OperationStore, 'held'>,
  exceptions: Exceptions,
): AsyncGenerator<readonly Operation[]> {
  const { except } = exceptions;
  for await (const operations of portable(there, exceptions)) {
    const held = await here.held(operations);
    const more = operations.filter(
      ({ key, lamport }, i) => !except.has(kindOf(key)) && (held[i]?.lamport ?? 0) < lamport,
    );
    if (more.length > 0) yield more;
  }
}
