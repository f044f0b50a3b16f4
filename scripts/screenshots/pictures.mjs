// Opens pages of the web app, and saves pictures of them.
import { writeFile } from 'node:fs/promises';
import sharp from 'sharp';

/** @import { Browser, BrowserContextOptions, Locator, Page, PageScreenshotOptions } from 'playwright-core' */

/** The app uses the system's font, and this one resembles those of phones and desktops. */
export const FONT = 'Inter';
const TIMEOUT_MS = 120_000;
const BYTES_MAX = 120_000;
/** The space around the elements in a cropped picture, in CSS pixels. */
const MARGIN = 32;

/**
 * @param {Browser} browser
 * @param {{ address: string, person?: string } & BrowserContextOptions} options
 * @returns {Promise<Page>}
 */
export async function openPage(browser, { address, person, ...device }) {
  const context = await browser.newContext({ locale: 'en', colorScheme: 'light', deviceScaleFactor: 1.5, ...device });
  context.setDefaultTimeout(TIMEOUT_MS);
  if (person !== undefined) await context.addInitScript((name) => localStorage.setItem('profile', name), person);
  const page = await context.newPage();
  await page.goto(address);
  await page.locator('html').evaluate((html, font) => html.style.setProperty('--font', font), FONT);
  return page;
}

/**
 * @param {Locator[]} elements
 * @returns {Promise<{ x: number, y: number, width: number, height: number }>} the rectangle that contains them all
 */
export async function areaAround(elements) {
  const boxes = await Promise.all(elements.map((one) => one.evaluate((node) => node.getBoundingClientRect().toJSON())));
  const x = Math.min(...boxes.map(({ left }) => left)) - MARGIN;
  const y = Math.min(...boxes.map(({ top }) => top)) - MARGIN;
  const width = Math.max(...boxes.map(({ right }) => right)) + MARGIN - x;
  const height = Math.max(...boxes.map(({ bottom }) => bottom)) + MARGIN - y;
  return { x, y, width, height };
}

/**
 * @param {Page} page
 * @param {string} file
 * @param {PageScreenshotOptions} [options]
 * @returns {Promise<void>}
 */
export async function savePicture(page, file, options) {
  const picture = await sharp(await page.screenshot(options))
    .webp({ quality: 80, effort: 6 })
    .toBuffer();
  if (picture.length > BYTES_MAX) throw new Error(`${file} has ${picture.length} bytes, and may have ${BYTES_MAX}`);
  await writeFile(file, picture);
  console.log(`${file}: ${Math.round(picture.length / 1_000)} kB`);
}
