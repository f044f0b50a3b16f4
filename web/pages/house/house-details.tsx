// The details below the house: copies, roles and recent events.
import type { Job, Room } from '../../api/rooms.ts';
import { isOnlyComputer, JOBS, rooms } from '../../api/rooms.ts';
import { nameOf, status } from '../../api/status.ts';
import { LatestEvents } from '../../widgets/log/latest-events.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { Panes } from '../../components/panes.tsx';
import { house as words, jobs as jobNames } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { number } from '../../locales/format.ts';
import type { OutageJson } from '../../../lib/api/house.ts';
import { entryFor, type LaterValue } from '../../../lib/api/later-values.ts';
import type { VNode } from 'preact';

const JOB_ICONS = {
  gateway: 'door',
  coordinator: 'key',
  music: 'copies',
  users: 'book',
  recommendations: 'spark',
} as const satisfies Readonly<Record<Room['jobs'][number], IconName>>;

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

function Keeps({ children }: { readonly children: VNode }) {
  const copies = status.value?.copies;
  const counts = Object.entries(copies?.songs ?? {}).map(([on, songs]) => [Number(on), songs] as const);
  return (
    <section>
      <h2>{words.keeps}</h2>
      {copies != null && <p class="soft">{words.keepsMore(copies.wanted)}</p>}
      <dl class="keeps">
        {counts.reverse().map(([on, songs]) => (
          <div
            key={on}
            class={on === 1 && rooms.value.some(({ onlyUnsafe }) => onlyUnsafe > 0) ? 'one' : ''}
            style={{ '--songs': songs }}
          >
            <dt>
              <Panes computers={on} /> {common.keptOn(on)}
            </dt>
            <dd class="number">{number(songs)}</dd>
          </div>
        ))}
      </dl>
      {children}
    </section>
  );
}

interface HouseDetailsProps {
  readonly all: readonly Room[];
  readonly chosen: Room;
  readonly outage: OutageJson | undefined;
}

export function HouseDetails({ all, chosen, outage }: HouseDetailsProps) {
  const successors = outage && chosen.isOnline && !chosen.isUnreachable ? successorsOf(chosen, outage) : [];
  const held = JOBS.flatMap((job) => {
    const holder = all.find(({ jobs }) => jobs.includes(job));
    return holder === undefined ? [] : [[job, holder.name] as const];
  });
  return (
    <div class="cellar night">
      {!isOnlyComputer.value && (
        <Keeps>
          <details class="house-roles">
            <summary>{words.work}</summary>
            <p class="soft">
              {all.some(({ isOnline, isRemote }) => isOnline && isRemote) ? words.workHere : words.workMore}
            </p>
            <ul class="work">
              {held.map(([job, holder]) => (
                <li key={job}>
                  <Icon name={JOB_ICONS[job]} />
                  <span>
                    <b>{jobNames[job][0]}</b>
                    <span class="small soft">{jobNames[job][1]}</span>
                  </span>
                  <span class="push" dir="auto">
                    {holder}
                  </span>
                </li>
              ))}
            </ul>
            {successors.length > 0 && (
              <p class="soft" dir="auto">
                {words.whatIf(chosen.name)} {successors.join(' ')}
              </p>
            )}
          </details>
        </Keeps>
      )}
      <LatestEvents />
    </div>
  );
}
