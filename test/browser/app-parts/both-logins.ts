// An account and the computer's own login in one browser, and what the pages say when one of them is missing.
import type { Page } from 'playwright-core';
import { asMachine, closedPeer, PASSWORD } from '../../fixtures/closed-house.ts';
import { home, SOON_MS, startPeerOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { logIn } from './login.ts';
import { PHONE, REFUSED, visit } from './visitor.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

appTest('the owner has both logins, and each missing control says which login it needs', async (t, watch) => {
  const peer = await closedPeer(t, {});
  const page = await watch.open();
  await page.goto(peer.loginLink());
  await page.goto(`${peer.httpUrl}/settings`);
  await button(page, 'Create your account').click();
  await logIn(page, 'Anna');
  await page.getByText('This only works while Anna is logged in').waitFor();
  await button(page, 'Add folder').waitFor();
  await page.getByRole('link', { name: 'Open Recovery' }).click();
  await page.getByRole('link', { name: 'Download backup' }).waitFor();
  t.equal(await page.locator('.login-gate').count(), 0);

  await page.goto(peer.loginLink());
  await page.goto(`${peer.httpUrl}/settings`);
  await button(page, 'Add person').waitFor();
  watch.expect(REFUSED);
  await button(page, 'Remove computer login').click();
  await page.locator('#folders').getByText('To add or remove folders, you need the computer login').waitFor();
  await page.getByText('Logged in as Anna').waitFor();
  await page.getByRole('link', { name: 'Open Recovery' }).click();
  for (const section of ['#damaged', '#computers', '#backups']) {
    await page.locator(section).getByText('How to get the computer login').click();
    await page.locator(section).getByText('spotify-peer login').waitFor();
  }
});

appTest('the computer login warns that it shows private data, until an account logs in', async (t, watch) => {
  const peer = await closedPeer(t, { Anna: 'owner', Ben: 'member' });
  await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'Diary', visibility: 'private' });
  await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'Road trip' });
  const page = await watch.open();
  await page.goto(peer.loginLink());
  await page.getByRole('link', { name: 'Diary' }).first().waitFor();
  await page.getByRole('link', { name: 'Use your account' }).click();
  await button(page, 'Log in with an account').click();
  watch.expect(REFUSED);
  await logIn(page, 'Anna');
  await page.getByText('This only works while Anna is logged in').waitFor();
  await page.getByRole('link', { name: 'Road trip' }).waitFor();
  t.equal(await page.getByText(/Diary|Use your account/).count(), 0);
  await page.setViewportSize(PHONE.viewport);

  await asMachine(peer, '/api/users/password', { user: 'Anna', password: `new ${PASSWORD}` });
  await page.getByText('Someone else').click();
  await logIn(page, 'Ben');
  await page.locator('#folders').getByText('Ask an owner for help').waitFor();
  t.equal(await button(page, 'Add folder').count(), 0, 'the next person does not get the computer login');
});

appTest('the link to the network settings scrolls there, and the section says how to log in', async (t, watch) => {
  const peer = await startPeerOf(t, await home(t));
  const page = await watch.open(PHONE);
  await page.route('**/api/status', async (route) => {
    const response = await route.fetch();
    const json = await response.json();
    json.network.privateNearby = [{ peer: '1'.repeat(32), name: 'kitchen' }];
    await route.fulfill({ response, json });
  });
  await visit(page, `${peer.httpUrl}/albums`, 'Ben');
  for (const from of ['another page', 'the settings']) {
    await page.getByRole('link', { name: 'Network settings' }).click();
    await page.locator('#network').getByText('To enter a join code').waitFor();
    await until(
      `the command comes into view from ${from}`,
      SOON_MS,
      () => page.locator('#network code').boundingBox(),
      (box) => box !== null && box.y > 0 && box.y < PHONE.viewport.height * 0.8,
    );
  }
});

appTest('the login page sends someone without an account to an owner', async (t, watch) => {
  const page = await watch.open(PHONE);
  await page.goto((await closedPeer(t, { Anna: 'owner' })).httpUrl);
  await page.getByText('Ask an owner to add you').waitFor();
  t.notOk(await page.getByText('spotify-peer login').isVisible());
  await page.getByText('Setting up this computer?').click();
  await page.getByText('spotify-peer login').waitFor();
});
