// Shows what other people are listening to now, and on which devices.
import { computed } from '@preact/signals';
import type { QueueJson } from '../../../lib/api/playback.ts';
import { type Listener, type HouseComputer, houseComputers } from '../../state/house-computers.ts';
import { api } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { device } from '../../api/this-device.ts';
import { useActivityPolling } from '../../api/activity.ts';
import { Button } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { showError } from '../../components/toast.tsx';
import { canSync, deviceWith, nameOfDevice } from '../../state/player/devices.ts';
import { playWhenLoaded } from '../../state/player/player.ts';
import { listenAlong } from '../../state/player/play-there.ts';
import { queues, activeDevices } from '../../state/player/shared-queue.ts';
import { common, home as words } from '../../locales/texts.ts';
import './listening-now.css';
import { displayName } from '../../components/names.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

/** The House page shows the rest. */
const SHOWN = 3;
/** How late the song of a music app may appear. Other players cause events. */
const MUSIC_APPS_MS = 10_000;

const playToo = (id: string): Promise<void> =>
  playWhenLoaded(api('GET /api/songs/:id', { params: { id } }).then((song) => ({ songs: [song], isShuffled: false })));

/** Joins a device's playback in sync. A music app only reports its song, so that plays separately. */
function join({ player, song }: Listener): Promise<void> {
  const queue = queueOn(player);
  return queue === undefined ? playToo(song.id) : listenAlong(queue);
}

/** Guests change nothing, and network speakers can't play in sync. In both cases the song plays separately. */
const queueOn = (player: string): QueueJson | undefined =>
  isGuest.value || !canSync([player]) ? undefined : queues.value.find(({ devices }) => devices.includes(player));

/** A computer is only named if the sound comes out of it, and not for a phone that it serves. */
function whereOf({ person, player, here }: Listener, computer: HouseComputer): string {
  const used = deviceWith(player);
  const place = used?.name ?? (here ? computer.name : undefined);
  if (place !== undefined) return words.listens(displayName(person), place);
  return used ? nameOfDevice(used) : displayName(person);
}

const Sounding = ({ computer, listener }: { readonly computer: HouseComputer; readonly listener: Listener }) => {
  const { song, player } = listener;
  return (
    <li>
      <Cover id={song.cover} name={song.album || song.title} pixels={96} />
      <span class="sounding-song">
        <span class="small" dir="auto">
          {whereOf(listener, computer)}
        </span>
        <b class="cut" dir="auto">
          {song.title || common.unknownTitle}
        </b>
        <span class="small cut" dir="auto">
          {song.artist || common.unknownArtist}
        </span>
      </span>
      <Button onClick={() => void join(listener).catch(showError)}>
        {queueOn(player) ? words.listenAlong : words.playToo}
      </Button>
    </li>
  );
};

/** True if this page hears or controls that music already. */
const isShownHere = (player: string): boolean => player === device || activeDevices.value.includes(player);

interface Elsewhere {
  readonly computer: HouseComputer;
  readonly listener: Listener;
}

/** Music that sounds elsewhere. */
export const othersListening = computed<readonly Elsewhere[]>(() =>
  houseComputers.value
    .flatMap((computer) => computer.listeners.map((listener) => ({ computer, listener })))
    .filter(({ listener }) => !isShownHere(listener.player)),
);

/** Renders nothing while nobody else listens. */
export function ListeningNow() {
  useActivityPolling(MUSIC_APPS_MS);
  const others = othersListening.value.slice(0, SHOWN);
  if (others.length === 0 || lacksComputer()) return null;
  return (
    <section>
      <div class="heading">
        <h2>{words.sounding}</h2>
        <a href="/house">{words.seeHouse}</a>
      </div>
      <ul class="sounding">
        {others.map(({ computer, listener }) => (
          <Sounding key={listener.player} computer={computer} listener={listener} />
        ))}
      </ul>
    </section>
  );
}
