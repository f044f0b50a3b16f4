// Liked Songs, pinned playlists and recent choices at the top of Home, on phones, which have no sidebar.
import type { VNode } from 'preact';
import { isGuest } from '../../api/session.ts';
import { Icon } from '../../components/icon.tsx';
import { common } from '../../locales/texts.ts';
import './shortcuts.css';
import type { RecentSourceJson } from '../../../lib/api/plays.ts';
import { Cover } from '../../components/cover.tsx';
import { usePlaylists } from '../../state/playlists/use-playlists.ts';
import { arranged, isMine } from '../../state/playlists/your-library.ts';
import { nameOfSource } from './recent-sources.tsx';
import { dimmedClass, PageMark } from '../../components/download-mark.tsx';

const SHOWN = 5;
/** Pins leave room for what was played last. */
const PINS_SHOWN = 3;

export function Shortcuts({ recent }: { readonly recent: readonly RecentSourceJson[] }): VNode | null {
  const all = usePlaylists({ countSmart: true }).value ?? [];
  if (isGuest.value) return null;
  const { pinned, loose } = arranged(all);
  const link = ({ id, name, cover, covers }: (typeof all)[number]) => ({
    href: `/playlists/${id}`,
    name,
    cover: cover ?? covers?.[0],
  });
  const links = [
    ...pinned.slice(0, PINS_SHOWN).map(link),
    // Albums have shelves of their own.
    ...recent.flatMap((source) =>
      source.kind === 'liked' || source.album ? [] : { ...source, name: nameOfSource(source) },
    ),
    ...[...pinned, ...loose.filter(isMine)].map(link),
  ];
  const shown = [...new Map(links.map((one) => [one.href, one])).values()].slice(0, SHOWN);
  return (
    <nav class="shortcuts slim" aria-label={common.playlistsPage}>
      <a class="chip" href="/liked">
        <Icon name="heart" />
        {common.likedPage}
        <PageMark href="/liked" />
      </a>
      {shown.map(({ href, name, cover }) => (
        <a key={href} class={`chip ${dimmedClass(href)}`} href={href}>
          <Cover id={cover} name={name} pixels={96} />
          <span class="cut" dir="auto">
            {name}
          </span>
          <PageMark href={href} />
        </a>
      ))}
    </nav>
  );
}
