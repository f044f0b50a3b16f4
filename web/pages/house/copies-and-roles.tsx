// How many computers keep each song, and which computer holds each role.
import type { VNode } from 'preact';
import { type Job, JOBS, rooms } from '../../api/rooms.ts';
import { status } from '../../api/status.ts';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { Panes } from '../../components/panes.tsx';
import { number } from '../../locales/format.ts';
import { house as words, jobs as jobNames } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';

const JOB_ICONS = {
  gateway: 'door',
  coordinator: 'key',
  music: 'copies',
  users: 'book',
  recommendations: 'spark',
} as const satisfies Readonly<Record<Job, IconName>>;

function Copies(): VNode | null {
  const copies = status.value?.copies;
  if (!copies) return null;
  const counts = Object.entries(copies.songs).map(([on, songs]) => [Number(on), songs] as const);
  const hasUnsafe = rooms.value.some(({ onlyUnsafe }) => onlyUnsafe > 0);
  return (
    <>
      <p class="soft">{words.keepsMore(copies.wanted)}</p>
      <ul class="keeps">
        {counts.reverse().map(([on, songs]) => (
          <li key={on} class={on === 1 && hasUnsafe ? 'setting setting-fault' : 'setting'}>
            <Panes computers={on} />
            <span class="setting-text">{common.keptOn(on)}</span>
            <span class="number">{number(songs)}</span>
          </li>
        ))}
      </ul>
    </>
  );
}

function Roles(): VNode {
  const all = rooms.value;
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

export const CopiesAndRoles = (): VNode => (
  <CollapsedSection id="roles" title={words.copiesAndRoles}>
    <Copies />
    <Roles />
  </CollapsedSection>
);
