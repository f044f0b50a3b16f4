// The search page, which updates as the user types.
import { useEffect, useRef } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { groupedBySeries } from '../../../lib/music/series-order.ts';
import { useQuery } from '../../api/use-query.ts';
import { inAllLibraries } from '../../state/library/all-libraries.ts';
import { playInItsBook } from '../../widgets/library/album-play.ts';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { Cover } from '../../components/cover.tsx';
import { Highlighted } from '../../components/highlighted.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { ArtistPicture } from '../../widgets/library/artist-tile.tsx';
import { Best, bestOf, type FoundDecade, useFoundDecade } from './best.tsx';
import { common } from '../../locales/texts.ts';
import { number } from '../../locales/format.ts';
import { SearchField } from '../../widgets/layout/search-field.tsx';
import { isFirstWanted, readAddress, searched, searchKind } from '../../widgets/layout/search-query.ts';
import './search.css';
import { EmptySearch } from './empty-search.tsx';
import { rememberSearch } from './recent-searches.ts';
import { readBy, withVersion } from '../../components/names.ts';
import { PageMark } from '../../components/download-mark.tsx';
import { isFromDownloads } from '../../api/offline.ts';
import { type FoundLists, ListResults, useFoundLists } from './found-lists.tsx';
import { ComposerResults, useFoundComposers } from './found-composers.tsx';
import { NameResults, sourceOf } from './found-names.tsx';
import { type Found, READY_NAMES, RESULTS_MAX, SearchChips, useNarrowed } from './search-chips.tsx';
import { withQuery } from '../../components/navigate.ts';
import { wishlist, search as words } from '../../locales/later-texts.ts';
import { WishlistRow } from '../../widgets/wishlist/albums.tsx';
import { useWishlist } from '../../widgets/wishlist/use-wishlist.ts';
import { noResultsAdvice } from '../../widgets/scans/scan-notice.tsx';

const WISHLIST_ROWS = 3;
const SONGS = 8;

/** Moves the focus with the up and down arrows, from one list of results to the next and up to the search field. */
function step(event: KeyboardEvent): void {
  const way = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (way === undefined || event.altKey || event.ctrlKey || event.shiftKey) return;

  const placeOf = (control: Element | null): Element | null | undefined => control?.closest('li, .best, .song');
  const here = placeOf(event.target as Element);
  const controls = [...document.querySelectorAll<HTMLElement>('.search-results :is(a, button, .song)')];
  const stops = controls.filter((control) => control.tabIndex >= 0 || placeOf(control) === here);
  const others = stops.filter((control) => placeOf(control) !== here || control === event.target);
  const next = others[others.indexOf(event.target as HTMLElement) + way];

  event.preventDefault();
  event.stopPropagation();
  if (next !== undefined) next.focus();
  else if (way < 0) fieldHere()?.focus();
}

/** The field at the side, or that of the page on a small screen. */
function fieldHere(): HTMLElement | null {
  const [side, page] = ['.side input[type=search]', '.search-page-field input'].map((one) =>
    document.querySelector<HTMLElement>(one),
  );
  return (side?.offsetParent == null ? page : side) ?? null;
}

interface ResultsProps {
  readonly found: Found;
  readonly lists: FoundLists;
  readonly decade: FoundDecade;
  readonly query: string;
  readonly hasNames: boolean;
}

function Results({ found, lists, decade, query, hasNames }: ResultsProps) {
  const best = searchKind.value === 'all' ? bestOf(found, query) : undefined;
  const { songs, albums = [], artists = [], genres = [], total } = found;
  const others = artists.filter(({ id }) => best?.href !== `/artists/${id}`);
  const composers = useFoundComposers(found, query);

  const results = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Plays the first result if that was asked for, once the results are those for the text in the search field.
    if (!isFirstWanted.value || searched.peek().trim() !== query || decade.isWaiting) return;
    isFirstWanted.value = false;

    const first = (selector: string) => results.current?.querySelector<HTMLElement>(selector);
    const play = first('.lamp, .song-play, .found-stations button') ?? first('a');
    play?.click();
    // Space would type in the field or press the button again. On a row or a link, it pauses.
    (play?.closest<HTMLElement>('.song') ?? play?.parentElement?.querySelector('a') ?? play)?.focus();
  }, [found, isFirstWanted.value, decade.isWaiting]);

  return (
    <div class="search-results" ref={results} onKeyDown={step} onClickCapture={() => rememberSearch(query)}>
      {(decade.result || best || others.length > 0 || genres.length > 0 || composers.length > 0) && (
        <section>
          {decade.result && <Best {...decade.result} query={query} />}
          {best && <Best {...best} query={query} />}
          {composers.length > 0 && <ComposerResults composers={composers} query={query} />}
          {genres.length > 0 && (
            <>
              <h2>{common.genresPage}</h2>
              <div class="line wrap found-genres">
                {genres.map((genre) => (
                  <a key={genre.id} class="button" href={inAllLibraries(`/genres/${genre.id}`)}>
                    <span dir="auto">
                      <Highlighted text={genre.name} words={query} />
                    </span>
                    <span class="soft small">{common.songs(genre.songs)}</span>
                  </a>
                ))}
              </div>
            </>
          )}
          {others.length > 0 && (
            <>
              <h2>{common.artistsPage}</h2>
              <ul class="found-artists">
                {others.map((artist) => (
                  <li key={artist.id}>
                    <a class="line" href={`/artists/${artist.id}`}>
                      <ArtistPicture artist={artist} pixels={96} />
                      <b class="cut" dir="auto">
                        <Highlighted text={artist.name} words={query} />
                      </b>
                    </a>
                  </li>
                ))}
              </ul>
            </>
          )}
        </section>
      )}
      {songs.length > 0 && (
        <section class="found-songs">
          <div class="heading">
            <h2>{common.songsPage}</h2>
            {total !== null && total > songs.length && (
              <a href={`/songs?${new URLSearchParams({ q: query })}`}>{words.allOf(number(total))}</a>
            )}
          </div>
          <SongList songs={songs} source={sourceOf(query)} marked={query} playElsewhere={playInItsBook} />
        </section>
      )}
      {albums.length > 0 && (
        <section class="found-albums">
          <h2>{common.albumsPage}</h2>
          <ul>
            {groupedBySeries(albums)
              .flat()
              .map((album) => ({ ...album, artist: withVersion(album, album.artist), note: readBy(album) }))
              .map(({ id, name, artist, note, cover }) => (
                <li key={id}>
                  <a href={`/albums/${id}`}>
                    <Cover id={cover} name={name} />
                    <b dir="auto">
                      <Highlighted text={name} words={query} />
                    </b>
                    <span class="soft small cut" dir="auto">
                      <PageMark href={`/albums/${id}`} />
                      {artist}
                    </span>
                    {note && <span class="soft small cut">{note}</span>}
                  </a>
                </li>
              ))}
          </ul>
        </section>
      )}
      <ListResults {...lists} query={query} />
      {hasNames && <NameResults found={found} query={query} />}
    </div>
  );
}

export function Search() {
  const query = searched.value.trim();
  const { value, error } = useQuery(
    'GET /api/search',
    query === '' ? null : { query: { q: query, limit: SONGS, groups: true, ...READY_NAMES } },
  ).value;

  // While somebody types, the previous results stay on screen until the new ones arrive.
  const last = useRef<{ readonly found: Found; readonly of: string } | null>(null);
  if (value !== undefined) last.current = { found: value, of: query };
  else if (query === '' || error !== undefined) last.current = null;
  const { found: all, of = query } = last.current ?? {};

  const [found, lists] = useNarrowed(of, all, useFoundLists(of, all?.playlists));
  const decade = useFoundDecade(['all', 'songs', 'albums'].includes(searchKind.value) ? of : '');
  const { value: wanted, error: wishlistError } = useWishlist(of === '' ? null : { q: of, limit: WISHLIST_ROWS });
  const mayBeWanted = wanted ? Boolean(wanted.matching) : !wishlistError;

  // The first search after a start gets the names of folders and files later. They then go below everything else, and
  // stay there until the words change, so that nothing moves under a finger.
  const lateWords = useRef('');
  lateWords.current = all?.areNamesPending || lateWords.current === of ? of : '';
  const isOnlySongs = searchKind.value === 'songs';
  const areNamesLate = lateWords.current !== '' && (isOnlySongs || searchKind.value === 'all');
  const late = useQuery(
    'GET /api/search',
    areNamesLate ? { query: { q: of, limit: isOnlySongs ? RESULTS_MAX : SONGS } } : null,
  ).value.value;

  const { url } = useLocation();
  useEffect(readAddress, [url]);
  // On a phone the keyboard would cover the results that somebody comes back to.
  useEffect(() => {
    if (query === '' || matchMedia('(pointer: fine)').matches) fieldHere()?.focus({ preventScroll: true });
  }, []);

  const isEmpty =
    found !== undefined &&
    !decade.result &&
    !found.folders &&
    !found.byFileName &&
    (!areNamesLate || (late && !late.byFileName)) &&
    [found.songs, found.albums, found.artists, found.genres, lists.lists, lists.stations].every(
      (group = []) => group.length === 0,
    );

  return (
    <>
      <h1 class="unseen">{common.search}</h1>
      <SearchField class="search-page-field" />
      {query === '' ? (
        <EmptySearch />
      ) : (
        <div class="line wrap search-bar">
          <SearchChips />
          <p class="soft small wide push">{words.hint}</p>
        </div>
      )}
      {found === undefined && error !== undefined && <LoadError error={error} />}
      {query !== '' && isEmpty && !lists.isWaiting && !decade.isWaiting && !mayBeWanted && (
        <section role="status">
          <h2 dir="auto">{words.none(of)}</h2>
          <p class="soft">{isFromDownloads.value ? common.onlyDownloads : noResultsAdvice(words.noneMore)}</p>
        </section>
      )}
      {query !== '' && found !== undefined && !isEmpty && (
        <Results found={found} lists={lists} decade={decade} query={of} hasNames={!areNamesLate} />
      )}
      {Boolean(wanted?.matching) && (
        <section class="wishlist found-wishlist">
          <div class="heading">
            <h2>{wishlist.onList}</h2>
            <a href={withQuery('/wishlist', { q: of })}>{wishlist.open}</a>
          </div>
          {wanted?.albums.map((row) => (
            <WishlistRow key={row.id} row={row} />
          ))}
        </section>
      )}
      {late && (
        <div class="search-results" onKeyDown={step} onClickCapture={() => rememberSearch(of)}>
          <NameResults found={isOnlySongs ? { byFileName: late.byFileName } : late} query={of} />
        </div>
      )}
    </>
  );
}
