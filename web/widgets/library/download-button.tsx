// Downloads an album, a playlist, a mix, a folder or Liked Songs to this device, and then links to its progress.
import type { VNode } from 'preact';
import { canOpenOffline } from '../../api/offline.ts';
import { IconButton } from '../../components/controls.tsx';
import { downloadedLabel } from '../../components/download-mark.tsx';
import { Icon } from '../../components/icon.tsx';
import { showError } from '../../components/toast.tsx';
import { downloads as words } from '../../locales/later-texts.ts';
import { downloader, progressOf } from '../../state/downloads/downloads.ts';
import type { Source } from '../../state/player/queue.ts';
import { needsComputer } from '../../components/needs-computer.tsx';

export function DownloadButton({ source }: { readonly source: Source }): VNode | null {
  const active = downloader.value;
  const lists = active?.lists.value;
  if (!lists) return null;
  const list = lists.find(({ href }) => href === source.href);
  if (!list)
    return (
      <IconButton
        icon="download"
        label={words.download}
        {...needsComputer(() => void active.add(source).catch(showError))}
      />
    );
  const { done, total, share, text } = progressOf(list);
  const label = done === total ? downloadedLabel() : text;
  return (
    <a class="icon-button small" href="/downloads" aria-label={label} title={label}>
      {done === total ? <Icon name={canOpenOffline.value ? 'check' : 'warn'} /> : `${Math.floor(100 * share)}%`}
    </a>
  );
}
