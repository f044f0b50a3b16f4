// A folder of playlists, which stays open or closed while the app is running.
import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { Icon } from '../../components/icon.tsx';
import { number } from '../../locales/format.ts';
import './folder.css';

const opened = new Set<string>();

interface FolderProps {
  readonly name: string;
  readonly count: number;
  /** A filter opens every folder that has matches. */
  readonly isFiltered: boolean;
  readonly children: ComponentChildren;
}

export function Folder({ name, count, isFiltered, children }: FolderProps): VNode {
  const [wasOpened, setOpened] = useState(opened.has(name));
  const isOpen = wasOpened || isFiltered;
  const toggle = (): void => {
    opened[wasOpened ? 'delete' : 'add'](name);
    setOpened(!wasOpened);
  };
  return (
    <>
      <button type="button" class="playlist-folder" aria-expanded={isOpen} onClick={toggle}>
        <Icon name="folder" />
        <span class="cut" dir="auto">
          {name}
        </span>
        <span class="soft small">{number(count)}</span>
        <Icon name={isOpen ? 'up' : 'down'} />
      </button>
      {isOpen && <div class="folder-playlists">{children}</div>}
    </>
  );
}
