// The chapters of a song, as the API lists them.
import type { ChapterJson } from '../../lib/api/songs.ts';
import type { Song } from '../../storage/library/song-view.ts';

export function chaptersJsonOf(song: Song | undefined): readonly ChapterJson[] {
  const { chapters = [], chaptersLeftOut: leftOut } = song?.shown.description.details ?? {};
  const last = chapters.at(-1);
  return last && leftOut ? chapters.with(-1, { ...last, leftOut } as ChapterJson) : chapters;
}
