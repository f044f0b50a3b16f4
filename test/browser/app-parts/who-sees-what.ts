// Tests the sections and controls that each kind of visitor gets, in House and on the serving computer's page.
import type { Page } from 'playwright-core';
import { settledPeer } from '../../fixtures/peer.ts';
import { privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { expandAll } from './sections.ts';
import { type Watch } from './visitor.ts';

const PLACES = ['/house', '/house/this-computer'];

const HOUSE = ['#people', '#add', '#network-speakers', '#music'];
const OWNER = ['#computer', '#folders', '#lookup', '#copies', '#network', 'Rescan', 'Join another house'];
const COMPUTER_LOGIN = ['#damaged', 'Add folder', 'Accept uploads', 'Allow another device', 'Check now'];
const RUNNING = ['Check network', 'Stop'];
const ALL = ['#logins', ...HOUSE, ...OWNER, ...COMPUTER_LOGIN, ...RUNNING];

/** Returns the sections and buttons of ALL that a visitor finds. A request that is refused fails the test. */
async function seenBy(watch: Watch, page: Page): Promise<string[]> {
  const seen = new Set<string>();
  for (const place of PLACES) {
    await go(page, place);
    await watch.settled(page);
    await expandAll(page);
    await watch.settled(page);
    const sections = await page.locator('main section[id]').evaluateAll((all) => all.map(({ id }) => `#${id}`));
    const buttons = await page.locator('main button').allInnerTexts();
    for (const name of [...sections, ...buttons]) seen.add(name);
  }
  return ALL.filter((name) => seen.has(name));
}

appTest('in a private house, each rank sees only what it may use', async (t, watch) => {
  const peer = await privateHouse(t, { Nora: 'owner', Ben: 'member', Eva: 'guest' });
  const page = await watch.open();
  const visitors = [
    { who: 'a guest', name: 'Eva', sees: [] },
    { who: 'a member', name: 'Ben', sees: ['#logins', ...HOUSE] },
    { who: 'an owner', name: 'Nora', sees: ['#logins', ...HOUSE, ...OWNER] },
    { who: 'an owner with the computer’s login', name: 'Nora', hasLogin: true, sees: ALL },
    {
      who: 'a guest with the computer’s login',
      name: 'Eva',
      hasLogin: true,
      sees: ['#logins', ...OWNER, ...COMPUTER_LOGIN],
    },
  ];
  for (const { who, name, hasLogin, sees } of visitors) {
    const loginLink = hasLogin ? peer.loginLink() : undefined;
    await watch.visit(`${peer.httpUrl}/settings`, { name, password: PASSWORD, loginLink, page });
    t.strictSame(await seenBy(watch, page), sees, who);
  }
});

appTest('in an open house, only the computer’s login changes the computer', async (t, watch) => {
  const peer = await settledPeer(t, await home(t));
  const page = await watch.open();
  const visitors = [
    { who: 'a phone without a name', url: peer.httpUrl, sees: ['#logins', ...HOUSE] },
    { who: 'a phone with a name', url: peer.httpUrl, name: 'Ben', sees: ['#logins', ...HOUSE] },
    { who: 'the computer’s login', url: peer.loginLink(), name: 'Ben', sees: ALL },
  ];
  for (const { who, url, name, sees } of visitors) {
    await watch.visit(url, { name, page });
    t.strictSame(await seenBy(watch, page), sees, who);
  }
});
