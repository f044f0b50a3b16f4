// Turns the songs that exist only as copies back into files.
import type { VNode } from 'preact';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { backups as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { askWhereToRestore } from '../../widgets/restore/restore.tsx';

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
