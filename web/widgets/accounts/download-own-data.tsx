// The button that downloads a backup of the current person's data.
import type { VNode } from 'preact';
import { fetchFile, urlOf } from '../../api/client.ts';
import { isGuest, profile, session } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { safeName, saveBlob } from '../../components/save.ts';
import { backups as words } from '../../locales/later-texts.ts';

async function download(name: string): Promise<void> {
  const file = await fetchFile(urlOf('GET /api/backup/profile', { query: { profile: name } }));
  saveBlob(file, `spotify-peer-${safeName(name)}-${new Date().toISOString().slice(0, 10)}.jsonl.gz`);
}

export const hasOwnData = (): boolean => !isGuest.value && Boolean(session.value?.open || session.value?.user);

export function DownloadOwnData(): VNode | null {
  const { attempt, fault } = useAttempt();
  if (!hasOwnData()) return null;
  const start = (): void => void attempt(() => download(profile.value), { NOT_FOUND: words.noOwnData });
  return (
    <>
      <div class="line">
        <Button onClick={start}>{words.downloadOwn}</Button>
      </div>
      <p class="small soft">{words.downloadOwnMore}</p>
      {fault}
    </>
  );
}
