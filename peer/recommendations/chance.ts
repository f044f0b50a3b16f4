// Shuffling and sampling, with a random source that can be seeded by a test or by the date.
import { shuffle } from '../../lib/music/queue-edits.ts';
import type { Random } from '../../lib/random.ts';

export const draw = <T>(items: readonly T[], count: number, random: Random): T[] =>
  shuffle(items, random).slice(0, count);

/**
 * Shuffles the first `choice` items of a ranking. The best mostly stay in front, more so with a small `spread`.
 * @param options.choice how many items to shuffle; the rest keep their order
 * @param options.spread from 0 to 1
 */
export function shuffleTop<T>(
  ranked: readonly T[],
  { choice, spread, random }: { readonly choice: number; readonly spread: number; readonly random: Random },
): T[] {
  // Items are sorted by a random key, whose upper bound grows with the rank, so better items tend to get smaller keys.
  // `spread` adds the same amount to every bound, which makes the bounds more alike and the order more random.
  const first = ranked.slice(0, choice).map((one, i) => ({ one, key: random() * (i + 1 + spread * choice) }));
  return [...first.sort((a, b) => a.key - b.key).map(({ one }) => one), ...ranked.slice(choice)];
}
