// Whether suggestions may use what somebody hears, and the way to have it forgotten.
import { useQuery } from '../../api/use-query.ts';
import { api } from '../../api/client.ts';
import { profile, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { showToast, showError } from '../../components/toast.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { historySettings as words } from '../../locales/later-texts.ts';
import { withLink } from '../settings/settings-link.tsx';

export function HistoryChoice() {
  const name = profile.value;
  const known = useQuery('GET /api/history', { query: { profile: name } }, ['ownPlays']).value.value;
  const forget = async (): Promise<void> => {
    await api('POST /api/history/forget', { body: { profile: name } });
    showToast(words.forgotten);
  };
  const ask = (): void => {
    const text = words.forgetMore(known?.plays ?? 0);
    askToConfirm({ title: words.forget, text, action: words.forget, act: forget });
  };
  return (
    <div class="line wrap">
      <label class="line">
        <input
          type="checkbox"
          role="switch"
          class="switch"
          checked={known?.counts ?? true}
          disabled={known === undefined}
          onChange={({ currentTarget }) =>
            void api('POST /api/history', { body: { profile: name, counts: currentTarget.checked } }).catch(showError)
          }
        />
        {words.counts}
      </label>
      {session.value?.open && !session.value.owner ? (
        <p class="soft">{withLink(words.forgetNeedsLogin, 'logins')}</p>
      ) : (
        <Button class="bad" disabled={!known?.plays} onClick={ask}>
          {words.forget}
        </Button>
      )}
    </div>
  );
}
