// Space for songs of other computers.
import type { VNode } from 'preact';
import { status } from '../../api/status.ts';
import { copies as words } from '../../locales/later-texts.ts';
import { size } from '../../locales/format.ts';
import { Meter } from '../../components/forms/meter.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { Pinned } from './pinned.tsx';
import { BackupDisks } from '../../widgets/backup-disks/disk-list.tsx';
import { OtherFiles } from '../../widgets/backup-disks/other-files.tsx';
import { SettingsLink } from '../../widgets/settings/settings-link.tsx';
import { pendingCopies, Protection } from '../../widgets/shortfall.tsx';
import { Storage } from './storage.tsx';

export function Copies(): VNode | null {
  if (status.value === undefined) return null;
  const { peer, cache, copies } = status.value;
  return (
    <CollapsedSection id="copies" title={words.title}>
      {copies != null && (
        <>
          <Protection copies={copies} />
          {pendingCopies(copies) > 0 && <p class="soft">{words.toDo(pendingCopies(copies))}</p>}
          <p>
            <SettingsLink section="safety" text={words.changeWanted} />
          </p>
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
