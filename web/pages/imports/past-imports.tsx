// A person's past imports, each with a button that undoes it.
import { useSignal, useSignalEffect } from '@preact/signals';
import type { VNode } from 'preact';
import type { PastImportJson, UndoneImportJson } from '../../../lib/api/imports.ts';
import { IMPORT_COUNTS, type ImportCounts } from '../../../lib/user-data/import-counts.ts';
import { apiHere } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { date, number, timeOfDay } from '../../locales/format.ts';
import { imports as words } from '../../locales/later-texts.ts';
import { isBusy, refresh } from './session.ts';

const countsText = (counts: ImportCounts): string =>
  IMPORT_COUNTS.filter((name) => counts[name] > 0)
    .map((name) => `${words.kinds[name]}:\u00a0${number(counts[name])}`)
    .join(' · ');

const filesText = ({ files, fileCount }: PastImportJson): string =>
  files.join(', ') + (fileCount > files.length ? ` ${words.andMore(number(fileCount - files.length))}` : '');

function Undone({ undone }: { readonly undone: UndoneImportJson }): VNode {
  const { removed, handedOver, keptPlaylists } = undone;
  const summary = countsText(removed) || (!handedOver && words.nothingRemoved);
  return (
    <div class="setting-note" role="status">
      <b>{words.undone}</b>
      {summary && <p>{summary}</p>}
      {handedOver && <p>{`${words.handedOver} ${countsText(handedOver)}`}</p>}
      {keptPlaylists.length > 0 && <p>{words.keptPlaylists(keptPlaylists.join(', '))}</p>}
    </div>
  );
}

export function PastImports(): VNode | null {
  const all = useQuery('GET /api/imports', { query: { profile: profile.value } }, ['imports']).value.value ?? [];
  const undone = useSignal<UndoneImportJson | undefined>(undefined);
  useSignalEffect(() => {
    if (isBusy.value) undone.value = undefined;
  });
  const undo = (past: PastImportJson): void =>
    askToConfirm({
      title: words.undoTitle,
      text: words.undoMore(filesText(past)),
      action: words.undoAction,
      act: async () => {
        const result = await apiHere('POST /api/imports/:id/undo', {
          params: { id: past.id },
          query: { profile: past.profile },
        });
        await refresh();
        undone.value = result;
      },
    });
  if (all.length === 0 && !undone.value) return null;
  return (
    <section class="import-past">
      <h2>{words.past}</h2>
      {undone.value && <Undone undone={undone.value} />}
      <ul>
        {all.map((past) => (
          <li key={past.id} class="setting">
            <span class="setting-text">
              <b dir="auto">{filesText(past)}</b>
              <span class="small soft">
                {date(past.importedAtMs)}, {timeOfDay(past.importedAtMs)}
              </span>
              <span class="small soft">{countsText(past.added) || words.nothingAdded}</span>
            </span>
            <Button aria-label={words.undoLabel(filesText(past))} disabled={isBusy.value} onClick={() => undo(past)}>
              {words.undo}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
