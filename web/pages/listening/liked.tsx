// Liked Songs, most recently liked first.
import { useMemo, useState } from 'preact/hooks';
import type { PlaylistSort } from '../../../lib/api/playlists.ts';
import { EmptyList, LoadError } from '../../components/empty-state.tsx';
import { liked as words, playlists, wishlist } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { useRememberedChoice } from '../../state/library/remembered-choice.ts';
import { PlayButtons } from '../../widgets/library/play-button.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { filteredSource } from '../../state/player/filtered-source.ts';
import { playSongs } from '../../state/player/player.ts';
import { ArchedWindow } from '../../widgets/playlists/arched-window.tsx';
import '../../widgets/playlists/playlist.css';
import { ViewToggle } from '../../widgets/playlists/view-toggle.tsx';
import { Waiting } from '../../widgets/playlists/states.tsx';
import { useLikedSongs } from './use-liked-songs.ts';
import { FilterField } from '../../components/filter-field.tsx';
import { NoMatches } from '../../components/no-matches.tsx';
import { viewOfLiked } from './liked-view.ts';
import { DownloadButton } from '../../widgets/library/download-button.tsx';
import { useWishlist } from '../../widgets/wishlist/use-wishlist.ts';

const LIKED = { name: common.likedPage, href: '/liked' };

export function Liked() {
  const { value, error } = useLikedSongs();
  const wishlistLikes = useWishlist({ limit: 1 }).value?.likes ?? 0;

  const [filter, setFilter] = useState('');
  const [sort, setSort] = useRememberedChoice('order', ['added', ...(Object.keys(playlists.sorts) as PlaylistSort[])]);
  const shown = useMemo(() => viewOfLiked(value?.songs ?? [], filter, sort), [value, filter, sort]);

  if (value === undefined) return error === undefined ? <Waiting /> : <LoadError error={error} />;

  const { songs, missing } = value;
  const source = filteredSource(LIKED, filter);
  const durationMs = songs.reduce((sum, song) => sum + song.durationMs, 0);
  return (
    <>
      <section class="playlist-head">
        <ArchedWindow covers={[]} name={LIKED.name} icon="heart" />
        <div>
          <h1>{common.likedPage}</h1>
          <p class="soft">
            {common.songs(songs.length)}
            {songs.length > 0 && `, ${common.length(durationMs)}`}
          </p>
          {missing > 0 && <p class="soft small">{words.missing(missing)}</p>}
          {wishlistLikes > 0 && (
            <p>
              <a href="/wishlist">{wishlist.waitingLikes(wishlistLikes)}</a>
            </p>
          )}
          <div class="line wrap actions">
            <PlayButtons
              source={source}
              disabled={shown.length === 0}
              play={(isShuffled) => playSongs(shown, { source, isShuffled })}
            />
            <DownloadButton source={LIKED} />
            {songs.length > 0 && (
              <ViewToggle isSorted={sort !== 'added'} isFiltered={filter !== ''} onClose={() => setFilter('')} />
            )}
          </div>
        </div>
      </section>
      {songs.length > 0 ? (
        <>
          <div class="playlist-view">
            <FilterField label={words.filter} value={filter} onInput={setFilter} />
            <select
              class="button"
              aria-label={playlists.sortBy}
              value={sort}
              onChange={({ currentTarget }) => setSort(currentTarget.value as PlaylistSort)}
            >
              {Object.entries(playlists.sorts).map(([one, text]) => (
                <option key={one} value={one}>
                  {text}
                </option>
              ))}
            </select>
          </div>
          {shown.length > 0 ? <SongList songs={shown} source={source} hasHeadings /> : <NoMatches text={filter} />}
        </>
      ) : (
        <EmptyList title={words.none} text={wishlistLikes > 0 ? wishlist.waitingLikesMore : words.noneMore}>
          <a class="button" href="/songs">
            {words.browse}
          </a>
        </EmptyList>
      )}
    </>
  );
}
