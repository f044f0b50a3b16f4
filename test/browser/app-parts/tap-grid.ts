// Taps a grid of points over an element, to find the areas that ignore a finger or do something unexpected.
import type { Locator } from 'playwright-core';

/** Calls `tap`, waits for the expected result, and leaves the page ready for the next tap. */
export type Expectation = (tap: () => Promise<void>) => Promise<unknown>;

interface Area {
  readonly element: Locator;
  readonly expect: Expectation;
}

interface Grid extends Area {
  /** The buttons on the element, which do something else. */
  readonly buttons?: readonly Area[];
  readonly columns: number;
  readonly rows: number;
}

/** The outer points are this far from the element's edges. */
const INSET_PIXELS = 3;
/** Browsers move a near miss onto the button, so a point this close to one may do either. */
const NEAR_PIXELS = 10;

const spread = (start: number, length: number, count: number): number[] =>
  Array.from({ length: count }, (_, i) => start + INSET_PIXELS + (i * (length - 2 * INSET_PIXELS)) / (count - 1));

/** @returns how many points were tapped on the element itself, and on each button */
export async function tapGrid({ element, expect, buttons = [], columns, rows }: Grid): Promise<number[]> {
  const box = (await element.boundingBox())!;
  const buttonBoxes = await Promise.all(buttons.map(async (button) => (await button.element.boundingBox())!));
  const counts = [0, ...buttons.map(() => 0)];

  for (const y of spread(box.y, box.height, rows)) {
    for (const x of spread(box.x, box.width, columns)) {
      // A point inside a button has a negative distance from it.
      const distances = buttonBoxes.map((b) => Math.max(b.x - x, x - b.x - b.width, b.y - y, y - b.y - b.height));
      const index = distances.findIndex((distance) => distance < -INSET_PIXELS);
      if (index < 0 && distances.some((distance) => distance < NEAR_PIXELS)) continue;

      await (buttons[index]?.expect ?? expect)(() => element.page().touchscreen.tap(x, y)).catch((cause: unknown) => {
        throw new Error(`The tap at ${Math.round(x)}, ${Math.round(y)} had the wrong result`, { cause });
      });
      counts[index + 1]! += 1;
    }
  }
  return counts;
}
