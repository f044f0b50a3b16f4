// The Your house page: online computers, their listeners, and the effect of switching one off.
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { status } from '../../api/status.ts';
import { type Room, rooms, wires } from '../../api/rooms.ts';
import { Person } from '../../components/person.tsx';
import { copies as copyWords, house as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { HouseDetails } from './house-details.tsx';
import { HouseLinks } from './house-links.tsx';
import { Facade } from './facade.tsx';
import './house.css';
import { simulateOutage } from './simulate-outage.ts';
import { NetworkTrouble } from './trouble.tsx';
import { Unreachable } from './unreachable.tsx';
import { useOutage, WhatIf } from './what-if.tsx';
import { size } from '../../locales/format.ts';

const peopleIn = (all: readonly Room[]): readonly string[] => [
  ...new Set(all.flatMap(({ listeners }) => listeners.map(({ person }) => person))),
];

function Say({ all }: { readonly all: readonly Room[] }) {
  const on = all.filter(({ isOnline }) => isOnline).length;
  const unreachable = all.filter(({ isOnline, isUnreachable }) => !isOnline && isUnreachable).length;
  const missing = status.value?.copies?.missing ?? 0;
  const shortfall = status.value?.copies?.shortfall;
  const unreadable = status.value?.copies?.unreadable ?? [];
  const isExplained = unreadable.length > 0 && on === all.length;
  const people = peopleIn(all);
  return (
    <>
      <h1>
        {words.on({ on, off: all.length - on - unreachable, unreachable })}
        <br />
        {missing === 0 ? words.nothingLost : words.away(missing)}
      </h1>
      <HouseLinks />
      {missing > 0 && !isExplained && (
        <p class="house-away">
          {unreachable > 0 ? words.awayUnreachable : on < all.length ? words.awayMore : words.awayElsewhere}
        </p>
      )}
      {unreadable.map(({ id, name, songs, folders, folderNames }) => (
        <p key={id} class="house-away" dir="auto">
          {folders > 0 ? words.unreadableFolders(name, folders, folderNames) : words.damagedFiles(name)}{' '}
          {songs > 0 && words.uncounted(songs)}
        </p>
      ))}
      {shortfall && <p class="house-away">{copyWords.shortfall(shortfall.songs, size(shortfall.bytes))}</p>}
      <NetworkTrouble />
      <Unreachable />
      {people.length > 0 && (
        <p class="house-people">
          {people.map((name) => (
            <Person key={name} name={name} />
          ))}
          <span>{words.listen(people.length)}</span>
        </p>
      )}
      <p class="house-explain">{words.explain}</p>
      <ul class="house-key small">
        <li>
          <i class="key-song" /> {words.aSong}
        </li>
        <li>
          <i class="key-copy" /> {words.aCopy}
        </li>
      </ul>
    </>
  );
}

function Scene({ here }: { readonly here: Room }) {
  const chosen = useSignal(here.id);
  /** Whether the chosen computer's outage is being previewed. */
  const isTried = useSignal(false);
  const now = { rooms: rooms.value, wires: wires.value };
  const room = now.rooms.find(({ id }) => id === chosen.value) ?? here;
  const off = useOutage(room.id);
  const isPossible = room.isOnline && now.rooms.some(({ id, isOnline }) => isOnline && id !== room.id);
  // The preview ends when another computer is chosen, or when this one really goes offline.
  useEffect(() => void (isTried.value = false), [room.id, isPossible]);
  const isRehearsal = isTried.value && isPossible && off !== undefined;
  const shown = isRehearsal ? simulateOutage(room, off, now) : now;
  return (
    <div class="house-page">
      <section class="house-scene">
        <div class="house-say">
          {!isRehearsal && <Say all={now.rooms} />}
          <WhatIf
            room={room}
            off={off}
            isRehearsal={isRehearsal}
            onShow={isPossible && off !== undefined ? () => (isTried.value = !isRehearsal) : undefined}
          />
        </div>
        <Facade picture={shown} chosen={room.id} onChoose={(id) => (chosen.value = id)} />
      </section>
      <HouseDetails all={now.rooms} chosen={room} off={off} />
    </div>
  );
}

export function House() {
  const here = rooms.value.find(({ isLocal }) => isLocal);
  return here === undefined ? <h1>{common.housePage}</h1> : <Scene here={here} />;
}
