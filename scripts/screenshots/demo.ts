// Pictures of the demo's house: the House page, Home, and the playing song on a phone.
import { join } from 'node:path';
import { openPage, savePicture } from './pictures.ts';
import { startProgram } from './program.ts';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';

/** The demo's web app, and where the picture goes. */
interface Shot {
  readonly address: string;
  readonly file: string;
}

/** The song that is playing in the screenshots. */
const SONG = 'Please Hold';
/** Long enough for the player to show progress. */
const LISTENED_MS = 6_000;
/** Short enough that the song is still being transferred. */
const ON_ITS_WAY_MS = 1_500;
const SONGS_TRIED = 12;

const DESKTOP = { viewport: { width: 1280, height: 800 } };
const PHONE = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };

/** Opens Home as one of the demo's people, and plays a song there. */
async function playingPage(
  browser: Browser,
  {
    person = 'Inés',
    song = SONG,
    ...options
  }: { address: string; person?: string; song?: string } & BrowserContextOptions,
): Promise<Page> {
  const page = await openPage(browser, { person, ...options });
  await page
    .getByRole('button', { name: new RegExp(`^Play.*${song}`) })
    .first()
    .click();
  return page;
}

/** Captures the House page while people are listening on two computers. */
async function takeHouse(browser: Browser, { address, file }: Shot): Promise<void> {
  const response = await fetch(`${address}/api/machines`);
  const { machines } = (await response.json()) as { machines: [{ url: string }, { url: string }] };
  // This window ends above the page's next heading.
  const ines = await playingPage(browser, {
    viewport: { width: 1280, height: 760 },
    colorScheme: 'dark',
    address,
    song: 'Slack Water',
  });
  await ines.locator('.side a[href="/house"]').click();
  // Only the demo has this panel, and it would push the house out of the picture.
  await ines.locator('.demo').evaluate((panel) => panel.remove());
  // Tomás starts last, because the demo's songs are short.
  const tomas = await playingPage(browser, { ...DESKTOP, address: machines[1].url, person: 'Tomás' });
  await ines.getByText('Tomás is listening').first().waitFor();
  // Skips songs that are already on this computer, because they show no transfer.
  for (let songs = 0; songs < SONGS_TRIED && (await ines.locator('.wires.broad g').count()) === 0; songs += 1) {
    await ines.locator('.player').getByRole('button', { name: 'Next', exact: true }).click();
    await ines.waitForTimeout(ON_ITS_WAY_MS);
  }
  await ines.mouse.move(0, 0);
  await savePicture(await ines.screenshot(), file);
  await Promise.all([tomas.close(), ines.close()]);
}

async function takeHome(browser: Browser, { address, file }: Shot): Promise<void> {
  const page = await playingPage(browser, { ...DESKTOP, address });
  await page.mouse.move(0, 0);
  await page.evaluate('scrollTo(0, 0)');
  await page.waitForTimeout(LISTENED_MS);
  await savePicture(await page.screenshot(), file);
  await page.close();
}

async function takePhone(browser: Browser, { address, file }: Shot): Promise<void> {
  const page = await playingPage(browser, { ...PHONE, address });
  await page.getByRole('link', { name: 'Open Now playing' }).click();
  // The pointer would highlight the button that is now below it.
  await page.mouse.move(0, 0);
  await page.waitForTimeout(LISTENED_MS);
  await savePicture(await page.screenshot(), file);
  await page.close();
}

export async function takeDemoPictures(browser: Browser, folder: string): Promise<void> {
  const { address, stop } = await startProgram(['demo'], { env: process.env, addressPattern: /^ +web app: +(\S+)/ });
  try {
    // The house comes first, while there are still songs to transfer.
    await takeHouse(browser, { address, file: join(folder, 'house.webp') });
    await takeHome(browser, { address, file: join(folder, 'web-app.webp') });
    await takePhone(browser, { address, file: join(folder, 'web-app-phone.webp') });
  } finally {
    await stop();
  }
}
