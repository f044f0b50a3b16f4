// The chapters of the book that is playing.
import { computed, effect, signal } from '@preact/signals';
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { api } from '../../api/client.ts';
import { reconnections } from '../../api/live.ts';
import { sourceChanges } from '../../api/offline.ts';
import { player as words } from '../../locales/texts.ts';
import { current, isBook, position } from './now.ts';

const bookFileId = computed(() => (isBook.value ? current.value?.id : undefined));

const loaded = signal<{ readonly id: string; readonly chapters: readonly Chapter[] } | undefined>(undefined);

/** The list is empty for music, for a file without chapters, and until it has loaded. */
export const chapters = computed(() =>
  loaded.value && loaded.value.id === bookFileId.value ? loaded.value.chapters : [],
);

export const chapterName = computed(() => {
  const index = chapters.value.findLastIndex(({ startMs }) => startMs <= Math.round(position.value * 1000));
  const chapter = chapters.value[index];
  return chapter && (chapter.title || words.chapter(index + 1));
});

effect(() => {
  const id = bookFileId.value;
  void [reconnections.value, sourceChanges.value];
  if (id === undefined) return;

  api('GET /api/songs/:id', { params: { id } }).then((song) => {
    if (song.chapters && id === bookFileId.peek()) loaded.value = { id, chapters: song.chapters };
  }, console.warn);
});
