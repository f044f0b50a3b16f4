// Drives an import on the computer that served this page. It outlives the page's component, so people can browse
// their music while it runs.
import { effect, signal } from '@preact/signals';
import type { ImportJson } from '../../../lib/api/imports.ts';
import { IMPORT_FILE_BYTES_MAX } from '../../../lib/limits.ts';
import { apiHere, ApiError, uploadHere } from '../../api/client.ts';
import { errorMessage } from '../../components/error-message.ts';
import { profile } from '../../api/session.ts';
import { store, stored } from '../../api/stored.ts';
import { showsServerMessages } from '../../locales/error-text.ts';
import { size } from '../../locales/format.ts';
import { imports as words } from '../../locales/later-texts.ts';

const POLL_MS = 300;
const STORAGE_KEY = 'open-import';

export const current = signal<ImportJson | undefined>(undefined);
/** The name of the file that is being read; undefined if none is. */
export const reading = signal<string | undefined>(undefined);
export const isBusy = signal(false);
/** Mixes are only offered after a look in the music folders. */
export const hasLooked = signal(false);
/** Why files were refused, or why the import stopped. */
export const problems = signal<readonly string[]>([]);

export function startOver(): void {
  current.value = undefined;
  problems.value = [];
}

/** The server's message names the file and says what is wrong with it, but is always in English. */
function describe(error: unknown, name: string): string {
  if (!(error instanceof ApiError) || !showsServerMessages) return `${name}: ${errorMessage(error)}`;
  return error.message.includes(name) ? `${error.message}.` : `${name}: ${error.message}.`;
}

async function upload(id: string, file: File): Promise<ImportJson> {
  if (file.size > IMPORT_FILE_BYTES_MAX)
    throw new ApiError(413, 'TOO_LARGE', words.tooLarge(file.name, size(IMPORT_FILE_BYTES_MAX)));
  return uploadHere('POST /api/imports/:id/files', { params: { id }, query: { name: file.name } }, file);
}

/** Shows an import's progress until its current step is over. */
async function follow(started: ImportJson): Promise<void> {
  const { id } = started;
  let state = started;
  while (state.state === 'matching' || state.state === 'writing') {
    current.value = state;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    state = await apiHere('GET /api/imports/:id', { params: { id } });
  }
  current.value = state;
  if (state.error !== null) problems.value = [...problems.peek(), words.failed(`${state.error}.`)];
}

const preview = async (id: string): Promise<void> =>
  follow(await apiHere('POST /api/imports/:id/preview', { params: { id } }));

async function busyWith(work: () => Promise<void>): Promise<void> {
  if (isBusy.peek()) return;
  isBusy.value = true;
  problems.value = [];
  try {
    await work();
  } catch (error) {
    const hasExpired = error instanceof ApiError && error.code === 'NOT_FOUND';
    current.value = undefined;
    problems.value = [hasExpired ? words.expired : words.failed(errorMessage(error))];
  } finally {
    isBusy.value = false;
    reading.value = undefined;
  }
}

/** Adds sources to the import, and then previews all that it has. A source that is refused doesn't stop the others. */
function add(sources: readonly { readonly name: string; send(id: string): Promise<ImportJson> }[]): Promise<void> {
  if (isBusy.peek()) problems.value = [...new Set([...problems.peek(), words.stillBusy])];
  return busyWith(async () => {
    const before = current.peek();
    const isOpen = before !== undefined && before.state !== 'done' && before.profile === profile.peek();
    let state = isOpen
      ? await apiHere('GET /api/imports/:id', { params: before })
      : await apiHere('POST /api/imports', { body: { profile: profile.peek() } });
    for (const { name, send } of sources) {
      reading.value = name;
      try {
        state = await send(state.id);
      } catch (error) {
        problems.value = [...problems.peek(), describe(error, name)];
      }
      current.value = state;
    }
    reading.value = undefined;
    if (state.files.length > 0) await preview(state.id);
  });
}

export const addFiles = (files: readonly File[]): Promise<void> =>
  add(files.map((file) => ({ name: file.name, send: (id) => upload(id, file) })));

export function addMusicFolders(): Promise<void> {
  hasLooked.value = true;
  return add([
    { name: words.musicFolders, send: (id) => apiHere('POST /api/imports/:id/folders', { params: { id } }) },
  ]);
}

export const apply = (id: string, { followsFiles }: { readonly followsFiles: boolean }): Promise<void> =>
  busyWith(async () =>
    follow(
      await apiHere('POST /api/imports/:id/apply', { params: { id }, query: followsFiles ? { follow: true } : {} }),
    ),
  );

/** After an undo, a result is out of date, and a preview has to be worked out again. */
export async function refresh(): Promise<void> {
  const shown = current.peek();
  if (shown?.state === 'previewed') await busyWith(() => preview(shown.id));
  else if (shown?.state === 'done') startOver();
}

// An unfinished import is picked up after a reload, so that a large file needn't be uploaded again.
const unfinished = stored(STORAGE_KEY, 'sessionStorage');
if (unfinished)
  void busyWith(async () => follow(await apiHere('GET /api/imports/:id', { params: { id: unfinished } })));
effect(() => {
  const state = current.value;
  store(STORAGE_KEY, state === undefined || state.state === 'done' ? '' : state.id, 'sessionStorage');
});
