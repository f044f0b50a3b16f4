// Music apps of a person, each with its own password, which can be taken back.
import type { UserJson } from '../../../lib/api/users.ts';
import { api } from '../../api/client.ts';
import { Button } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import { showToast } from '../../components/toast.tsx';
import { day } from '../../locales/format.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { apps as words } from '../../locales/later-texts.ts';

/** @param isChangeable whether this browser may take passwords back */
export const AppList = ({ user, isChangeable }: { readonly user: UserJson; readonly isChangeable: boolean }) => (
  <>
    {(user.apps ?? []).map(({ id, label, lastUsedOn }) => (
      <li key={id} class="setting">
        <Icon name="key" />
        <span class="setting-text">
          <b dir="auto">{label}</b>
          <span class="soft small">
            {/* A day alone would be midnight in London, and the day before in America. */}
            {lastUsedOn === null ? words.neverUsed : words.used(day(new Date(`${lastUsedOn}T12:00`).getTime()))}
          </span>
        </span>
        {isChangeable && (
          <Button
            class="bad"
            aria-label={`${words.takeBack}: ${label}`}
            onClick={() =>
              askToConfirm({
                title: words.takeBackAsk(label),
                text: words.takeBackMore,
                action: words.takeBack,
                act: async () => {
                  await api('POST /api/users/app-remove', { body: { user: user.id, app: id } });
                  showToast(words.takenBack(label));
                },
              })
            }
          >
            {words.takeBack}
          </Button>
        )}
      </li>
    ))}
  </>
);
