// Settings and the sections of House: their length, who sees what, and links from earlier releases.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { faultsOf, go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { machineWith, WINDOW } from './house.ts';
import { expand, expandAll } from './sections.ts';
import { becomesTrue, PHONE } from './visitor.ts';

const PAGES = ['/settings', '/house', '/house/this-computer'] as const;
const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 740 } };

const sectionsOf = (page: Page): Promise<string[]> =>
  page.locator('.settings > section[id]').evaluateAll((all) => all.map(({ id }) => id));

appTest('no page of Settings is longer than three phone screens, whichever section is expanded', async (t, watch) => {
  const where = await home(t);
  const folders = ['Discos de la abuela', 'Conciertos', 'Audiolibros'].map((name) => join(where.music, name));
  for (const [i, folder] of folders.entries()) {
    await mkdir(folder);
    await writeFile(join(folder, 'song.wav'), wav({ seconds: i + 1 }));
  }
  const people = { Nora: 'owner', Ben: 'member', Clara: 'member', David: 'member', Eva: 'guest' } as const;
  const peer = await privateHouse(t, people, where, { folders, name: 'kitchen' });
  const page = await watch.visit(`${peer.httpUrl}/house/this-computer`, {
    name: 'Nora',
    password: PASSWORD,
    loginLink: peer.loginLink(),
    device: { ...SMALL_PHONE, locale: 'es' },
  });
  await page.locator('#logins', { hasText: 'Nora' }).waitFor();

  const tooLong: string[] = [];
  for (const path of PAGES) {
    await go(page, path);
    await watch.settled(page);
    for (const opener of await page.locator('.setting-opener[aria-expanded]').all()) {
      await opener.click();
      await watch.settled(page);
      // The house's picture comes on top of its sections.
      const height = await page.evaluate<number>(
        "document.documentElement.scrollHeight - (document.querySelector('.house-page')?.offsetHeight ?? 0)",
      );
      if (height > 3 * SMALL_PHONE.viewport.height) tooLong.push(`${path}, ${await opener.innerText()}: ${height}`);
      await opener.click();
    }
    await expandAll(page);
    await watch.settled(page);
    t.equal(await page.evaluate('document.documentElement.scrollWidth'), 360, `${path} doesn't scroll sideways`);
    t.strictSame(await faultsOf(page), [], `axe finds nothing in the sections of ${path}`);
  }
  t.strictSame(tooLong, []);
});

appTest('Settings shows people only what they can use and the house has', async (t, watch) => {
  const peer = await privateHouse(t, { Nora: 'owner', Ben: 'member', Eva: 'guest' }, undefined, { name: 'kitchen' });
  const page = await watch.open(PHONE);
  /** The test fails if one of the sections makes a request that is refused. */
  const seenBy = async (name: string): Promise<string[]> => {
    await watch.visit(`${peer.httpUrl}/settings`, { name, password: PASSWORD, page });
    await page.locator('.settings > section').first().waitFor();
    await watch.settled(page);
    await expandAll(page);
    await watch.settled(page);
    return sectionsOf(page);
  };
  const forEveryone = ['name', 'playback', 'look', 'notices', 'history'];

  t.strictSame(await seenBy('Eva'), forEveryone);

  t.strictSame(await seenBy('Ben'), [...forEveryone, 'scrobbling', 'apps', 'export', 'import']);

  await seenBy('Nora');
  await page.getByRole('link', { name: 'Music folders and other settings of kitchen' }).click();
  await page.locator('#copies').waitFor();
  await expandAll(page);
  await watch.settled(page);
  t.equal(await page.getByRole('button', { name: 'Change', exact: true }).count(), 0);
  t.notMatch(await page.locator('main').innerText(), /another location/i);
});

appTest('the computer’s login is explained once, and with the app menu only if there is an entry', async (t, watch) => {
  const peer = await settledPeer(t, await home(t), { name: 'kitchen' });
  const page = await watch.visit(`${peer.httpUrl}/settings`, { name: 'Ben' });
  await page.locator('#keys').waitFor();
  const explainedOn: string[] = [];
  for (const path of [...PAGES, '/recovery', '/upload', '/import']) {
    await go(page, path);
    await watch.settled(page);
    await expandAll(page);
    await watch.settled(page);
    const text = await page.locator('main').innerText();
    for (const [words] of text.matchAll(/’s login|computer login|spotify-peer login|app menu/g))
      explainedOn.push(`${path}: ${words}`);
  }
  t.strictSame(explainedOn, ['/house/this-computer: ’s login', '/house/this-computer: spotify-peer login']);

  await go(page, '/settings#scrobbling');
  await page.getByRole('link', { name: 'Change on kitchen' }).click();
  await page.getByRole('heading', { name: 'kitchen’s login' }).waitFor();

  const installed = await settledPeer(t, await home(t), { name: 'study', isInAppMenu: true });
  await watch.visit(`${installed.httpUrl}/house/this-computer`, { name: 'Ben', page });
  await page.getByText('Open spotify-peer from the app menu on study').waitFor();
});

appTest('a link to a section expands it and brings it into view', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.visit(peer.loginLink(), { name: 'Ben', device: SMALL_PHONE });
  const links = {
    '/settings#history': '/settings#history',
    '/house#music': '/house#music',
    '/house/this-computer#computer': '/house/this-computer#computer',
    '/house#lookup': '/house#lookup',
    '/house/this-computer#copies': '/house/this-computer#copies',
  };
  for (const [from, to] of Object.entries(links)) {
    await page.goto(peer.httpUrl + from);
    await page.waitForURL(peer.httpUrl + to);
    const { hash } = new URL(page.url());
    await page.locator(`${hash} > .setting-body`).waitFor();
    await becomesTrue(
      page,
      `document.querySelector('${hash} > :is(h2, h3)').getBoundingClientRect().bottom < innerHeight`,
    );
    t.equal(await page.locator('.setting-body:visible').count(), 1, `${from} expands nothing else`);
  }
  await page.goBack();
  await page.waitForURL(`${peer.httpUrl}/house#lookup`);
  await page.goForward();

  await expand(page, 'computer');
  await page.getByLabel('Computer name').fill('Living room');
  await page.getByRole('button', { name: 'Name and speaker' }).click();
  await expand(page, 'computer');
  t.equal(await page.getByLabel('Computer name').inputValue(), 'Living room', 'collapsing keeps what was typed');
});
