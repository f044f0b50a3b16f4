// A playlist is edited with the mouse and the keyboard.
import type { PlaylistPageJson } from '../../../lib/api/playlists.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { appTest } from './app-test.ts';
import { machineWith, WINDOW } from './house.ts';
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
  await page.locator('.item', { hasText: 'Kettle' }).getByRole('button', { name: 'More options' }).click();
  await page.getByRole('menu').waitFor();
  const heights = await page.locator('.menu kbd').evaluateAll((keys) => keys.map((key) => key.clientHeight));
  t.equal(new Set(heights).size, 1, 'a long label in the menu doesn’t break the name of its key');
  await page.keyboard.press('Escape');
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

appTest('adding, moving, renaming and restoring change only what was meant', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const names = () => peer.core.people(({ playlists }) => playlists.all().map(({ name, songs }) => `${name} ${songs}`));
  await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Sunday' });
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna' });
  const dialog = page.getByRole('dialog');
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const has = (...titles: string[]) => titlesBecome(() => page.locator('.item .song-title').allTextContents(), titles);

  await page.getByRole('link', { name: WINDOW.name }).click();
  await page.locator('.actions [aria-haspopup=menu]').click();
  await page.getByRole('menuitem', { name: 'Add to playlist' }).click();
  await dialog.getByRole('textbox').fill('Sun');
  await dialog.getByText('Sunday').waitFor();
  let creations = 0;
  page.on('request', (request) => {
    if (request.method() === 'POST' && request.url().endsWith('/api/playlists')) creations += 1;
  });
  // Create is pressed as well, before the computer can have replied.
  await dialog
    .getByRole('button', { name: /^Create/ })
    .evaluate((create: any) => create.closest('dialog').addEventListener('submit', () => create.click()));
  await dialog.getByRole('textbox').press('Enter');
  await t.resolves(titlesBecome(names, ['Sun 3', 'Sunday 0']), 'Enter creates the playlist that was typed');
  t.equal(creations, 1, 'only once');

  await page
    .locator('.side')
    .getByRole('link', { name: /^Sun\b/ })
    .click();
  await has('Kettle', 'Blue Plates', 'Seven Spoons');
  const address = page.url();
  const top = (await page.locator('.item').first().boundingBox())!;
  await page.mouse.move(top.x + top.width / 2, top.y + top.height * 2.5);
  await page.mouse.down();
  await page.mouse.move(top.x + top.width / 2, top.y - 12, { steps: 4 });
  await page.mouse.up();
  await t.resolves(has('Seven Spoons', 'Kettle', 'Blue Plates'), 'a row is dropped just above the first');

  await button('Add songs').click();
  await dialog.getByRole('searchbox').fill('Kettle');
  await dialog.getByRole('button', { name: /^Kettle/ }).click();
  await button('Add anyway').waitFor();
  t.strictSame(await names(), ['Sun 3', 'Sunday 0'], 'a duplicate is questioned');
  await button('Add anyway').click();
  await titlesBecome(names, ['Sun 4', 'Sunday 0']);

  const rules = { all: [{ field: 'playlist', op: 'is', value: 'Sun' }] };
  const smart = (await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Auto', rules })).json.id;
  await page.goto(`${peer.httpUrl}/playlists/${smart}`);
  const renameInEditor = async (name: string) => {
    await page.getByRole('link', { name: 'Edit rules' }).click();
    await page.locator('.smart-editor').getByRole('textbox', { name: 'Playlist name' }).fill(name);
  };
  await renameInEditor('Cancelled');
  await page.getByRole('link', { name: 'Cancel', exact: true }).click();
  await renameInEditor('Saved');
  t.strictSame(await names(), ['Auto 0', 'Sun 4', 'Sunday 0'], 'Cancel keeps the name');
  await page.locator('.editor-foot [type=submit]').click();
  await titlesBecome(names, ['Saved 0', 'Sun 4', 'Sunday 0']);
  await page.getByRole('button', { name: 'Undo' }).click();
  await t.resolves(titlesBecome(names, ['Auto 0', 'Sun 4', 'Sunday 0']), 'Undo returns the name too');

  await asMachine(peer, `/api${new URL(address).pathname}/delete`, { profile: 'Anna' });
  await page.goto(`${peer.httpUrl}/playlists`);
  await page.getByRole('button', { name: 'Deleted playlists' }).click();
  const restores: string[] = [];
  page.on('request', (request) => request.url().endsWith('/restore') && restores.push(request.url()));
  await button('Put back Sun').evaluate((element: { click(): void }) => [element.click(), element.click()]);
  await has('Seven Spoons', 'Kettle', 'Blue Plates', 'Kettle');
  t.equal(restores.length, 1, 'a second tap asks for nothing');
  const restored = page.url();
  await page.goto(address);
  await t.resolves(page.waitForURL(restored), 'the old address leads to the restored playlist');
  await has('Seven Spoons', 'Kettle', 'Blue Plates', 'Kettle');
});
