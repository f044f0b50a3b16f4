// Simulates the outage of one computer for the preview. Nothing is switched off.
import type { OutageJson } from '../../../lib/api/house.ts';
import type { Job, Room, Wire } from '../../api/rooms.ts';

export interface HouseState {
  readonly rooms: readonly Room[];
  readonly wires: readonly Wire[];
}

/** The computers that would take over the offline one's roles. */
export function jobsAfter({ coordinator, roles }: OutageJson, room: Room): ReadonlyMap<Job, string | null> {
  const jobs = new Map<Job, string | null>(roles.map(({ role, to }) => [role, to]));
  if (room.jobs.includes('coordinator')) jobs.set('coordinator', coordinator);
  return jobs;
}

export function simulateOutage(leaving: Room, off: OutageJson, { rooms, wires }: HouseState): HouseState {
  const jobs = jobsAfter(off, leaving);
  const sources = new Map(
    off.listeners.flatMap(({ player, from: [first] }) => (first ? [[player, first] as const] : [])),
  );
  const changed = rooms.map((room): Room => {
    if (room.id === leaving.id) return { ...room, isOnline: false, jobs: [], listeners: [], heardAt: 0 };
    const more = [...jobs].filter(([, to]) => to === room.id).map(([job]) => job);
    return more.length === 0 ? room : { ...room, jobs: [...room.jobs, ...more] };
  });
  const moved = wires.flatMap((wire): Wire[] => {
    if (wire.to === leaving.id) return [];
    if (wire.from !== leaving.id) return [wire];
    const there = rooms.find(({ id }) => id === wire.to);
    const from = wire.isCopy ? undefined : there?.listeners.map(({ player }) => sources.get(player)).find(Boolean);
    return from === undefined || from === wire.to ? [] : [{ ...wire, from }];
  });
  return { rooms: changed, wires: moved };
}
