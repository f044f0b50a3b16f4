// The uploads of this tab. They run one at a time, whichever page is open.
import { computed, effect, signal, untracked } from '@preact/signals';
import { uploadFiles, type UploadProgress } from '../../../lib/api/upload-client.ts';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { localChange } from '../../api/local-change.ts';
import { hasName, permanentName } from '../../api/session.ts';
import { showToast } from '../../components/toast.tsx';
import { uploads as words } from '../../locales/later-texts.ts';
import type { ChosenFile } from './files.ts';
import { dropReceipt, keepReceipt } from './receipts.ts';
import { sendFromBrowser } from './transport.ts';
import { keepUndoKey } from './undo-keys.ts';

export const jobs = signal<readonly Job[]>([]);
/** Whether an upload has finished since the upload page was last open. */
export const hasUnseenResult = signal(false);
/** The computer that the person has chosen, if several accept uploads. */
export const chosenInbox = signal<string | undefined>(undefined);

export class Job {
  readonly name: string;
  readonly id = signal<string | undefined>(undefined);
  /** Undefined while it is queued. */
  readonly progress = signal<UploadProgress | undefined>(undefined);
  readonly error = signal<unknown>(undefined);
  readonly #files: readonly ChosenFile[];
  readonly #cancelled = new AbortController();

  constructor(files: readonly ChosenFile[]) {
    // An unfinished upload is recognised by its list of files, whose order differs between picking and dropping.
    this.#files = [...files].sort((a, b) => (a.path < b.path ? -1 : 1));
    const [first = '', ...others] = new Set(this.#files.map(({ path }) => path.split('/')[0]));
    this.name = others.length === 0 ? first : words.andMore(first, others.length);
  }

  async run(): Promise<void> {
    const profile = permanentName.value;
    try {
      await uploadFiles({
        profile,
        files: this.#files,
        inbox: chosenInbox.value,
        signal: this.#cancelled.signal,
        onProgress: (progress) => (this.progress.value = progress),
        send: async (request) => {
          const response = await sendFromBrowser(request);
          if (request.path === '/api/uploads' && response.status === 200) {
            const { id, undoKey } = JSON.parse(response.text) as UploadJson;
            this.id.value = id;
            keepReceipt({ id, name: this.name, profile });
            if (undoKey) keepUndoKey(id, undoKey);
          }
          return response;
        },
      });
      hasUnseenResult.value = true;
      this.#remove();
    } catch (error) {
      dropReceipt(this.id.value);
      this.error.value = error;
    }
  }

  cancel(): void {
    this.#cancelled.abort();
    dropReceipt(this.id.value);
    this.#remove();
  }

  readonly retry = localChange((): void => {
    this.#remove();
    upload(this.#files);
  });

  #remove(): void {
    jobs.value = jobs.value.filter((job) => job !== this);
  }
}

export function upload(files: readonly ChosenFile[]): void {
  if (files.length === 0) showToast(words.noFiles);
  else jobs.value = [...jobs.value, new Job(files)];
}

/** Files that are dropped before the person has chosen a name wait for it. */
export const runningJob = computed(() => (hasName.value ? jobs.value.find(({ error }) => !error.value) : undefined));

// A page loses its access to the files when it is closed or reloaded.
const confirmLeaving = (event: Event): void => event.preventDefault();

effect(() => {
  const job = runningJob.value;
  if (!job) return;
  void untracked(() => job.run());
  addEventListener('beforeunload', confirmLeaving);
  return () => removeEventListener('beforeunload', confirmLeaving);
});
