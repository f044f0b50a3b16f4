// House > This computer, and keeping a file that was changed on purpose.
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { type Computer, computer, protectedSongs } from '../fixtures/computer.ts';
import { damage, writeSong } from '../fixtures/damage.ts';
import { eventually } from '../fixtures/listener.ts';
import { lostLaptop } from '../fixtures/lost-laptop.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { appTest } from './app-parts/app-test.ts';

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

async function confirm(page: Page, name: string, within: Page | Locator = page): Promise<void> {
  await button(within, name).click();
  await button(page.getByRole('dialog'), name).click();
}

async function open(page: Page, { peer }: Computer, path: string): Promise<void> {
  await page.goto(peer.loginLink());
  await page.locator('main').waitFor();
  await page.goto(new URL(path, page.url()).href);
}

appTest('a computer is checked, retired and stopped', async (t, watch) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  let stops = 0;
  const attic = await computer(t, 'attic', folders, { onStopRequest: () => void stops++ });
  await attic.api.post('network/set', { copies: 1 });
  const page = await watch.open();
  await open(page, attic, '/house#this-computer');
  await button(page, 'Check network').click();
  // The peer only uses loopback.
  await page.getByText('not connected to a network').waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save report').click()]);
  const report = await readFile(await download.path(), 'utf8');
  t.match(JSON.parse(report), { findings: ['no-network'], peer: { library: { songs: 1 } } });
  t.notMatch(report, /attic|Rain|127\.0\.0/);
  await button(page, 'Close').click();
  t.equal(await button(page, 'Retire').count(), 0, 'the only computer cannot retire');

  const hall = await computer(t, 'hall');
  await confirm(page, 'Retire');
  await page.getByText('attic is safe to erase').waitFor();
  await hall.peer.stop();
  await page.getByText('Don’t erase attic yet').waitFor();
  await button(page, 'Keep this computer').click();
  await button(page, 'Keep this computer').waitFor({ state: 'detached' });
  t.match(await attic.api.get('leave'), { leaving: false });
  await confirm(page, 'Stop');
  await eventually(async () => stops, 1);
  await page.getByRole('dialog').getByText('You stopped spotify-peer on attic').waitFor();
});

appTest('forgetting a computer names the songs that are lost, and keeps the others', async (t, watch) => {
  const { hall } = await lostLaptop(t);
  const page = await watch.open();
  const section = page.locator('#this-computer');
  await open(page, hall, '/house#this-computer');
  await button(section, 'Forget old-laptop').click();
  await page.getByRole('dialog').getByText('Scales').waitFor();
  t.equal(await page.getByRole('dialog').getByRole('listitem').count(), 1);
  await page.getByRole('link', { name: 'Restore first' }).click();
  await page.locator('#computers').getByText('old-laptop').waitFor();
  await open(page, hall, '/house#this-computer');
  await confirm(page, 'Forget old-laptop', section);
  await button(section, 'Forget old-laptop').waitFor({ state: 'detached' });
  await eventually(async () => (await songsOf(hall.peer)).length, 5);
});

appTest('keeping the changes to one file leaves another to be repaired', async (t, watch) => {
  const folders = await home(t);
  const paths = [await writeSong(folders, 'Rain'), await writeSong(folders, 'Wind')];
  const [attic] = [await computer(t, 'attic', folders), await computer(t, 'hall')];
  await protectedSongs(attic, 2);
  for (const path of paths) damage(path);
  await attic.run('verify');
  const page = await watch.open();
  await open(page, attic, '/settings/advanced#damaged');
  await confirm(page, 'Keep changes', page.locator('#damaged li', { hasText: 'Rain' }));
  await page.getByText('Kept the changes to 1 file').waitFor();
  await page.locator('#damaged').getByText('1 file is damaged').waitFor();
  t.match(await page.locator('#damaged li').allTextContents(), [/Wind/]);
});
