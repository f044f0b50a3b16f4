// "Add backup disk": choose a connected disk or type a path, and say whether it also gets playlists.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { DriveJson } from '../../../lib/api/backup-disks.ts';
import { ApiError, apiHere } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { session } from '../../api/session.ts';
import { computerName } from '../../api/status.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import { navigate, withQuery } from '../../components/navigate.ts';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { size } from '../../locales/format.ts';
import { backupDisks as words, backups } from '../../locales/later-texts.ts';
import { UserDataQuestion } from '../accounts/user-data-question.tsx';

/** People often connect the disk after opening the dialog, and no event announces it. */
const DRIVES_MS = 3_000;

function AddDiskSheet(): VNode {
  const drives = useSignal<readonly DriveJson[] | undefined>(undefined);
  const chosen = useSignal('');
  const isOpen = session.value?.open === true;
  const withData = useSignal(isOpen);
  /** The folder that turned out to have another library's backup, or not to exist. */
  const refused = useSignal<{ readonly folder: string; readonly code: string } | undefined>(undefined);
  const { isBusy, attempt, fault } = useAttempt();

  const folder = chosen.value.trim();
  const refusal = refused.value?.folder === folder && refused.value.code;
  const isTaken = refusal === 'EXISTS';
  const isMissing = refusal === 'NOT_FOUND';
  const keepsChoice = drives.value?.some(({ path, isInUse }) => isInUse && path === folder);

  useEffect(() => {
    const list = (): void => void apiHere('GET /api/storage/drives').then((now) => (drives.value = now), console.warn);
    list();
    return pollWhileVisible(list, DRIVES_MS);
  }, []);

  const add = async (choices: { readonly beside?: true; readonly mustExist?: true }): Promise<void> => {
    try {
      await apiHere('POST /api/storage/disks', {
        body: { folder, withData: keepsChoice ? undefined : withData.value, ...choices },
      });
      changes.cache.value += 1;
      closeSheet();
    } catch (error) {
      if (!(error instanceof ApiError && ['EXISTS', 'NOT_FOUND'].includes(error.code))) throw error;
      refused.value = { folder, code: error.code };
    }
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    if (!isTaken) return void attempt(() => add({ mustExist: true }));
    closeSheet();
    navigate(withQuery('/restore', { from: folder }));
  };

  return (
    <Sheet title={words.add} onClose={closeSheet}>
      <form class="setting-form" onSubmit={submit}>
        <p class="soft">{(drives.value?.length === 0 ? words.noDrives : words.choose)(computerName())}</p>
        {drives.value?.map(({ path, name, freeBytes, totalBytes, isInUse, hasMusic }) => (
          <label key={path} class="line">
            <input type="radio" name="drive" checked={path === folder} onChange={() => (chosen.value = path)} />
            <span class="setting-text">
              <b dir="auto">{name}</b>
              <span class="small soft">
                {words.free(size(freeBytes), size(totalBytes))} {isInUse && `· ${words.inUse}`}
              </span>
              {hasMusic && <span class="small">{words.hasMusic}</span>}
            </span>
          </label>
        ))}
        <label class="setting-field">
          {words.path}
          <span class="field">
            <input required value={chosen.value} onInput={(event) => (chosen.value = event.currentTarget.value)} />
          </span>
        </label>
        {!keepsChoice && !isOpen && (
          <UserDataQuestion question={words.askWithData} onAnswer={(answer) => (withData.value = answer)} />
        )}
        {!keepsChoice && isOpen && (
          <Switch
            label={words.withData}
            hint={backups.dataOnDisk.unencrypted}
            isOn={withData.value}
            save={(isOn) => (withData.value = isOn)}
          />
        )}
        {refusal && (
          <p class="setting-note" role="alert">
            {isTaken ? words.taken : words.noSuchFolder}
          </p>
        )}
        {fault}
        <div class="line wrap">
          <Button type="submit" class="main" aria-disabled={isBusy}>
            {isTaken ? words.restore : words.start}
          </Button>
          {isTaken && <Button onClick={() => void attempt(() => add({ beside: true }))}>{words.beside}</Button>}
          {isMissing && <Button onClick={() => void attempt(() => add({}))}>{words.create}</Button>}
          <Button onClick={closeSheet}>{backups.cancel}</Button>
        </div>
      </form>
    </Sheet>
  );
}

export const openAddDisk = (): void => openSheet(<AddDiskSheet />);
