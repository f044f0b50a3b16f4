// Connects the duties of this machine with the rest of its session: neighbours, music, and what people are told.
import type { PeerId } from '../../../lib/ids.ts';
import { Duties } from '../../coordination/duties.ts';
import { DutyTraffic } from '../../coordination/duty-traffic.ts';
import { CoordinationReports } from '../../coordination/reports.ts';
import type { Suggestions } from '../../recommendations/suggestions.ts';
import { mayOpenEpoch } from '../../replication/epoch-budget.ts';
import type { Replica } from '../../replication/replica.ts';
import type { Change } from '../../replication/transaction.ts';
import type { Neighbourhood } from '../../transport/transport.ts';
import type { Music } from './music.ts';
import type { SessionOptions } from './options.ts';
import type { NetworkStores } from './stores.ts';

export interface OpenDutiesOptions {
  /** Only its neighbours and its replica have to be there already. */
  readonly session: {
    readonly neighbours: Neighbourhood;
    readonly replica: Replica;
    readonly music: Music;
    readonly suggestions: Suggestions;
    readonly behind: number;
    mayBeApart(peer: PeerId): boolean;
  };
  readonly options: SessionOptions;
  readonly stores: NetworkStores;
  readonly trouble: (what: string) => (error: unknown) => void;
}

export function openDuties({ session, options, stores, trouble }: OpenDutiesOptions): {
  readonly duties: Duties;
  readonly dutyTraffic: DutyTraffic;
} {
  const { identity, name, known, clock, log, roles, programs, httpPort, httpUrl, onChange } = options;
  const { bootId, random, claims, stored, written } = stores;
  const { neighbours, replica } = session;
  const { paths } = neighbours;
  const self = identity.peer;
  const record = async (change: Change): Promise<void> => {
    if (replica.head || (await mayOpenEpoch(stores.store, self, clock.wall()))) await replica.write([change]);
  };
  const reports = new CoordinationReports({
    self,
    name,
    nameOf: (peer) => known.nameOf(peer) ?? '',
    wall: () => clock.wall(),
    log,
    written,
    // A lone machine elects itself, and nobody needs to read that.
    write: (change) => {
      if (dutyTraffic.voters.size > 0) record(change).catch(trouble('cannot write the event log'));
    },
  });
  const duties: Duties = new Duties({
    self,
    bootId,
    random,
    clock,
    claims,
    stored,
    roles,
    programs,
    context: () => ({ httpPort, httpUrl }),
    processService: (role) => (role === 'recommendations' ? session.suggestions.service : undefined),
    isSynced: () => session.behind === 0,
    links: () => [...dutyTraffic.voters].filter((peer) => neighbours.isLinked(peer)).length,
    lives: (peer) => dutyTraffic.voters.has(peer),
    ask: (peer, method, params) => paths.sync(peer, (link) => link.request(method, params)),
    carryOut: (effect) => dutyTraffic.carryOut(effect),
    tell: (news) => reports.tell(news),
    onRole: (change) => {
      reports.role(change);
      if (change.role === 'music') session.music.copies.role(change.state === 'held' ? change.token : undefined);
    },
    onChange: () => {
      dutyTraffic.nameRoles();
      onChange('members');
    },
    onService: (failure) => log('service', failure),
    trouble,
  });
  const mayVote = (peer: PeerId): boolean => !session.mayBeApart(peer) && !neighbours.presence.isDistant(peer);
  const dutyTraffic: DutyTraffic = new DutyTraffic({ self, duties, neighbours, mayVote, clock, log, trouble });
  return { duties, dutyTraffic };
}
