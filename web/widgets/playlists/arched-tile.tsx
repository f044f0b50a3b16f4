// A playlist or a mix as a tile.
import type { ComponentChildren } from 'preact';
import './arched-tile.css';
import { ArchedWindow, type ArchedWindowProps } from './arched-window.tsx';

interface ArchedTileProps extends Pick<ArchedWindowProps, 'covers' | 'icon'> {
  readonly href: string;
  readonly name: string;
  readonly detail: string;
  /** Content below the detail. */
  readonly children?: ComponentChildren;
}

export const ArchedTile = ({ href, name, detail, covers, icon, children }: ArchedTileProps) => (
  <a class="arched-tile" href={href}>
    <ArchedWindow covers={covers} name={name} icon={icon} />
    <div>
      <h3 dir="auto">{name}</h3>
      <p class="soft small">{detail}</p>
      {children}
    </div>
  </a>
);
