// The House page: whether the music is safe, which computers may be switched off, and the house's people and devices.
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { StatusJson } from '../../../lib/api/status.ts';
import { useActivityPolling } from '../../api/activity.ts';
import { type Room, rooms, wires } from '../../api/rooms.ts';
import { isGuest } from '../../api/session.ts';
import { refreshStatus, status } from '../../api/status.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Person } from '../../components/person.tsx';
import { house as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { Demo, useDemo } from './demo.tsx';
import { Facade } from './facade.tsx';
import { HouseDetails } from './house-details.tsx';
import { HouseLinks } from './house-links.tsx';
import { HouseSections } from './house-sections.tsx';
import './house.css';
import { Safety } from './safety.tsx';

/** No event announces a change in the connections between other computers. */
const RECHECK_MS = 30_000;
/** Sending a song to another computer only takes seconds. */
const ACTIVITY_MS = 1_000;

function Presence({ all }: { readonly all: readonly Room[] }): VNode {
  const on = all.filter(({ isOnline }) => isOnline).length;
  const unreachable = all.filter(({ isOnline, isUnreachable }) => !isOnline && isUnreachable).length;
  const people = [...new Set(all.flatMap(({ listeners }) => listeners.map(({ person }) => person)))];
  return (
    <>
      <h2>{words.on({ on, off: all.length - on - unreachable, unreachable })}</h2>
      {people.length > 0 && (
        <p class="house-people">
          {people.map((name) => (
            <Person key={name} name={name} />
          ))}
          <span>{words.listen(people.length)}</span>
        </p>
      )}
      {all.length > 1 && <p class="house-hint soft small">{words.hint}</p>}
    </>
  );
}

function Scene({ now }: { readonly now: StatusJson }): VNode {
  const all = rooms.value;
  const demo = useDemo();
  useActivityPolling(ACTIVITY_MS);
  useEffect(() => {
    refreshStatus();
    return pollWhileVisible(refreshStatus, RECHECK_MS);
  }, []);
  return (
    <div class="house-page">
      <section class="house-scene">
        {demo.length > 0 && <Demo computers={demo} />}
        <div class="house-say">
          <Safety now={now} />
          <HouseLinks />
          <Presence all={all} />
        </div>
        <Facade rooms={all} wires={wires.value} />
      </section>
      <HouseDetails all={all} />
    </div>
  );
}

export function House(): VNode {
  return (
    <>
      {status.value ? <Scene now={status.value} /> : <h1>{common.housePage}</h1>}
      {!isGuest.value && <HouseSections />}
    </>
  );
}
