// Takes the README's pictures of the web app: the first page, the house, and the playing song on a phone.
//
//   npm run build && node scripts/screenshots.mjs [folder]       default folder: docs
//
// The demo runs in namespaces of its own (Linux), where it meets no other machines.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import sharp from 'sharp';
import { findChromium } from '../build/test/fixtures/chromium.js';

const PROGRAM = fileURLToPath(new URL('../build/program/spotify-peer.js', import.meta.url));
// Keeps the program away from this computer's system bus.
process.env['SPOTIFY_PEER_ALLOW_SLEEP'] = '1';
/** The app uses the system's font, and this one resembles those of phones and desktops. */
const FONT = 'Inter';
const BYTES_MAX = 120_000;
const TIMEOUT_MS = 120_000;
/** The song that is playing in the screenshots. It has lyrics. */
const SONG = 'Please Hold';
/** Long enough for the player to show progress, and for a line of the lyrics to be highlighted. */
const LISTENED_MS = 6_000;

/** Short enough that the song is still being transferred. */
const ON_ITS_WAY_MS = 1_500;
const SONGS_TRIED = 12;

const isInside = process.argv[2] === '--inside';
const [folder = 'docs'] = process.argv.slice(isInside ? 3 : 2);
if (!isInside) {
  if ([FONT, ':lang=ja'].some((font) => spawnSync('fc-list', ['--quiet', font]).status !== 0))
    throw new Error(`install ${FONT} and a Japanese font (on Debian, fonts-inter and fonts-noto-cjk)`);
  const enter = 'ip link set lo up && ip route add default dev lo && exec "$@"';
  const namespaces = ['--user', '--map-root-user', '--net', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const again = [process.execPath, fileURLToPath(import.meta.url), '--inside', resolve(folder)];
  const { status } = spawnSync('unshare', [...namespaces, 'sh', '-c', enter, 'sh', ...again], { stdio: 'inherit' });
  process.exit(status ?? 1);
}

/** Starts the demo. @returns the address of its web app, once it is ready */
async function startDemo() {
  const demo = spawn(process.execPath, [PROGRAM, 'demo'], { stdio: ['ignore', 'pipe', 'inherit'] });
  for await (const line of createInterface({ input: demo.stdout })) {
    const [, address] = /^ +web app: +(\S+)/.exec(line) ?? [];
    if (address !== undefined) return { demo, address };
  }
  throw new Error('the demo ended before it was ready');
}

/** Opens the first page as one of the demo's people, and plays a song there. */
async function playingPage(browser, { address, person = 'Inés', song = SONG, ...device }) {
  const context = await browser.newContext({ locale: 'en', colorScheme: 'light', ...device });
  context.setDefaultTimeout(TIMEOUT_MS);
  await context.addInitScript((name) => localStorage.setItem('profile', name), person);
  const page = await context.newPage();
  await page.goto(address);
  await page.locator('html').evaluate((html, font) => html.style.setProperty('--font', font), FONT);
  await page
    .getByRole('button', { name: new RegExp(`^Play.*${song}`) })
    .first()
    .click();
  return page;
}

/** Captures the house page while people are listening on two machines. */
async function takeHouse(browser, device) {
  const { machines } = await (await fetch(`${address}/api/machines`)).json();
  const [, ...others] = machines.map(({ url }) => url);
  const tomas = await playingPage(browser, { ...device, address: others[0], person: 'Tomás', song: 'Slack Water' });
  const ines = await playingPage(browser, { ...device, address });
  await ines.locator('.side a[href="/house"]').click();
  // Only the demo has this panel, and it would push the house out of the picture.
  await ines.locator('.demo').evaluate((panel) => panel.remove());
  // Skips songs that are already on this machine, because they show no transfer.
  for (let songs = 0; songs < SONGS_TRIED && (await ines.locator('.wires.broad g').count()) === 0; songs += 1) {
    await ines.locator('.player').getByRole('button', { name: 'Next', exact: true }).click();
    await ines.waitForTimeout(ON_ITS_WAY_MS);
  }
  await take(ines, 'house.webp', 0);
  await Promise.all([tomas.close(), ines.close()]);
}

async function take(page, name, afterMs = LISTENED_MS) {
  await page.waitForTimeout(afterMs);
  const picture = await sharp(await page.screenshot())
    .webp({ quality: 80, effort: 6 })
    .toBuffer();
  if (picture.length > BYTES_MAX) throw new Error(`${name} has ${picture.length} bytes, and may have ${BYTES_MAX}`);
  await sharp(picture).toFile(join(folder, name));
  console.log(`${join(folder, name)}: ${Math.round(picture.length / 1_000)} kB`);
}

const { demo, address } = await startDemo();
try {
  const browser = await chromium.launch({
    executablePath: await findChromium(),
    args: ['--no-sandbox', '--autoplay-policy=no-user-gesture-required'],
  });
  // The house comes first, while there are still songs to transfer.
  await takeHouse(browser, { viewport: { width: 1280, height: 800 }, colorScheme: 'dark' });
  const large = await playingPage(browser, { address, viewport: { width: 1280, height: 800 } });
  await large.mouse.move(0, 0);
  await large.evaluate('scrollTo(0, 0)');
  await take(large, 'web-app.webp');
  await large.close();
  const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };
  const small = await playingPage(browser, { address, ...phone });
  await small.getByRole('link', { name: 'Open Now playing' }).click();
  await take(small, 'web-app-phone.webp');
  await browser.close();
} finally {
  demo.kill('SIGTERM');
  await once(demo, 'exit');
}
