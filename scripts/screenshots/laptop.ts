// Pictures of Anna's laptop: the first page after `start`, and the restore from a backup disk on its replacement.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { DEMO_SONGS } from '../../bin/demo/albums.ts';
import { writeMusic } from '../../bin/demo/write-music.ts';
import { captureAround, openPage, savePicture, sideBySide } from './pictures.ts';
import { PROGRAM, startProgram } from './program.ts';
import type { Browser } from 'playwright-core';

const HOME = '/home/anna';
const DISK = '/media/Elements';
/** Leaves out this computer's own settings, such as its data folder. */
const ENV = { HOME, PATH: process.env['PATH'], LANG: 'C.UTF-8' };
/** Long enough for animations to end, and for the progress of a finished scan to disappear. */
const SETTLED_MS = 3_000;
const VIEWPORT = { width: 1280, height: 720 };
const PLAYLISTS = { 'Road trip': 'Slack Water', 'Sunday morning': 'Please Hold' };

function mountEmptyDisk(folder: string): void {
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=250g', 'disk', folder]);
}

/** Gives the script's namespaces a host name, a home folder and a disk. The real computer sees none of them. */
function becomeLaptop(): void {
  execFileSync('hostname', ['laptop']);
  mountEmptyDisk('/media');
  // The real home folders stay where they are, because the project or Node.js may be inside one.
  const homes = '/media/homes';
  mkdirSync(join(homes, 'anna'), { recursive: true });
  for (const entry of readdirSync('/home', { withFileTypes: true }).filter((one) => one.isDirectory())) {
    mkdirSync(join(homes, entry.name));
    execFileSync('mount', ['--rbind', join('/home', entry.name), join(homes, entry.name)]);
  }
  execFileSync('mount', ['--rbind', homes, '/home']);
  mountEmptyDisk('/media');
  mkdirSync(DISK);
  mountEmptyDisk(DISK);
}

/** Covers the home folder with that of a new computer, whose Music folder is empty. */
function useNewHome(): void {
  mountEmptyDisk(HOME);
  mkdirSync(join(HOME, 'Music'));
}

/** The address is the link that logs in on this computer, which `start` also prints in a terminal. */
const startLaptop = () => startProgram(['start', '--json'], { env: ENV, addressPattern: /"login":"([^"]+)"/ });

function run(...args: string[]): void {
  execFileSync(process.execPath, [PROGRAM, ...args], { env: ENV, stdio: 'pipe' });
}

/** Takes the picture of the first page, and then fills the backup disk. */
async function takeSetupAndBackUp(browser: Browser, folder: string): Promise<void> {
  useNewHome();
  await writeMusic(join(HOME, 'Music'), DEMO_SONGS);
  const { address, stop } = await startLaptop();
  try {
    const page = await openPage(browser, { address, viewport: VIEWPORT });
    await page.getByText(`${DEMO_SONGS.length} songs in your library`).waitFor();
    await page.getByRole('button', { name: 'Play my music' }).waitFor();
    await page.waitForTimeout(SETTLED_MS);
    await savePicture(await page.screenshot(), join(folder, 'setup.webp'));

    for (const [name, song] of Object.entries(PLAYLISTS)) {
      run('playlist', 'create', name, '--profile', 'Anna');
      run('playlist', 'add', name, song, '--profile', 'Anna');
    }
    run('backup-disk', 'add', DISK);
    await page.goto(new URL('/house', address).href);
    await page.getByText(`${DEMO_SONGS.length} of ${DEMO_SONGS.length} songs · Last full backup`).waitFor();
    await page.getByText('Playlists and likes: Up to date').waitFor();
    await page.close();
  } finally {
    await stop();
  }
}

/** Shows the card and its dialog side by side, because the open dialog covers the card. */
async function takeRestore(browser: Browser, folder: string): Promise<void> {
  useNewHome();
  const { address, stop } = await startLaptop();
  try {
    const page = await openPage(browser, { address, viewport: VIEWPORT });
    const card = page.locator('.restore-card');
    await card.getByText(`${DEMO_SONGS.length} songs`).waitFor();
    await page.waitForTimeout(SETTLED_MS);
    const offer = await captureAround(page, [page.locator('.first h1'), card]);

    const dialog = page.getByRole('dialog');
    await card.getByRole('button', { name: 'Restore', exact: true }).click();
    await dialog.getByText(/ free$/).waitFor();
    // Scraps of the page's text would show around the dialog.
    await page.locator('.first').evaluate((first) => first.style.setProperty('visibility', 'hidden'));
    await page.waitForTimeout(SETTLED_MS);
    const question = await captureAround(page, [dialog]);

    const background = await page.evaluate<string>('getComputedStyle(document.documentElement).backgroundColor');
    await savePicture(await sideBySide({ left: offer, right: question, background }), join(folder, 'restore.webp'));
    await page.close();
  } finally {
    await stop();
  }
}

export async function takeLaptopPictures(browser: Browser, folder: string): Promise<void> {
  becomeLaptop();
  await takeSetupAndBackUp(browser, folder);
  await takeRestore(browser, folder);
}
