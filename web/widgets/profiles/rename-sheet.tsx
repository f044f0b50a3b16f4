// The dialog for renaming a profile or an account.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { api } from '../../api/client.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { people as words } from '../../locales/later-texts.ts';
import { refreshProfiles } from '../../state/profiles.ts';

interface RenameProps {
  readonly from: string;
  readonly to?: string;
  /** Offers to use the name for another person instead. */
  readonly onNewProfile?: (name: string) => void;
}

function RenameSheet({ from, to = from, onNewProfile }: RenameProps): VNode {
  const typed = useSignal(to);
  const name = typed.value.trim();
  const { attempt, fault } = useAttempt();
  const rename = async (): Promise<void> => {
    const renamed = await api('POST /api/profiles/rename', { body: { from, to: name } });
    await refreshProfiles();
    closeSheet();
    showToast(words.renamed(from, renamed.name));
  };
  const startNew = (): void => {
    closeSheet();
    onNewProfile?.(name);
  };
  return (
    <Sheet title={onNewProfile ? words.renameOrNew(from) : words.renameTitle(from)} onClose={closeSheet}>
      <form
        class="setting-form"
        onSubmit={(event) => {
          event.preventDefault();
          void attempt(rename, { EXISTS: words.taken(name) });
        }}
      >
        <p class="soft">{words.renameMore}</p>
        <label class="setting-field">
          {words.newName}
          <span class="field">
            <input
              required
              autofocus
              value={typed.value}
              maxLength={PROFILE_CHARACTERS_MAX}
              autocomplete="off"
              spellcheck={false}
              dir="auto"
              onInput={(event) => (typed.value = event.currentTarget.value)}
            />
          </span>
        </label>
        {fault}
        <div class="line wrap">
          <Button type="submit" class="main">
            {words.rename}
          </Button>
          {onNewProfile && (
            <Button disabled={name === ''} onClick={startNew}>
              {words.newProfile}
            </Button>
          )}
        </div>
      </form>
    </Sheet>
  );
}

export const openRename = (props: RenameProps): void => openSheet(<RenameSheet {...props} />);
