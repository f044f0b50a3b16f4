// Checking this computer's files for damage, and repairing them.
import { type Signal, useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { VerifyJson } from '../../../lib/api/recovery.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { apiHere } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { refreshStatus, status } from '../../api/status.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { date } from '../../locales/format.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { Meter } from '../../components/forms/meter.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { attention, damage as words } from '../../locales/later-texts.ts';

const POLL_MS = 500;
const PROBLEMS_SHOWN = 20;

function Result({ job }: { readonly job: VerifyJson }): VNode {
  const { state, error, intact, replaced, repaired, damaged, unreadable, damagedFiles } = job;
  const isClean = state === 'done' && intact > 0 && replaced + repaired + damaged + unreadable + job.accepted === 0;
  const failures = damagedFiles.slice(0, PROBLEMS_SHOWN).flatMap(({ title, path, reason }) => {
    const why = path === null ? words.damagedCopy : reason && (entryFor(words.failures, reason) ?? reason);
    return why ? `${title}: ${why}` : [];
  });
  const lines = [
    state === 'cancelled' && words.cancelled,
    error !== null && words.failed(error),
    isClean && words.intact(intact),
    repaired > 0 && words.repaired(repaired),
    job.accepted > 0 && words.accepted(job.accepted),
    replaced > 0 && words.replaced(replaced),
    unreadable > 0 && words.unreadable(unreadable),
    ...failures,
  ];

  return (
    <div role="status">
      {lines.filter(Boolean).map((line, i) => (
        <p key={i} dir="auto">
          {line}
        </p>
      ))}
    </div>
  );
}

function Controls({
  damaged,
  latest,
}: {
  readonly damaged: number;
  readonly latest: Signal<VerifyJson | null>;
}): VNode {
  const show = (job: VerifyJson | null): void => void (latest.value = job);
  const job = latest.value;
  const isRunning = job?.state === 'running';

  useEffect(() => {
    // The computer may be restarting, and the next poll tells.
    const poll = (): void => void apiHere('GET /api/verify').then(show, console.warn);
    poll();
    return isRunning ? pollWhileVisible(poll, POLL_MS) : undefined;
  }, [isRunning]);

  if (job && isRunning) {
    return (
      <>
        <Meter label={words.running} value={job.done} max={Math.max(1, job.total)} />
        <div class="line wrap">
          <span>{words.progress(job.done, job.total)}</span>
          <Button onClick={() => void apiHere('POST /api/verify/cancel').then(show, showError)}>{words.cancel}</Button>
        </div>
      </>
    );
  }

  const repair = (): void =>
    askToConfirm({
      title: words.repairTitle(damaged),
      text: words.repairMore,
      action: words.repair,
      act: () => apiHere('POST /api/verify/repair', { body: { knownOnly: true } }).then(show),
    });

  return (
    <>
      {job && <Result job={job} />}
      <div class="line wrap">
        {damaged > 0 && (
          <Button class="main" onClick={repair}>
            {words.repair}
          </Button>
        )}
        <Button onClick={() => void apiHere('POST /api/verify', { body: {} }).then(show, showError)}>
          {words.check}
        </Button>
      </div>
    </>
  );
}

const turnOn = (): void => void apiHere('POST /api/storage', { body: { verify: true } }).then(refreshStatus, showError);

export function DamagedFiles(): VNode | null {
  const latest = useSignal<VerifyJson | null>(null);
  const { peer, verification } = status.value ?? {};
  if (!peer || !verification) return null;

  const { verifiedAtMs, damaged, damagedSongs } = verification;
  const mayRepair = session.value?.machine === true;
  const mayTurnOn = verification.state === 'off' && session.value?.owner === true;
  if (!mayRepair && !mayTurnOn && damaged === 0) return null;

  const about = verifiedAtMs === null ? words.notChecked(peer.name) : words.checked(peer.name, date(verifiedAtMs));
  const accept = (id: string, title: string): void =>
    askToConfirm({
      title,
      text: words.acceptMore,
      action: words.accept,
      act: async () => (latest.value = await apiHere('POST /api/verify/accept', { body: { songs: [id] } })),
    });

  return (
    <CollapsedSection id="damaged" title={words.title} about={about} isExpanded={damaged > 0}>
      {damaged > 0 && (
        <>
          <p class="setting-fault">{words.damaged(damaged)}</p>
          <ul>
            {damagedSongs.map(({ id, title, artist }, i) => (
              <li key={i} class="setting">
                <span class="setting-text" dir="auto">
                  <b>{title}</b> <span class="soft">{artist}</span>
                </span>
                {mayRepair && <Button onClick={() => accept(id, title)}>{words.accept}</Button>}
              </li>
            ))}
            {damaged > damagedSongs.length && <li class="soft">{words.more(damaged - damagedSongs.length)}</li>}
          </ul>
        </>
      )}
      {mayTurnOn && <Button onClick={turnOn}>{attention.turnOnCheck}</Button>}
      {mayRepair && <Controls damaged={damaged} latest={latest} />}
    </CollapsedSection>
  );
}
