// Answers of the house that parts of the page show. An answer is kept, and asked for again when it may have changed.
import { effect, type ReadonlySignal, useSignal, useSignalEffect } from '@preact/signals';
import { get } from './client.ts';
import { changes, type Kind, returns } from './live.ts';
import { oneAtATime } from './one-at-a-time.ts';

export interface Answer<T> {
  /** The latest answer; undefined before the first one. It stays while the next one is on its way. */
  readonly value?: T;
  /** Why there is no newer answer. */
  readonly error?: Error;
}

/** Answers to show at once when somebody goes back. */
const kept = new Map<string, unknown>();
const KEPT_MAX = 200;

function keep(path: string, value: unknown): void {
  kept.delete(path);
  kept.set(path, value);
  const [oldest] = kept.keys();
  if (kept.size > KEPT_MAX && oldest !== undefined) kept.delete(oldest);
}

/** Asks for a path, and again after each change of these kinds.
 *  @param path null: there is nothing to ask yet */
export function useAnswer<T>(path: string | null, kinds: readonly Kind[] = ['catalog']): ReadonlySignal<Answer<T>> {
  const wanted = useSignal(path);
  const known = (): Answer<T> => ({ value: kept.get(path ?? '') as T | undefined });
  const answer = useSignal(known());
  if (wanted.peek() !== path) {
    wanted.value = path;
    answer.value = known();
  }
  useSignalEffect(() => {
    const asked = wanted.value;
    if (asked === null) return;
    const gone = new AbortController();
    // The effect ends a moment after another path is wanted.
    const isWanted = (): boolean => !gone.signal.aborted && wanted.peek() === asked;
    const ask = oneAtATime(async () => {
      try {
        const value = await get<T>(asked, {}, gone.signal);
        keep(asked, value);
        if (isWanted()) answer.value = { value };
      } catch (error) {
        if (isWanted()) answer.value = { ...answer.peek(), error: error as Error };
      }
    });
    const end = effect(() => {
      void returns.value;
      for (const kind of kinds) void changes[kind].value;
      ask();
    });
    return () => {
      end();
      gone.abort();
    };
  });
  return answer;
}
