// The details below the house: copies, roles and recent events.
import type { Room } from '../../api/rooms.ts';
import { isOnlyComputer, JOBS, rooms } from '../../api/rooms.ts';
import { status } from '../../api/status.ts';
import { LatestEvents } from '../../widgets/log/latest-events.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { Panes } from '../../components/panes.tsx';
import { house as words, jobs as jobNames } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { number } from '../../locales/format.ts';
import type { VNode } from 'preact';

const JOB_ICONS = {
  gateway: 'door',
  coordinator: 'key',
  music: 'copies',
  users: 'book',
  recommendations: 'spark',
} as const satisfies Readonly<Record<Room['jobs'][number], IconName>>;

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

export function HouseDetails({ all }: { readonly all: readonly Room[] }): VNode {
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
          </details>
        </Keeps>
      )}
      <LatestEvents />
    </div>
  );
}
