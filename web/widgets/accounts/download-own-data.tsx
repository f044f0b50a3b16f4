// The button that downloads a backup of the current person's data.
import type { VNode } from 'preact';
import { readApiError, urlOf } from '../../api/client.ts';
import { fetchWithFailover, NoResponseError } from '../../api/machines.ts';
import { isGuest, profile, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { safeName, saveBlob } from '../../components/save.ts';
import { backups as words } from '../../locales/later-texts.ts';

/** A plain link would not fail over, and would save an error as the file. */
async function download(name: string): Promise<void> {
  const response = await fetchWithFailover(urlOf('GET /api/backup/profile', { query: { profile: name } }), {
    isStream: true,
    // Older computers lack this route.
    isUnable: async ({ status }) => status === 404,
  });
  if (!response.ok) throw await readApiError(response);
  const file = await response.blob().catch((error: unknown) => Promise.reject(new NoResponseError(error)));
  saveBlob(file, `spotify-peer-${safeName(name)}-${new Date().toISOString().slice(0, 10)}.jsonl.gz`);
}

export const hasOwnData = (): boolean => !isGuest.value && Boolean(session.value?.open || session.value?.user);

export function DownloadOwnData(): VNode | null {
  const { isBusy, attempt, fault } = useAttempt();
  if (!hasOwnData()) return null;
  const start = (): void => void attempt(() => download(profile.value), { NOT_FOUND: words.noOwnData });
  return (
    <>
      <div class="line">
        <Button aria-disabled={isBusy} onClick={start}>
          {words.downloadOwn}
        </Button>
      </div>
      <p class="small soft">{words.downloadOwnMore}</p>
      {fault}
    </>
  );
}
