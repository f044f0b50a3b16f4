// The details below the house: copies, roles and recent events.
import type { Room } from '../../api/rooms.ts';
import { JOBS } from '../../api/rooms.ts';
import { status } from '../../api/status.ts';
import { LatestEvents } from '../../widgets/log/latest-events.tsx';
import { Icon } from '../../components/icon.tsx';
import { Panes } from '../../components/panes.tsx';
import { house as words, jobs as jobNames } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { number } from '../../locales/format.ts';
import { JOB_ICONS } from './window.tsx';
import { Protection } from '../../widgets/shortfall.tsx';

function Keeps() {
  const copies = status.value?.copies;
  const apart = status.value?.members.filter((member) => member.apart != null && member.state === 'alive') ?? [];
  const counts = Object.entries(copies?.songs ?? {}).map(([on, songs]) => [Number(on), songs] as const);
  return (
    <section>
      <h2>{words.keeps}</h2>
      <p class="soft">
        {copies == null
          ? words.counting
          : words.keepsMore(common.songs(status.value?.catalog.songs ?? 0), copies.wanted)}
      </p>
      <dl class="keeps">
        {counts.reverse().map(([on, songs]) => (
          <div key={on} class={on === 1 ? 'one' : ''} style={{ '--songs': songs }}>
            <dt>
              <Panes computers={on} /> {common.keptOn(on)}
            </dt>
            <dd class="number">{number(songs)}</dd>
          </div>
        ))}
      </dl>
      {copies != null && <Protection copies={copies} />}
      {apart.map(({ id, name }) => (
        <p key={id} class="small" dir="auto">
          {words.apart(name)}
        </p>
      ))}
    </section>
  );
}

export function HouseDetails({ all }: { readonly all: readonly Room[] }) {
  const held = JOBS.flatMap((job) => {
    const holder = all.find(({ jobs }) => jobs.includes(job));
    return holder === undefined ? [] : [[job, holder.name] as const];
  });
  return (
    <div class="cellar night">
      <Keeps />
      <section>
        <h2>{words.work}</h2>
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
      </section>
      <LatestEvents />
    </div>
  );
}
