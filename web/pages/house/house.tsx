// The House page: whether the music is safe, the drawing of its computers, and what belongs to the whole house.
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { StatusJson } from '../../../lib/api/status.ts';
import { useActivityPolling } from '../../api/activity.ts';
import { isInOtherHouse } from '../../state/computer-state.ts';
import { type HouseComputer, houseComputers, wires } from '../../state/house-computers.ts';
import { api } from '../../api/client.ts';
import { refreshStatus, status } from '../../api/status.ts';
import { isVisible, pollWhileVisible } from '../../api/visibility.ts';
import { Person } from '../../components/person.tsx';
import { house as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { Demo, useDemo } from './demo.tsx';
import { Facade } from './facade.tsx';
import { HouseSections } from './house-sections.tsx';
import './house.css';
import { Safety } from './safety.tsx';

/** No event announces a change in the connections between other computers. A woken house stays active for longer. */
const RECHECK_MS = 30_000;
/** Sending a song to another computer only takes seconds. */
const ACTIVITY_MS = 1_000;

/** Someone who is watching the house should see at once that a computer has gone. A hidden page lets it rest. */
function recheck(): void {
  refreshStatus();
  if (isVisible.peek()) api('GET /api/house', { query: { wake: true } }).catch(console.warn);
}

function Presence({ all }: { readonly all: readonly HouseComputer[] }): VNode {
  const on = all.filter(({ isOnline }) => isOnline).length;
  const unreachable = all.filter((one) => !one.isOnline && (one.isUnreachable || isInOtherHouse(one))).length;
  const people = [...new Set(all.flatMap(({ listeners }) => listeners.map(({ person }) => person)))];
  return (
    <div class="house-presence">
      <h2>{words.on({ on, off: all.length - on - unreachable, unreachable })}</h2>
      {people.length > 0 && (
        <p class="house-people">
          {people.map((name) => (
            <Person key={name} name={name} />
          ))}
          <span>{words.listen(people.length)}</span>
        </p>
      )}
    </div>
  );
}

function Scene({ now }: { readonly now: StatusJson }): VNode {
  const all = houseComputers.value;
  const demo = useDemo();
  useActivityPolling(ACTIVITY_MS);
  useEffect(() => {
    recheck();
    return pollWhileVisible(recheck, RECHECK_MS);
  }, []);
  return (
    <div class="house-page">
      {demo.length > 0 && <Demo computers={demo} />}
      <div class="house-say">
        <Safety now={now} />
      </div>
      <Facade computers={all} wires={wires.value} />
      <Presence all={all} />
    </div>
  );
}

export function House(): VNode {
  return (
    <>
      {status.value ? <Scene now={status.value} /> : <h1>{common.housePage}</h1>}
      <HouseSections />
    </>
  );
}
