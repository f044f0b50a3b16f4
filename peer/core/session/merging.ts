// Prepares the merge of two open networks, which exchange no data until they are one.
//
// `network.people` null -> [[name, …], [[key of a privacy setting, level, time of its last write, time of its choice], …]]
import { checker } from '../../../lib/check.ts';
import type { NetworkId, PeerId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { KEY_BYTES_MAX, PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { comparable, UNNAMED_PROFILE } from '../../../lib/typed-names.ts';
import type { Replica } from '../../replication/replica.ts';
import type { Handler } from '../../transport/stream/connection.ts';
import type { MemberParts } from './members.ts';
import type { NetworkData } from '../networks/people/stored-people.ts';
import { keepStrictest, privacySettingsIn } from '../networks/people/strictest.ts';

const PEOPLE_METHOD = 'network.people';
const TIMEOUT_MS = 5_000;
/** This many names and settings fit into one frame. */
const LISTED_MAX = 1_000;

const check = checker('BAD_MESSAGE');

type Parts = NetworkData & MemberParts & { readonly replica: Replica };

export class Merging {
  readonly #parts: Parts;
  /** The latest logical time of each separate network. */
  readonly #times = new Map<NetworkId, Lamport>();

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.neighbours.serve(
      new Map<string, Handler>([[PEOPLE_METHOD, async () => ({ kind: 'value', value: await this.#own() })]]),
    );
    parts.members.on('beat', (peer, { lamport }) => {
      const network = parts.otherNetworks.of(peer);
      if (network) this.#times.set(network, Math.max(lamport, this.#times.get(network) ?? 0));
    });
  }

  /** The people whom a merge would unite. Undefined if the other network is offline, or runs an older release. */
  async sharedNames(network: NetworkId): Promise<readonly string[] | undefined> {
    const names = (await this.#ask(network))?.names;
    const { people } = this.#parts;
    await people.settled();
    return names?.filter((name) => people.profiles.isUsed(name) && comparable(name) !== comparable(UNNAMED_PROFILE));
  }

  /** @throws PeerError BUSY, TOO_LARGE */
  async merge(network: NetworkId): Promise<void> {
    const { replica, store, otherNetworks } = this.#parts;
    const settings = (await this.#ask(network))?.settings;
    const ours = await privacySettingsIn(store);
    // A setting that is unknown may be the laxest and the latest.
    const unknown = { level: 0, lamport: this.#times.get(network) ?? 0, chosenAt: 0, winners: [] };
    await keepStrictest(replica, ours, new Map([...ours.keys()].map((key) => [key, settings?.get(key) ?? unknown])));
    await otherNetworks.unite(network);
  }

  async #own(): Promise<unknown> {
    const { people, store } = this.#parts;
    await people.settled();
    const names = new Set(people.profiles.all().flatMap(({ profile }) => people.profiles.namesOf(profile)));
    const settings = [...(await privacySettingsIn(store))].map(([key, one]) => [
      key,
      one.level,
      one.lamport,
      one.chosenAt,
    ]);
    return [[...names].slice(0, LISTED_MAX), settings.slice(0, LISTED_MAX)];
  }

  async #ask(network: NetworkId) {
    const { neighbours, otherNetworks } = this.#parts;
    const peers = [...neighbours.presence.living()].filter((peer) => otherNetworks.of(peer) === network);
    return Promise.any(peers.map((peer) => this.#askPeer(peer))).catch(() => undefined);
  }

  async #askPeer(peer: PeerId) {
    const [names, rows] = check.list(await this.#parts.members.ask(peer, PEOPLE_METHOD, null, TIMEOUT_MS), 2);
    const settings = check.list(rows).map((row) => {
      const [key, level, lamport, chosenAt = lamport] = check.list(row, 3);
      const setting = {
        level: check.count(level),
        lamport: check.lamport(lamport),
        chosenAt: check.count(chosenAt),
        winners: [],
      };
      return [check.text(key, KEY_BYTES_MAX), setting] as const;
    });
    return {
      names: check.list(names).map((name) => check.text(name, PROFILE_CHARACTERS_MAX)),
      settings: new Map(settings),
    };
  }
}
