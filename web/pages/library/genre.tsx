// The genre page, with its decades, albums and related genres.
import { useSignal } from '@preact/signals';
import { useRoute } from 'preact-iso';
import { headingClass } from '../../components/names.ts';
import type { AlbumJson, GenreJson } from '../../../lib/api/library.ts';
import { useQuery } from '../../api/use-query.ts';
import { api, isNotFound } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { openMenu } from '../../components/menu.tsx';
import { hideItem } from '../../widgets/library/hide-item.ts';
import { RadioButton } from '../../widgets/recommendations/radio-button.tsx';
import { hueOf } from '../../components/hue.ts';
import { allOf, LongTiles } from '../../components/lists/long-tiles.tsx';
import { NotFound } from '../../components/empty-state.tsx';
import { playWhenLoaded } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { genrePages as words } from '../../locales/later-texts.ts';
import { common, songMenu } from '../../locales/texts.ts';
import { number } from '../../locales/format.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { withoutHidden } from '../../state/library/marks.ts';
import { PlayButton } from '../../widgets/library/play-button.tsx';
import '../../widgets/library/shelf.css';
import { SongList } from '../../widgets/song-list/song-list.tsx';

/** The most albums that one answer holds. */
const ALL = 10_000;
/** Songs to play. The server shuffles them. */
const SONGS = 500;
/** Songs to show of a genre without albums. */
const SHOWN_SONGS = 100;
/** Genres that stand next to this one. */
const NEXT = 8;

/** Plays songs from anywhere in the genre. */
function play({ id, songs }: GenreJson, source: Source): Promise<void> {
  const offset = Math.floor(Math.random() * Math.max(0, songs - SONGS));
  const from = (first: number) =>
    api('GET /api/genres/:id/songs', { params: { id }, query: { limit: SONGS, offset: first } });
  // The answer may come from the downloads, which have fewer songs.
  const coming = from(offset).then((tracks) => (tracks.songs.length === 0 && offset > 0 ? from(0) : tracks));
  return playWhenLoaded(coming.then((tracks) => ({ songs: withoutHidden(tracks.songs), source, isShuffled: true })));
}

const decadeOf = ({ year }: AlbumJson): number => Math.floor(year / 10) * 10;

interface YearsProps {
  readonly name: string;
  readonly albums: readonly AlbumJson[];
  readonly chosen: number | undefined;
  readonly onChoose: (decade: number | undefined) => void;
}

/** A piece of shelf for each decade. */
function Years({ name, albums, chosen, onChoose }: YearsProps) {
  const decades = new Map<number, number>();
  for (const album of albums) if (album.year > 0) decades.set(decadeOf(album), (decades.get(decadeOf(album)) ?? 0) + 1);
  if (decades.size < 2) return null;
  return (
    <section>
      <div class="heading">
        <h2>{words.years}</h2>
        <span class="soft small">{words.yearsMore}</span>
      </div>
      <div class="shelf-years" style={{ '--hue': hueOf(name) }}>
        {[...decades]
          .sort(([a], [b]) => a - b)
          .map(([decade, count]) => (
            <button
              key={decade}
              type="button"
              class={`shelf ${chosen === undefined ? '' : 'left-out'}`}
              aria-pressed={chosen === decade}
              style={{ '--share': count }}
              onClick={() => onChoose(chosen === decade ? undefined : decade)}
            >
              <span class="spines" />
              <b>{words.decade(decade)}</b>
              <span class="soft small number" aria-hidden="true">
                {number(count)}
              </span>
              <span class="unseen">{common.albums(count)}</span>
            </button>
          ))}
      </div>
    </section>
  );
}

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
      <div class="line wrap genre-names">
        {near.map((genre) => (
          <a key={genre.id} class="chip" href={`/genres/${genre.id}`} dir="auto">
            {genre.name}
          </a>
        ))}
      </div>
    </section>
  );
}

function LooseSongs({ genre, source }: { readonly genre: GenreJson; readonly source: Source }) {
  const songs =
    useQuery('GET /api/genres/:id/songs', { params: { id: genre.id }, query: { limit: SHOWN_SONGS, offset: 0 } }).value
      .value?.songs ?? [];
  return (
    <section>
      <h2>{common.songsPage}</h2>
      <SongList songs={songs} source={source} />
    </section>
  );
}

function Music({
  genre,
  albums,
  source,
}: {
  readonly genre: GenreJson;
  readonly albums: readonly AlbumJson[];
  readonly source: Source;
}) {
  const decade = useSignal<number | undefined>(undefined);
  if (albums.length === 0) return <LooseSongs genre={genre} source={source} />;
  const shown = decade.value === undefined ? albums : albums.filter((album) => decadeOf(album) === decade.value);
  return (
    <>
      <Years name={genre.name} albums={albums} chosen={decade.value} onChoose={(chosen) => (decade.value = chosen)} />
      <NextToIt name={genre.name} albums={albums} />
      <section>
        <div class="heading">
          <h2>{common.albumsPage}</h2>
          <span class="soft small number" role="status">
            {number(shown.length)}
          </span>
        </div>
        <LongTiles items={allOf(shown)} label={common.albumsPage} tile={(album) => <AlbumTile album={album} />} />
      </section>
    </>
  );
}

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
  const { value: page, error } = useQuery('GET /api/genres/:id', { params: { id }, query: { limit: ALL } }).value;
  if (error !== undefined && (page === undefined || isNotFound(error)))
    return <NotFound error={error} title={words.gone} text={words.goneMore} href="/genres" others={words.allGenres} />;
  if (page === undefined) return <Waiting />;
  const { genre, albums, total } = page;
  const source = { name: genre.name, href: `/genres/${id}` };
  return (
    <>
      <section>
        <h1 class={`huge ${headingClass(genre.name)}`} dir="auto">
          {genre.name}
        </h1>
        <div class="line wrap actions">
          <PlayButton source={source} play={() => play(genre, source)} />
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
          <span class="soft">{words.has(genre.songs, total)}</span>
        </div>
      </section>
      <Music key={id} genre={genre} albums={albums} source={source} />
    </>
  );
}
