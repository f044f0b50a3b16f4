// A computer's roles, and who would take them over.
import type { VNode } from 'preact';
import type { OutageJson } from '../../../lib/api/house.ts';
import { entryFor, type LaterValue } from '../../../lib/api/later-values.ts';
import { type Job, type HouseComputer, houseComputers } from '../../state/house-computers.ts';
import { nameOf } from '../../api/status.ts';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { house as words, jobs as jobNames } from '../../locales/later-texts.ts';

function successorsOf(computer: HouseComputer, { roles, coordinator }: OutageJson): readonly string[] {
  const moves = new Map<Job | LaterValue, string | null>(roles.map(({ role, to }) => [role, to]));
  if (computer.jobs.includes('coordinator')) moves.set('coordinator', coordinator);
  const jobs = new Map<string | null, string[]>();
  for (const [job, to] of moves) jobs.set(to, [...(jobs.get(to) ?? []), entryFor(jobNames, job)?.[0] ?? job]);
  const hasRemote = houseComputers.value.some(({ isOnline, isRemote }) => isOnline && isRemote);
  const takers = [...jobs].map(([to, names]) => {
    const all = names.join(', ');
    return to === null
      ? (hasRemote ? words.nobodyHere : words.nobody)(all)
      : words.takesOver(nameOf(to) ?? words.anotherOne, all);
  });
  return computer.isRemote ? [...takers, words.remoteRoles] : takers;
}

interface RolesProps {
  readonly computer: HouseComputer;
  readonly outage: OutageJson | undefined;
}

export function Roles({ computer, outage }: RolesProps): VNode | null {
  if (!computer.isOnline || computer.isUnreachable || (computer.jobs.length === 0 && !computer.isRemote)) return null;
  return (
    <CollapsedSection id="roles" title={words.work}>
      {computer.jobs.map((job) => (
        <p key={job} class="setting-text">
          <b>{jobNames[job][0]}</b>
          <span class="small soft">{jobNames[job][1]}</span>
        </p>
      ))}
      {outage && (
        <p class="soft" dir="auto">
          {words.whatIf(computer.name)} {successorsOf(computer, outage).join(' ')}
        </p>
      )}
    </CollapsedSection>
  );
}
