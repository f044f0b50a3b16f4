// Touch gestures, sent as the input of a real screen.
import type { Locator } from 'playwright-core';

type Offset = readonly [x: number, y: number];

/** Puts a finger on the middle of an element and moves it through some offsets. @returns a function that lifts it */
export async function touch(element: Locator, ...offsets: Offset[]): Promise<() => Promise<void>> {
  const page = element.page();
  await element.waitFor();
  const box = (await element.boundingBox())!;
  const at = (x: number, y: number) => [{ x: box.x + box.width / 2 + x, y: box.y + box.height / 2 + y }];
  const input = await page.context().newCDPSession(page);
  // The first move is sent at once, so that a slow test doesn't make a long press.
  const started = input.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: at(0, 0) });
  for (const offset of offsets)
    await input.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: at(...offset) });
  await started;
  return async () => {
    await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await input.detach();
  };
}

export async function swipe(element: Locator, ...offsets: Offset[]): Promise<void> {
  const lift = await touch(element, ...offsets);
  await lift();
}
