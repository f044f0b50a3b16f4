// The chapters of the book that is playing.
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { chapterIndexAt } from '../../../lib/playback/chapters.ts';
import { api } from '../../api/client.ts';
import { reconnections } from '../../api/live.ts';
import { sourceChanges } from '../../api/offline.ts';
import { player as words } from '../../locales/texts.ts';
import { current, isBook, position, queue } from './now.ts';

/** Follows the entry that is this far from the current one, if it is of the same book. */
function chaptersOfEntry(offset: number): ReadonlySignal<readonly Chapter[]> {
  const fileId = computed(() => {
    const song = queue.value.entries[queue.value.index + offset]?.song;
    return isBook.value && song?.albumId === current.value?.albumId ? song?.id : undefined;
  });
  const loaded = signal<{ readonly id: string; readonly chapters: readonly Chapter[] } | undefined>(undefined);

  effect(() => {
    const id = fileId.value;
    void [reconnections.value, sourceChanges.value];
    if (id === undefined) return;

    api('GET /api/songs/:id', { params: { id } }).then((song) => {
      if (song.chapters && id === fileId.peek()) loaded.value = { id, chapters: song.chapters };
    }, console.warn);
  });
  return computed(() => (loaded.value && loaded.value.id === fileId.value ? loaded.value.chapters : []));
}

/** The list is empty for music, for a file without chapters, and until it has loaded. */
export const chapters = chaptersOfEntry(0);
export const chaptersBefore = chaptersOfEntry(-1);

/** A title may be empty, or have been shortened to its number.
 *  @param index its place in its file */
export const chapterTitle = ({ title }: Chapter, index: number): string =>
  /^\d{0,3}$/.test(title) ? words.chapter(Number(title || index + 1)) : title;

export const chapterName = computed(() => {
  const index = chapterIndexAt(chapters.value, position.value * 1000);
  const chapter = chapters.value[index];
  return chapter && chapterTitle(chapter, index);
});
