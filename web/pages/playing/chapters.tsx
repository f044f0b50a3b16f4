// The chapters in Now playing: those of the whole book, as on its page, or else those of the song or episode.
import { computed } from '@preact/signals';
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { AlbumPageJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { chapterIndexAt } from '../../../lib/playback/chapters.ts';
import { useQuery } from '../../api/use-query.ts';
import { clock } from '../../locales/format.ts';
import {
  type BookChapter,
  type BookChapters,
  bookChaptersOf,
  useBookChapters,
} from '../../state/library/book-chapters.ts';
import { toRecording } from '../../state/player/bookmarks.ts';
import { current, position, queue } from '../../state/player/now.ts';
import { jumpToPlace, seek } from '../../state/player/player.ts';
import { playBook } from '../../widgets/library/album-play.ts';
import { FollowedLines } from '../../widgets/player/lyrics.tsx';

interface PlayingChapters {
  readonly files: BookChapters['files'];
  /** Undefined unless the chapters are those of a whole book. */
  readonly book?: AlbumPageJson | undefined;
}

function useOwnChapters(song: SongJson | undefined): PlayingChapters | undefined {
  const { value } = useQuery('GET /api/songs/:id', song && !song.isStation ? { params: { id: song.id } } : null).value;
  return useMemo(() => {
    if (!value?.chapters || value.id !== song?.id) return undefined;
    return bookChaptersOf([{ versions: [], ...value }], [{ id: value.id, chapters: value.chapters }]);
  }, [value, song?.id]);
}

/** @returns undefined if the chapters would only repeat the files in the queue */
export function useChapters(song: SongJson | undefined): PlayingChapters | undefined {
  const bookId = song && toRecording(song).kind === 'part' ? song.albumId : undefined;
  const page = useQuery('GET /api/albums/:id', bookId ? { params: { id: bookId } } : null).value.value;
  const book = page?.tracks.some(({ id }) => id === song?.id) ? page : undefined;

  const files = useBookChapters(book)?.files;
  const own = useOwnChapters(song);
  return files?.some(({ length }) => length > 1) ? { files, book } : own;
}

/** A chapter of another file leaves the queue as it is, if that file is in it. */
function goTo({ song, startMs }: BookChapter, book: AlbumPageJson | undefined): void {
  const seconds = startMs / 1000;
  if (!book || song.id === current.peek()?.id) return seek(seconds);

  const entry = queue.peek().entries.find((one) => one.song.id === song.id);
  if (entry) jumpToPlace({ entry, seconds });
  else playBook(book.album, book.tracks, { song, seconds });
}

export function Chapters({ files, book }: PlayingChapters): VNode {
  const own = files.find(([first]) => first?.song.id === current.value?.id) ?? [];
  // A new signal for each file, because a computed one doesn't notice that `own` has changed.
  const at = useMemo(() => computed(() => own[chapterIndexAt(own, position.value * 1000)]), [own]).value;

  // Times count from the start of the book.
  let fileStartMs = 0;
  const lines = files.flatMap((chapters) => {
    const offsetMs = fileStartMs;
    fileStartMs += chapters[0]?.song.durationMs ?? 0;
    return chapters.map((chapter) => ({
      text: chapter.title,
      time: clock((offsetMs + chapter.startMs) / 1000),
      isCurrent: chapter === at,
      choose: () => goTo(chapter, book),
    }));
  });
  return <FollowedLines class="chapters" lines={lines} behavior="smooth" />;
}
