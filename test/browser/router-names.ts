// The web app under the names that a router gives a computer. Chromium's resolver stands in for the router's DNS.
import { chromium, type Page } from 'playwright-core';
import t, { type Test } from 'tap';
import type { Peer } from '../../peer/peer.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { joined } from '../fixtures/private-house.ts';
import { withHostname } from '../fixtures/faults/hostname.ts';
import { home } from '../fixtures/whole-peer.ts';
import { knowsSongs, machineWith, WINDOW } from './app-parts/house.ts';
import { logInWithForm, makePrivate } from './app-parts/login.ts';
import { heardTo, Watch } from './app-parts/visitor.ts';
import { FLAGS, shell, withChromium } from './engine-parts/browser.ts';

const http = { port: 0 };
const RESOLVER = '--host-resolver-rules=MAP nas.* 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1';

const urlOf = (peer: Peer, name: string): string => `http://${name}:${new URL(peer.httpUrl).port}`;

async function openWatch(t: Test): Promise<Watch> {
  const args = [...FLAGS, '--no-proxy-server', RESOLVER];
  const browser = await chromium.launch({ executablePath: shell as string, args });
  t.teardown(() => browser.close());
  return new Watch(browser);
}

/** Stops the computer that served the page, and plays a song of the other one. */
async function playWithout(page: Page, nas: Peer): Promise<void> {
  await page.locator('main').getByText(WINDOW.name).first().waitFor();
  await nas.stop();
  await page.locator('main').getByText(WINDOW.name).first().click();
  await page.locator('main').getByText('Blue Plates').dblclick();
  await heardTo(page, 2);
}

const learnsComputers = (page: Page): Promise<unknown> =>
  page.waitForResponse(async (response) => {
    if (!response.url().endsWith('/api/machines') || !response.ok()) return false;
    return (await response.json()).machines.length === 2;
  });

t.test('an open house opens at nas.fritz.box and fails over', withChromium, async (t) => {
  await withHostname('desk', () => machineWith(t, [WINDOW], { http }));
  const nas = await withHostname('NAS', async () => settledPeer(t, await home(t), { http, name: 'cellar' }));
  await knowsSongs(nas, 3);
  const watch = await openWatch(t);
  const page = await watch.open();
  await Promise.all([
    learnsComputers(page),
    watch.visit(`${urlOf(nas, 'nas.fritz.box')}/albums`, { name: 'Anna', page }),
  ]);
  await t.resolves(playWithout(page, nas));
});

t.test('a private house logs in at nas.lan with a cookie for that name, and fails over', withChromium, async (t) => {
  const desk = await withHostname('desk', () => machineWith(t, [WINDOW], { http }));
  await makePrivate(desk);
  const nas = await withHostname('nas.example.org', () => joined(t, desk, { http }));
  await knowsSongs(nas, 3);
  const watch = await openWatch(t);
  const page = await watch.visit(`${urlOf(nas, 'nas.lan')}/albums`);
  await Promise.all([learnsComputers(page), logInWithForm(page, 'Nora')]);
  const cookies = await page.context().cookies();
  t.strictSame([...new Set(cookies.map(({ domain }) => domain))], ['nas.lan']);
  await t.resolves(playWithout(page, nas));
});

t.test('the page for an unknown name leads to the app', withChromium, async (t) => {
  const nas = await withHostname('nas', async () => settledPeer(t, await home(t)));
  const page = await (await openWatch(t)).open();
  t.equal((await page.goto(urlOf(nas, 'nas.example.com')))?.status(), 403);
  const [response] = await Promise.all([page.waitForResponse(`${nas.httpUrl}/`), page.getByRole('link').click()]);
  t.equal(response.status(), 200);
});
