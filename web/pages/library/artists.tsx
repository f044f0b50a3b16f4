// The list of artists.
import { EmptyList } from '../../components/empty-state.tsx';
import { lists as words } from '../../locales/later-texts.ts';
import { common, songs } from '../../locales/texts.ts';
import { useRememberedChoice } from '../../state/library/remembered-choice.ts';
import { sortOption } from '../../widgets/library/filters.ts';
import { BooksOr } from '../../widgets/library/book-shelf.tsx';
import { ArtistTile } from '../../widgets/library/artist-tile.tsx';
import { type Choice, useChoice, useChosen } from './choice.ts';
import { ListPage } from './list-page.tsx';
import { NoMatches } from '../../components/no-matches.tsx';
import { noResultsAdvice } from '../../widgets/scans/scan-notice.tsx';

const SHOWN = ['albumArtists', 'all'] as const;

const NoArtists = ({ q, only }: Choice) => {
  if (q) return <NoMatches text={q} advice={noResultsAdvice(words.noneWithMore)} />;
  if (only === 'loved') return <EmptyList title={words.noLovedArtists} text={words.noLovedMore} />;
  return (
    <BooksOr>
      <EmptyList title={words.noArtists} text={words.noArtistsMore} />
    </BooksOr>
  );
};

export function Artists() {
  const [{ q, only }] = useChoice();
  const [shown, show] = useRememberedChoice('show', SHOWN);
  // Somebody who types a name or has liked an artist wants them, even if they are only a guest.
  const albumArtists = (shown === 'albumArtists' && !q && !only) || undefined;
  const chosen = useChosen('GET /api/artists', { q, albumArtists, books: 'without' }, ({ artists }) => artists, only);

  return (
    <ListPage
      {...chosen}
      title={common.artistsPage}
      heading={words.albumOrders.name}
      filter={words.filterArtists}
      arePeople
      tile={(artist) => <ArtistTile artist={artist} />}
      nothing={<NoArtists q={q} only={only} />}
      orders={SHOWN.map((one) => ({
        ...sortOption(words.artists[one], one === shown, () => show(one)),
        group: songs.show,
      }))}
    />
  );
}
