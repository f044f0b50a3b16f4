// A playlist is edited with the mouse and the keyboard.
import type { PlaylistPageJson } from '../../../lib/api/playlists.ts';
import { appTest } from './app-test.ts';
import { twoComputers } from './two-computers.ts';
import { heardTo, hold, titlesBecome } from './visitor.ts';

appTest('a playlist is filled, changed and undone, and is the same on the other machine', async (t, watch) => {
  const { kitchen, attic } = await twoComputers(t);
  const page = await watch.visit(`${kitchen.httpUrl}/playlists`, { name: 'Anna' });
  const dialog = page.getByRole('dialog');
  const list = page.locator('.item-list .song-title');
  const has = (...titles: readonly string[]): Promise<unknown> => titlesBecome(() => list.allTextContents(), titles);
  await page.locator('main').getByRole('button', { name: 'New', exact: true }).click();
  await dialog.getByRole('textbox').fill('Rainy days');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Find songs' }).click();
  for (const title of ['Kettle', 'Driftwood', 'Low Tide']) {
    await dialog.getByRole('searchbox').fill(title);
    await dialog.getByRole('button', { name: title }).click();
    await dialog.locator('[aria-pressed=true]', { hasText: title }).waitFor();
  }
  await page.keyboard.press('Escape');
  await has('Kettle', 'Driftwood', 'Low Tide');
  await page.locator('.item', { hasText: 'Low Tide' }).focus();
  await page.keyboard.press('Alt+ArrowUp');
  await page.keyboard.press('Alt+ArrowUp');
  await has('Low Tide', 'Kettle', 'Driftwood');
  await page.keyboard.press('ArrowDown');
  // A slow house does not leave the button to undo the move.
  const deliver = await hold(page, '**/remove');
  await page.keyboard.press('Delete');
  await has('Low Tide', 'Driftwood');
  await page.getByRole('button', { name: 'Undo' }).click();
  deliver();
  await has('Low Tide', 'Kettle', 'Driftwood');
  await page.getByRole('textbox', { name: 'Playlist name' }).fill('Sunny days');
  await page.keyboard.press('Enter');
  await page.locator('.side-lists', { hasText: 'Sunny days' }).waitFor();

  // The page shows an edit before it is saved, and a reload would cancel the request.
  const saved = async (): Promise<string[]> => {
    const playlist = await (await fetch(`${kitchen.httpUrl}/api${new URL(page.url()).pathname}`)).json();
    const { name, items } = playlist as PlaylistPageJson;
    return [name, ...items.map(({ song }) => song?.title ?? '')];
  };
  await titlesBecome(saved, ['Sunny days', 'Low Tide', 'Kettle', 'Driftwood']);
  await page.reload();
  await has('Low Tide', 'Kettle', 'Driftwood');
  await watch.visit(attic.httpUrl + new URL(page.url()).pathname, { name: 'Ben', page });
  await page.getByRole('heading', { name: 'Sunny days' }).waitFor();
  await has('Low Tide', 'Kettle', 'Driftwood');
  await page.getByRole('button', { name: 'Play Kettle' }).click();
  await heardTo(page, 1);
});
