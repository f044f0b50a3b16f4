// Parts of the app that most visitors do not need at once. They are loaded soon after the first page, because the
// machine that serves them may go off at any time, and no other machine can send them. A build puts them into one file.

const parts: (() => Promise<unknown>)[] = [];

/** Keeps a part for later. @returns a function that loads it now */
export function later<T>(load: () => Promise<T>): () => Promise<T> {
  parts.push(load);
  return load;
}

/** The first brings the file with all of them. */
export async function loadParts(): Promise<void> {
  for (const load of parts) await load().catch(console.warn);
}
