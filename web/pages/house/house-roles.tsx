// Which computer holds each role.
import type { VNode } from 'preact';
import { type Job, JOBS, houseComputers } from '../../state/house-computers.ts';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { house as words, jobs as jobNames } from '../../locales/later-texts.ts';

const JOB_ICONS = {
  gateway: 'door',
  coordinator: 'key',
  music: 'copies',
  users: 'book',
  recommendations: 'spark',
} as const satisfies Readonly<Record<Job, IconName>>;

function Roles(): VNode {
  const all = houseComputers.value;
  const held = JOBS.flatMap((job) => {
    const holder = all.find(({ jobs }) => jobs.includes(job));
    return holder === undefined ? [] : [[job, holder.name] as const];
  });
  return (
    <>
      <p class="soft">{all.some(({ isOnline, isRemote }) => isOnline && isRemote) ? words.workHere : words.workMore}</p>
      <ul class="work">
        {held.map(([job, holder]) => (
          <li key={job} class="setting">
            <Icon name={JOB_ICONS[job]} />
            <span class="setting-text">
              <b>{jobNames[job][0]}</b>
              <span class="small soft">{jobNames[job][1]}</span>
            </span>
            <span dir="auto">{holder}</span>
          </li>
        ))}
      </ul>
    </>
  );
}

export const HouseRoles = (): VNode => (
  <CollapsedSection id="roles" title={words.work}>
    <Roles />
  </CollapsedSection>
);
