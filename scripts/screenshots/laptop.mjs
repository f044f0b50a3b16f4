// Pictures of Anna's laptop: the first page after `start`, and the restore from a backup disk on its replacement.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { DEMO_SONGS } from '../../build/bin/demo/albums.js';
import { writeMusic } from '../../build/bin/demo/write-music.js';
import { areaAround, openPage, savePicture } from './pictures.mjs';
import { PROGRAM, startProgram } from './program.mjs';

/** @import { Browser } from 'playwright-core' */

const HOME = '/home/anna';
const DISK = '/media/Elements';
/** Leaves out this computer's own settings, such as its data folder. */
const ENV = { HOME, PATH: process.env['PATH'], LANG: 'C.UTF-8' };
/** Long enough for animations to end, and for the progress of a finished scan to disappear. */
const SETTLED_MS = 3_000;
const PLAYLISTS = { 'Road trip': 'Slack Water', 'Sunday morning': 'Please Hold' };

/** @param {string} folder */
function mountEmptyDisk(folder) {
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=250g', 'disk', folder]);
}

/** Gives the script's namespaces a host name, a home folder and a disk. The real computer sees none of them. */
function becomeLaptop() {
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
function useNewHome() {
  mountEmptyDisk(HOME);
  mkdirSync(join(HOME, 'Music'));
}

/** The address is the link that logs in on this computer, which `start` also prints in a terminal. */
const startLaptop = () => startProgram(['start', '--json'], { env: ENV, addressPattern: /"login":"([^"]+)"/ });

/** @param {string[]} args */
function run(...args) {
  execFileSync(process.execPath, [PROGRAM, ...args], { env: ENV, stdio: 'pipe' });
}

/**
 * Takes the picture of the first page, and then fills the backup disk.
 * @param {Browser} browser
 * @param {string} folder
 */
async function takeSetupAndBackUp(browser, folder) {
  useNewHome();
  await writeMusic(join(HOME, 'Music'), DEMO_SONGS);
  const { address, stop } = await startLaptop();
  try {
    const page = await openPage(browser, { address, viewport: { width: 1280, height: 720 } });
    await page.getByText(`${DEMO_SONGS.length} songs in your library`).waitFor();
    await page.getByRole('button', { name: 'Play my music' }).waitFor();
    await page.waitForTimeout(SETTLED_MS);
    await savePicture(page, join(folder, 'setup.webp'));

    for (const [name, song] of Object.entries(PLAYLISTS)) {
      run('playlist', 'create', name, '--profile', 'Anna');
      run('playlist', 'add', name, song, '--profile', 'Anna');
    }
    run('storage', '--full-copy', '--folder', DISK, '--with-data');
    await page.goto(new URL('/house', address).href);
    await page.getByText(`${DEMO_SONGS.length} of ${DEMO_SONGS.length} songs · Last full backup`).waitFor();
    await page.getByText('Playlists and likes: Up to date').waitFor();
    await page.close();
  } finally {
    await stop();
  }
}

/**
 * @param {Browser} browser
 * @param {string} folder
 */
async function takeRestore(browser, folder) {
  useNewHome();
  const { address, stop } = await startLaptop();
  try {
    // In a window this tall, the dialog opens below the card instead of covering it.
    const page = await openPage(browser, { address, viewport: { width: 1280, height: 980 }, deviceScaleFactor: 2 });
    await page.locator('.restore-card').getByRole('button', { name: 'Restore', exact: true }).click();
    await page
      .getByRole('dialog')
      .getByText(/ free$/)
      .waitFor();
    await page.waitForTimeout(SETTLED_MS);
    const clip = await areaAround([page.locator('.first h1'), page.getByRole('dialog')]);
    await savePicture(page, join(folder, 'restore.webp'), { clip });
    await page.close();
  } finally {
    await stop();
  }
}

/**
 * @param {Browser} browser
 * @param {string} folder
 * @returns {Promise<void>}
 */
export async function takeLaptopPictures(browser, folder) {
  becomeLaptop();
  await takeSetupAndBackUp(browser, folder);
  await takeRestore(browser, folder);
}
