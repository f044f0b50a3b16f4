// Liked Songs and the person's playlists at the top of Home, on phones, which have no sidebar.
import type { VNode } from 'preact';
import { PLAYLIST_TOPICS } from '../../api/live.ts';
import { isGuest, profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { Icon } from '../../components/icon.tsx';
import { common } from '../../locales/texts.ts';
import './shortcuts.css';

const PLAYLISTS_SHOWN = 5;

export function Shortcuts(): VNode | null {
  const all = useQuery('GET /api/playlists', {}, PLAYLIST_TOPICS).value.value ?? [];
  if (isGuest.value) return null;
  const isOwn = ({ owner }: (typeof all)[number]): boolean => owner === profile.value;
  const playlists = [...all.filter(isOwn), ...all.filter((one) => !isOwn(one))].slice(0, PLAYLISTS_SHOWN);
  return (
    <nav class="shortcuts slim" aria-label={common.playlistsPage}>
      <a class="chip" href="/liked">
        <Icon name="heart" />
        <span class="cut">{common.likedPage}</span>
      </a>
      {playlists.map(({ id, name }) => (
        <a key={id} class="chip" href={`/playlists/${id}`}>
          <Icon name="song" />
          <span class="cut" dir="auto">
            {name}
          </span>
        </a>
      ))}
    </nav>
  );
}
