// Parts of the app that most visitors do not need at once. They are loaded soon after the first page, because the
// machine that serves them may go off at any time, and no other machine can send them. A build puts them into one file.
import { loadLaterTexts } from '../locales/language.ts';

const parts: (() => Promise<unknown>)[] = [];

/** Keeps a part for later. @returns a function that loads it now */
export function later<T>(load: () => Promise<T>): () => Promise<T> {
  // Modules read their texts on import.
  const loadWithTexts = (): Promise<T> => loadLaterTexts().then(load);
  parts.push(loadWithTexts);
  return loadWithTexts;
}

/** The first brings the file with all of them. */
export async function loadParts(): Promise<void> {
  for (const load of parts) await load().catch(console.warn);
}
