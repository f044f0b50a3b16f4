// A book's chapters, or a podcast's episodes with the newest first. One press plays a row.
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { AlbumPageJson, TrackJson } from '../../../lib/api/library.ts';
import { IconButton } from '../../components/controls.tsx';
import { isSongOutOfReach, SongMark } from '../../components/download-mark.tsx';
import { Icon } from '../../components/icon.tsx';
import { LongList } from '../../components/lists/long-list.tsx';
import { afterLongPress } from '../../components/long-press.ts';
import { openMenu } from '../../components/menu.tsx';
import { titleOf } from '../../components/names.ts';
import { calendarDay } from '../../locales/format.ts';
import { books as words } from '../../locales/later-texts.ts';
import { common, player, songMenu } from '../../locales/texts.ts';
import { current, isPlaying } from '../../state/player/now.ts';
import { seek, toggle } from '../../state/player/player.ts';
import { playBook } from '../../widgets/library/album-play.ts';
import { type BookProgress, listeningMs } from '../../state/library/book-progress.ts';
import { HeardBar } from '../../widgets/library/book-shelf.tsx';
import { ROW_PIXELS } from '../../widgets/song-list/song-grid.tsx';
import { songMenuOf } from '../../widgets/song-list/song-menu.ts';
import { finishedItems } from './finished-item.ts';
import type { Chapter } from './chapters.ts';

/** A longer list draws only the rows on the screen. */
const SHORT_MAX = 150;

interface ChapterListProps extends AlbumPageJson {
  readonly chapters: readonly Chapter[];
  readonly progress: BookProgress;
}

function play({ song, startMs, isCurrent, isWholeFile }: Chapter, { album, tracks, progress }: ChapterListProps): void {
  if (isCurrent && progress.isLoaded) return toggle();

  const seconds = isCurrent || isWholeFile ? undefined : startMs / 1000;
  const isInPlayer = progress.isLoaded && song.id === current.peek()?.id;
  if (seconds === undefined || !isInPlayer) return playBook(album, tracks, { song, seconds });

  seek(seconds);
  if (!isPlaying.peek()) toggle();
}

function detailOf({ song, durationMs, heardMs, isFinished }: Chapter, { areEpisodes }: BookProgress): VNode {
  const leftMs = durationMs - heardMs;
  const isBegun = heardMs > 0 && !isFinished;
  const texts = [
    isSongOutOfReach(song) && common.notDownloaded,
    areEpisodes && song.date && calendarDay(song.date),
    isFinished
      ? common.finished
      : isBegun
        ? common.timeLeft(listeningMs(leftMs, song.albumId))
        : common.length(durationMs),
  ];

  return (
    <span class="line soft small">
      <span class="cut">{texts.filter(Boolean).join(' · ')}</span>
      {isBegun && <HeardBar leftMs={leftMs} durationMs={durationMs} />}
    </span>
  );
}

function openFileMenu(event: MouseEvent, song: TrackJson, { tracks, progress }: ChapterListProps): void {
  const isFinished = progress.parts[tracks.indexOf(song)]?.isFinished ?? false;
  openMenu(event, titleOf(song), songMenuOf([song], finishedItems([song], isFinished, tracks)));
}

function rowOf(chapter: Chapter, list: ChapterListProps): VNode {
  const { song, title, number, isWholeFile, isFirstInFile, isFinished } = chapter;
  const { isBegun, isLoaded } = list.progress;
  const isCurrent = chapter.isCurrent && isBegun;
  const icon = isCurrent ? (isLoaded && isPlaying.value ? 'pause' : 'play') : isFinished ? 'check' : undefined;
  // The menu of a book in one file is the one at the top of the page.
  const standsForFile = isWholeFile || (isFirstInFile && list.tracks.length > 1);
  const showMenu = (event: MouseEvent): void => openFileMenu(event, song, list);

  return (
    <div
      key={number}
      role="listitem"
      class={`chapter ${isFinished ? 'finished' : ''}`}
      aria-current={isCurrent}
      onContextMenu={showMenu}
      onPointerDown={(event) => event.pointerType === 'touch' && afterLongPress(() => showMenu(event))}
    >
      {/* The second click of a double-click would pause again. */}
      <button type="button" onClick={({ detail: clicks }) => clicks < 2 && play(chapter, list)}>
        <span class="number soft small">{icon ? <Icon name={icon} /> : number}</span>
        <b class="cut" dir="auto">
          {standsForFile && <SongMark song={song} />}
          {title}
        </b>
        {detailOf(chapter, list.progress)}
      </button>
      {standsForFile && (
        <IconButton icon="more" label={songMenu.moreAbout(titleOf(song))} aria-haspopup="menu" onClick={showMenu} />
      )}
    </div>
  );
}

export function ChapterList(props: ChapterListProps): VNode {
  const { chapters, progress, tracks } = props;
  const label = progress.areEpisodes ? words.episodeList : player.chapters;
  const rows = progress.areEpisodes && tracks.length > 1 ? chapters.toReversed() : chapters;
  const counts = useMemo(() => ({ total: signal(rows.length), version: signal(0) }), [rows.length]);

  if (rows.length <= SHORT_MAX)
    return (
      <div role="list" aria-label={label}>
        {rows.map((chapter) => rowOf(chapter, props))}
      </div>
    );

  const pages = { ...counts, at: (index: number) => rows[index], want: () => undefined };
  return (
    <LongList
      pages={pages}
      role="list"
      label={label}
      rowPixels={ROW_PIXELS}
      row={(chapter) => rowOf(chapter as Chapter, props)}
    />
  );
}
