// A playlist or a mix as a tile.
import type { ComponentChildren } from 'preact';
import './arched-tile.css';
import { ArchedWindow, type ArchedWindowProps } from './arched-window.tsx';
import { dimmedClass, isPageOutOfReach, PageMark } from '../../components/download-mark.tsx';
import { common } from '../../locales/texts.ts';

interface ArchedTileProps extends Pick<ArchedWindowProps, 'covers' | 'icon'> {
  readonly href: string;
  readonly name: string;
  readonly detail: string;
  /** Content below the detail. */
  readonly children?: ComponentChildren;
}

export const ArchedTile = ({ href, name, detail, covers, icon, children }: ArchedTileProps) => (
  <a class={`arched-tile ${dimmedClass(href)}`} href={href}>
    <ArchedWindow covers={covers} name={name} icon={icon} />
    <div>
      <h3 dir="auto">{name}</h3>
      <p class="soft small">
        <PageMark href={href} />
        {isPageOutOfReach(href) ? common.notDownloaded : detail}
      </p>
      {children}
    </div>
  </a>
);
