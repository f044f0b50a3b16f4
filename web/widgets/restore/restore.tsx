// Starting a restore on the computer that serves this page, and following its progress.
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { RestoreProblemJson } from '../../../lib/api/recovery.ts';
import { entryFor, inTableOrder } from '../../../lib/api/later-values.ts';
import { apiHere } from '../../api/client.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { size } from '../../locales/format.ts';
import { Meter } from '../../components/forms/meter.tsx';
import { recovery as words, restore as restoreWords } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import {
  isDiskRestored,
  isDismissed,
  latestRestore as latest,
  setDiskRestore,
  setDismissed,
} from '../../state/restore.ts';
import { ChangeSheet } from '../accounts/network-sheets.tsx';
import { TargetFolder, type TargetProps } from './target-folder.tsx';
import './restore.css';

const POLL_MS = 500;
const PROBLEMS_SHOWN = 200;

interface FolderQuestion extends TargetProps {
  readonly name: string;
  readonly hint: string;
  readonly start: (to: string) => Promise<unknown>;
}

function RestoreSheet({ name, hint, start, ...target }: FolderQuestion): VNode {
  const restore = async (_: string, form: FormData): Promise<void> => {
    await start(String(form.get('to')).trim());
    setDiskRestore(null);
    setDismissed(null);
    closeSheet();
    document.getElementById('main')?.scrollIntoView();
  };
  return (
    <ChangeSheet title={words.restoreTitle(name)} action={words.restore} onSend={restore}>
      <TargetFolder {...target} />
      <p class="soft small">{hint}</p>
    </ChangeSheet>
  );
}

export const askForFolder = (question: FolderQuestion): void => openSheet(<RestoreSheet {...question} />);

export const askWhereToRestore = (name: string, selection: TargetProps['selection'], folder?: string): void =>
  askForFolder({
    name,
    selection,
    folder: folder ?? null,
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
        {words.files(problems.length)}: {entryFor(words.problems, reason)?.(computers) ?? reason}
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
    if (isRunning) setDismissed(null);
    return isRunning || isExpected ? pollWhileVisible(poll, POLL_MS) : undefined;
  }, [isRunning, isExpected]);

  if (restore === null || isDismissed(restore) || (restore.songs === 0 && restore.problems.length === 0)) return null;

  const { state, error, to, shared, songs, bytes, doneBytes, secondsLeft, missing, unverified = 0, problems } = restore;
  const done = restore.restored + restore.existing;
  // A restore counts audio files, which are only as many as the songs if no song has several.
  const total = restore.extraFiles === 0 ? common.songs(songs) : words.files(songs);
  const cancel = (): void => void apiHere('POST /api/restore/cancel').then((now) => (latest.value = now), showError);
  const dismiss = (): void => {
    setDismissed(restore);
    setDiskRestore(null);
  };

  return (
    <section class="setting-note restore-progress" role="status">
      {isRunning ? (
        <>
          <b>{words.running}</b>
          <Meter label={words.running} value={doneBytes} max={bytes} />
          <p>
            {words.progress(done + missing, total)}, {size(doneBytes)}.{' '}
            {secondsLeft != null && words.timeLeft(secondsLeft)}
          </p>
          <p class="soft">{words.canClose}</p>
          <Button onClick={cancel}>{words.cancel}</Button>
        </>
      ) : (
        <>
          <b>{words.done(done, total, to)}</b>
          {state !== 'done' && <p class="setting-fault">{error === null ? words.cancelled : words.failed(error)}</p>}
          {unverified > 0 && <p>{words.unverified(unverified)}</p>}
          {Boolean(restore.namesWithheld) && <p>{words.namesWithheld}</p>}
          {!shared && done > 0 && <p>{words.notShared}</p>}
          {inTableOrder(
            words.problems,
            problems.map(({ reason }) => reason),
          ).map((reason) => (
            <Problems key={reason} reason={reason} all={problems} />
          ))}
          {!isDiskRestored.value && <Button onClick={dismiss}>{restoreWords.dismiss}</Button>}
        </>
      )}
    </section>
  );
}
