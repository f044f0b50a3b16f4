// The chapters of all files of a book, as its page and Now playing list them. A file without chapters is one chapter.
import { useMemo } from 'preact/hooks';
import type { AlbumPageJson, FileChaptersJson, TrackJson } from '../../../lib/api/library.ts';
import { useQuery } from '../../api/use-query.ts';
import { titleOf } from '../../components/names.ts';
import { books as words } from '../../locales/later-texts.ts';
import { toRecording } from '../player/bookmarks.ts';
import { chapterTitle } from '../player/chapters.ts';

export interface BookChapter {
  readonly song: TrackJson;
  readonly title: string;
  /** Its place in the book, from 1. */
  readonly number: number;
  readonly startMs: number;
  readonly durationMs: number;
  readonly isWholeFile: boolean;
  readonly isFirstInFile: boolean;
}

export interface BookChapters {
  /** The chapters of each file. */
  readonly files: readonly (readonly BookChapter[])[];
  /** The number of chapters that the files have beyond these. */
  readonly leftOut: number;
}

const isEpisode = (song: TrackJson): boolean => toRecording(song).kind === 'episode';

/** The titles that occur in more than one file, such as "Chapter 1" in each part. */
function repeatedTitles(files: readonly (readonly BookChapter[])[]): ReadonlySet<string> {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for (const chapters of files)
    for (const title of new Set(chapters.map((one) => one.title))) (seen.has(title) ? repeated : seen).add(title);
  return repeated;
}

/** A file's chapters all name their part if one of them has to, so that they read as one run. */
function withParts(files: readonly (readonly BookChapter[])[]): BookChapters['files'] {
  const repeated = repeatedTitles(files);
  return files.map((chapters, i) =>
    chapters.some(({ title }) => repeated.has(title))
      ? chapters.map((chapter) => ({ ...chapter, title: words.inPart(i + 1, chapter.title) }))
      : chapters,
  );
}

export function bookChaptersOf(tracks: readonly TrackJson[], inside: readonly FileChaptersJson[]): BookChapters {
  const marksById = new Map(inside.map(({ id, chapters }) => [id, chapters]));
  let number = 0;

  const files = tracks.map((song) => {
    const marks = marksById.get(song.id) ?? [{ startMs: 0, title: titleOf(song) }];
    return marks.map((mark, i) => ({
      song,
      title: chapterTitle(mark, i),
      number: (number += 1),
      startMs: mark.startMs,
      durationMs: Math.max(0, (marks[i + 1]?.startMs ?? song.durationMs) - mark.startMs),
      isWholeFile: !marksById.has(song.id),
      isFirstInFile: i === 0,
    }));
  });

  const leftOut = inside.reduce((sum, { chapters }) => sum + (chapters.at(-1)?.leftOut ?? 0), 0);
  // Episodes have their dates to tell them apart.
  return { files: tracks.some(isEpisode) ? files : withParts(files), leftOut };
}

/** Takes one request for a book, and none for a show, whose rows are its episodes.
 *  @returns undefined until the chapters are known */
export function useBookChapters(page: AlbumPageJson | undefined): BookChapters | undefined {
  const tracks = page?.tracks;
  const isShow = tracks !== undefined && tracks.length > 1 && tracks.some(isEpisode);
  const request = page && !isShow ? { params: { id: page.album.id } } : null;
  const { value, error } = useQuery('GET /api/albums/:id/chapters', request).value;

  const isKnown = isShow || value !== undefined || error !== undefined;
  return useMemo(
    () => (tracks && isKnown ? bookChaptersOf(tracks, value?.files ?? []) : undefined),
    [tracks, value, isKnown],
  );
}
