// The menu items and the dialog for pinning playlists, hiding them and putting them in folders.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { comparable, folded } from '../../../lib/typed-names.ts';
import { isGuest, profile } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Icon } from '../../components/icon.tsx';
import type { MenuItem } from '../../components/menu.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { playlists as words } from '../../locales/later-texts.ts';
import { folderNames, idsIn, isHidden, place, placementOf } from '../../state/playlists/your-library.ts';
import './sheets.css';

interface FolderSheetProps {
  readonly ids: readonly string[];
  /** The folder that is being renamed. */
  readonly renamed?: string;
}

function FolderSheet({ ids, renamed }: FolderSheetProps): VNode {
  const [typed, setTyped] = useState(renamed ?? '');
  const { attempt, fault } = useAttempt();
  const others = folderNames.value.filter((name) => name !== renamed);

  const moveTo = (folder: string): void =>
    void attempt(async () => {
      const before = placementOf(ids[0] ?? '').folder ?? '';
      await place(ids, { folder, ...(!renamed && { isHidden: false }) });
      closeSheet();
      showToast(words.movedToFolder(folder), () => place(ids, { folder: before }));
    });

  const submit = (event: Event): void => {
    event.preventDefault();
    moveTo(others.find((name) => comparable(name) === comparable(folded(typed))) ?? typed.trim());
  };

  const label = renamed ? words.folderName : words.newFolder;
  return (
    <Sheet title={renamed ? words.renameFolder : words.toFolder} onClose={closeSheet}>
      <form class="line new-name" onSubmit={submit}>
        <label class="field">
          <input
            dir="auto"
            autofocus={renamed !== undefined || others.length === 0}
            aria-label={label}
            placeholder={label}
            maxLength={PLAYLIST_NAME_CHARACTERS_MAX}
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        </label>
        <Button type="submit" class="main" disabled={typed.trim() === ''}>
          {words.saveFolder}
        </Button>
      </form>
      {fault}
      <div>
        {!renamed &&
          others.map((name) => (
            <button key={name} type="button" class="choice" onClick={() => moveTo(name)}>
              <Icon name="folder" />
              <span class="cut" dir="auto">
                {name}
              </span>
            </button>
          ))}
      </div>
    </Sheet>
  );
}

export function placementItems(playlist: PlaylistJson): MenuItem[] {
  if (isGuest.value) return [];

  const ids = [playlist.id];
  const { isPinned, isHidden: wasHidden, folder } = placementOf(playlist.id);
  const show = (): Promise<void> => place(ids, { isHidden: false });
  const hide = async (): Promise<void> => {
    await place(ids, { isHidden: true });
    showToast(words.isHidden(playlist.name), show);
  };

  const items: MenuItem[] = [
    {
      icon: 'pin',
      text: isPinned ? words.unpin : words.pin,
      act: () => place(ids, isPinned ? { isPinned: false } : { isPinned: true, isHidden: false }),
    },
    { icon: 'folder', text: words.toFolder, act: () => openSheet(<FolderSheet ids={ids} />) },
  ];
  if (folder) items.push({ icon: 'undo', text: words.fromFolder, act: () => place(ids, { folder: '' }) });
  if (wasHidden) items.push({ icon: 'check', text: words.show, act: show });
  else if (playlist.owner !== profile.value && !isHidden(playlist))
    items.push({ icon: 'less', text: words.hide, act: hide });
  return items;
}

export function folderItems(name: string): MenuItem[] {
  const ids = idsIn(name);
  const remove = async (): Promise<void> => {
    await place(ids, { folder: '' });
    showToast(words.folderRemoved, () => place(ids, { folder: name }));
  };
  return [
    { icon: 'pen', text: words.renameFolder, act: () => openSheet(<FolderSheet ids={ids} renamed={name} />) },
    { icon: 'close', text: words.removeFolder, act: remove },
  ];
}
