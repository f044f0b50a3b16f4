// The list of artists.
import { EmptyList } from '../../components/empty-state.tsx';
import { lists as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { BooksOr } from '../../widgets/library/book-shelf.tsx';
import { ArtistTile } from './artist-tile.tsx';
import { type Choice, useChoice, useChosen } from './choice.ts';
import { ListPage } from './list-page.tsx';
import { NoMatches } from '../../components/no-matches.tsx';
import { noResultsAdvice } from '../../widgets/scans/scan-notice.tsx';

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
  const chosen = useChosen('GET /api/artists', { q, books: 'without' }, ({ artists }) => artists, only);
  return (
    <ListPage
      {...chosen}
      title={common.artistsPage}
      heading={words.albumOrders.name}
      filter={words.filterArtists}
      arePeople
      tile={(artist) => <ArtistTile artist={artist} />}
      nothing={<NoArtists q={q} only={only} />}
    />
  );
}
