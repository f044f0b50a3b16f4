// Retiring the computer that serves this page. The hand-over continues when the page is closed.
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { LeaveWait } from '../../../lib/leave-wait.ts';
import { apiHere } from '../../api/client.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { computerName, refreshStatus, status } from '../../api/status.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { errorMessage } from '../../components/error-message.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { thisComputer as words } from '../../locales/later-texts.ts';
import { useUsers } from '../../state/users.ts';
import { retireText } from './retire-text.ts';

const POLL_MS = 3_000;

const setLeaving = (leaving: boolean, successor?: string): Promise<void> =>
  apiHere('POST /api/leave', { body: { leaving, successor } }).then(refreshStatus);

export const askToRetire = (): void =>
  askToConfirm({
    title: `${words.retire} ${computerName()}`,
    text: words.retireMore,
    action: words.retire,
    isHarmless: true,
    act: () => setLeaving(true),
  });

export function Retiring(): VNode {
  const [text, setText] = useState(words.checking);
  useEffect(() => {
    const wait = new LeaveWait();
    const check = async (): Promise<string> => {
      const leaving = await apiHere('GET /api/leave');
      return retireText(wait.step(leaving, performance.now()), leaving, await apiHere('GET /api/status'));
    };
    const poll = oneAtATime(() => check().catch(errorMessage).then(setText));
    poll();
    return pollWhileVisible(poll, POLL_MS);
  }, []);
  const { peer, members = [] } = status.value ?? {};
  const resetsPasswords = useUsers().all?.some(({ resetsOn }) => resetsOn === peer?.id);
  const successors = resetsPasswords ? members.filter(({ apart, leaving }) => apart == null && !leaving) : [];
  return (
    <div class="setting-note">
      <p role="status">{text}</p>
      {resetsPasswords && <b>{words.chooseSuccessor(computerName())}</b>}
      {successors.map(({ id, name }) => (
        <Button key={id} onClick={() => void setLeaving(true, id).catch(showError)}>
          {name}
        </Button>
      ))}
      <Button onClick={() => void setLeaving(false).catch(showError)}>{words.cancelRetiring(computerName())}</Button>
    </div>
  );
}
