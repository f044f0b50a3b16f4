// The artist page.
import { useSignal } from '@preact/signals';
import { useRef, useState } from 'preact/hooks';
import { useRoute } from 'preact-iso';
import type { AlbumJson, ArtistJson, TrackJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { useQuery } from '../../api/use-query.ts';
import { isNotFound } from '../../api/client.ts';
import { SimilarArtists } from '../../widgets/recommendations/similar-artists.tsx';
import { RadioButton } from '../../widgets/recommendations/radio-button.tsx';
import { Button } from '../../components/controls.tsx';
import { Icon } from '../../components/icon.tsx';
import { NotFound } from '../../components/empty-state.tsx';
import { useRowKeys } from '../../components/lists/row-keys.ts';
import { Tiles } from '../../components/lists/tile.tsx';
import { TOP_SONGS, topFirst } from '../../state/library/artist-play.ts';
import { playSongs } from '../../state/player/player.ts';
import { filteredSource } from '../../state/player/filtered-source.ts';
import type { Source } from '../../state/player/queue.ts';
import { artistPage as words, books } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { isBook, onlyBooks } from '../../state/library/book-progress.ts';
import { extentOf } from './album-facts.tsx';
import './artist.css';
import { LikeButton } from '../../widgets/song-list/like-button.tsx';
import { isLiked, recordingOf } from '../../state/library/marks.ts';
import { PlayButtons } from '../../widgets/library/play-button.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { AlbumLink } from '../../widgets/song-list/links.tsx';
import { profile } from '../../api/session.ts';
import { ArtistPicture, coverOf } from '../../widgets/library/artist-tile.tsx';
import { kindOf, type ReleaseKind } from './releases.ts';
import { groupedBySeries } from '../../../lib/music/series-order.ts';
import { coverColor } from '../../widgets/library/cover-color.ts';
import { headingClass } from '../../components/names.ts';

/** The most that one response holds. */
const SONGS = 1_000;
/** Songs to show before somebody asks for all. */
const FIRST_SONGS = 10;

function Actions({
  artist,
  songs,
  source,
}: {
  readonly artist: ArtistJson;
  readonly songs: readonly SongJson[];
  readonly source: Source;
}) {
  const play = (isShuffled: boolean): void => playSongs(songs, { source, isShuffled });
  return (
    <div class="line wrap actions">
      <PlayButtons source={source} disabled={songs.length === 0} play={play} />
      <RadioButton from={[artist.id]} name={artist.name} />
      <LikeButton kind="artists" id={artist.id} label={words.love} />
    </div>
  );
}

/** Line below an album: its other artists, or its size. */
function detailOf(album: AlbumJson, { id }: ArtistJson): string {
  const others = album.artists.filter((one) => one.id !== id).map(({ name }) => name);
  return others.length > 0 ? words.with(others.join(', ')) : extentOf(album);
}

interface ByYearProps {
  readonly artist: ArtistJson;
  readonly albums: readonly AlbumJson[];
  readonly title: string;
  /** Whether the albums are the books of one series, which have their numbers above them instead of years. */
  readonly isSeries?: boolean;
}

function ByYear({ artist, albums, title, isSeries = false }: ByYearProps) {
  const list = useRef<HTMLOListElement>(null);
  useRowKeys(list, true);
  return (
    <section>
      <h2 dir="auto">{title}</h2>
      <ol class="years" ref={list}>
        {albums.map((album) => (
          <li key={album.id}>
            <b class="number">
              {isSeries && album.series?.part ? books.number(album.series.part) : album.year || words.noYear}
            </b>
            <AlbumTile album={album} detail={detailOf(album, artist)} />
          </li>
        ))}
      </ol>
    </section>
  );
}

interface SongsProps {
  /** The songs that pass the filter. */
  readonly wanted: readonly TrackJson[];
  readonly likedCount: number;
  readonly isLikedOnly: boolean;
  readonly onFilter: () => void;
  readonly source: Source;
}

function Songs({ wanted, likedCount, isLikedOnly, onFilter, source }: SongsProps) {
  const areAll = useSignal(false);
  const shown = areAll.value ? wanted : wanted.slice(0, FIRST_SONGS);
  return (
    <section>
      <div class="line heading-line">
        <h2>{common.songsPage}</h2>
        {likedCount > 0 && (
          <button type="button" class="chip push" aria-pressed={isLikedOnly} onClick={onFilter}>
            <Icon name="heart" />
            {words.loved(likedCount)}
          </button>
        )}
      </div>
      <SongList songs={shown} queue={wanted} source={source} detail={(song) => <AlbumLink song={song} />} />
      {shown.length < wanted.length && (
        <Button class="all-songs" onClick={() => (areAll.value = true)}>
          {words.allSongs(wanted.length)}
        </Button>
      )}
    </section>
  );
}

const AppearsOn = ({ albums }: { readonly albums: readonly AlbumJson[] }) => (
  <section>
    <h2>{words.appearsOn}</h2>
    <Tiles>
      {albums.map((album) => (
        <AlbumTile key={album.id} album={album} />
      ))}
    </Tiles>
  </section>
);

const Waiting = () => (
  <section aria-busy="true" aria-label={words.waiting}>
    <h1 class="huge">
      <span class="waiting">Who it is</span>
    </h1>
    <p class="line actions">
      <span class="waiting">How much there is of it</span>
    </p>
  </section>
);

export function Artist() {
  const { id = '' } = useRoute().params;
  const { value: page, error } = useQuery('GET /api/artists/:id', { params: { id } }).value;
  const { value: tracks } = useQuery('GET /api/artists/:id/songs', { params: { id }, query: { limit: SONGS } }, [
    'catalog',
    'members',
  ]).value;
  const topQuery = { params: { id }, query: { limit: TOP_SONGS, profile: profile.value } };
  const topSongs = useQuery('GET /api/artists/:id/top', topQuery, ['catalog', 'members']).value;
  const [filteredId, setFilteredId] = useState<string>();

  if (error !== undefined && (page === undefined || isNotFound(error)))
    return (
      <NotFound error={error} title={words.gone} text={words.goneMore} href="/artists" others={words.allArtists} />
    );
  if (page === undefined) return <Waiting />;

  const { artist, albums, appearsOn } = page;
  const source = { name: artist.name, href: `/artists/${artist.id}` };

  // An author's page lists only the books, whose own pages play them.
  const all = tracks?.songs ?? [];
  const isAuthor = isBook(all) && all.every(({ albumId }) => albumId) && onlyBooks(albums).length === albums.length;
  const songs = isAuthor ? [] : all;
  const top = isAuthor ? [] : (topSongs.value ?? []);
  const queue = topFirst(top, songs);

  const liked = songs.filter((song) => isLiked(recordingOf(song)));
  const isLikedOnly = filteredId === id && liked.length > 0;
  const shownSource = filteredSource(source, isLikedOnly ? 'liked' : undefined);
  // The queue starts with the top songs, so it can't be played until their request has finished too.
  const playable = tracks && (topSongs.value || topSongs.error) ? queue : [];

  // Music is listed newest first, and books in the order in which they are read.
  const listed = isAuthor ? albums : albums.toReversed().sort((a, b) => b.year - a.year);
  const ofKind = (kind: ReleaseKind): AlbumJson[] =>
    listed.filter((album) => !album.series && kind === (onlyBooks([album]).length > 0 ? 'albums' : kindOf(album)));
  const singles = ofKind('singles');
  const longer = ofKind('albums');
  const series = groupedBySeries(albums.filter((album) => album.series));
  const booksTitle = series.length > 0 ? books.otherBooks : common.booksPage;

  return (
    <>
      <section class="artist-head" style={{ '--light': coverColor(coverOf(artist), artist.name) }}>
        <ArtistPicture artist={artist} />
        <div>
          <h1 class={headingClass(artist.name)} dir="auto">
            {artist.name}
          </h1>
          <p>
            {isAuthor
              ? books.count(albums.length + appearsOn.length)
              : words.has(artist.albums - singles.length, artist.songs)}
          </p>
        </div>
        {isAuthor ? (
          <div class="line actions">
            <LikeButton kind="artists" id={artist.id} label={words.love} />
          </div>
        ) : (
          <Actions artist={artist} songs={isLikedOnly ? liked : playable} source={shownSource} />
        )}
      </section>
      {top.length > 0 && (
        <section>
          <h2 class="heading-line">{words.topSongs}</h2>
          <SongList songs={top} queue={queue} source={source} detail={(song) => <AlbumLink song={song} />} />
        </section>
      )}
      {series.map((group) => (
        <ByYear key={group[0]?.id} artist={artist} albums={group} title={group[0]?.series?.name ?? ''} isSeries />
      ))}
      {/* The key starts the row afresh when its order turns round, or it would scroll after its first book. */}
      {longer.length > 0 && (
        <ByYear
          key={String(isAuthor)}
          artist={artist}
          albums={longer}
          title={isAuthor ? booksTitle : common.albumsPage}
        />
      )}
      {(['singles', 'live', 'compilations'] as const).map(
        (kind) =>
          ofKind(kind).length > 0 && <ByYear key={kind} artist={artist} albums={ofKind(kind)} title={words[kind]} />,
      )}
      {appearsOn.length > 0 && <AppearsOn albums={appearsOn} />}
      {songs.length > 0 && (
        <Songs
          key={id}
          wanted={isLikedOnly ? liked : songs}
          likedCount={liked.length}
          isLikedOnly={isLikedOnly}
          onFilter={() => setFilteredId(isLikedOnly ? undefined : id)}
          source={shownSource}
        />
      )}
      {songs[0] !== undefined && <SimilarArtists artist={artist} song={songs[0].id} />}
    </>
  );
}
