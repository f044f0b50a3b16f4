// Downloading a backup, and restoring one from a file or from the automatic backups.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { MergedJson } from '../../../lib/api/recovery.ts';
import { BACKUP_BYTES_MAX } from '../../../lib/limits.ts';
import { RESTORE_COUNTS } from '../../../lib/user-data-kinds.ts';
import { apiHere, uploadHere, urlOf } from '../../api/client.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { showToast } from '../../components/toast.tsx';
import { date, number, size } from '../../locales/format.ts';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { Section } from '../../components/forms/section.tsx';
import { recovery as words } from '../../locales/later-texts.ts';

function Merged({ merged: { added, unknownSongs, exposed } }: { readonly merged: MergedJson }): VNode {
  // A number without a translated label gets the English name from the table of kinds.
  const labels: Readonly<Record<string, string>> = words.added;
  const counts = RESTORE_COUNTS.flatMap(({ name, many }) =>
    added[name] > 0 ? `${labels[name] ?? many}: ${number(added[name])}` : [],
  );
  return (
    <div class="setting-note" role="status">
      <b>{counts.length > 0 ? words.merged : words.nothingNew}</b>
      {counts.length > 0 && <p>{counts.join(' · ')}</p>}
      {unknownSongs > 0 && <p>{words.unknown(unknownSongs)}</p>}
      {exposed && <p class="setting-fault">{words.exposed}</p>}
    </div>
  );
}

export function Backups(): VNode {
  const automatic = useQuery('GET /api/backups', {}, []).value.value;
  const merged = useSignal<MergedJson | undefined>(undefined);
  const picker = useRef<HTMLInputElement>(null);
  const restore = (merge: () => Promise<MergedJson>): void =>
    askToConfirm({
      title: words.mergeTitle,
      text: words.mergeMore,
      action: words.restore,
      isHarmless: true,
      act: async () => (merged.value = await merge()),
    });
  const picked = (input: HTMLInputElement): void => {
    const file = input.files?.[0];
    input.value = '';
    if (file && file.size > BACKUP_BYTES_MAX) showToast(words.tooLarge);
    else if (file) restore(() => uploadHere('POST /api/backup/upload', {}, file));
  };
  return (
    <Section id="backups" title={words.backups} about={words.backupsMore}>
      <div class="line wrap">
        <a class="button" href={urlOf('GET /api/backup')} download>
          {words.download}
        </a>
        <Button onClick={() => picker.current?.click()}>{words.upload}</Button>
        <input ref={picker} type="file" hidden onChange={(event) => picked(event.currentTarget)} />
      </div>
      {merged.value && <Merged merged={merged.value} />}
      <h3>{words.automatic}</h3>
      {automatic?.length === 0 && <p class="soft">{words.noAutomatic}</p>}
      <ul>
        {automatic?.map(({ name, createdAtMs, bytes }) => (
          <li key={name} class="setting">
            <span class="setting-text">
              <b>{date(createdAtMs)}</b>
              <span class="small soft">{size(bytes)}</span>
            </span>
            <Button
              aria-label={words.restoreTitle(date(createdAtMs))}
              onClick={() => restore(() => apiHere('POST /api/backup/restore', { body: { automatic: name } }))}
            >
              {words.restore}
            </Button>
          </li>
        ))}
      </ul>
    </Section>
  );
}
