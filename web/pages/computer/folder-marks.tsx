// Showing a music folder's names, and making a folder a library. Both need the computer's own login.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { FolderJson } from '../../../lib/api/computer.ts';
import { LIBRARY_NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { ApiError, apiHere } from '../../api/client.ts';
import { useQueryHere } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { errorMessage } from '../../components/error-message.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { Switch } from '../../components/forms/switch.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { folders as words, settings } from '../../locales/later-texts.ts';
import { pickFolder } from '../../widgets/setup/folder-picker.tsx';

/** Closes the open sheet, or replaces it with a question if someone would lose their library. */
async function setLibrary(path: string, name: string | null): Promise<void> {
  const save = (ask: boolean): Promise<unknown> => apiHere('POST /api/folders/library', { body: { path, name, ask } });
  try {
    await save(true);
    if (name !== null) closeSheet();
  } catch (error) {
    if (!(error instanceof ApiError && error.reason === 'libraryInUse')) throw error;
    const action = name === null ? words.undoLibrary : words.saveLibrary;
    askToConfirm({ title: words.endLibrary, text: errorMessage(error), action, act: () => save(false) });
  }
}

export const showSwitch = ({ path, label, isShown = false }: FolderJson): VNode => (
  <Switch
    label={words.show}
    name={`${words.show}: ${label}`}
    hint={words.showMore}
    isOn={isShown}
    save={(isOn) => apiHere('POST /api/folders/show', { body: { path, isShown: isOn } })}
  />
);

function NameSheet({ path }: { readonly path: string }): VNode {
  const name = useSignal('');
  const { isBusy, attempt, fault } = useAttempt();
  const submit = (event: Event): void => {
    event.preventDefault();
    void attempt(() => setLibrary(path, name.value));
  };
  return (
    <Sheet title={words.makeLibrary} onClose={closeSheet}>
      <form class="library-form" onSubmit={submit}>
        <p>{words.libraryNameMore}</p>
        <label class="field">
          <input
            required
            autofocus
            aria-label={words.libraryName}
            placeholder={words.libraryName}
            maxLength={LIBRARY_NAME_CHARACTERS_MAX}
            dir="auto"
            value={name.value}
            onInput={({ currentTarget }) => (name.value = currentTarget.value)}
          />
        </label>
        {fault}
        <div class="line wrap">
          <Button type="submit" class="main" aria-disabled={isBusy}>
            {words.saveLibrary}
          </Button>
          <Button onClick={closeSheet}>{settings.cancel}</Button>
        </div>
      </form>
    </Sheet>
  );
}

function makeLibrary(start: string): void {
  let chosen = start;
  pickFolder({
    title: words.makeLibrary,
    action: words.chooseFolder,
    start,
    act: async (path) => (chosen = path),
    onDone: () => openSheet(<NameSheet path={chosen} />),
  });
}

export function Libraries(): VNode | null {
  const { value: folders = [] } = useQueryHere('GET /api/folders', {}, ['scan']).value;
  const { attempt, fault } = useAttempt();
  const start = folders[0]?.path;
  if (start === undefined) return null;

  const marked = folders.flatMap(({ libraries = [] }) => libraries);
  return (
    <>
      <h3>{words.libraries}</h3>
      <p class="soft">{words.librariesMore}</p>
      {marked.length > 0 && (
        <ul>
          {marked.map(({ path, label, name }) => (
            <li key={path} class="setting">
              <span class="setting-text" dir="auto">
                <b>{name}</b>
                <span class="small soft">{label}</span>
              </span>
              <Button
                aria-label={`${words.undoLibrary}: ${label}`}
                onClick={() => void attempt(() => setLibrary(path, null))}
              >
                {words.undoLibrary}
              </Button>
            </li>
          ))}
        </ul>
      )}
      {fault}
      <Button onClick={() => makeLibrary(start)}>{words.makeLibrary}</Button>
    </>
  );
}
