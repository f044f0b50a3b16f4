// The album page.
import { useEffect } from 'preact/hooks';
import { useLocation, useRoute } from 'preact-iso';
import type { AlbumJson, AlbumPageJson } from '../../../lib/api/library.ts';
import { useQuery } from '../../api/use-query.ts';
import { api, isNotFound, urlOf } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { Cover } from '../../components/cover.tsx';
import { type MenuItem, openMenu } from '../../components/menu.tsx';
import { NotFound } from '../../components/empty-state.tsx';
import { Tiles } from '../../components/lists/tile.tsx';
import { playSongs } from '../../state/player/player.ts';
import { albumPage as words, books, lookup } from '../../locales/later-texts.ts';
import { common, songMenu } from '../../locales/texts.ts';
import { AlbumBy, AlbumFacts, extentOf } from './album-facts.tsx';
import { AlbumSongs } from './album-songs.tsx';
import { Book } from './book.tsx';
import { SeriesShelf, useSeries } from './book-series.tsx';
import { finishedItems } from './finished-item.ts';
import { isBook, progressOf } from '../../state/library/book-progress.ts';
import { saveFilesItem } from '../../widgets/song-details/download.ts';
import { albumMenuOf } from '../../widgets/library/album-menu.ts';
import { sourceOf } from '../../widgets/library/album-play.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { hideItem } from '../../widgets/library/hide-item.ts';
import './album.css';
import { LikeButton } from '../../widgets/song-list/like-button.tsx';
import { PlayButtons } from '../../widgets/library/play-button.tsx';
import { headingClass } from '../../components/names.ts';
import { openVersions } from '../../widgets/song-details/versions-sheet.tsx';
import { DownloadButton } from '../../widgets/library/download-button.tsx';
import { currentAddress, replaceAddress } from '../../storage/address.ts';
import { usePageTint } from '../../widgets/library/cover-color.ts';
import { Credit } from '../../widgets/lookup/credit.tsx';
import { LookupOffer } from '../../widgets/lookup/setting.tsx';

export function albumMenu({ album, tracks }: AlbumPageJson): MenuItem[] {
  const versions = { icon: 'copies', text: words.splitOrMerge, act: () => openVersions(album) } as const;
  // A book needs no item to hide it, because books are already left out of shuffles and mixes.
  const own = isBook(tracks) ? finishedItems(tracks, progressOf(tracks).leftMs === 0) : [hideItem('album', album.id)];
  const save = saveFilesItem(urlOf('GET /api/albums/:id/zip', { params: { id: album.id } }), album.name);
  return [...albumMenuOf(album, tracks), save, ...(isGuest.value ? [] : [versions, ...own])];
}

function Buttons({ album, tracks }: AlbumPageJson) {
  return (
    <>
      <LikeButton kind="albums" id={album.id} label={isBook(tracks) ? books.like : words.love} />
      <DownloadButton source={sourceOf(album)} />
      <IconButton
        icon="more"
        label={songMenu.moreAbout(album.name)}
        aria-haspopup="menu"
        onClick={(event) => openMenu(event, album.name, albumMenu({ album, tracks }))}
      />
    </>
  );
}

function Music({ album, tracks }: AlbumPageJson) {
  const source = sourceOf(album);
  const play = (isShuffled: boolean): void => playSongs(tracks, { source, isShuffled });
  return (
    <>
      <AlbumBy album={album} count={common.songs(album.songs)} />
      <div class="line wrap actions">
        <PlayButtons source={source} play={play} />
        <Buttons album={album} tracks={tracks} />
      </div>
      <AlbumSongs album={album} tracks={tracks} />
    </>
  );
}

/** Other albums to show: two rows on most screens. */
const OTHERS = 12;

/** @param shown the albums that the page shows already */
function OtherAlbums({ album, shown }: { readonly album: AlbumJson; readonly shown: readonly AlbumJson[] }) {
  const [artist] = album.artists;
  const others =
    useQuery(
      'GET /api/albums',
      artist === undefined ? null : { query: { artist: artist.id, order: 'year', limit: OTHERS + 1 } },
    ).value.value?.albums.filter(({ id }) => ![album, ...shown].some((one) => one.id === id)) ?? [];
  if (artist === undefined || others.length === 0) return null;
  return (
    <section>
      <div class="heading">
        <h2>{words.moreBy(artist.name)}</h2>
        <a href={`/artists/${artist.id}`}>{words.everything}</a>
      </div>
      <Tiles>
        {others.slice(0, OTHERS).map((other) => (
          <AlbumTile key={other.id} album={other} detail={other.year > 0 ? String(other.year) : extentOf(other)} />
        ))}
      </Tiles>
    </section>
  );
}

const Waiting = () => (
  <section class="album" aria-busy="true" aria-label={words.waiting}>
    <div class="sleeve">
      <span class="cover waiting" />
    </div>
    <div>
      <h1 class="huge">
        <span class="waiting">Name of it</span>
      </h1>
      <p class="by">
        <span class="waiting">Who made it, and when</span>
      </p>
      <div class="actions" />
      {Array.from({ length: 8 }, (_, i) => (
        <p key={i} class="waiting-song">
          <span class="waiting">A song that is on its way</span>
        </p>
      ))}
    </div>
  </section>
);

/** Loads an album. Editing its tags can give it a new id. Old ids still find it, and the address is then updated. */
function useAlbum(id: string): { readonly page?: AlbumPageJson | undefined; readonly error?: Error | undefined } {
  const { route } = useLocation();
  const { value: page, error } = useQuery('GET /api/albums/:id', { params: { id } }, ['catalog', 'members']).value;
  const now = page?.album.id;
  useEffect(() => {
    const path = `/albums/${now}`;
    if (now !== undefined && currentAddress().pathname !== path) replaceAddress(path);
  }, [now, id]);
  // If an edit of the tags is undone while the album is open, the id may vanish. The first song leads to its album.
  const song = isNotFound(error) ? page?.tracks[0]?.id : undefined;
  useEffect(() => {
    if (song === undefined) return;
    api('GET /api/songs/:id', { params: { id: song } }).then(
      ({ albumId }) => albumId != null && route(`/albums/${albumId}`, true),
      console.warn,
    );
  }, [song]);
  return { page, error };
}

export function Album() {
  const { id = '' } = useRoute().params;
  const { page, error } = useAlbum(id);
  const series = useSeries(page?.album);
  usePageTint(page?.album.cover);

  if (error !== undefined && (page === undefined || isNotFound(error)))
    return <NotFound error={error} title={words.gone} text={words.goneMore} href="/albums" others={words.allAlbums} />;
  if (page === undefined) return <Waiting />;
  const { album, tracks } = page;
  const rejectCover = (): Promise<unknown> => api('POST /api/albums/:id/cover/reject', { params: { id: album.id } });
  return (
    <>
      <section class="album">
        <div class="sleeve">
          <div draggable data-album={album.id}>
            <Cover id={album.cover} name={album.name} pixels={800} />
          </div>
          {(!album.cover || album.coverSource) && <LookupOffer label={lookup.findCover} />}
          {album.coverSource && <Credit kind="cover" name={album.name} reject={rejectCover} />}
          <AlbumFacts {...page} />
        </div>
        <div>
          <h1 class={`huge ${headingClass(album.name)}`} dir="auto">
            {album.name}
          </h1>
          {isBook(tracks) ? (
            <Book {...page}>
              <Buttons {...page} />
            </Book>
          ) : (
            <Music {...page} />
          )}
        </div>
      </section>
      <SeriesShelf books={series} />
      {page.otherVersions && (
        <section>
          <div class="heading">
            <h2>{words.otherVersions}</h2>
          </div>
          <Tiles>
            {page.otherVersions.map((other) => (
              <AlbumTile key={other.id} album={other} detail={String(other.year || extentOf(other))} />
            ))}
          </Tiles>
        </section>
      )}
      <OtherAlbums album={album} shown={[...series, ...(page.otherVersions ?? [])]} />
    </>
  );
}
