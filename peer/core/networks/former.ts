// Merges and copies the data of networks that this computer was in before. Each network's state (its log of
// operations) stays in the database under the hash of its key.
//
// - A former network of the same house is merged into the present one. The merge is the same as with another peer: both
//   logs are united (anti-entropy).
// - From the network of another house only user data is copied, and only when a person asks for it. A copy
//   cannot be taken back from the network that receives it.
// - Accounts pass between closed networks of one house only. Everybody on the LAN reads and writes the registers of an
//   open network. So password hashes stay out of it, and nobody makes an account there that counts when it is closed.
// - Private data only goes into an open network if a person chose that. people/transfer.ts has the rules.
// - The names in shown folders never go from a closed network into an open one, or to another house.
//
// Merging and copying happen between two sessions. A session that began earlier would show the other computers a state
// without any user data.
import { randomBytes } from 'node:crypto';
import { type Network, NETWORK_HASH_BYTES, storeOf } from '../../../lib/crypto/network-key.ts';
import { type NetworkId, type PeerId, randomId } from '../../../lib/ids.ts';
import { SHOWN_FOLDER_KEY } from '../../../lib/protocol/folder-registers.ts';
import { uniteKey } from '../../../lib/protocol/kinds.ts';
import { seededRandom } from '../../../lib/random.ts';
import type { Clock } from '../../../lib/time.ts';
import type { Move } from '../../../storage/cache/network-cache.ts';
import type { Database } from '../../../storage/database.ts';
import { exchangeStates, keysWithState, stateOf } from '../../../storage/stores/network-states.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { hasUserData, type UserDataCounts, countUserData } from './user-data-counts.ts';
import { USER_DATA_KINDS } from '../../../lib/user-data/kinds.ts';
import { Summaries } from '../../user-data/summaries.ts';
import { Replica } from '../../replication/replica.ts';
import { TRUE } from '../../replication/replication.ts';
import { pullBeside } from '../../replication/sync.ts';
import type { Exposed, NetworkMove } from '../settings/pending-migrations.ts';
import type { Known } from '../../transport/known-peers.ts';
import { planArrivals } from './people/arrivals.ts';
import { type NetworkData, readPeople } from './people/stored-people.ts';
import { keepStrictest, privacySettingsIn } from './people/strictest.ts';
import { Transfer } from './people/transfer.ts';
import { type BroughtSongs, retell } from './retell.ts';
import { peopleAtRisk } from './people/left-out.ts';

export interface FormerNetworksOptions {
  readonly database: Database;
  readonly clock: Clock;
  /** Present id of this machine, which may take a new identity. */
  readonly self: () => PeerId;
  readonly known: Pick<Known, 'members'>;
}

/** The state of a former network. */
export interface FormerState {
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

/** A former state of this network, with the move that would merge it into the present one. */
export interface FoundState {
  readonly move: Move;
  /** The people whose private data the move would give to new computers. */
  readonly atRisk: readonly string[];
}

export class FormerNetworks {
  readonly #options: FormerNetworksOptions;

  constructor(options: FormerNetworksOptions) {
    this.#options = options;
  }

  /** Merges the state under `from` into the one under `to`. A repeated call finds nothing to do.
   *  @param open hash of the open key of this name
   *  @returns the counts of the user data under `from` */
  async merge(move: NetworkMove, { open }: { readonly open: string | undefined }): Promise<UserDataCounts> {
    const { from, to, exposed = [] } = move;
    // Accounts never enter an open network, and private data only if it is `exposed`. An open network's accounts
    // can't be trusted.
    if (to === open && (await this.#hasSecrets(from)))
      return this.#mergeWithoutAccounts(move, { exposed, keepsSource: true });
    if (from === open && (await this.#hasAccounts(from)))
      return this.#mergeWithoutAccounts(move, { exposed: 'everyone', keepsSource: false });

    const states = [await this.#open(from), await this.#open(to)] as const;
    let [there, here] = states;
    try {
      const counts = countUserData((await dataOf(there)).people);

      // Merging the smaller state into the larger one is less work, and the new key usually has no state yet.
      if (weightOf(there) > weightOf(here)) {
        await exchangeStates(this.#options.database, from, to);
        [there, here] = [here, there];
      }

      if (there.replica.origins.size > 0) {
        await keepStrictest(here.replica, await privacySettingsIn(here.store), await privacySettingsIn(there.store));
        await unite(here.replica, there.replica);
        await there.replica.close();
        await there.store.clear();
      }
      return counts;
    } finally {
      await Promise.all(states.map(({ replica }) => replica.close()));
    }
  }

  /** Copies the user data from another house's network. Settings stay there, since each house has its own.
   *  @returns the counts of the copied data; undefined when none of it was new */
  async copy(move: NetworkMove, songs?: BroughtSongs): Promise<UserDataCounts | undefined> {
    const { from, to, only, exposed = 'everyone' } = move;
    const source = await this.read(from);
    const here = await this.#open(to);
    try {
      const target = await dataOf(here);
      const arrivals = await planArrivals({ source, target }, move);
      const transfer = await Transfer.prepare({
        source,
        exposed,
        household: { people: target.people, arrivals, only },
      });

      // The introductions are written first, so that a copy that is repeated after a kill recognises the same people.
      const introductions = arrivals.flatMap(({ introduction }) => introduction ?? []);
      if (introductions.length > 0) await here.replica.write(introductions);
      const isNew = await retell((await this.inspect(from)).store, here, { transfer, songs });
      return isNew ? countUserData(source.people, transfer) : undefined;
    } finally {
      await here.replica.close();
    }
  }

  /** Merges user data, except accounts and the private data of those who are not `exposed`. These stay in a
   *  closed network, for its next key or the way back. Accounts vanish from an open one.
   *
   *  Machines announce their songs again, but one that is lost never will, so the
   *  descriptions of the songs that are copied here come along. */
  async #mergeWithoutAccounts(
    { from, to }: Move,
    { exposed, keepsSource }: { readonly exposed: Exposed; readonly keepsSource: boolean },
  ): Promise<UserDataCounts> {
    const there = await this.#open(from);
    const here = await this.#open(to);
    try {
      // The state that stays behind is found again by its id, which a computer lacks just after its first start.
      if (keepsSource && there.replica.networks.size === 0) await there.replica.enter(randomId<NetworkId>());

      // Both states get the same network ids, which marks them as one house.
      const { networks } = there.replica;
      const [first] = [...networks].sort();
      if (here.replica.networks.size === 0 && first !== undefined) await here.replica.enter(first);
      if (!networks.isSubsetOf(here.replica.networks)) await uniteIds(here.replica, networks);

      const source = await dataOf(there);
      const transfer = await Transfer.prepare({ source, exposed });
      await retell(there.store, here, { transfer, copiedBy: this.#options.self() });
      const counts = countUserData(source.people, transfer);

      await there.replica.close();
      if (!keepsSource) await there.store.clear();
      return counts;
    } finally {
      await Promise.all([there, here].map(({ replica }) => replica.close()));
    }
  }

  async #hasSecrets(key: string): Promise<boolean> {
    return (await this.#hasAccounts(key)) || (await this.#hasRestrictions(key)) || this.#hasShownFolders(key);
  }

  async #hasShownFolders(key: string): Promise<boolean> {
    const { store } = await this.inspect(key);
    for await (const operations of store.registers(SHOWN_FOLDER_KEY.prefix({})))
      if (operations.some(({ value }) => value)) return true;
    return false;
  }

  async #hasAccounts(key: string): Promise<boolean> {
    const { store } = await this.inspect(key);
    for await (const kind of store.kinds()) if (ACCOUNT_KINDS.has(kind)) return true;
    return false;
  }

  async #hasRestrictions(key: string): Promise<boolean> {
    const settings = await privacySettingsIn((await this.inspect(key)).store);
    return [...settings.values()].some(({ level }) => level > 0);
  }

  /** The user data under a key. This writes nothing, so it may run beside a move. */
  async read(key: string): Promise<NetworkData & Pick<FormerState, 'others'>> {
    const { store, others } = await this.inspect(key);
    return { ...(await readPeople({ store })), others };
  }

  /** Counts the accounts under a key, without the removed ones. */
  async accounts(key: string): Promise<number> {
    const { store } = await this.inspect(key);
    const accounts = new Set<string>();
    for await (const operations of store.registers('account/'))
      for (const { key: account, value } of operations) if (value) accounts.add(idIn(account));
    for await (const operations of store.registers('removed/'))
      for (const { key: removed } of operations) accounts.delete(idIn(removed));
    return accounts.size;
  }

  /** States under other keys that belong to the same network as `here`: both have a network id in common.
   *  @param open the key that this house had while it was open */
  async ofOneNetwork(here: string, open?: string): Promise<readonly FoundState[]> {
    const current = await this.#withMembers(await this.inspect(here), open);
    const all = await this.all({ except: [here] });
    const related = await Promise.all(
      all.filter((former) => intersects(former.networks, current.networks)).map((former) => this.#withMembers(former)),
    );
    return Promise.all(
      related.map(async (former) => ({
        move: { from: former.key, to: here },
        atRisk: await peopleAtRisk(former, [current, ...related.filter((other) => other !== former)]),
      })),
    );
  }

  /** Adds the known members to a state's `others`, because a computer without music may have joined a network without
   *  ever writing to it. */
  async #withMembers(state: FormerState, key: string = state.key): Promise<FormerState> {
    return { ...state, others: new Set([...state.others, ...(await this.#options.known.members(key))]) };
  }

  /** Counts the user data under a key; undefined when there is none. */
  async made(key: string): Promise<UserDataCounts | undefined> {
    const state = await this.#open(key);
    try {
      const counts = countUserData((await dataOf(state)).people);
      return hasUserData(counts) ? counts : undefined;
    } finally {
      await state.replica.close();
    }
  }

  /** Finds the store of the open network with this id, or creates it.
   *  @param known the open networks of that name that this computer has been in */
  async openWithId(id: NetworkId, known: readonly [Network, ...Network[]]): Promise<Network> {
    for (const network of known) if ((await this.inspect(storeOf(network))).networks.has(id)) return network;

    const store = randomBytes(NETWORK_HASH_BYTES).toString('hex');
    const { replica } = await this.#open(store);
    await replica.enter(id).finally(() => replica.close());
    return { ...known[0], store };
  }

  /** Whether all these machines were in that network, while it was private. @param open the stores of open networks */
  async wereIn(
    network: NetworkId,
    { open, machines }: { readonly open: readonly string[]; readonly machines: Iterable<PeerId> },
  ): Promise<boolean> {
    const others = [...machines].filter((peer) => peer !== this.#options.self());
    return (await this.all({ except: open })).some(
      (former) => former.networks.has(network) && others.every((peer) => former.others.has(peer)),
    );
  }

  /** All former states except some. Empty and unreadable states are skipped. */
  async all({ except }: { readonly except: readonly string[] }): Promise<readonly FormerState[]> {
    const keys = (await keysWithState(this.#options.database)).filter((key) => !except.includes(key));
    const all = await Promise.all(keys.map((key) => this.inspect(key).catch(() => undefined)));
    return all.flatMap((former) => (former && !former.isEmpty ? former : []));
  }

  /** Reads a state's network ids and writers, without opening a replica. */
  async inspect(key: string): Promise<FormerState & { readonly isEmpty: boolean }> {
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

    // An empty write makes the replica finish a merge that a kill interrupted.
    await replica.append([]);
    await replica.settled();
    return { store, replica };
  }
}

const ACCOUNT_KINDS: ReadonlySet<string> = new Set(USER_DATA_KINDS.accounts.registers);

const dataOf = ({ store, replica }: OfflineState): Promise<NetworkData> =>
  readPeople({ store, summaries: new Summaries({ store, vectors: () => replica.origins }) });

const idIn = (key: string): string => key.split('/')[1] ?? '';

export function intersects<T>(some: ReadonlySet<T>, others: ReadonlySet<T>): boolean {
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
