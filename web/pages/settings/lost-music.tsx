// Turning copies back into files: the music of a lost computer, and songs that have no file left.
import type { VNode } from 'preact';
import type { ComputerJson } from '../../../lib/api/machines.ts';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { backups as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { askWhereToRestore } from '../../widgets/recovery/restore.tsx';

function Computers({ computers }: { readonly computers: readonly ComputerJson[] }): VNode {
  return (
    <ul>
      {computers.map(({ id, name, files }) => {
        const shown = name || id.slice(0, 8);
        return (
          <li key={id} class="setting">
            <span class="setting-text" dir="auto">
              <b>{shown}</b>
              <span class="small soft">{words.files(files)}</span>
            </span>
            <Button aria-label={words.restoreTitle(shown)} onClick={() => askWhereToRestore(shown, { machine: id })}>
              {words.restore}
            </Button>
          </li>
        );
      })}
    </ul>
  );
}

export function CopyOnlySongs(): VNode | null {
  const { songs = 0, leftBehind = 0 } = status.value?.copyOnly ?? {};
  if (songs + leftBehind === 0) return null;
  const restore = (): void => askWhereToRestore(common.songs(songs + leftBehind), { copyOnly: true });
  return (
    <CollapsedSection id="copy-only" title={words.copyOnly} about={words.copyOnlyMore} isExpanded>
      {songs > 0 && <p>{words.withoutOriginal(songs)}</p>}
      {leftBehind > 0 && <p>{words.leftBehind(leftBehind)}</p>}
      {session.value?.machine && <Button onClick={restore}>{words.restoreAsFiles}</Button>}
    </CollapsedSection>
  );
}

export function LostComputers(): VNode | null {
  const all = useQuery('GET /api/computers', {}, ['members', 'catalog']).value.value?.filter(({ files }) => files > 0);
  if (!all?.length) return null;
  const online = all.filter((computer) => computer.online);
  const offline = all.filter((computer) => !computer.online);
  return (
    <CollapsedSection id="computers" title={words.computers} about={words.computersMore}>
      {offline.length === 0 ? <p>{words.noComputers}</p> : <Computers computers={offline} />}
      {online.length > 0 && (
        <details>
          <summary>{words.failedDisk}</summary>
          <Computers computers={online} />
        </details>
      )}
    </CollapsedSection>
  );
}
