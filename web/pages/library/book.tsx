// The part of an album's page that differs for a book or a podcast: its progress, Continue, and its chapters.
import type { ComponentChildren, VNode } from 'preact';
import type { AlbumPageJson } from '../../../lib/api/library.ts';
import { Icon } from '../../components/icon.tsx';
import { books as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { playBook, sourceOf } from '../../widgets/library/album-play.ts';
import { useBookChapters } from '../../state/library/book-chapters.ts';
import { listeningMs, progressOf } from '../../state/library/book-progress.ts';
import { HeardBar } from '../../widgets/library/book-shelf.tsx';
import { PlayButton } from '../../widgets/library/play-button.tsx';
import { AlbumBy } from './album-facts.tsx';
import { BookCredits } from './book-series.tsx';
import { ChapterList } from './chapter-list.tsx';
import { withProgress } from './chapters.ts';
import './book.css';

/** @param children the buttons that every album has */
export function Book({ album, tracks, children }: AlbumPageJson & { readonly children: ComponentChildren }): VNode {
  const listed = useBookChapters({ album, tracks });

  const progress = progressOf(tracks);
  const { leftMs, isBegun, isLoaded, areEpisodes } = progress;
  const chapters = withProgress(listed?.files ?? [], progress);
  const count = areEpisodes ? words.episodes(tracks.length) : chapters.length > 1 && words.chapters(chapters.length);
  const place = isBegun && chapters.length > 1 ? chapters.find(({ isCurrent }) => isCurrent) : undefined;

  return (
    <>
      <AlbumBy album={album} count={count || undefined} />
      <BookCredits album={album} />
      {isBegun && (
        <p class="book-progress line">
          {leftMs === 0 ? <Icon name="check" /> : <HeardBar leftMs={leftMs} durationMs={album.durationMs} />}
          <span>{leftMs === 0 ? common.finished : common.timeLeft(listeningMs(leftMs, album.id))}</span>
          <span class="soft cut" dir="auto">
            {place?.title}
          </span>
        </p>
      )}
      <div class="line wrap actions">
        <PlayButton
          source={sourceOf(album)}
          isLoaded={isLoaded}
          text={leftMs === 0 ? words.playAgain : isBegun ? words.continue : common.play}
          play={() => playBook(album, tracks)}
        />
        {children}
      </div>
      {listed && listed.leftOut > 0 && (
        <p class="soft small">{words.chaptersLeftOut(words.chapters(listed.leftOut))}</p>
      )}
      {listed && <ChapterList album={album} tracks={tracks} chapters={chapters} progress={progress} />}
    </>
  );
}
