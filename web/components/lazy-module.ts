// Lazily loaded modules, which the build puts into one chunk. They are preloaded soon after the first page, because the
// computer that serves them may go offline at any time, and no other computer can serve them.
import { loadLaterTexts } from '../locales/language.ts';

const parts: (() => Promise<unknown>)[] = [];

/** Registers a module for preloading. @returns a function that loads it now */
export function lazyModule<T>(load: () => Promise<T>): () => Promise<T> {
  // Modules read their texts on import.
  const loadWithTexts = (): Promise<T> => loadLaterTexts().then(load);
  parts.push(loadWithTexts);
  return loadWithTexts;
}

/** Loads every registered module. The first one fetches the whole chunk. */
export async function preloadModules(): Promise<void> {
  for (const load of parts) await load().catch(console.warn);
}
