// Opens the connections to other computers, and the list of members on top of them.
import { storeOf } from '../../../lib/crypto/network-key.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { forgottenPeer } from '../../../lib/protocol/forget.ts';
import { heardName } from '../../../lib/protocol/messages.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Duties } from '../../coordination/duties.ts';
import { Closure } from '../../members/closure.ts';
import { Household, type HouseholdOptions } from '../../members/household.ts';
import { Members } from '../../members/members.ts';
import { SharedTrust } from '../../members/shared-trust.ts';
import { OtherNetworks } from '../../replication/other-networks.ts';
import { Neighbourhood } from '../../transport/transport.ts';
import type { SessionContext } from './stores.ts';

export interface MemberParts {
  readonly members: Members;
  readonly neighbours: Neighbourhood;
  readonly household: Household;
  readonly otherNetworks: OtherNetworks;
  readonly sharedTrust: SharedTrust;
  readonly closure: Closure;
}

/** @param later returns the parts that are opened after this one, so it must not be called yet */
export function openMembers(
  context: SessionContext,
  later: () => { readonly catalog: Catalog; readonly roles: Duties },
): MemberParts {
  const { network, port, bootId, settings, replica, lans, emit, shutdown, afterReplica, trouble } = context;

  const household: Household = openHousehold(context, {
    isForgotten: watchForgets(context, {
      catalog: () => later().catalog,
      onForget: () => neighbours.perimeter.closeForgotten(),
    }),
    otherKeyOf: (peer) => neighbours.nearby.networkOf(peer),
    isClosed: (peer) => neighbours.nearby.isClosed(peer),
  });
  const closureStore = settings.closureIn(network);

  const neighbours: Neighbourhood = new Neighbourhood({
    ...context,
    networkName: network.name,
    beat: ({ everyMs, hears, asks, distant = false, activeForMs }) => ({
      kind: 'beat',
      port,
      periodMs: everyMs,
      lamport: replica.committedTime,
      root: replica.root,
      head: replica.head,
      heard: hears.map(heardName),
      network: replica.network,
      asks,
      distant,
      activeForMs,
      user: replica.user,
      pulse: later().roles.pulse(),
      offer: later().roles.offer,
    }),
    pulse: () => later().roles.pulse(),
    isKnown: (peer) => household.has(peer),
    isClosed: () => closureStore.closer() !== undefined,
    mayBeApart: (peer) => members.mayBeApart(peer),
  });

  shutdown.addFirst(() => household.addOrigins());
  shutdown.addFirst(() => neighbours.rest());
  shutdown.add(() => neighbours.leave());
  // This write fails on a full disk, so it comes late.
  afterReplica.add(() => neighbours.remember());

  const otherNetworks = new OtherNetworks({ ...context, presence: neighbours.presence, open: network.open });
  const members: Members = new Members({ ...context, neighbours, household, otherNetworks });
  members.on('change', () => emit('members'));
  neighbours.on('webAddresses', () => emit('members'));
  neighbours.on('interfaces', () => emit('network'));
  neighbours.on('nearby', () => emit('network'));

  const sharedTrust = new SharedTrust({
    lans,
    connections: () => neighbours.connections,
    isHousehold: (peer) => household.has(peer) && otherNetworks.lives(peer),
    onError: trouble('cannot trust this local network'),
  });
  neighbours.serve(sharedTrust.handlers());
  shutdown.addFirst(() => sharedTrust.stop());

  const closure = new Closure({ isOpen: network.open, bootId, store: closureStore, members, neighbours });
  closure.on('change', () => {
    neighbours.announce();
    emit('network');
  });
  shutdown.addFirst(() => void closure.removeAllListeners());

  return { members, neighbours, household, otherNetworks, sharedTrust, closure };
}

/** Returns a check for whether a computer is forgotten. A running one objects within a moment of hearing about it, which
 *  would undo the forget. It has to be disconnected before that, so this doesn't wait for a busy catalog. */
function watchForgets(
  { replica }: SessionContext,
  { catalog, onForget }: { readonly catalog: () => Catalog; readonly onForget: () => void },
): (peer: PeerId) => boolean {
  const unread = new Set<PeerId>();
  const noteForget = async (peer: PeerId): Promise<void> => {
    unread.add(peer);
    onForget();

    // The catalog listens to the replica too, and gets its turn first.
    await Promise.resolve();
    await catalog().settled();
    unread.delete(peer);
  };

  replica.listen({
    changed(_, winners) {
      for (const { key, value } of winners) {
        const peer = value && forgottenPeer(key);
        if (peer) void noteForget(peer);
      }
    },
  });
  return (peer) => unread.has(peer) || catalog().isForgotten(peer);
}

function openHousehold(
  context: SessionContext,
  { isForgotten, otherKeyOf, isClosed }: Pick<HouseholdOptions, 'isForgotten' | 'otherKeyOf' | 'isClosed'>,
): Household {
  const { network, settings, replica } = context;
  const [openNetwork] = settings.openNetworks(network.name);
  // Deriving these takes three HKDF runs, and `wasOpen` is called every second while this computer is alone.
  const openHash = storeOf(openNetwork);
  const ownHash = storeOf(network);
  return new Household({
    ...context,
    openNetwork,
    origins: () => replica.origins,
    isForgotten,
    previous: () => settings.networkBefore,
    wasOpen: () => settings.areOneHouse(openHash, ownHash),
    otherKeyOf,
    isClosed,
  });
}
