/** The text that counts most; of equal ones the smallest, so that every machine shows the same. */
export function mostUsed(texts: Iterable<readonly [text: string, count: number]>): string {
  let best = '';
  let most = 0;
  for (const [text, count] of texts) if (count > most || (count === most && text < best)) [best, most] = [text, count];
  return best;
}

/** Counts uses of a text, unless it is missing or empty. */
export function tally(counts: Map<string, number>, text: string | undefined, uses = 1): void {
  if (text) counts.set(text, (counts.get(text) ?? 0) + uses);
}
