// The demo's crash button, with the roles beside it so that they can be seen moving.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { DemoJson } from '../../../lib/api/demo.ts';
import { api } from '../../api/client.ts';
import { machines } from '../../api/machines.ts';
import { type Job, JOBS, houseComputers } from '../../state/house-computers.ts';
import { refreshStatus } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { demo as words, jobs as jobNames } from '../../locales/later-texts.ts';
import { pressPlay } from '../../state/player/any-music.ts';
import { isPlaying } from '../../state/player/now.ts';
import './demo.css';

type Computers = DemoJson['computers'];
type Holders = ReadonlyMap<Job, Computers[number] | undefined>;

interface Step {
  readonly text: string;
  readonly label: string;
  /** The button's action, or undefined while it is disabled. */
  readonly act: (() => void) | undefined;
}

/** An election takes a few seconds, and not each of its steps is announced by an event. */
const WATCH_MS = 500;

/** The demo's computers; none in a real house. */
export const useDemo = (): Computers => useQuery('GET /api/demo', {}, ['members']).value.value?.computers ?? [];

const holdersAmong = (computers: Computers): Holders =>
  new Map(
    // The gateway needs the usual port, which the demo leaves free.
    JOBS.filter((job) => job !== 'gateway').map((job) => {
      const holder = houseComputers.value.find(({ jobs }) => jobs.includes(job));
      return [job, computers.find(({ id }) => id === holder?.id)];
    }),
  );

function Roles({ now, before }: { readonly now: Holders; readonly before: Holders | undefined }): VNode {
  return (
    <dl class="demo-roles" aria-live="polite">
      {[...now].map(([job, holder]) => {
        const former = before?.get(job);
        const vacant = job === 'coordinator' ? words.electing : words.assigning;
        const hasMoved = former !== undefined && former.id !== holder?.id;
        return (
          <div key={job} class={hasMoved ? 'moved' : ''}>
            <dt class="small soft">{jobNames[job][0]}</dt>
            <dd>
              <b>{holder?.name ?? vacant}</b>
              <span class="small">{holder?.isOn === false ? words.silent : hasMoved && words.was(former.name)}</span>
            </dd>
          </div>
        );
      })}
    </dl>
  );
}

export function Demo({ computers: listed }: { readonly computers: Computers }): VNode {
  /** The latest press is known here before any event announces it. */
  const pressed = useSignal<Computers | undefined>(undefined);
  /** The step whose request is under way. It stays on show, although the page may fail over meanwhile. */
  const pending = useSignal<Step | undefined>(undefined);
  const before = useSignal<Holders | undefined>(undefined);
  useEffect(() => void (pending.value || (pressed.value = undefined)), [listed]);
  const computers = pressed.value ?? listed;
  const off = computers.find(({ isOn }) => !isOn);
  useEffect(() => off && pollWhileVisible(refreshStatus, WATCH_MS), [off?.id]);

  const holders = holdersAmong(computers);
  const setRunning = (computer: string, isOn: boolean): void => {
    if (!isOn) before.value = holders;
    pending.value = { ...step, act: undefined };
    api('POST /api/demo/power', { body: { computer, isOn } })
      .then((demo) => (pressed.value = demo.computers), showError)
      .finally(() => (pending.value = undefined));
  };

  // The player names the same computer as the song's source.
  const source = houseComputers.value.find(({ id }) => id === machines.value[0]?.id);
  const isCopied = source?.songs !== undefined && source.only === 0;
  const next: Step = off
    ? { text: words.hasCrashed(off.name), label: words.restart(off.name), act: () => setRunning(off.id, true) }
    : isPlaying.value && source
      ? {
          text: (isCopied ? words.comesFrom : words.waiting)(source.name),
          label: words.crash(source.name),
          act: isCopied ? () => setRunning(source.id, false) : undefined,
        }
      : { text: words.start, label: words.play, act: pressPlay };
  const step = pending.value ?? next;
  return (
    <section class="demo night" aria-label={words.title}>
      <div>
        <p role="status">{step.text}</p>
        <Button class="main" disabled={!step.act} onClick={step.act}>
          {step.label}
        </Button>
      </div>
      <Roles now={holders} before={before.value} />
    </section>
  );
}
