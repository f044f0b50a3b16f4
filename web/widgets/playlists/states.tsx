// The loading and error states of the playlist page.
import { NotFound } from '../../components/empty-state.tsx';
import { playlists as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { ArchedWindow } from './arched-window.tsx';
import './playlist.css';
import './states.css';

export const NoPlaylist = ({ error }: { readonly error: Error }) => (
  <NotFound error={error} title={words.gone} text={words.goneMore} href="/playlists" others={words.allPlaylists} />
);

export const Waiting = () => (
  <section class="playlist-head later" aria-busy="true">
    <ArchedWindow covers={[]} isWaiting />
    <div>
      <h1>
        <span class="waiting">{common.playlistsPage}</span>
      </h1>
      <p class="soft">
        <span class="waiting">{common.songs(10)}</span>
      </p>
    </div>
  </section>
);
