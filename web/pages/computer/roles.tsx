// A computer's roles, and who would take them over.
import type { VNode } from 'preact';
import type { OutageJson } from '../../../lib/api/house.ts';
import { entryFor, type LaterValue } from '../../../lib/api/later-values.ts';
import { type Job, type Room, rooms } from '../../api/rooms.ts';
import { nameOf } from '../../api/status.ts';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { house as words, jobs as jobNames } from '../../locales/later-texts.ts';

function successorsOf(room: Room, { roles, coordinator }: OutageJson): readonly string[] {
  const moves = new Map<Job | LaterValue, string | null>(roles.map(({ role, to }) => [role, to]));
  if (room.jobs.includes('coordinator')) moves.set('coordinator', coordinator);
  const jobs = new Map<string | null, string[]>();
  for (const [job, to] of moves) jobs.set(to, [...(jobs.get(to) ?? []), entryFor(jobNames, job)?.[0] ?? job]);
  const hasRemote = rooms.value.some(({ isOnline, isRemote }) => isOnline && isRemote);
  const takers = [...jobs].map(([to, names]) => {
    const all = names.join(', ');
    return to === null
      ? (hasRemote ? words.nobodyHere : words.nobody)(all)
      : words.takesOver(nameOf(to) ?? words.anotherOne, all);
  });
  return room.isRemote ? [...takers, words.remoteRoles] : takers;
}

interface RolesProps {
  readonly room: Room;
  readonly outage: OutageJson | undefined;
}

export function Roles({ room, outage }: RolesProps): VNode | null {
  if (!room.isOnline || room.isUnreachable || (room.jobs.length === 0 && !room.isRemote)) return null;
  return (
    <CollapsedSection id="roles" title={words.work}>
      {room.jobs.map((job) => (
        <p key={job} class="setting-text">
          <b>{jobNames[job][0]}</b>
          <span class="small soft">{jobNames[job][1]}</span>
        </p>
      ))}
      {outage && (
        <p class="soft" dir="auto">
          {words.whatIf(room.name)} {successorsOf(room, outage).join(' ')}
        </p>
      )}
    </CollapsedSection>
  );
}
