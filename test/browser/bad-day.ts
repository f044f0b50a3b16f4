// The only computer of a house has died, and a new one is rebuilt from the backup disk.
import { cp, readdir, rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Locator, Page, Route } from 'playwright-core';
import type { Test } from 'tap';
import { onDisk as inBackup } from '../fixtures/backups/backup-disks.ts';
import { interrupt } from '../fixtures/peer.ts';
import { PASSWORD } from '../fixtures/private-house.ts';
import { computer, hashesIn } from '../fixtures/computer.ts';
import { stall } from '../fixtures/faults/faulty-disk.ts';
import { dataOn, hasSongs, lostHouse } from '../fixtures/houses/lost-house.ts';
import { recordCalls } from '../fixtures/replace.ts';
import { home } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';
import { faultsOf } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { PHONE } from './app-parts/visitor.ts';

const press = (within: Page | Locator, name: string): Promise<void> =>
  within.getByRole('button', { name, exact: true }).click();

async function newComputerWithDisk(t: Test, house: Parameters<typeof lostHouse>[1]) {
  const lost = await lostHouse(t, house);
  const disk = join(dirname(lost.disk), 'Elements');
  await rename(lost.disk, disk);
  const listDrives = async (): Promise<string[]> => [disk];
  return { ...lost, disk, listDrives, fresh: await computer(t, 'fresh', undefined, { listDrives }) };
}

appTest('a rebuild that a restart interrupts is offered again, and brings everything back', async (t, watch) => {
  const { disk, files, data, listDrives, fresh } = await newComputerWithDisk(t, { songs: 24, isPrivate: false });
  const onDisk = await hashesIn(disk);
  const page = await watch.visit(fresh.peer.loginLink());
  const card = page.locator('.restore-card');
  const dialog = page.getByRole('dialog');
  await card.getByText('Elements has 24 songs, 2 playlists, 2 likes and 2 plays that aren’t here.').waitFor();
  await press(card, 'Restore');
  await dialog.getByText(/24 songs · .+B · .+B free/).waitFor();
  t.strictSame(await faultsOf(page), []);
  // This folder has more songs than are written at once, so the restore can't get past it.
  const slowFolder = stall(join(fresh.music, 'Música', 'box 1'));
  t.teardown(slowFolder.resume);
  await press(dialog, 'Restore');
  await page.getByText(/^[1-9]\d? of 24 songs/).waitFor();

  await page.goto('about:blank');
  const cancels = recordCalls(t, fresh.peer.core.restore, 'cancel');
  const stopped = interrupt(fresh.peer);
  await until('the shutdown ends the restore', () => cancels.length, Boolean);
  slowFolder.resume();
  await stopped;
  const left = 24 - Object.keys(await hashesIn(fresh.music)).length;
  const restarted = await computer(t, 'fresh', fresh, { listDrives });

  await page.goto(restarted.peer.loginLink());
  await card.getByText(`Elements has ${left} songs that aren’t here.`).waitFor();
  await page.goto(`${restarted.peer.httpUrl}/house`);
  await page.getByRole('heading', { name: 'There’s more to restore.' }).waitFor();
  for (const within of [card, dialog]) await press(within, 'Restore');
  await page.getByText(`Restored ${left} of ${left} songs`).waitFor();
  await page.reload();
  await page.getByRole('heading', { name: 'Who are you?' }).waitFor();
  t.strictSame(await faultsOf(page), []);
  t.strictSame(await hashesIn(disk), onDisk, 'nothing has been written to the disk so far');
  await press(page, 'Continue as Anna');
  await page.getByRole('button', { name: 'Anna: settings and more' }).waitFor();
  await hasSongs(restarted, 24);
  t.strictSame([await hashesIn(fresh.music), await dataOn(restarted)], [files, data]);
  await page.goto(`${restarted.peer.httpUrl}/house`);
  await page.getByRole('heading', { name: 'Your music is safe.' }).waitFor();
  await page.getByText('Playlists and likes: Up to date').waitFor();
  t.equal(await card.count(), 0);
});

appTest('an open house is rebuilt with three clicks and no typing', async (t, watch) => {
  const { files, data, fresh } = await newComputerWithDisk(t, { songs: 2, isPrivate: false });
  const page = await watch.visit(fresh.peer.loginLink(), { device: PHONE });
  await press(page, 'Restore');
  await press(page.getByRole('dialog'), 'Restore');
  await page.getByText('Playlists: 2').waitFor();
  await press(page, 'Continue as Benji');
  await page.getByRole('button', { name: 'Benji: settings and more' }).waitFor();
  await hasSongs(fresh, 2);
  t.strictSame([await hashesIn(fresh.music), await dataOn(fresh)], [files, data]);
  t.equal((await fresh.api.get('storage/data')).withData, true);
});

appTest('the last step is still offered if the computer restarts after the music has arrived', async (t, watch) => {
  const { fresh, listDrives } = await newComputerWithDisk(t, { songs: 2, isPrivate: false });
  const page = await watch.visit(fresh.peer.loginLink());
  for (const within of [page, page.getByRole('dialog')]) await press(within, 'Restore');
  await page.getByText('Restored 2 of 2 songs').waitFor();
  // The restarted peer has another port, so the browser's storage is carried over.
  const storage = await page.evaluate('JSON.stringify(localStorage)');
  await page.goto('about:blank');
  await fresh.peer.stop();
  const { peer } = await computer(t, 'fresh', fresh, { listDrives });
  await page.goto(`${peer.httpUrl}/icon.svg`);
  await page.evaluate(`localStorage.setItem('disk-restore', (${storage})['disk-restore'])`);
  await page.goto(peer.loginLink());
  await page.getByRole('link', { name: 'Finish restoring' }).click();
  await page.getByText('Playlists: 2').waitFor();
  t.ok(await page.getByLabel('Keep backing up to Elements').isChecked());
});

appTest('a house that is already private is asked about namesakes', async (t, watch) => {
  const { fresh } = await newComputerWithDisk(t, { songs: 2, isPrivate: true });
  await fresh.api.post('network/close', { owner: { name: 'Anna', password: PASSWORD } });
  const page = await watch.visit(fresh.peer.loginLink(), { device: PHONE });
  const dialog = page.getByRole('dialog');
  for (const within of [page, dialog]) await press(within, 'Restore');
  await dialog.getByLabel('They’re the same people').check();
  t.strictSame(await fresh.api.get('playlists'), []);
  await press(dialog, 'Restore');
  await page.getByText('because their names match: Anna.').waitFor();
  await hasSongs(fresh, 2);
});

appTest('the card can be dismissed, and forgetting the disk names and keeps what only it holds', async (t, watch) => {
  const { disk, fresh } = await newComputerWithDisk(t, { songs: 2, isPrivate: false });
  const backups = async () => (await readdir(disk, { recursive: true })).filter((name) => name.endsWith('.jsonl.gz'));
  const saved = await backups();
  const page = await watch.visit(fresh.peer.loginLink(), { device: PHONE });
  const dialog = page.getByRole('dialog');
  await press(page, 'Restore');
  await dialog.getByLabel('Include playlists, likes and history').uncheck();
  await press(dialog, 'Restore');
  await press(page, 'Done');
  await page.getByText('Elements has 2 playlists').waitFor();
  await page.getByRole('link', { name: 'House', exact: true }).click();
  await page.getByRole('heading', { name: 'There’s more to restore.' }).waitFor();
  await press(page.locator('.restore-card'), 'Dismiss');
  await page.getByRole('heading', { name: 'Your music is safe.' }).waitFor();
  await press(page, 'Forget Elements');
  await dialog.getByText('Elements has 2 playlists, 2 likes and 2 plays that aren’t here.').waitFor();
  await dialog.getByRole('switch').waitFor();
  await press(dialog, 'Forget');
  await dialog.waitFor({ state: 'hidden' });
  t.strictSame(await backups(), saved);
});

appTest(
  "the card's dialog first counts what it will restore, with the songs of a computer that is off",
  async (t, watch) => {
    const { disk, files, fresh } = await newComputerWithDisk(t, { songs: 2, isPrivate: false });
    const folders = await home(t);
    await cp(inBackup(disk, 'Music'), folders.music, { recursive: true });
    const desk = await computer(t, 'desk', folders);
    await hasSongs(fresh, 2);
    const page = await watch.visit(fresh.peer.loginLink());
    const card = page.locator('.restore-card');
    const dialog = page.getByRole('dialog');
    const confirm = dialog.getByRole('button', { name: 'Restore', exact: true });
    await card.getByText('Elements has 2 playlists').waitFor();
    await press(card, 'Restore');
    await confirm.click({ trial: true });
    t.notMatch(await dialog.innerText(), /songs/, 'there are none while the computer is on');
    await press(dialog, 'Cancel');

    await desk.peer.stop();
    const preview = () => fresh.api.post('restore/preview', { from: disk, to: fresh.music, onlyMissing: true });
    await until('the computer counts as off', preview, ({ songs }) => songs === 2);
    const counting = new Promise<Route>((resolve) => void page.route('**/api/restore/preview', resolve));
    const rebuilds: string[] = [];
    page.on('request', (request) => request.url().endsWith('/rebuild') && rebuilds.push(request.url()));
    await press(card, 'Restore');
    const slowCount = await counting;
    t.ok(await confirm.isDisabled());
    await dialog.getByRole('combobox').press('Enter');
    await slowCount.continue();
    await dialog.getByText(/2 songs · .+B · .+B free/).waitFor();
    t.strictSame(rebuilds, [], 'nothing starts before the number is shown');
    await confirm.click();
    await page.getByText('Restored 2 of 2 songs').waitFor();
    t.strictSame(await hashesIn(fresh.music), files);
  },
);
