// Opens pages of the web app, and saves pictures of them.
import { writeFile } from 'node:fs/promises';
import sharp from 'sharp';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';

/** The app uses the system's font, and this one resembles those of phones and desktops. */
export const FONT = 'Inter';
const TIMEOUT_MS = 120_000;
const BYTES_MAX = 120_000;
/** The space around the elements in a cropped picture, in CSS pixels. */
const MARGIN = 24;

export async function openPage(
  browser: Browser,
  { address, person, ...device }: { address: string; person?: string } & BrowserContextOptions,
): Promise<Page> {
  const context = await browser.newContext({ locale: 'en', colorScheme: 'light', deviceScaleFactor: 1.5, ...device });
  context.setDefaultTimeout(TIMEOUT_MS);
  if (person !== undefined) await context.addInitScript(`localStorage.setItem('profile', ${JSON.stringify(person)})`);
  const page = await context.newPage();
  await page.goto(address);
  await page.locator('html').evaluate((html, font) => html.style.setProperty('--font', font), FONT);
  return page;
}

/** Captures the part of a page that contains the elements. */
export async function captureAround(page: Page, elements: Locator[]): Promise<Buffer> {
  const boxes: Record<'left' | 'top' | 'right' | 'bottom', number>[] = await Promise.all(
    elements.map((one) => one.evaluate((node) => node.getBoundingClientRect().toJSON())),
  );
  const x = Math.min(...boxes.map(({ left }) => left)) - MARGIN;
  const y = Math.min(...boxes.map(({ top }) => top)) - MARGIN;
  const width = Math.max(...boxes.map(({ right }) => right)) + MARGIN - x;
  const height = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN - y;
  return page.screenshot({ clip: { x, y, width, height } });
}

/** @param parts the background fills in around the shorter picture */
export async function sideBySide({
  left,
  right,
  background,
}: {
  left: Buffer;
  right: Buffer;
  background: string;
}): Promise<Buffer> {
  const leftSize = await sharp(left).metadata();
  const rightSize = await sharp(right).metadata();
  const width = leftSize.width + rightSize.width;
  const height = Math.max(leftSize.height, rightSize.height);
  return sharp({ create: { width, height, channels: 3, background } })
    .composite([
      { input: left, gravity: 'west' },
      { input: right, gravity: 'east' },
    ])
    .png()
    .toBuffer();
}

export async function savePicture(screenshot: Buffer, file: string): Promise<void> {
  const picture = await sharp(screenshot).webp({ quality: 80, effort: 6 }).toBuffer();
  if (picture.length > BYTES_MAX) throw new Error(`${file} has ${picture.length} bytes, and may have ${BYTES_MAX}`);
  await writeFile(file, picture);
  console.log(`${file}: ${Math.round(picture.length / 1_000)} kB`);
}
