// The table of all songs.
import { useSignalEffect } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { shuffle } from '../../../lib/music/queue-edits.ts';
import { api } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { hasHidden, hiddenCount } from '../../state/library/marks.ts';
import { RoundButton } from '../../components/controls.tsx';
import { LibraryBar } from '../../widgets/library/library-bar.tsx';
import { Icon } from '../../components/icon.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { showToast, showError } from '../../components/toast.tsx';
import { hasMusic, shuffleLibrary } from '../../state/player/any-music.ts';
import { isLeftOutOfShuffle } from '../../state/player/hidden-songs.ts';
import { playSongs, playWhenLoaded, type PlayRequest } from '../../state/player/player.ts';
import { common, songs as words } from '../../locales/texts.ts';
import { day, number } from '../../locales/format.ts';
import { useRememberedChoice } from '../../state/library/remembered-choice.ts';
import { LetterRail } from '../../widgets/library/letter-rail.tsx';
import {
  computer,
  isSearch,
  lengthMs,
  type ListedSong,
  type Only,
  only,
  type Order,
  order,
  type Sorting,
  sorting,
  sortingAfter,
  useLetters,
  pages,
  refreshSongs,
  idsFrom,
  isDownloadedOnly,
  words as filter,
} from './list.ts';
import './songs.css';
import { AlbumCell, ArtistLinks } from '../../widgets/song-list/links.tsx';
import { type List, longItemsOf } from '../../widgets/song-list/list.ts';
import { SongGrid } from '../../widgets/song-list/song-grid.tsx';
import { CHOSEN_COMPUTER_HREF } from '../../../lib/playback/hidden-in-shuffle.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { downloaded } from '../../api/offline.ts';
import { useDownloadedOnly } from '../../widgets/layout/places.ts';
import {
  likedFilter,
  sortOption,
  useComputerItems,
  useDownloadedFilter,
  useListsDownloads,
} from '../../widgets/library/filters.ts';
import type { MenuItem } from '../../components/menu.tsx';
import type { VNode } from 'preact';
import { isNarrow } from '../../components/media-query.ts';
import { noResultsAdvice } from '../../widgets/scans/scan-notice.tsx';

const ROW_PIXELS = 34;
const PHONE_ROW_PIXELS = 56;
const TYPING_PAUSE_MS = 150;

const COLUMNS: readonly (readonly [by: Order, name: string])[] = [
  ['title', words.title],
  ['artist', words.artist],
  ['album', words.album],
  ['added', words.added],
  ['plays', words.plays],
  ['length', words.time],
];

const SOURCE = { name: words.fromList, href: '/songs' };

/** Fetches the ids of the songs from this row on, and tells the listener if they are only a part of the list. */
async function fetchIdsToQueue(offset: number): Promise<readonly string[]> {
  const { songs, total } = await idsFrom(offset);
  if (offset + songs.length < total) showToast(words.queuedSome(number(songs.length)));
  return songs;
}

/** Starts the song at once, and adds the rest of the list when it has arrived. */
function playFrom(index: number): void {
  const song = pages.value.at(index);
  if (song) playSongs([song], { at: 0, source: SOURCE, rest: () => fetchIdsToQueue(index + 1) });
}

/** A listener who filters by a hidden computer wants its songs, so shuffle doesn't leave them out. */
const isHiddenComputerChosen = (): boolean => hasHidden(computer.value ?? '');

/** Picks a random song to start a shuffle. If that one is hidden from shuffle, it looks for another. */
async function firstOfShuffle(): Promise<readonly SongJson[]> {
  const drawn = await pages.value.slice(Math.floor(Math.random() * pages.value.total.value), 1);
  if (isHiddenComputerChosen() || !drawn.some(({ id }) => isLeftOutOfShuffle(id))) return drawn;
  const id = shuffle((await idsFrom(0)).songs).find((one) => !isLeftOutOfShuffle(one));
  return id === undefined ? drawn : [await api('GET /api/songs/:id', { params: { id } })];
}

async function shuffleAll(): Promise<void> {
  const isWholeLibrary = !only.value && !computer.value && !isDownloadedOnly.value && filter.value.trim() === '';
  if (isWholeLibrary) return shuffleLibrary();

  const start = async (songs: readonly SongJson[]): Promise<PlayRequest> => {
    const rest = async (): Promise<readonly string[]> => (await fetchIdsToQueue(0)).filter((id) => id !== songs[0]?.id);
    const source = isHiddenComputerChosen() ? { ...SOURCE, href: CHOSEN_COMPUTER_HREF } : SOURCE;
    return { songs, source, isShuffled: true, rest };
  };
  await playWhenLoaded(firstOfShuffle().then(start));
}

/** The content and behaviour of the table's rows. */
const ROWS: Omit<List<ListedSong>, 'items'> = {
  label: common.songsPage,
  keyOf: ({ id }) => id,
  songOf: (song) => song,
  onPlay: (_song, index) => playFrom(index),
  classOf: () => 'table-row',
  detail: (song) => <ArtistLinks song={song} />,
  columns: (song) => (
    <>
      <AlbumCell song={song} />
      <span role="gridcell" class="song-fact soft">
        {song.addedAtMs ? day(song.addedAtMs) : ''}
      </span>
      <span role="gridcell" class="song-fact number">
        {song.plays > 0 ? number(song.plays) : ''}
      </span>
    </>
  ),
};

interface SortingProps {
  readonly orderBy: (by: Order) => void;
}

const Head = ({ orderBy }: SortingProps) => (
  <div class="table-head" role="row">
    <span role="columnheader">
      <span class="unseen">{words.state}</span>
    </span>
    {COLUMNS.map(([by, name]) => {
      const isSortedBy = by === order.value.by;
      const direction = order.value.isDescending ? 'descending' : 'ascending';
      return (
        <span key={name} role="columnheader" aria-sort={isSortedBy ? direction : undefined}>
          <button type="button" onClick={() => orderBy(by)}>
            {name}
            {isSortedBy && <Icon name="down" />}
          </button>
        </span>
      );
    })}
    <span role="columnheader">
      <span class="unseen">{common.more}</span>
    </span>
  </div>
);

/** The title bar, with the search field, the filters, the sort orders and Shuffle. */
function Bar({ total, orderBy }: SortingProps & { readonly total: number }): VNode {
  const typingTimer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const onInput = (text: string): void => {
    clearTimeout(typingTimer.current);
    typingTimer.current = setTimeout(() => (filter.value = text), TYPING_PAUSE_MS);
  };

  const toggle = (wanted: Only) => (): void => void (only.value = only.value === wanted ? null : wanted);
  const listsDownloads = useListsDownloads();
  const computers = useComputerItems();
  const filters: MenuItem[] = [useDownloadedFilter(), likedFilter(only.value === 'loved', toggle('loved'))];
  if (!listsDownloads)
    filters.push({
      icon: 'spark',
      text: words.unplayed,
      isChecked: only.value === 'unplayed',
      act: toggle('unplayed'),
    });
  if (!isSearch.value) filters.push(...computers.filters);

  const orders = COLUMNS.filter(([by]) => by !== 'plays' || !listsDownloads).map(([by, name]) =>
    sortOption(name, by === order.value.by, () => orderBy(by)),
  );

  return (
    <LibraryBar
      title={common.songsPage}
      amount={total > 0 ? `${number(total)} ${words.playFor(common.length(lengthMs.value))}` : number(total)}
      field={{ label: words.filter, value: filter.value, onInput }}
      filters={filters}
      options={[...orders, ...computers.options]}
    >
      <RoundButton icon="shuffle" disabled={total === 0} onClick={() => void shuffleAll().catch(showError)}>
        {words.shuffleAll}
      </RoundButton>
    </LibraryBar>
  );
}

export function Songs() {
  const sortings = COLUMNS.flatMap(([by]): Sorting[] => [by, `-${by}`]);
  const [chosen, choose] = useRememberedChoice('order', sortings);
  // The order is set before the list is read, so that no songs are fetched in another one.
  sorting.value = chosen;
  const orderBy = (by: Order): void => choose(sortingAfter(by));
  const letters = useLetters();

  const isPhone = isNarrow.value;
  const rowPixels = isPhone ? PHONE_ROW_PIXELS : ROW_PIXELS;
  const list = pages.value;
  const total = list.total.value;
  const { query } = useLocation();
  const isFiltered = useDownloadedOnly();
  const listsDownloads = useListsDownloads();

  useLayoutEffect(() => {
    // A list of downloads doesn't offer the filter for unplayed songs, so it couldn't be turned off there.
    if (listsDownloads && only.value === 'unplayed') only.value = null;
    isDownloadedOnly.value = isFiltered;
  }, [isFiltered, listsDownloads]);
  useLayoutEffect(() => {
    // A search's words must not stay behind as the filter of the library's own list.
    if (query['q'] !== undefined || isSearch.peek()) filter.value = query['q'] ?? '';
    isSearch.value = query['q'] !== undefined;
  }, [query['q']]);
  useSignalEffect(() => {
    // Reading these signals makes the list reload when one of them changes.
    void [changes.catalog.value, hiddenCount.value, isDownloadedOnly.value && downloaded.value];
    refreshSongs();
  });

  const items = useMemo(() => longItemsOf(list), [list]);

  // Rows with a `numberOf` have no cover, and only phones show covers here.
  return (
    <>
      <Bar total={total} orderBy={orderBy} />
      <div class="song-table">
        <SongGrid
          list={{ ...ROWS, items, ...(!isPhone && { numberOf: () => 0 }) }}
          head={<Head orderBy={orderBy} />}
          rowPixels={rowPixels}
        />
      </div>
      {list.isWaiting && list.error.value !== undefined && <LoadError error={list.error.value} />}
      {total === 0 && !list.isWaiting && (
        <section class="soft">
          <h2>{words.none}</h2>
          <p>{noResultsAdvice(hasMusic() ? words.noneMore : words.noMusicMore)}</p>
        </section>
      )}
      <LetterRail letters={letters} total={total} />
    </>
  );
}
