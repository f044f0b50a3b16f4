// Space for songs of other computers, and on how many of them each song is kept.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { api } from '../../api/client.ts';
import { status } from '../../api/status.ts';
import { copies as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { size } from '../../locales/format.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Choice } from '../../components/forms/choice.tsx';
import { Meter } from '../../components/forms/meter.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { Pinned } from './pinned.tsx';
import { BackupDisks } from '../../widgets/backup-disks/disk-list.tsx';
import { OtherFiles } from '../../widgets/backup-disks/other-files.tsx';
import { pendingCopies, Protection } from '../../widgets/shortfall.tsx';
import { Storage } from './storage.tsx';

const COPIES_MAX = 8;

function Wanted({ wanted }: { readonly wanted: number }) {
  const asked = useSignal(wanted);
  const { isBusy, attempt, fault } = useAttempt();
  const set = (copies: number): Promise<boolean> => {
    asked.value = copies;
    return attempt(async () => {
      await api('POST /api/network/set', { body: { copies } });
      status.value = await api('GET /api/status');
    });
  };
  return (
    <>
      <Choice
        label={words.wanted}
        value={String(isBusy ? asked.value : wanted)}
        options={Array.from({ length: COPIES_MAX }, (_, i) => [
          String(i + 1),
          i === 0 ? words.single : common.computers(i + 1),
        ])}
        onChange={(copies) => void set(Number(copies))}
      />
      {fault}
    </>
  );
}

export function Copies(): VNode | null {
  if (status.value === undefined) return null;
  const { peer, cache, copies } = status.value;
  return (
    <CollapsedSection id="copies" title={words.title}>
      {copies != null && (
        <>
          <Wanted wanted={copies.wanted} />
          <Protection copies={copies} />
          {pendingCopies(copies) > 0 && <p class="soft">{words.toDo(pendingCopies(copies))}</p>}
        </>
      )}
      <BackupDisks />
      <OtherFiles />
      <h3>{words.on(peer.name)}</h3>
      <Meter label={words.space} value={cache.bytes} max={cache.bytesMax} />
      <p class="soft small">{words.used(size(cache.bytes), size(cache.bytesMax))}</p>
      <Storage />
      <Pinned />
    </CollapsedSection>
  );
}
