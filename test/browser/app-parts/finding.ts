// Finding music again: likes, filters, search and links.
import { asMachine } from '../../fixtures/private-house.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { heardTo, shows, titlesBecome } from './visitor.ts';

appTest("a row's heart likes its song, and Liked Songs can be searched and sorted", async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  const page = await watch.visit(`${peer.httpUrl}/songs`, { name: 'Anna' });
  const titles = () => page.locator('main .song-title').allTextContents();
  for (const title of ['Driftwood', 'Kettle', 'Low Tide'])
    await Promise.all([
      page.waitForResponse('**/api/stars'),
      page.getByRole('button', { name: `Like ${title}` }).click(),
    ]);
  t.ok(await page.getByText('Nothing is playing').isVisible());
  await page.getByRole('link', { name: 'Liked Songs' }).click();
  await titlesBecome(titles, ['Low Tide', 'Kettle', 'Driftwood']);
  await page.getByRole('combobox', { name: 'Sort by' }).selectOption('title');
  await page.getByRole('searchbox', { name: 'Search in Liked Songs' }).fill('MARTA salt');
  await titlesBecome(titles, ['Driftwood', 'Low Tide']);
  await page.locator('main').getByRole('button', { name: 'Play', exact: true }).click();
  await shows(page, 'Driftwood');
  await page.getByRole('button', { name: 'Like Low Tide' }).click();
  await titlesBecome(titles, ['Driftwood']);
});

appTest('playlists can be filtered, and one without playable songs says so', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  for (let i = 0; i < 9; i++) await asMachine(peer, '/api/playlists', { profile: 'Ben', name: `Mix ${i}` });
  const { id } = (await asMachine(peer, '/api/playlists', { profile: 'Zoe', name: 'Verão' })).json;
  await asMachine(peer, `/api/playlists/${id}/add`, {
    called: [{ artist: 'Nobody', title: 'Unowned', album: '', durationMs: 0 }],
  });
  const page = await watch.visit(`${peer.httpUrl}/playlists`, { name: 'Zoe' });
  for (const [list, name] of [
    ['.side-lists', 'a .cut'],
    ['main', '.arched-tile:not([href="/liked"]) h3'],
  ] as const) {
    const names = page.locator(`${list} ${name}`);
    t.equal(await names.first().textContent(), 'Verão', 'her own come first');
    await page.locator(list).getByRole('searchbox').fill('verao');
    await titlesBecome(() => names.allTextContents(), ['Verão']);
  }
  await page.locator('.arched-tile').click();
  await page.locator('main').getByRole('button', { name: 'Play', exact: true }).click();
  await page.getByText('Nothing to play').waitFor();
});

appTest('search forgives typos, leaves Space to the player, and remembers what was used', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Sunday morning' });
  const page = await watch.visit(`${peer.httpUrl}/search`, { name: 'Anna' });
  const field = page.getByRole('searchbox', { name: 'Search your library' });
  await page.getByRole('link', { name: 'Ambient' }).waitFor();
  for (const [query, group, hasText] of [
    ['marta qull', 'artists', SALT.artist],
    ['kichen window', 'albums', WINDOW.name],
    ['sundy', 'playlists', 'Sunday morning'],
  ] as const) {
    await field.fill(query);
    await page.locator(`.found-${group}`, { hasText }).waitFor();
  }
  await field.fill('kettle');
  await field.press('Enter');
  await heardTo(page, 1);
  await page.keyboard.press(' ');
  await page.locator('.player .lamp[aria-label=Play]').waitFor();

  const recentOf = async (name: string) => {
    await page.evaluate(`localStorage.setItem('profile', '${name}')`);
    await page.goto(`${peer.httpUrl}/search`);
    await page.getByRole('link', { name: 'Ambient' }).waitFor();
    return page.locator('.search-ideas button .cut').allTextContents();
  };
  t.strictSame([await recentOf('Ben'), await recentOf('Anna')], [[], ['kettle']]);
  await page.getByRole('button', { name: 'Clear searches' }).click();
  t.strictSame(await recentOf('Anna'), []);
});

appTest('a copied link opens its song, album or playlist, without the Clipboard API', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const { id } = (await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Car' })).json;
  const [{ albumId }] = (await asMachine(peer, '/api/search?q=')).json.songs;
  const page = await watch.open();
  await page.addInitScript('delete Navigator.prototype.clipboard');
  for (const [path, name] of [
    ['/songs', 'Kettle'],
    [`/albums/${albumId}`, WINDOW.name],
    [`/playlists/${id}`, 'Car'],
  ] as const) {
    await watch.visit(peer.httpUrl + path, { name: 'Anna', page });
    await page.getByRole('button', { name: `More options for ${name}` }).click();
    await page.getByRole('menuitem', { name: 'Copy link' }).click();
    await page.getByText('Link copied').waitFor();
    const field = page.getByRole('searchbox', { name: 'Search your library' });
    await field.press('ControlOrMeta+v');
    await watch.visit(await field.inputValue(), { name: 'Ben', page });
    await page.locator('main h1', { hasText: name }).waitFor();
  }
});
