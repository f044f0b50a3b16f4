// The dialog that confirms the restore of a backup, and asks before data goes to a possible namesake or becomes public.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { BackupPreviewJson } from '../../../lib/api/backups.ts';
import type { MergedJson } from '../../../lib/api/recovery.ts';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { QueryOf } from '../../api/client.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { backups as words } from '../../locales/later-texts.ts';
import { BackupPart, type Part } from './backup-part.tsx';

export interface BackupSource {
  preview(): Promise<BackupPreviewJson>;
  restore(query: QueryOf<'POST /api/backup/upload'>): Promise<MergedJson>;
  restorePart(query: QueryOf<'POST /api/backup/upload/part'>): Promise<MergedJson>;
}

interface Props {
  readonly source: BackupSource;
  readonly onDone: (merged: MergedJson) => void;
}

function textsFor(asked: MergedJson | undefined): readonly [title: string, text: string] {
  if (asked === undefined) return [words.mergeTitle, words.mergeMore];
  if (asked.question === 'profile') return [words.whoseTitle, words.whoseMore(asked.people[0]?.name ?? '')];
  if (asked.question === 'exposed') return [words.mergeTitle, words.exposed];
  return [words.accountsTitle, words.accountsMore(asked.privateAccounts.join(', '))];
}

export function RestoreBackupSheet({ source, onDone }: Props): VNode {
  const { isBusy, attempt, fault } = useAttempt();
  const asked = useSignal<MergedJson | undefined>(undefined);
  const name = useSignal('');
  const preview = useSignal<BackupPreviewJson | undefined>(undefined);
  const part = useSignal<Part>(undefined);

  useEffect(() => void attempt(async () => (preview.value = await source.preview())), [source]);
  const question = asked.value?.question;
  const needsConsent = question === 'accounts' || question === 'exposed';

  const restore = async (): Promise<void> => {
    const query = { profile: name.value || undefined, ask: !needsConsent };
    const merged = await (part.value ? source.restorePart({ ...query, ...part.value }) : source.restore(query));
    if (merged.question) return void (asked.value = merged);
    onDone(merged);
    closeSheet();
  };

  const submit = (event: Event): void => {
    event.preventDefault();
    void attempt(restore);
  };

  const [title, text] = textsFor(asked.value);
  return (
    <Sheet title={title} onClose={closeSheet}>
      <form class="setting-form" onSubmit={submit}>
        <p aria-live="polite">{text}</p>
        {preview.value && !question && <BackupPart preview={preview.value} part={part} />}
        {question === 'profile' && (
          <label class="setting-field">
            {words.whoseLabel}
            <span class="field">
              <input
                required
                maxLength={PROFILE_CHARACTERS_MAX}
                pattern=".*\S.*"
                autocomplete="off"
                onInput={(event) => (name.value = event.currentTarget.value)}
              />
            </span>
          </label>
        )}
        {needsConsent && (
          <label class="line">
            <input type="checkbox" required />
            {question === 'exposed' ? words.restoreAnyway : words.samePeople}
          </label>
        )}
        {fault}
        <div class="line wrap">
          <Button type="submit" class="main" disabled={!preview.value} aria-disabled={isBusy}>
            {words.restore}
          </Button>
          <Button onClick={closeSheet}>{words.cancel}</Button>
        </div>
      </form>
    </Sheet>
  );
}
