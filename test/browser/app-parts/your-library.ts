// Arranging playlists, finding what was played, and the two parts of the queue.
import type { Page } from 'playwright-core';
import { asMachine } from '../../fixtures/private-house.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { chooseInLibraryMenu } from './library-menu.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { following, PHONE, shows, titlesBecome } from './visitor.ts';

async function choose(page: Page, subject: string, item: string): Promise<void> {
  await page
    .locator('main')
    .getByRole('button', { name: `More options for ${subject}`, exact: true })
    .click();
  await page.getByRole('menuitem', { name: item }).click();
}

appTest("pins, folders and hidden playlists reach a person's other devices, and nobody else's", async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  for (const [profile, name] of [
    ['Anna', 'Car'],
    ['Anna', 'Gym'],
    ['Ben', 'Metal'],
    ['Ben', 'Polka'],
    ['Ben', 'Swing'],
  ])
    await asMachine(peer, '/api/playlists', { profile, name });
  const laptop = await watch.open();
  const sidebar = (...names: string[]) =>
    titlesBecome(() => laptop.locator('.side-lists .cut').allTextContents(), names);
  const phone = await watch.visit(`${peer.httpUrl}/playlists`, { name: 'Anna', device: PHONE });
  await watch.visit(peer.httpUrl, { name: 'Anna', page: laptop });
  await choose(phone, 'Swing', 'Pin playlist');
  await choose(phone, 'Metal', 'Hide from your library');
  await choose(phone, 'Car', 'Move to folder');
  await phone.getByRole('textbox', { name: 'New folder' }).fill('<b>Trips');
  await phone.getByRole('button', { name: 'Save' }).click();
  await sidebar('Swing', '<b>Trips', 'Gym', 'Polka');
  await chooseInLibraryMenu(phone, 'Hide other people’s playlists');
  await choose(phone, '<b>Trips', 'Rename folder');
  await phone.getByRole('textbox', { name: 'Folder name' }).fill('Travel');
  await phone.keyboard.press('Enter');
  await laptop.getByRole('button', { name: 'Travel' }).click();
  await sidebar('Swing', 'Travel', 'Car', 'Gym');
  await choose(phone, 'Travel', 'Remove folder');
  await chooseInLibraryMenu(phone, 'Show other people’s playlists');
  await sidebar('Swing', 'Gym', 'Car', 'Polka');
  await phone.getByRole('button', { name: 'Hidden playlists 1' }).click();
  await choose(phone, 'Metal', 'Show in your library');
  await sidebar('Swing', 'Gym', 'Car', 'Metal', 'Polka');
  await watch.visit(peer.httpUrl, { name: 'Cleo', page: laptop });
  await sidebar('Car', 'Gym', 'Metal', 'Polka', 'Swing');
});

appTest(
  'a playlist says what is missing, suggests songs, and leads Home on every device once it is played',
  async (t, watch) => {
    const peer = await machineWith(t, [WINDOW, SALT]);
    const kettle = (await songsOf(peer)).find(({ title }) => title === 'Kettle')!;
    const { id } = (await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'Sunday', songs: [kettle.id] }))
      .json;
    await asMachine(peer, `/api/playlists/${id}/add`, {
      called: [{ artist: 'Nobody', title: 'Unowned', album: '', durationMs: 0 }],
    });
    await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Car' });
    await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'Friday' });
    const laptop = await watch.visit(`${peer.httpUrl}/playlists/${id}`, { name: 'Anna' });
    await laptop.getByText('1 of 2 songs in your library').waitFor();
    await laptop.getByRole('button', { name: 'Hide missing songs' }).click();
    await laptop.getByRole('button', { name: 'Add Blue Plates to this playlist' }).click();
    t.equal(await laptop.locator('.suggested').getByText('Kettle').count(), 0);
    await titlesBecome(() => laptop.locator('.item .song-title').allTextContents(), ['Kettle', 'Blue Plates']);
    await laptop.locator('.actions .lamp').click();
    await titlesBecome(() => laptop.locator('.side-lists .cut').allTextContents(), ['Car', 'Sunday', 'Friday']);

    await asMachine(peer, `/api/playlists/${id}/rename`, { name: 'Monday' });
    const phone = await watch.visit(peer.httpUrl, { name: 'Anna', device: PHONE });
    await phone.locator('.go-on h1', { hasText: 'Monday' }).waitFor();
    await phone.locator('section', { hasText: 'Recently played' }).getByRole('link', { name: 'Monday' }).waitFor();
    await titlesBecome(() => phone.locator('.shortcuts a').allTextContents(), ['Liked Songs', 'Monday', 'Car']);

    await asMachine(peer, '/api/plays', { profile: 'Ben', song: kettle.id, listenedMs: 60_000 });
    await phone.goto(`${peer.httpUrl}/artists/${kettle.artists?.[0]?.id}`);
    await titlesBecome(
      () => phone.locator('section', { hasText: 'Top songs' }).locator('.song-title').allTextContents(),
      ['Kettle'],
    );
    for (const path of [`/playlists/${id}`, `/albums/${kettle.albumId}`]) {
      await phone.goto(peer.httpUrl + path);
      const song = await phone.locator('.song').nth(1).boundingBox();
      const player = await phone.locator('.player').boundingBox();
      t.ok(song!.y + song!.height < player!.y, 'a phone shows songs without scrolling');
    }
  },
);

appTest('added songs stay next through a jump, and Clear leaves the album', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna' });
  await page.getByRole('button', { name: 'Play Kitchen Window' }).click();
  await shows(page, 'Kettle');
  await page.getByRole('link', { name: SALT.name }).click();
  await choose(page, 'Driftwood', 'Add to queue');
  await page.keyboard.press('w');
  await page.getByRole('heading', { name: 'Next in queue' }).waitFor();
  await page.getByRole('rowheader', { name: 'Next from Kitchen Window' }).waitFor();
  await Promise.all([
    page.waitForResponse((response) => /"entry".*"keepAdded"/.test(response.request().postData() ?? '')),
    page.getByRole('button', { name: 'Play Blue Plates' }).click(),
  ]);
  const [stored] = await peer.core.remote.queues();
  t.strictSame(
    stored?.queue.entries.map(({ isAdded }) => isAdded),
    [false, false, true, false],
  );
  await page.getByText('song 2 of 3').waitFor();
  await titlesBecome(() => following(page), ['Driftwood', 'Seven Spoons']);
  await page.getByRole('button', { name: 'Clear' }).click();
  await titlesBecome(() => following(page), ['Seven Spoons']);
  await page.getByRole('heading', { name: 'Next from Kitchen Window' }).waitFor();
});
