// A computer drawn as a window, with its playback and songs. It links to the computer's page.
import type { Listener, HouseComputer, Wire } from '../../state/house-computers.ts';
import { isOnlyComputer, isPlayingAudio } from '../../state/house-computers.ts';
import { nameOf, status } from '../../api/status.ts';
import { Cover } from '../../components/cover.tsx';
import { Icon } from '../../components/icon.tsx';
import { Panes } from '../../components/panes.tsx';
import { Person } from '../../components/person.tsx';
import { house as words, thisComputer } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { number, transferRate } from '../../locales/format.ts';
import { displayName } from '../../components/names.ts';
import { stateOf } from '../../state/computer-state.ts';
import { THIS_COMPUTER } from '../../state/settings-sections.ts';
import { isThisComputer } from '../../widgets/settings/computer-settings.ts';

export const pageOf = (id: string): string => (id === status.value?.peer.id ? THIS_COMPUTER : `/house/computers/${id}`);

/** How fast music comes or goes, whichever is more, and where. */
function Rate({ id, wires }: { readonly id: string; readonly wires: readonly Wire[] }) {
  const sum = (some: readonly Wire[]): number => some.reduce((all, { bytesPerSecond }) => all + bytesPerSecond, 0);
  const goes = wires.filter(({ from }) => from === id);
  const comes = wires.filter(({ to }) => to === id);
  const [first] = goes;
  const [source] = comes;
  if (first === undefined && source === undefined) return null;

  const isSending = sum(goes) >= sum(comes);
  const others = new Set(goes.map(({ to }) => to));
  const where = isSending
    ? others.size > 1
      ? words.toMany(others.size)
      : words.toOne(nameOf(first?.to ?? '') ?? '')
    : (source?.isCopy ? words.copiesFrom : words.fromOne)(nameOf(source?.from ?? '') ?? '');

  return (
    <span class="window-rate number">
      <b>{transferRate(isSending ? sum(goes) : sum(comes))}</b>
      <span class="small">{where}</span>
    </span>
  );
}

const Song = ({ listener: { person, song } }: { readonly listener: Listener }) => (
  <span class="window-song">
    <Cover id={song.cover} name={song.album || song.title} pixels={96} />
    <span>
      <b class="cut" dir="auto">
        {song.title || common.unknownTitle}
      </b>
      <span class="small cut" dir="auto">
        {words.listens(displayName(person))}
      </span>
    </span>
  </span>
);

const Shelf = ({
  computer: { songs, only, isOnline },
  share,
}: {
  readonly computer: HouseComputer;
  readonly share: number;
}) => (
  <span class="window-shelf" style={{ '--share': share }}>
    <i />
    <span class="small number">
      {songs !== undefined && (isOnline || only > 0 ? common.songs(songs) : words.elsewhereToo(common.songs(songs)))}
    </span>
  </span>
);

interface WindowProps {
  readonly computer: HouseComputer;
  /** The wires that end at this window. */
  readonly wires: readonly Wire[];
  /** Its songs beside those of the computer that has most: 0 to 1. */
  readonly share: number;
  readonly isSmall: boolean;
  readonly showsVersion: boolean;
}

/** More do not fit in a window. */
const PEOPLE_SHOWN = 2;

export function ComputerWindow({ computer, wires, share, isSmall, showsVersion }: WindowProps) {
  const listener = computer.listeners.find(({ here }) => here);
  const light = !computer.isOnline ? 'off' : isPlayingAudio(computer) ? 'plays' : 'idle';
  // A small window has no room for both a song and the version.
  const version = showsVersion && computer.version && !(isSmall && listener) ? words.version(computer.version) : '';
  const isHere = isThisComputer(computer);
  const state = stateOf(computer) || (isSmall && light === 'idle' && !isHere ? words.quiet : '');
  const notes = [isHere && thisComputer.title, state, version].filter(Boolean);

  return (
    <a class={`window ${light}`} href={pageOf(computer.id)}>
      <span class="window-sign">
        <span>
          <b class="window-name" dir="auto">
            {computer.name}
          </b>
          <span class="small">{notes.join(' · ')}</span>
        </span>
        {!isSmall && <Rate id={computer.id} wires={wires} />}
      </span>
      {listener !== undefined ? <Song listener={listener} /> : !isSmall && <Shelf computer={computer} share={share} />}
      {!isSmall && (
        <span class="window-floor">
          {computer.listeners.slice(0, PEOPLE_SHOWN).map(({ player, person, here }) => (
            <span key={player} class="window-person">
              <Person name={person} isBig />
              {!here && <Icon name="phone" />}
            </span>
          ))}
          {computer.listeners.length > PEOPLE_SHOWN && <b>+{number(computer.listeners.length - PEOPLE_SHOWN)}</b>}
          <span class="window-jobs">
            {computer.isOnline && computer.onlyUnsafe > 0 && !isOnlyComputer.value && (
              <span class="job only">
                <Panes computers={1} />
                {number(computer.onlyUnsafe)} {words.onlyHere}
              </span>
            )}
            <Icon name="down" />
          </span>
        </span>
      )}
    </a>
  );
}
