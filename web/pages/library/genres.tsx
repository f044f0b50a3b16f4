// All genres, on shelves. The wider a shelf is, the more songs stand on it.
import { useSignal } from '@preact/signals';
import type { GenreJson } from '../../../lib/api/library.ts';
import { useQuery } from '../../api/use-query.ts';
import { EmptyList, LoadError } from '../../components/empty-state.tsx';
import { genrePages as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { Shelves } from '../../widgets/library/genre-shelves.tsx';

/** The most that one response holds. */
const ALL = 10_000;
/** Genres with a shelf of their own. */
const LARGE = 16;
/** Names of small genres to show before somebody asks for all. */
const FIRST_SMALL = 24;

function SmallOnes({ genres }: { readonly genres: readonly GenreJson[] }) {
  const areAll = useSignal(false);
  const most = Math.max(...genres.map(({ songs }) => songs));
  const shown = areAll.value ? genres : genres.slice(0, FIRST_SMALL);
  return (
    <section>
      <h2>{words.small(genres.length)}</h2>
      <p class="soft">{words.smallMore(most)}</p>
      <div class="line wrap genre-names">
        {shown.map(({ id, name }) => (
          <a key={id} class="chip" href={`/genres/${id}`} dir="auto">
            {name}
          </a>
        ))}
        {shown.length < genres.length && (
          <button type="button" class="link small" onClick={() => (areAll.value = true)}>
            {words.all(genres.length)}
          </button>
        )}
      </div>
    </section>
  );
}

const Waiting = () => (
  <div class="shelf-board" aria-busy="true">
    {[1, 0.9, 0.8, 0.7, 0.6, 0.5].map((share) => (
      <span key={share} class="shelf" style={{ '--share': share }}>
        <span class="spines">
          <span class="waiting" />
        </span>
        <b>
          <span class="waiting">Genre</span>
        </b>
        <span class="small">&nbsp;</span>
      </span>
    ))}
  </div>
);

export function Genres() {
  const { value, error } = useQuery('GET /api/genres', { query: { limit: ALL } }).value;
  const genres = [...(value?.genres ?? [])].sort((a, b) => b.songs - a.songs);
  const [large, small] = [genres.slice(0, LARGE), genres.slice(LARGE)];
  return (
    <>
      <div class="genres-title">
        <h1>{common.genresPage}</h1>
        {large.length > 0 && <p class="soft">{words.wide}</p>}
      </div>
      {value === undefined && (error === undefined ? <Waiting /> : <LoadError error={error} />)}
      {value !== undefined && large.length === 0 && <EmptyList title={words.none} text={words.noneMore} />}
      <Shelves genres={large} />
      {small.length > 0 && <SmallOnes genres={small} />}
    </>
  );
}
