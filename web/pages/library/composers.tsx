// The list of composers, and the page of one composer.
import type { VNode } from 'preact';
import { useRoute } from 'preact-iso';
import { api, isNotFound, urlOf } from '../../api/client.ts';
import { useQuery } from '../../api/use-query.ts';
import { EmptyState, LoadError, NotFound } from '../../components/empty-state.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { LongTiles } from '../../components/lists/long-tiles.tsx';
import { Tile } from '../../components/lists/tile.tsx';
import { usePages } from '../../components/lists/use-pages.ts';
import { headingClass } from '../../components/names.ts';
import { NoMatches } from '../../components/no-matches.tsx';
import { albumPage, artistPage, browse as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { type LoadSongs, playAll } from '../../state/library/paged-songs.ts';
import { EVERY_LIBRARY, inLibrary } from '../../api/chosen-library.ts';
import { useAllLibraries } from '../../state/library/all-libraries.ts';
import { filteredSource } from '../../state/player/filtered-source.ts';
import { PlayButtons } from '../../widgets/library/play-button.tsx';
import { PagedSongList } from '../../widgets/song-list/paged-song-list.tsx';
import { useChoice } from './choice.ts';
import { notInLibrary } from './not-in-library.ts';
import { Works } from './works.tsx';

export function Composers(): VNode {
  const [{ q }, choose] = useChoice();
  const query = inLibrary({ q });
  const pages = usePages(urlOf('GET /api/composers', { query }), async (offset, limit) => {
    const { total, composers } = await api('GET /api/composers', { query: { ...query, offset, limit } });
    return { total, items: composers };
  });
  const error = pages.isWaiting ? pages.error.value : undefined;
  const nothing = q ? <NoMatches text={q} /> : <EmptyState title={words.noComposers} text={words.fromTags} />;

  return (
    <>
      <h1>{words.composers}</h1>
      <div class="line actions">
        <FilterField label={words.filterComposers} value={q ?? ''} onInput={(text) => choose({ q: text })} />
      </div>
      <h2 class="unseen">{words.composers}</h2>
      {error ? (
        <LoadError error={error} />
      ) : !pages.isWaiting && pages.total.value === 0 ? (
        nothing
      ) : (
        <div class="as-list">
          <LongTiles
            items={pages}
            label={words.composers}
            tile={({ id, name, songs, cover }) => (
              <Tile href={`/composers/${id}`} name={name} detail={common.songs(songs)} cover={cover} />
            )}
          />
        </div>
      )}
    </>
  );
}

export function Composer(): VNode {
  const { id = '' } = useRoute().params;
  const input = { params: { id }, query: inLibrary(useAllLibraries() ? EVERY_LIBRARY : {}) };
  const query = { ...input.query, works: true, otherSongs: true, limit: 1 };
  const { value, error } = useQuery('GET /api/composers/:id', { ...input, query }).value;
  if (error && (!value || isNotFound(error))) {
    const texts = { title: words.composerGone, text: artistPage.goneMore, others: words.composers };
    return <NotFound error={error} href="/composers" {...texts} {...notInLibrary(input.query)} />;
  }
  if (!value) return <div aria-busy="true" />;

  const source = { name: value.composer.name, href: `/composers/${id}` };
  const { works = [] } = value;
  const load: LoadSongs = (page) => api('GET /api/composers/:id', { ...input, query: { ...input.query, ...page } });
  const loadOthers: LoadSongs = (page) =>
    api('GET /api/composers/:id', { ...input, query: { ...input.query, ...page, otherSongs: true } });
  return (
    <>
      <h1 class={`huge ${headingClass(source.name)}`} dir="auto">
        {source.name}
      </h1>
      <div class="line wrap actions">
        <PlayButtons source={source} play={(isShuffled) => playAll(load, source, isShuffled)} />
        <span class="soft">{common.songs(value.composer.songs)}</span>
      </div>
      {works.length > 0 && <Works key={`works ${id}`} works={works} />}
      {works.length > 0 && value.total > 0 && <h2 class="other-pieces">{albumPage.otherPieces}</h2>}
      {value.total > 0 && (
        <PagedSongList
          key={id}
          question={urlOf('GET /api/composers/:id', input)}
          load={loadOthers}
          source={filteredSource(source, works.length > 0 ? 'other' : undefined)}
        />
      )}
    </>
  );
}
