// The backup disks and lost computers whose music can be restored.
import type { VNode } from 'preact';
import type { ComputerJson } from '../../../lib/api/machines.ts';
import { shownName } from '../../api/computer-names.ts';
import { computerName } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { errorMessage } from '../../components/error-message.ts';
import { Section } from '../../components/forms/section.tsx';
import { navigate, withQuery } from '../../components/navigate.ts';
import { size } from '../../locales/format.ts';
import { backupDisks, backups, restore as words } from '../../locales/later-texts.ts';
import { useRestoreDisks } from '../../state/restore.ts';
import { RestoreOffers } from '../../widgets/restore/restore-card.tsx';
import { openRestoreDisk } from '../../widgets/restore/restore-disk-sheet.tsx';
import { askWhereToRestore } from '../../widgets/restore/restore.tsx';
import { SourceRow } from './source-row.tsx';

function lookInFolder(event: Event & { readonly currentTarget: HTMLFormElement }): void {
  event.preventDefault();
  navigate(withQuery('/restore', { from: String(new FormData(event.currentTarget).get('from')).trim() || undefined }));
}

export function Disks({ from }: { readonly from: string | undefined }): VNode {
  const found = useRestoreDisks(from);
  const { disks = [], to: folder = '', isLooking = true } = found.value ?? {};
  const none = isLooking ? words.looking : from ? words.notFound : backupDisks.noDrives(computerName());
  return (
    <Section id="disks" title={backupDisks.title}>
      <RestoreOffers {...found} />
      {disks.length === 0 && <p role="status">{found.error ? errorMessage(found.error) : none}</p>}
      <ul>
        {disks.map((disk) => (
          <SourceRow
            key={disk.from + disk.house}
            name={disk.name}
            details={words.amount(disk.songs, size(disk.bytes))}
            action={words.everything}
            onRestore={() => openRestoreDisk({ disk, folder, onlyMissing: false })}
          />
        ))}
      </ul>
      <form class="setting-form" onSubmit={lookInFolder}>
        <label class="setting-field">
          {backupDisks.path}
          <span class="field">
            <input name="from" defaultValue={from} />
          </span>
        </label>
        <Button type="submit">{words.look}</Button>
      </form>
    </Section>
  );
}

function computerRow({ id, name, files }: ComputerJson): VNode {
  const shown = shownName({ id, name });
  const restore = (): void => askWhereToRestore(shown, { machine: id });
  return <SourceRow key={id} name={shown} details={backups.files(files)} onRestore={restore} />;
}

export function LostComputers(): VNode | null {
  const all = useQuery('GET /api/computers', {}, ['members', 'catalog']).value.value?.filter(({ files }) => files > 0);
  if (!all?.length) return null;
  const online = all.filter((computer) => computer.online);
  const offline = all.filter((computer) => !computer.online);
  return (
    <Section id="computers" title={backups.computers} about={backups.computersMore}>
      {offline.length === 0 ? <p>{backups.noComputers}</p> : <ul>{offline.map(computerRow)}</ul>}
      {online.length > 0 && (
        <details>
          <summary>{backups.failedDisk}</summary>
          <ul>{online.map(computerRow)}</ul>
        </details>
      )}
    </Section>
  );
}
