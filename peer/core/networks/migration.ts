// Migrates a network's data on this disk to its current key: the cache, the pins and everything replicated. This
// happens between two sessions, so that other computers never meet one that seems to have no user data.
import { join } from 'node:path';
import { messageOf, sentenceOf } from '../../../lib/errors.ts';
import type { Log } from '../../../lib/log.ts';
import { type Network, storeOf } from '../../../lib/crypto/network-key.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { shareSongs } from '../../../storage/cache/move-caches.ts';
import { cachesFolder, moveNetworkCache, type NetworkCacheOptions } from '../../../storage/cache/network-cache.ts';
import type { CurrentNetwork } from './current.ts';
import type { FormerNetworks, FoundState } from './former.ts';
import type { LeftBehind } from './left-behind.ts';
import { hasUserData, type UserDataCounts } from './user-data-counts.ts';
import { type NetworkMove, takeAlong } from '../settings/pending-migrations.ts';
import type { Settings } from '../settings/settings.ts';

export interface NetworkMigrationOptions {
  readonly settings: Settings;
  readonly former: FormerNetworks;
  readonly caches: NetworkCacheOptions;
  readonly leftBehind: LeftBehind;
  readonly log: Log;
}

export class NetworkMigration {
  readonly #options: NetworkMigrationOptions;
  /** The counts of the latest move that brought any user data. */
  came: UserDataCounts | undefined;
  /** The number of songs that came along as copies with the latest move. */
  songsCame = 0;
  /** The data under this network's earlier keys that would give private data to new computers, so that it is only
   *  merged if a person agrees. */
  heldBack: readonly FoundState[] = [];
  readonly #queue = new SerialQueue();

  constructor(options: NetworkMigrationOptions) {
    this.#options = options;
  }

  /** Moves everything that belongs to `network`. Call this before a session begins there.
   *  @param from the network that this machine leaves
   *  @returns moves that are still to be done */
  async gather(network: Network, from?: Network): Promise<readonly NetworkMove[]> {
    const { settings, log } = this.#options;
    const here = storeOf(network);
    const before = from && storeOf(from);
    // A pending move may be from before a start with another network name.
    const openKeys = [network, from, settings.networkBefore].flatMap((one) =>
      one ? settings.openNetworks(one.name).map(storeOf) : [],
    );
    // Other keys aren't searched during a change of networks. The change may have to be undone, and the former network
    // must then find its data in place.
    const found = before === undefined || before === here ? await this.ofOneNetwork(network) : [];

    return takeAlong({
      moves: [...settings.moves, ...found],
      here,
      move: async (move) => {
        // The cache is moved first, because once the operations have moved, nothing shows whose cache it is.
        const isMoved = move.copy === true || (await moveNetworkCache(move, this.#options.caches));
        try {
          const open = move.exposed ? move.to : [move.to, move.from].find((key) => openKeys.includes(key));
          await this.#take(open === move.to ? { exposed: [], ...move } : move, { open });
          return isMoved;
        } catch (error) {
          if (move.from === before) throw error;
          log('trouble', {
            what: 'cannot copy playlists and likes from another house; will retry at the next start',
            why: messageOf(error),
          });
          return false;
        }
      },
    });
  }

  /** Finds the moves from other keys of the same network, except those that are pending already, and sets `heldBack`.
   *  Nothing goes from a closed network into the open one unless a person asks for it. */
  async ofOneNetwork(network: Network): Promise<readonly NetworkMove[]> {
    const { settings, former } = this.#options;
    const pending = new Set(settings.moves.map(({ from }) => from));
    const here = storeOf(network);
    const openKeys = settings.openNetworks(network.name).map(storeOf);
    const open = openKeys.find((key) => settings.areOneHouse(key, here));

    const all = network.open ? [] : await former.ofOneNetwork(here, open);
    const found = all.filter(({ move }) => !pending.has(move.from));
    this.heldBack = found.filter(({ atRisk }) => atRisk.length > 0);
    return found.flatMap(({ move, atRisk }) => (atRisk.length > 0 ? [] : move));
  }

  /** Looks for more data of the current network under other keys, and migrates that too. Such data is recognised by the
   *  network's ids, which this machine may learn late. */
  lookForMore(current: Pick<CurrentNetwork, 'key' | 'takeAlong'>): void {
    const look = async (): Promise<void> => {
      if ((await this.ofOneNetwork(current.key)).length > 0) await current.takeAlong();
    };
    this.#queue.run(look).catch((error: unknown) => {
      const what = "cannot copy this computer's data from the house's earlier keys";
      this.#options.log('trouble', { what, why: sentenceOf(error) });
    });
  }

  /** Resolves when everything that `lookForMore` found has come along. */
  settled(): Promise<void> {
    return this.#queue.settled();
  }

  /** Copies the user data of another household's network, and the songs that exist only as copies on this computer. */
  async #bring(move: NetworkMove): Promise<UserDataCounts | undefined> {
    const { former, leftBehind, caches } = this.#options;
    const songs = move.withoutSongs ? [] : await leftBehind.toBring(move);
    const files = new Set(songs.map(({ description }) => description.file));
    const payloads = new Set(songs.map(({ description }) => description.payload));

    const made = await former.copy(move, { files, owners: new Set(songs.flatMap((song) => song.departedOwners)) });
    const folder = cachesFolder(caches);
    if (payloads.size > 0) await shareSongs(join(folder, move.from), join(folder, move.to), payloads);
    this.songsCame = payloads.size;
    return made;
  }

  /** Copies or merges the replicated data of one move.
   *  @param keys.open the end of the move that is an open network, if either is */
  async #take(move: NetworkMove, keys: { readonly open: string | undefined }): Promise<void> {
    const { former, log, settings } = this.#options;
    const made = await (move.copy ? this.#bring(move) : former.merge(move, keys));
    if (!move.copy) await settings.saveHouse(move);
    if (!made || !hasUserData(made)) return;
    this.came = made;
    log('came-along', { ...made });
  }
}
