// An album, an artist or a playlist as a picture with its name.
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { Cover } from '../cover.tsx';
import { useRowKeys } from './row-keys.ts';
import './tile.css';
import { dimmedClass, isPageOutOfReach, PageMark } from '../download-mark.tsx';
import { common } from '../../locales/texts.ts';

interface TileProps {
  readonly href: string;
  readonly name: string;
  readonly detail?: string | undefined;
  /** A further line below the detail. */
  readonly note?: string | undefined;
  readonly cover: string | null;
  readonly symbol?: string | undefined;
  /** People have the shape of a door. */
  readonly isPerson?: boolean;
  /** Content over the cover. */
  readonly children?: ComponentChildren;
}

export const Tile = ({ href, name, detail, note, cover, symbol, isPerson = false, children }: TileProps) => (
  <div class={`tile ${isPerson ? 'tile-person' : ''} ${dimmedClass(href)}`}>
    <a href={href}>
      <Cover id={cover} name={name} symbol={symbol} />
      <div class="tile-names">
        <h3 dir="auto">{name}</h3>
        <p class="soft small cut" dir="auto">
          <PageMark href={href} />
          {isPageOutOfReach(href) ? common.notDownloaded : detail}
        </p>
        {note && <p class="soft small cut tile-note">{note}</p>}
      </div>
    </a>
    {children}
  </div>
);

/** Tiles beside and below each other. Arrows move between them. */
export function Tiles({ children }: { readonly children: ComponentChildren }) {
  const list = useRef<HTMLDivElement>(null);
  useRowKeys(list, true);
  return (
    <div class="tiles" ref={list}>
      {children}
    </div>
  );
}

export const SkeletonTile = ({ isPerson = false }: { readonly isPerson?: boolean }) => (
  <div class={`tile ${isPerson ? 'tile-person' : ''}`} aria-hidden="true">
    <span class="cover waiting" />
    <div class="tile-names">
      <span class="waiting">Name of it</span>
    </div>
  </div>
);
