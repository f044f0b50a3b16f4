// The invariants of a healthy house that changes pace: one without faults, on a network that loses little unicast.
import type { Millis } from '../../lib/time.ts';
import type { CoordinatingPeer, CoordinationFact } from './coordinating-peer.ts';
import type { Invariant, World } from './world.ts';

type Check = Invariant<CoordinatingPeer>;

/** By then the first election is over and every role has its holder. */
const SETTLED_MS: Millis = 6_000;
/** Late heartbeats move the end of the active time by no more than this. */
const LATE_MS: Millis = 1_000;

const isHealthy = ({ scenario, scheduler }: World<CoordinatingPeer>): boolean =>
  scenario.name === 'pace-healthy' && scheduler.now > SETTLED_MS;

export const keepsEverybody = (): Check => ({
  name: 'a healthy house loses no member or role by changing pace',
  told: (machine, told, world) => {
    const fact = told as CoordinationFact;
    if (!isHealthy(world)) return null;
    if (fact.kind === 'gone') return `${machine.name} has lost the member ${fact.peer.slice(0, 8)}`;
    if (fact.kind === 'drop') return `${machine.name} has lost the role ${fact.role}`;
    return fact.kind === 'news' ? `${machine.name} reports a change (${fact.news.kind})` : null;
  },
});

export function restsWhenIdle(): Check {
  let reasonAt = SETTLED_MS;
  return {
    name: 'a healthy house rests when nobody has a reason, unless a member cannot',
    told: (_machine, told, { scheduler }) => {
      if ((told as CoordinationFact).kind === 'reason') reasonAt = Math.max(reasonAt, scheduler.now);
      return null;
    },
    stepped: (machine, world) => {
      const { paces } = world.scenario;
      if (!paces || !isHealthy(world)) return null;
      const pace = machine.peer?.membership.pace.current;
      if (world.running.some(({ peer }) => !peer?.canRest)) {
        return pace === 'resting' ? `${machine.name} rests, although a member cannot` : null;
      }
      const idleMs = world.scheduler.now - reasonAt;
      const isOverdue = idleMs > paces.activeForMs + LATE_MS;
      return pace === 'active' && isOverdue ? `${machine.name} is active ${idleMs} ms after the last reason` : null;
    },
  };
}
