// Shortens a failing story by leaving out ever smaller parts of it, as in Zeller and Hildebrandt's delta debugging.

export interface ShrinkOptions<Step> {
  /** @returns the steps that it took to fail in the same way, or undefined if it didn't */
  readonly retry: (steps: readonly Step[]) => Promise<readonly Step[] | undefined>;
  readonly hasBudget: () => boolean;
}

export async function shrink<Step>(
  failing: readonly Step[],
  { retry, hasBudget }: ShrinkOptions<Step>,
): Promise<readonly Step[]> {
  let steps = failing;
  for (let size = Math.ceil(steps.length / 2); hasBudget(); size = Math.ceil(size / 2)) {
    const lengthBefore = steps.length;
    // The last step is the one that failed. Going backwards tries the steps that the others depend on last.
    for (let end = steps.length - 1; end > 0 && hasBudget(); end = Math.min(end - size, steps.length - 1))
      steps = (await retry([...steps.slice(0, Math.max(0, end - size)), ...steps.slice(end)])) ?? steps;
    if (size <= 1 && steps.length === lengthBefore) break;
  }
  return steps;
}
