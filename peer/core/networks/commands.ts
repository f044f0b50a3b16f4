// Commands for the network of this machine: close it, open it, join another one, and go back.
//
// `close` gives the house another key, so everything goes along. `open` takes everything along only if this machine
// knows that both keys belong to one house: it closed the network itself, or found its own former state here. A machine
// that joined by a code may be a guest. So `open` takes nothing from there into a network that everybody on the LAN can
// read. Accounts never go there, nor to another house (former-networks.ts).
import type { NetworkJson } from '../../../lib/api/network.ts';
import { closeNetwork, codeOf, type Network, networkFromText, openNetwork } from '../../../lib/crypto/network-key.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { PASSPHRASE_CHARACTERS_MIN } from '../../../lib/limits.ts';
import type { TrustedLans } from '../../transport/trusted-lans.ts';
import type { Settings } from '../settings/settings.ts';
import type { CurrentNetwork } from './current.ts';
import { exposureOf } from './exposure.ts';
import type { FormerNetworks } from './former.ts';
import type { LeftBehind } from './left-behind.ts';
import { type NetworkMigration, hashOf } from './migration.ts';

export interface NetworkApiOptions {
  readonly settings: Settings;
  readonly current: CurrentNetwork;
  readonly former: FormerNetworks;
  readonly migration: NetworkMigration;
  readonly leftBehind: LeftBehind;
  readonly lans: TrustedLans;
  readonly nameOf: (peer: PeerId) => string;
}

/** The beginning of a network id: as many digits as people are shown, or more. */
const NETWORK_ID_START = /^[0-9a-f]{8,32}$/;

export class NetworkApi {
  readonly #options: NetworkApiOptions;

  constructor(options: NetworkApiOptions) {
    this.#options = options;
  }

  async show(): Promise<NetworkJson> {
    const { current, migration, nameOf } = this.#options;
    await migration.settled();
    const session = await current.session();
    const { name, open } = current.key;
    return {
      name,
      id: session.replica.network ?? '',
      open,
      code: open ? null : codeOf(current.key),
      apart: [...session.otherNetworks.present].map(([id, peer]) => ({ id, peer, name: nameOf(peer) })),
      copies: session.copies.wanted,
      ...(migration.came && { came: migration.came }),
      ...(migration.songsCame > 0 && { songsCame: migration.songsCame }),
      ...exposureOf(session, this.#options.lans),
    };
  }

  /** Closes the network, or gives a closed one a new key. @param options.passphrase replaces the random key */
  async close({
    newKey,
    passphrase,
  }: {
    readonly newKey: boolean;
    readonly passphrase?: string | undefined;
  }): Promise<NetworkJson> {
    const { key } = this.#options.current;
    if (!key.open && !newKey && passphrase === undefined) return this.show();
    const closed =
      passphrase === undefined ? closeNetwork(key.name) : await networkFromText(passphrase, { name: key.name });
    return this.#change(closed, { along: true });
  }

  async open(): Promise<NetworkJson> {
    const { current } = this.#options;
    if (current.key.open) return this.show();
    return this.#change(openNetwork(current.key.name), { along: false });
  }

  /** Joins another network.
   *  @param code of a closed network, or the id of a separate network nearby. Without a code this machine stays where
   *  it is, which makes sense together with `bring`
   *  @param options.bring copies what people made in the former network, which keeps it too
   *  @throws PeerError BAD_CODE, BAD_USAGE, NOT_FOUND */
  async join(code: string | undefined, { bring = false } = {}): Promise<NetworkJson> {
    const { current, settings } = this.#options;
    const other = code === undefined ? undefined : await this.#apart(code);
    if (other !== undefined) {
      await (await current.session()).otherNetworks.unite(other);
      return { ...(await this.show()), united: true };
    }
    const shown =
      code === undefined
        ? await this.show()
        : await this.#change(await networkFromText(code, { name: current.key.name }), { along: false });
    const from = settings.networkBefore;
    if (!bring || from === undefined) return shown;
    await current.takeAlong([{ from: hashOf(from), to: hashOf(current.key), copy: true }]);
    return { ...(await this.show()), ...(await this.#accountsIn(hashOf(from))) };
  }

  /** Returns to the network that this machine was in before. @throws PeerError NOT_FOUND */
  async back(): Promise<NetworkJson> {
    const before = this.#options.settings.networkBefore;
    if (before === undefined) throw new PeerError('NOT_FOUND', 'this computer has no previous network');
    return this.#change(before, { along: false });
  }

  /** Changes the network. @param how.along takes everything along; otherwise that happens only if both keys are known
   *  to belong to one house */
  async #change(network: Network, how: { readonly along: boolean }): Promise<NetworkJson> {
    const { current, settings, former, migration, leftBehind } = this.#options;
    migration.came = undefined;
    migration.songsCame = 0;
    const [from, to] = [hashOf(current.key), hashOf(network)];
    if (from === to) return this.show();
    const along = how.along || settings.areOneHouse(from, to);
    await current.change(network, { along });
    const stayed = along ? undefined : await former.made(from);
    const songs = along ? [] : await leftBehind.toBring({ from, to });
    const songsStayed = new Set(songs.map(({ description }) => description.payload)).size;
    const behind = { ...(stayed && { stayed }), ...(songsStayed > 0 && { songsStayed }) };
    return { ...(await this.show()), ...behind, ...(await this.#accountsIn(from)) };
  }

  /** Accounts that stayed behind, if there are any. */
  async #accountsIn(key: string): Promise<Pick<NetworkJson, 'accountsStayed'>> {
    const accountsStayed = await this.#options.former.accounts(key);
    return accountsStayed > 0 ? { accountsStayed } : {};
  }

  /** Finds a separate network nearby by the beginning of its id. Undefined when `code` is no id. */
  async #apart(code: string) {
    const session = await this.#options.current.session();
    const start = code.trim().toLowerCase();
    if (!NETWORK_ID_START.test(start)) return undefined;
    const [id, another] = session.otherNetworks.met.filter((network) => network.startsWith(start));
    if (id && another) throw new PeerError('BAD_USAGE', `several network IDs start with ${start}; type more of the ID`);
    // without a match, a text that is long enough may be a passphrase
    if (id || start.length >= PASSPHRASE_CHARACTERS_MIN) return id;
    const own = [...session.replica.networks].some((network) => network.startsWith(start));
    throw own
      ? new PeerError('BAD_USAGE', 'this computer is already in that network')
      : new PeerError('NOT_FOUND', `no other network has an ID starting with ${start}; 'network show' lists them`);
  }
}
