// Names the other devices that are playing. The demo also names the computer that the song comes from.
import { computed, effect, signal } from '@preact/signals';
import { shownName } from '../../api/computer-names.ts';
import { isConnected } from '../../api/connection.ts';
import { isStored } from '../../api/offline.ts';
import { useQuery } from '../../api/use-query.ts';
import { current } from '../../state/player/now.ts';
import { playsHere } from '../../state/player/shared-queue.ts';
import { elsewhere, speakerProblem } from '../../state/player/devices.ts';
import { openDevices } from '../devices/devices-button.tsx';
import { devices, player as words } from '../../locales/texts.ts';
import { Icon } from '../../components/icon.tsx';
import { type Handover, handover, machines } from '../../api/machines.ts';
import './source.css';

const TOLD_MS = 6_000;

/** Whether the music comes from a computer, rather than from this browser's storage. */
export const isStreaming = computed(() => isConnected.value && !(playsHere.value && isStored(current.value?.id ?? '')));

export function useIsDemo(): boolean {
  const { value } = useQuery('GET /api/demo', isConnected.value && current.value ? {} : null, []).value;
  return (value?.computers.length ?? 0) > 0;
}

const told = signal<Handover | null>(null);

effect(() => {
  told.value = handover.value;
  const timer = setTimeout(() => (told.value = null), TOLD_MS);
  return () => clearTimeout(timer);
});

/** Other devices that make the sound, if there are any. */
const Elsewhere = () => (
  <button type="button" class="source elsewhere cut" onClick={openDevices}>
    <span class="lit-window" />
    <b class="cut" dir="auto">
      {elsewhere.value}
    </b>
  </button>
);

const Problem = () => (
  <button type="button" class="source elsewhere has-problem cut" title={speakerProblem.value} onClick={openDevices}>
    <Icon name="warn" />
    <b class="cut">{devices.hasProblem}</b>
  </button>
);

/** The place on a large screen. */
export function Source({ isDemo }: { readonly isDemo: boolean }) {
  if (speakerProblem.value !== undefined) return <Problem />;
  if (elsewhere.value !== undefined) return <Elsewhere />;
  return isDemo && isStreaming.value ? <Machine /> : null;
}

const Machine = () => (
  <a class={`source cut ${told.value === null ? '' : 'is-new'}`} href="/house">
    <span class="lit-window" />
    <span class="cut">
      {told.value === null ? words.from : `${words.wentOff(shownName(told.value.from))}, ${words.nowFrom}`}{' '}
      <b dir="auto">{machines.value[0] && shownName(machines.value[0])}</b>
    </span>
  </a>
);

/** On a narrower screen, it replaces the artist under the title. */
export const NewSource = ({ isDemo }: { readonly isDemo: boolean }) =>
  speakerProblem.value !== undefined ? (
    <span class="new-source has-problem small cut">{speakerProblem.value}</span>
  ) : elsewhere.value !== undefined ? (
    <span class="new-source small cut">{elsewhere.value}</span>
  ) : (
    isDemo &&
    told.value && (
      <span class="new-source small cut">
        {words.nowFrom} {shownName(told.value.to)}: {words.wentOff(shownName(told.value.from))}
      </span>
    )
  );

/** Announces a failover to screen readers. */
export const SourceAnnouncement = () => (
  <span class="unseen" role="status">
    {told.value && `${words.wentOff(shownName(told.value.from))}, ${words.nowFrom} ${shownName(told.value.to)}`}
  </span>
);
