// The way to another computer's settings, the settings of the whole house, and how House and Settings are drawn.
import type { Locator, Page } from 'playwright-core';
import { asMachine, privateHouse, joined, PASSWORD } from '../fixtures/private-house.ts';
import { computer } from '../fixtures/computer.ts';
import { eventually } from '../fixtures/clients/listener.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { faultsOf, go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { addAlbums, SALT, WINDOW } from './app-parts/house.ts';

/** A peer that only listens on loopback tells pages no address. */
const LISTED = { http: { port: 0 } };
const WIDTHS = [360, 800, 1440];

const link = (page: Page, name: string): Locator => page.getByRole('link', { name, exact: true });
const textOf = (page: Page): Promise<string> => page.locator('main').innerText();

async function boxOf(locator: Locator): Promise<{ x: number; y: number; width: number; height: number }> {
  await locator.waitFor();
  return (await locator.boundingBox())!;
}

/** Tries to rename the page's computer, with whatever logins the browser has. @returns the status */
async function rename(page: Page): Promise<number> {
  const { origin } = new URL(page.url());
  const response = await page.request.post(`${origin}/api/computer`, { data: { name: 'mine' }, headers: { origin } });
  return response.status();
}

appTest('an open house with two computers', async (t, watch) => {
  const folders = await home(t);
  await addAlbums(folders, [WINDOW, SALT]);
  const study = await computer(t, 'study', folders, LISTED);
  const laptop = await computer(t, 'laptop', undefined, LISTED);
  const page = await watch.visit(study.peer.loginLink(), { name: 'Ana' });
  const { origin } = new URL(page.url());

  await t.test('the link to the other’s settings takes the name along, but no login, and has a way back', async (t) => {
    await go(page, `/house/computers/${laptop.peer.core.id}#logins`);
    await page.getByText('To change them, this device needs laptop’s login.').waitFor();
    await link(page, 'Open laptop’s settings').click();
    await page.getByRole('heading', { name: 'laptop’s login' }).waitFor();
    await page.getByRole('button', { name: 'Ana: settings and more' }).waitFor();
    t.match(page.url(), /\/house\/this-computer\?from=\w+#logins$/);
    t.notMatch(await textOf(page), /Who’s listening|phone|This computer/);
    t.equal(await page.locator('#folders, #computer').count(), 0);
    t.equal(await rename(page), 403);
    t.strictSame(await faultsOf(page), []);

    await link(page, 'Back to study').click();
    await link(page, 'Open laptop’s settings').waitFor();
    t.equal(new URL(page.url()).origin, origin);
  });

  await t.test('only a browser on the computer itself calls it "This computer"', async (t) => {
    await go(page, '/house');
    t.match(await page.locator('.window', { hasText: 'This computer' }).innerText(), /^study/);

    const elsewhere = await watch.visit(`http://study.localhost:${study.peer.httpPort}/house`, { name: 'Ana' });
    await elsewhere.locator('.window-name', { hasText: 'laptop' }).waitFor();
    t.notMatch(await textOf(elsewhere), /this computer/i);
    await elsewhere.locator('.window-name', { hasText: 'study' }).click();
    await elsewhere.getByRole('heading', { name: 'study’s login' }).waitFor();
    t.notMatch(await textOf(elsewhere), /this computer/i);

    await go(elsewhere, '/house#safety');
    await elsewhere.locator('#safety').getByRole('link', { name: 'Change on study' }).waitFor();
    t.equal(await elsewhere.locator('#safety select, #lookup').count(), 0, 'the house’s settings need a login too');
    await elsewhere.close();
  });

  await t.test('the number of copies is set on House, whose rows are grouped', async (t) => {
    await go(page, '/house/this-computer#copies');
    await link(page, 'Choose how many computers keep each song').click();
    await page.locator('.house-sections').getByLabel('Keep each song on').selectOption('3');
    t.equal(...(await eventually(async () => (await laptop.api.get('status')).copies?.wanted, 3)));

    const headings = await page.locator('.house-sections h2').allInnerTexts();
    t.strictSame(headings, ['Devices', 'People', 'Music', 'Backups', 'Behind the scenes']);
    t.strictSame(await faultsOf(page), []);
  });

  await t.test('the roof keeps its shape, and the windows are centred below it', async (t) => {
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 800 });
      const roof = await boxOf(page.locator('.roof'));
      const first = await boxOf(page.locator('.window').first());
      const last = await boxOf(page.locator('.window').last());
      t.equal(Math.round((10 * roof.width) / roof.height), 60, `at ${width} pixels`);
      t.ok(last.x + last.width - first.x > 0.75 * roof.width, 'the windows fill the house');
      t.equal(Math.round(first.x + last.x + last.width), Math.round(2 * roof.x + roof.width));
    }
  });

  await t.test('a playlist’s arch leaves its cover whole', async (t) => {
    const songs = (await songsOf(study.peer)).map(({ id }) => id);
    const { id } = await study.api.act('playlists', { name: 'Sunday', songs });
    await go(page, `/playlists/${id}`);
    const cover = page.locator('.playlist-head .cover');
    const { x, y, width, height } = await boxOf(cover);
    t.equal(Math.round(width), Math.round(height));

    // Rounded corners don't count as part of an element.
    const arch = `document.querySelector('.playlist-head .arched-window')`;
    await cover.evaluate((element) => (element.parentElement.style.pointerEvents = 'none'));
    for (const left of [x, x + width])
      t.ok(await page.evaluate(`document.elementFromPoint(${left}, ${y}) === ${arch}`));
  });

  await t.test('Settings shows the name once, and draws its own controls', async (t) => {
    await go(page, '/settings');
    t.equal(await page.getByLabel('Your name').inputValue(), 'Ana');
    await page.locator('#name').getByRole('button', { name: 'Anna' }).waitFor();
    t.notMatch(await textOf(page), /\bAna\b/);

    const controls = "[...document.querySelectorAll('main :is(select, [type=range])')]";
    const looks = await page.evaluate<string[]>(`${controls}.map((one) => getComputedStyle(one).appearance)`);
    t.strictSame([...new Set(looks)], ['none']);
    t.strictSame(await faultsOf(page), []);
  });
});

appTest('in a private house, a name in a link logs nobody in', async (t, watch) => {
  const study = await privateHouse(t, { Nora: 'owner' }, undefined, { name: 'study', ...LISTED });
  const laptop = await joined(t, study, { name: 'laptop', ...LISTED });
  const page = await watch.visit(
    `${laptop.httpUrl}/house/this-computer?from=${study.core.id}#listener=Nora&section=computer`,
  );
  await page.getByRole('button', { name: 'Log in' }).waitFor();
  t.equal(await rename(page), 403);
  t.equal((await asMachine(laptop, '/api/computer')).json.name, 'laptop');

  await watch.visit(`${study.httpUrl}/house/computers/${laptop.core.id}`, { name: 'Nora', password: PASSWORD, page });
  await page.getByText('You may be asked for your name and password there. To choose its folders').waitFor();
  t.match(await link(page, 'Open laptop’s settings').getAttribute('href'), /\/house\/this-computer\?from=\w+$/);
});
