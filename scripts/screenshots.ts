// Takes the pictures of the web app that the README and the guide show.
//
//   npm run build && node scripts/screenshots.ts [folder]       default folder: docs
//
// The program runs in namespaces of its own (Linux), where it meets no other computers.
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { findChromium } from '../test/fixtures/chromium.ts';
import { takeDemoPictures } from './screenshots/demo.ts';
import { takeLaptopPictures } from './screenshots/laptop.ts';
import { FONT } from './screenshots/pictures.ts';

const NAMESPACES = ['--user', '--map-root-user', '--net', '--uts', '--mount', '--pid', '--mount-proc'];

const isInside = process.argv[2] === '--inside';
const [folder = 'docs'] = process.argv.slice(isInside ? 3 : 2);
if (!isInside) {
  if ([FONT, ':lang=ja'].some((font) => spawnSync('fc-list', ['--quiet', font]).status !== 0))
    throw new Error(`install ${FONT} and a Japanese font (on Debian, fonts-inter and fonts-noto-cjk)`);
  const enter = ['sh', '-c', 'ip link set lo up && ip route add default dev lo && exec "$@"', 'sh'];
  const again = [process.execPath, fileURLToPath(import.meta.url), '--inside', resolve(folder)];
  const { status } = spawnSync('unshare', [...NAMESPACES, '--fork', '--kill-child', ...enter, ...again], {
    stdio: 'inherit',
  });
  process.exit(status ?? 1);
}
// The script mounts folders and changes the host name, which it must never do to the real computer.
if (process.pid !== 1) throw new Error('--inside is only for the script itself');

const browser = await chromium.launch({
  executablePath: await findChromium(),
  args: ['--no-sandbox', '--autoplay-policy=no-user-gesture-required'],
});
try {
  await takeDemoPictures(browser, folder);
  await takeLaptopPictures(browser, folder);
} finally {
  await browser.close();
}
