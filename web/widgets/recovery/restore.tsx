// Starting a restore on the computer that serves this page, and following its progress.
import { signal, useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { RestoreJson, RestoreProblemJson } from '../../../lib/api/recovery.ts';
import { apiHere, type BodyOf } from '../../api/client.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { size } from '../../locales/format.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Meter } from '../../components/forms/meter.tsx';
import { recovery as words } from '../../locales/later-texts.ts';
import './restore.css';

const POLL_MS = 500;
const PROBLEMS_SHOWN = 200;

type Selection = Omit<BodyOf<'POST /api/restore'>, 'to'>;

const latest = signal<RestoreJson | null>(null);

interface FolderQuestion {
  readonly name: string;
  readonly hint: string;
  /** Default: the first music folder. */
  readonly folder?: string | null;
  readonly start: (to: string) => Promise<unknown>;
}

function RestoreSheet({ name, hint, folder, start }: FolderQuestion): VNode {
  const folders = useQuery('GET /api/folders', {}, []).value.value ?? [];
  const typed = useSignal<string | undefined>(undefined);
  const { isBusy, attempt, fault } = useAttempt();
  const to = typed.value ?? folder ?? folders[0]?.path ?? '~/Music';
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (!(await attempt(() => start(to)))) return;
    closeSheet();
    document.getElementById('main')?.scrollIntoView();
  };
  return (
    <Sheet title={words.restoreTitle(name)} onClose={closeSheet}>
      <form class="setting-form" onSubmit={(event) => void submit(event)}>
        <label class="setting-field">
          {words.folder(status.value?.peer.name ?? '')}
          <span class="field">
            <input
              required
              list="music-folders"
              value={to}
              onInput={(event) => (typed.value = event.currentTarget.value)}
            />
          </span>
        </label>
        <datalist id="music-folders">
          {folders.map(({ path }) => (
            <option key={path} value={path} />
          ))}
        </datalist>
        <p class="soft small">{hint}</p>
        {fault}
        <Button type="submit" class="main" aria-disabled={isBusy}>
          {words.restore}
        </Button>
      </form>
    </Sheet>
  );
}

export const askForFolder = (question: FolderQuestion): void => openSheet(<RestoreSheet {...question} />);

export const askWhereToRestore = (name: string, selection: Selection): void =>
  askForFolder({
    name,
    hint: words.folderMore,
    start: async (to) => (latest.value = await apiHere('POST /api/restore', { body: { ...selection, to } })),
  });

function Problems({
  reason,
  all,
}: {
  readonly reason: RestoreProblemJson['reason'];
  readonly all: readonly RestoreProblemJson[];
}): VNode | null {
  const problems = all.filter((problem) => problem.reason === reason);
  if (problems.length === 0) return null;
  const computers = [...new Set(problems.flatMap((problem) => problem.computers))].join(', ');
  return (
    <details>
      <summary>
        {words.files(problems.length)}: {words.problems[reason](computers)}
      </summary>
      <ul class="small">
        {problems.slice(0, PROBLEMS_SHOWN).map(({ path }, i) => (
          <li key={i} dir="auto">
            {path}
          </li>
        ))}
      </ul>
      {problems.length > PROBLEMS_SHOWN && <p class="small soft">{words.others(problems.length - PROBLEMS_SHOWN)}</p>}
    </details>
  );
}

/** @param isExpected whether the computer is about to start a restore by itself */
export function RestoreProgress({ isExpected }: { readonly isExpected?: boolean }): VNode | null {
  const restore = latest.value;
  const isRunning = restore?.state === 'running';
  useEffect(() => {
    // The computer may be restarting, and the next poll tells.
    const poll = (): void => void apiHere('GET /api/restore').then((now) => (latest.value = now), console.warn);
    poll();
    return isRunning || isExpected ? pollWhileVisible(poll, POLL_MS) : undefined;
  }, [isRunning, isExpected]);
  if (restore === null) return null;
  const { state, error, to, shared, songs, bytes, doneBytes, missing, unverified = 0, problems } = restore;
  const done = restore.restored + restore.existing;
  const cancel = (): void => void apiHere('POST /api/restore/cancel').then((now) => (latest.value = now), showError);
  return (
    <section class="setting-note restore-progress" role="status">
      {isRunning ? (
        <>
          <b>{words.running}</b>
          <Meter label={words.running} value={doneBytes} max={bytes} />
          <p>
            {words.progress(done + missing, songs)}, {size(doneBytes)}. <span class="soft">{words.canClose}</span>
          </p>
          <Button onClick={cancel}>{words.cancel}</Button>
        </>
      ) : (
        <>
          <b>{words.done(done, songs, to)}</b>
          {state !== 'done' && <p class="setting-fault">{error === null ? words.cancelled : words.failed(error)}</p>}
          {unverified > 0 && <p>{words.unverified(unverified)}</p>}
          {!shared && done > 0 && <p>{words.notShared}</p>}
          {(Object.keys(words.problems) as RestoreProblemJson['reason'][]).map((reason) => (
            <Problems key={reason} reason={reason} all={problems} />
          ))}
        </>
      )}
    </section>
  );
}
