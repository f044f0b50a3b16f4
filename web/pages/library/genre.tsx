// The genre page, with its decades, albums and related genres.
import { useLocation, useRoute } from 'preact-iso';
import { headingClass } from '../../components/names.ts';
import type { AlbumJson, GenreJson } from '../../../lib/api/library.ts';
import { decadeOf } from '../../../lib/music/browsing.ts';
import { useQuery } from '../../api/use-query.ts';
import { api, isNotFound } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { openMenu } from '../../components/menu.tsx';
import { hideItem } from '../../widgets/library/hide-item.ts';
import { RadioButton } from '../../widgets/recommendations/radio-button.tsx';
import { withQuery } from '../../components/navigate.ts';
import { inAllLibraries, useAllLibraries } from '../../state/library/all-libraries.ts';
import { shuffleAlbums } from '../../state/library/decades.ts';
import { allOf, LongTiles } from '../../components/lists/long-tiles.tsx';
import { EmptyState, NotFound } from '../../components/empty-state.tsx';
import { inRandomOrder, playWhenLoaded } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { genrePages as words, search } from '../../locales/later-texts.ts';
import { common, songMenu } from '../../locales/texts.ts';
import { number } from '../../locales/format.ts';
import { EVERY_LIBRARY, inLibrary } from '../../api/chosen-library.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { PlayButton } from '../../widgets/library/play-button.tsx';
import './genre.css';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { notInLibrary } from './not-in-library.ts';

/** The most albums that one answer holds. */
const ALL = 10_000;
/** Songs to play. The server shuffles them. */
const SONGS = 500;
/** Songs to show of a genre without albums. */
const SHOWN_SONGS = 100;
/** The maximum number of related genres that are shown. */
const NEXT = 8;

interface Scope {
  readonly library?: number;
}

/** Plays songs from anywhere in the genre. */
function play({ id, songs }: GenreJson, source: Source, scope: Scope): Promise<void> {
  const offset = Math.floor(Math.random() * Math.max(0, songs - SONGS));
  const from = (first: number) =>
    api('GET /api/genres/:id/songs', {
      params: { id },
      query: { ...scope, limit: SONGS, offset: first, wholeWorks: true },
    });
  // The answer may come from the downloads, which have fewer songs.
  const coming = from(offset).then((tracks) => (tracks.songs.length === 0 && offset > 0 ? from(0) : tracks));
  return playWhenLoaded(coming.then((tracks) => inRandomOrder(tracks.songs, source)));
}

/** The address of a genre's page. The decade is part of it, so that Back and the player's link return to it. */
function hrefOf(id: string, decade: number | undefined, coversAll: boolean): string {
  const href = withQuery(`/genres/${id}`, { decade: decade?.toString() });
  return coversAll ? inAllLibraries(href) : href;
}

interface DecadesProps {
  readonly decades: readonly number[];
  readonly chosen: number | undefined;
  readonly onChoose: (decade: number | undefined) => void;
}

const Decades = ({ decades, chosen, onChoose }: DecadesProps) => (
  <div class="line wrap genre-chips" role="group" aria-label={words.years}>
    {[undefined, ...decades].map((decade) => (
      <button
        key={decade}
        type="button"
        class="chip"
        aria-pressed={chosen === decade}
        onClick={() => onChoose(chosen === decade ? undefined : decade)}
      >
        {decade ? words.decade(decade) : search.all}
      </button>
    ))}
  </div>
);

/** Genres that share most albums with this one. */
function NextToIt({ name, albums }: { readonly name: string; readonly albums: readonly AlbumJson[] }) {
  const known = useQuery('GET /api/genres', { query: { limit: ALL } }, []).value.value?.genres ?? [];
  const shared = new Map<string, number>();
  for (const { genres } of albums) for (const other of genres) shared.set(other, (shared.get(other) ?? 0) + 1);
  shared.delete(name);
  const near = [...shared]
    .sort(([, a], [, b]) => b - a)
    .flatMap(([other]) => known.find((genre) => genre.name === other) ?? [])
    .slice(0, NEXT);
  if (near.length === 0) return null;
  return (
    <section>
      <h2>{words.next}</h2>
      <div class="line wrap genre-chips">
        {near.map((genre) => (
          <a key={genre.id} class="chip" href={`/genres/${genre.id}`} dir="auto">
            {genre.name}
          </a>
        ))}
      </div>
    </section>
  );
}

interface LooseSongsProps {
  readonly genre: GenreJson;
  readonly source: Source;
  readonly scope: Scope;
}

function LooseSongs({ genre, source, scope }: LooseSongsProps) {
  const songs =
    useQuery('GET /api/genres/:id/songs', {
      params: { id: genre.id },
      query: { ...scope, limit: SHOWN_SONGS, offset: 0 },
    }).value.value?.songs ?? [];
  return (
    <section>
      <h2>{common.songsPage}</h2>
      <SongList songs={songs} source={source} />
    </section>
  );
}

const Albums = ({ albums }: { readonly albums: readonly AlbumJson[] }) => (
  <section>
    <div class="heading">
      <h2>{common.albumsPage}</h2>
      <span class="soft small number" role="status">
        {number(albums.length)}
      </span>
    </div>
    <LongTiles items={allOf(albums)} label={common.albumsPage} tile={(album) => <AlbumTile album={album} />} />
  </section>
);

const Waiting = () => (
  <section aria-busy="true">
    <h1 class="huge">
      <span class="waiting">Genre</span>
    </h1>
    <p class="line actions">
      <span class="waiting">How much there is of it</span>
    </p>
  </section>
);

export function Genre() {
  const { id = '' } = useRoute().params;
  const { query, route } = useLocation();
  const coversAll = useAllLibraries();
  const scope = coversAll ? EVERY_LIBRARY : inLibrary({});
  const { value: page, error } = useQuery('GET /api/genres/:id', {
    params: { id },
    query: { ...scope, limit: ALL },
  }).value;
  if (error !== undefined && (page === undefined || isNotFound(error)))
    return <NotFound error={error} title={words.gone} text={words.goneMore} href="/genres" others={words.allGenres} />;
  if (page === undefined) return <Waiting />;

  const { genre, albums, total } = page;
  const elsewhere = genre.songs === 0 && notInLibrary(scope);
  if (elsewhere) {
    return (
      <EmptyState isPage {...elsewhere}>
        <a class="button" href="/genres">
          {words.allGenres}
        </a>
      </EmptyState>
    );
  }

  const decades = [...new Set(albums.map(({ year }) => decadeOf(year)))].filter(Boolean).sort((a, b) => a - b);
  const decade = decades.find((one) => String(one) === query['decade']);
  const shown = decade ? albums.filter(({ year }) => decadeOf(year) === decade) : albums;
  const href = hrefOf(id, decade, coversAll);
  const source = { name: decade ? `${genre.name} · ${words.decade(decade)}` : genre.name, href };
  return (
    <>
      <section>
        <h1 class={`huge ${headingClass(genre.name)}`} dir="auto">
          {genre.name}
        </h1>
        <div class="line wrap actions">
          <PlayButton
            source={source}
            play={() => (decade ? shuffleAlbums(shown, source, genre.name) : play(genre, source, scope))}
          />
          <RadioButton from={[id]} name={genre.name} />
          {!isGuest.value && (
            <IconButton
              icon="more"
              label={songMenu.moreAbout(genre.name)}
              aria-haspopup="menu"
              hidden={lacksComputer()}
              onClick={(event) => openMenu(event, genre.name, [hideItem('genre', id)])}
            />
          )}
          <span class="soft">{decade ? common.albums(shown.length) : words.has(genre.songs, total)}</span>
        </div>
        {decades.length > 1 && (
          <Decades decades={decades} chosen={decade} onChoose={(one) => route(hrefOf(id, one, coversAll), true)} />
        )}
      </section>
      {albums.length > 0 ? (
        <Albums key={id} albums={shown} />
      ) : (
        <LooseSongs genre={genre} source={source} scope={scope} />
      )}
      <NextToIt name={genre.name} albums={albums} />
    </>
  );
}
