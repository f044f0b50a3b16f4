// Shuffling and sampling, with a random source that can be seeded by a test or by the date.
import type { Random } from '../../lib/random.ts';

export function shuffled<T>(items: readonly T[], random: Random): T[] {
  const left = [...items];
  for (let i = left.length - 1; i > 0; i--) {
    const j = Math.floor(random() * (i + 1));
    [left[i], left[j]] = [left[j] as T, left[i] as T];
  }
  return left;
}

export const draw = <T>(items: readonly T[], count: number, random: Random): T[] =>
  shuffled(items, random).slice(0, count);

/**
 * Shuffles the first `choice` items of a ranking. The best mostly stay in front, more so with a small `spread`.
 * @param spread from 0 to 1
 */
export function shuffleTop<T>(
  ranked: readonly T[],
  { choice, spread, random }: { readonly choice: number; readonly spread: number; readonly random: Random },
): T[] {
  const first = ranked.slice(0, choice).map((one, i) => ({ one, key: random() * (i + 1 + spread * choice) }));
  return [...first.sort((a, b) => a.key - b.key).map(({ one }) => one), ...ranked.slice(choice)];
}
