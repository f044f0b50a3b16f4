// The libraries that the listener may use. If the chosen one is no longer among them, another takes its place.
import { computed, effect, signal } from '@preact/signals';
import type { LibraryJson } from '../../../lib/api/library.ts';
import { askComputer, NeedsUpdateError } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { isFromDownloads } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, libraryKey } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import { chosenLibrary } from '../../api/chosen-library.ts';

export const libraries = signal<readonly LibraryJson[]>([]);

/** The libraries to choose from: none without a named one. Books shows with any library that has no books, so it is
 *  only offered if there is no such library. */
export const offeredLibraries = computed(() => {
  const all = libraries.value;
  if (!all.some(({ kind }) => kind === 'named')) return [];

  const others = all.filter(({ kind }) => kind !== 'books');
  return others.every(({ hasBooks }) => hasBooks) ? [...new Set([...others, ...all])] : others;
});

/** Chooses this library if it is offered, and otherwise the first that has songs. */
export function chooseLibrary(id: number | undefined): void {
  const offered = offeredLibraries.peek();
  const library = offered.find((one) => one.id === id) ?? offered.find(({ songs }) => songs > 0) ?? offered[0];
  const before = chosenLibrary.peek();
  if (library?.id !== before?.id || library?.hasBooks !== before?.hasBooks) chosenLibrary.value = library;
  // A computer that is still reading its catalog, or has an older release, must not make the browser forget its choice.
  if (libraries.peek().some(({ songs }) => songs > 0)) store(libraryKey(), JSON.stringify(library ?? null));
}

const idsOf = (list: readonly LibraryJson[]): string => list.map(({ id }) => id).join();

const refresh = oneAtATime(async () => {
  const name = libraryKey();
  const response = await askComputer('GET /api/libraries').catch((error: unknown) => {
    // A computer that doesn't know libraries would refuse every list that names one.
    if (error instanceof NeedsUpdateError) return { libraries: [] };
    throw error;
  });
  if (name !== libraryKey()) return;

  const before = idsOf(libraries.peek());
  libraries.value = response.libraries;
  chooseLibrary((chosenLibrary.peek() ?? storedJson<LibraryJson>(name))?.id);
  // A new limit changes every list, although the catalog stays the same.
  if (before !== '' && before !== idsOf(response.libraries)) changes.catalog.value += 1;
});

effect(() => {
  void [changes.catalog.value, changes.privacy.value, reconnections.value, libraryKey()];
  if (hasAccess.value && !isFromDownloads.value) refresh();
});
