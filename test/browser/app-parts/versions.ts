// Splitting and merging by hand.
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { PHONE, visit } from './visitor.ts';

appTest('albums are merged and split by hand, and an album offers its other versions', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, { ...SALT, name: WINDOW.name, artist: WINDOW.artist }]);
  const page = await watch.open(PHONE);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const openSheet = async () => {
    await press(`More options for ${WINDOW.name}`);
    await page.getByRole('menuitem', { name: 'Split or merge' }).click();
  };
  await visit(page, `${peer.httpUrl}/albums`, 'Anna');
  await page.getByRole('link', { name: WINDOW.name }).first().click();
  await page.getByRole('heading', { name: 'Other versions' }).waitFor();
  await openSheet();
  await press('Merge');
  await page.locator('.by', { hasText: '6 songs' }).waitFor();
  await openSheet();
  await page.getByRole('textbox', { name: 'Name of the version' }).fill('Mono');
  await press('Split');
  await page.locator('main').getByText('Mono').waitFor();

  await page.locator('.song [aria-haspopup]').first().click();
  await page.getByRole('menuitem', { name: labels.songMenu.details }).click();
  await press('Split or merge');
  await page.getByRole('searchbox', { name: 'Merge with' }).fill('spoons');
  await press('Merge');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
});
