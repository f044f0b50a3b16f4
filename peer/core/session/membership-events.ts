// Tells the neighbours of a session each beat, and answers when they say something, come or go.
import type { BootId, PeerId } from '../../../lib/ids.ts';
import { type Beat, heardName } from '../../../lib/protocol/messages.ts';
import type { Duties } from '../../coordination/duties.ts';
import type { DutyTraffic } from '../../coordination/duty-traffic.ts';
import type { Suggestions } from '../../recommendations/suggestions.ts';
import type { OtherNetworks } from '../../replication/other-networks.ts';
import type { Replica } from '../../replication/replica.ts';
import type { Settled } from '../../replication/settled.ts';
import type { MemberChange, Said } from '../../transport/presence.ts';
import type { Heard, Neighbourhood } from '../../transport/transport.ts';
import type { Music } from './music.ts';
import type { Household } from '../../members/household.ts';

export interface NeighbourTalkOptions {
  readonly session: {
    readonly neighbours: Neighbourhood;
    readonly replica: Replica;
    readonly music: Music;
    readonly duties: Duties;
    readonly otherNetworks: OtherNetworks;
    readonly suggestions: Suggestions;
    readonly household: Household;
  };
  readonly bootId: BootId;
  /** Port of this machine for other peers. */
  readonly port: number;
  readonly dutyTraffic: DutyTraffic;
  readonly settled: Settled;
  readonly onMembers: () => void;
}

export class NeighbourTalk {
  readonly #options: NeighbourTalkOptions;

  constructor(options: NeighbourTalkOptions) {
    this.#options = options;
  }

  /** Call this before the session listens on the network. */
  follow(): void {
    const { session, bootId, dutyTraffic, onMembers } = this.#options;
    const { neighbours, replica, music } = session;
    neighbours.on('message', (heard) => this.#heard(heard));
    neighbours.on('member', (change) => this.#memberChanged(change));
    neighbours.on('arrived', () => session.duties.feed({ kind: 'arrived' }));
    neighbours.on('moved', (peer) => {
      dutyTraffic.reviewVoter(peer);
      music.linksChanged();
      music.copies.moved(peer);
      onMembers();
    });
    neighbours.on('linked', (peer) => {
      replica.feed({ kind: 'linked', peer });
      onMembers();
    });
    neighbours.on('reach', () => music.linksChanged());
    neighbours.on('clone', (other) => replica.feed({ kind: 'cloned', yields: bootId < other }));
  }

  beat({ everyMs, hears, asks, distant = false }: Said): Beat {
    const { session, port } = this.#options;
    const { replica, duties } = session;
    return {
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
      user: replica.user,
      pulse: duties.pulse(),
      offer: duties.offer,
    };
  }

  #heard({ peer, bootId, message }: Heard): void {
    const { session, dutyTraffic } = this.#options;
    const { replica, duties } = session;
    switch (message.kind) {
      case 'beat':
        replica.feed({ kind: 'beat', from: peer, beat: message });
        this.#meet(peer, message);
        dutyTraffic.reviewVoter(peer);
        // A beat that was still in the tunnel when a laptop came home names the coordinator of another LAN.
        if (!message.distant) dutyTraffic.pulsed(peer, bootId, message.pulse, message.offer);
        return;
      case 'operations':
        replica.feed({ kind: 'operations', from: peer, network: message.network, operations: message.operations });
        return;
      case 'pulse':
        dutyTraffic.pulsed(peer, bootId, message.pulse);
        return;
      case 'pong':
        if (dutyTraffic.voters.has(peer)) duties.feed({ kind: 'answered', peer });
        return;
      default:
        if (dutyTraffic.voters.has(peer)) duties.feed({ kind: 'message', from: peer, message });
    }
  }

  /** Finds out from a beat whether its sender is in our network. */
  #meet(peer: PeerId, beat: Beat): void {
    const { settled, session, onMembers } = this.#options;
    const { otherNetworks, neighbours, household } = session;
    const isOurs = otherNetworks.meet(peer, beat);
    if (isOurs && neighbours.isLinked(peer) && household.add(peer)) onMembers();
    // New machines of one network know only after a while that it is one, and their pages are open already.
    if (otherNetworks.of(peer) === undefined) neighbours.webPages.lives(peer);
    else neighbours.webPages.isForeign(peer);
    // Events of other networks never come here, nor do those of a process that has left.
    if (isOurs && neighbours.presence.lives(peer)) settled.beat(peer, beat);
    else settled.gone(peer);
  }

  #memberChanged(change: MemberChange): void {
    const { session, dutyTraffic, settled, onMembers } = this.#options;
    const { peer, from, to, reason } = change;
    dutyTraffic.memberChanged(change);
    // A suspect was here all the time, unless its process is a new one.
    if (to === 'alive' && (from !== 'suspect' || reason === 'restarted')) settled.came(peer);
    if (to === 'dead' || to === 'left') {
      settled.gone(peer);
      session.otherNetworks.gone(peer);
      session.replica.feed({ kind: 'gone', peer });
    }
    session.suggestions.machinesChanged();
    if (to === 'alive') session.music.came(peer);
    else if (to === 'suspect') session.music.linksChanged();
    else session.music.went(peer);
    onMembers();
  }
}
