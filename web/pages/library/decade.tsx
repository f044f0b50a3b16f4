// The page of a decade's albums.
import type { VNode } from 'preact';
import { useRoute } from 'preact-iso';
import { isDecade } from '../../../lib/music/browsing.ts';
import { EmptyList, LoadError } from '../../components/empty-state.tsx';
import { allOf, LongTiles } from '../../components/lists/long-tiles.tsx';
import { browse, genrePages as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { inAllLibraries, useAllLibraries } from '../../state/library/all-libraries.ts';
import { shuffleAlbums, useDecadeAlbums } from '../../state/library/decades.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { withYear } from './albums.tsx';
import { notInLibrary } from './not-in-library.ts';
import { inLibrary } from '../../api/chosen-library.ts';
import { PlayButton } from '../../widgets/library/play-button.tsx';

export function Decade(): VNode {
  const { id: year = '' } = useRoute().params;
  const decade = [Number(year)].find(isDecade);
  const coversAll = useAllLibraries();
  const { value: albums, error } = useDecadeAlbums(decade, coversAll);
  if (!decade || albums?.length === 0) {
    const text = notInLibrary(coversAll ? {} : inLibrary({}))?.text ?? browse.emptyDecadeMore;
    return (
      <EmptyList isPage title={browse.emptyDecade} text={text}>
        <a class="button" href="/decades">
          {browse.decades}
        </a>
      </EmptyList>
    );
  }
  if (!albums) return error ? <LoadError error={error} /> : <div aria-busy="true" />;

  const href = `/decades/${decade}`;
  const source = { name: words.decade(decade), href: coversAll ? inAllLibraries(href) : href };
  return (
    <>
      <section>
        <h1 class="huge">{source.name}</h1>
        <p class="soft">{common.albums(albums.length)}</p>
        <div class="line wrap actions">
          <PlayButton source={source} play={() => shuffleAlbums(albums, source)} />
        </div>
      </section>
      <section>
        <h2 class="unseen">{common.albumsPage}</h2>
        <LongTiles
          items={allOf(albums)}
          label={common.albumsPage}
          tile={(album) => <AlbumTile album={album} detail={withYear(album)} />}
        />
      </section>
    </>
  );
}
