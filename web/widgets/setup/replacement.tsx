// Asks whether this computer replaces an offline one, and follows the replacement until that one can be forgotten.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { ReplacementJson } from '../../../lib/api/replacement.ts';
import { apiHere } from '../../api/client.ts';
import { shownName } from '../../api/computer-names.ts';
import { session } from '../../api/session.ts';
import { computerName } from '../../api/status.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { showError, showToast } from '../../components/toast.tsx';
import { day } from '../../locales/format.ts';
import { recovery, replacement as words } from '../../locales/later-texts.ts';
import { askForFolder, RestoreProgress } from '../restore/restore.tsx';
import { SettingsLink } from '../settings/settings-link.tsx';

const POLL_MS = 1_000;

const start = ({ peer, name, to: folder }: ReplacementJson): void =>
  askForFolder({
    name,
    folder,
    selection: { machine: peer },
    hint: `${words.folderMore} ${session.value?.user ? words.ownAlarms : ''}`,
    start: (to) => apiHere('POST /api/replacement', { body: { peer, to } }),
  });

const decline = ({ peer }: ReplacementJson): void =>
  void apiHere('POST /api/replacement/decline', { body: { peer } }).catch(showError);

const finish = ({ peer, name, missing }: ReplacementJson): void =>
  askToConfirm({
    title: words.forget(name),
    text: [
      missing.length > 0 ? words.acceptMissing(missing.length) : words.nothingMissing,
      session.value?.open ? '' : words.resets(computerName(), name),
    ].join(' '),
    items: missing,
    action: words.forget(name),
    act: async () => {
      await apiHere('POST /api/replacement/finish', { body: { peer, missing: missing.length } });
      showToast(words.done(computerName(), name));
    },
  });

const Question = (old: ReplacementJson): VNode => (
  <>
    <b>{words.question(old.name)}</b>
    <p>
      {old.seenAtMs !== null && words.lastSeen(day(old.seenAtMs))} {words.about(old.name, computerName())}
    </p>
    <div class="line wrap">
      <Button class="main" onClick={() => decline(old)}>
        {words.no}
      </Button>
      <Button onClick={() => start(old)}>{words.yes}</Button>
    </div>
  </>
);

function Progress(old: ReplacementJson): VNode {
  const { name, state, error, verified, pending } = old;
  return (
    <>
      <b>{words.title(name)}</b>
      <RestoreProgress key={state} isExpected={state === 'restoring'} />
      <p role="status">
        {state === 'stopped' && (error === null ? words.stopped : recovery.failed(error))}
        {state === 'verifying' && words.verifying(verified)}
        {state === 'checked' && words.verified(verified)} {pending > 0 && words.pending(pending)}
      </p>
      {old.needsSpeaker && <SettingsLink section="computer" text={words.needsSpeaker(computerName())} />}
      <div class="line wrap">
        {(state === 'stopped' || pending > 0) && <Button onClick={() => start(old)}>{words.again}</Button>}
        {state === 'checked' && pending === 0 && <Button onClick={() => finish(old)}>{words.forget(name)}</Button>}
        <Button onClick={() => decline(old)}>{words.keep(name)}</Button>
      </div>
    </>
  );
}

export function Replacement(): VNode | null {
  const latest = useSignal<ReplacementJson | null>(null);
  useEffect(() => {
    const poll = (): void => void apiHere('GET /api/replacement').then((now) => (latest.value = now), console.warn);
    poll();
    return pollWhileVisible(poll, POLL_MS);
  }, []);
  if (latest.value === null) return null;

  const old = { ...latest.value, name: shownName({ id: latest.value.peer, name: latest.value.name }) };
  return (
    <div class="setting-note replacement">{old.state === 'asking' ? <Question {...old} /> : <Progress {...old} />}</div>
  );
}
