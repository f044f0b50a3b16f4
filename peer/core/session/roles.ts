// Opens the elections and roles, and connects them to the other members and to the event log.
import type { PeerId } from '../../../lib/ids.ts';
import { Duties } from '../../coordination/duties.ts';
import { DutyTraffic } from '../../coordination/duty-traffic.ts';
import { CoordinationReports } from '../../coordination/reports.ts';
import type { Suggestions } from '../../recommendations/suggestions.ts';
import { mayOpenEpoch } from '../../replication/epoch-budget.ts';
import type { Change } from '../../replication/transaction.ts';
import { withAudience } from '../../transport/requests/declared.ts';
import type { Joining } from '../../replication/joining.ts';
import type { MemberParts } from './members.ts';
import type { SessionContext } from './stores.ts';

export interface RoleParts {
  readonly roles: Duties;
  /** Passes this computer's roles to others. Await it before `stop`, because it needs the connections. */
  readonly handOver: () => Promise<void>;
}

export function openRoles(
  context: SessionContext & MemberParts,
  later: () => { readonly suggestions: Suggestions; readonly joining: Joining },
): RoleParts {
  const { self, clock, log, store, replica, members, neighbours, closure, httpPort, httpUrl, emit, shutdown, trouble } =
    context;
  const record = async (change: Change): Promise<void> => {
    // A start's first write opens an epoch, which is kept for good, so a peer that keeps restarting skips these events.
    if (replica.head || (await mayOpenEpoch(store, self, clock.wall()))) await replica.write([change]);
  };
  const reports = new CoordinationReports({
    ...context,
    nameOf: (peer) => context.known.nameOf(peer) ?? '',
    wall: () => clock.wall(),
    // A lone computer elects itself, which is only worth an entry in the log if it takes over from another.
    write: (change, predecessor) => {
      const isTakeover = predecessor !== null && predecessor !== self;
      if (isTakeover || traffic.voters.size > 0) record(change).catch(trouble('cannot write the event log'));
    },
  });
  const roles: Duties = new Duties({
    ...context,
    // The shared address must not lead to a computer that refuses browsers.
    roles: () => context.allowedRoles.filter((role) => role !== 'gateway' || closure.closer === undefined),
    context: () => ({ httpPort, httpUrl }),
    processService: (role) => (role === 'recommendations' ? later().suggestions.service : undefined),
    isSynced: () => replica.behind === 0 && !later().joining.isRunning,
    links: () => [...traffic.voters].filter((peer) => neighbours.isLinked(peer)).length,
    lives: (peer) => traffic.voters.has(peer),
    ask: members.ask,
    carryOut: (effect) => traffic.carryOut(effect),
    tell: (news) => reports.tell(news),
    onChange: () => {
      traffic.nameRoles();
      emit('members');
    },
    onService: (failure) => log('service', failure),
  });
  roles.on('role', (change) => reports.role(change));
  closure.on('change', () => roles.renewOffer());
  neighbours.serve(withAudience('connected', roles.handlers()));
  shutdown.addFirst(() => roles.stop());

  const mayVote = (peer: PeerId): boolean => !members.mayBeApart(peer) && !members.isDistant(peer);
  const traffic: DutyTraffic = new DutyTraffic({ ...context, duties: roles, mayVote });
  members.on('state', (change) => traffic.memberChanged(change));
  members.on('moved', (peer) => traffic.reviewVoter(peer));
  members.on('pace', (pace) => roles.setPace(pace));
  neighbours.on('arrived', () => roles.feed({ kind: 'arrived' }));
  neighbours.on('message', ({ peer, bootId, message }) => {
    if (message.kind === 'beat') {
      traffic.reviewVoter(peer);
      // A beat that was still in the tunnel when a laptop came home names the coordinator of another LAN.
      if (!message.distant) traffic.pulsed(peer, bootId, message.pulse, message.offer);
    } else if (message.kind === 'pulse') traffic.pulsed(peer, bootId, message.pulse);
    else if (message.kind !== 'operations' && traffic.voters.has(peer))
      roles.feed(message.kind === 'pong' ? { kind: 'answered', peer } : { kind: 'message', from: peer, message });
  });
  return { roles, handOver: () => traffic.handOver() };
}
