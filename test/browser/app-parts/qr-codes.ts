// Compares the QR code on a page with the text that it should hold.
import type { Page } from 'playwright-core';
import { encode } from 'uqr';

/** Dark modules of the QR code on the page, as 'column row'. */
export const modulesOn = async (page: Page): Promise<string[]> => {
  const drawn = await page.locator('.qr-code path').last().getAttribute('d');
  return [...(drawn ?? '').matchAll(/M(\d+ \d+)/g)].map(([, place]) => place as string);
};
export const modulesOf = (text: string): string[] =>
  encode(text, { border: 4 }).data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? [`${x} ${y}`] : [])));
