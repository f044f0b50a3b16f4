// An account and the computer's own login in one browser, and what the pages say when one of them is missing.
import type { Page } from 'playwright-core';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine, privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { logInWithForm } from './login.ts';
import { PHONE, REFUSED } from './visitor.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

appTest('the owner has both logins, and stays logged in after removing the computer’s', async (t, watch) => {
  const peer = await privateHouse(t, { Anna: 'owner' });
  const page = await watch.visit(`${peer.httpUrl}/house/this-computer#folders`, { loginLink: peer.loginLink() });
  await button(page, 'Log in with your name').click();
  await logInWithForm(page, 'Anna');
  await page.getByText('It only works while Anna is logged in').waitFor();
  await button(page, 'Add folder').waitFor();

  await page.goto(peer.loginLink());
  await page.goto(`${peer.httpUrl}/house/this-computer#folders`);
  await page.getByText('It only works while Anna is logged in').waitFor();
  watch.expect(REFUSED);
  await button(page, 'Remove from this device').click();
  await page.getByText('You need it to choose folders').waitFor();
  await button(page, 'Rescan').waitFor();
  t.equal(await button(page, 'Add folder').count(), 0);
});

appTest('the computer login warns that it shows private data, until an account logs in', async (t, watch) => {
  const peer = await privateHouse(t, { Anna: 'owner', Ben: 'member' });
  await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'Diary', visibility: 'private' });
  await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'Road trip' });
  const page = await watch.visit(`${peer.httpUrl}/playlists`, { loginLink: peer.loginLink() });
  await page.getByRole('link', { name: 'Diary' }).first().waitFor();
  await button(page, 'Log in as yourself').click();
  watch.expect(REFUSED);
  await Promise.all([page.waitForEvent('load'), logInWithForm(page, 'Anna')]);
  await page.goto(`${peer.httpUrl}/house/this-computer`);
  await page.getByText('It only works while Anna is logged in').waitFor();
  await page.getByRole('link', { name: 'Road trip' }).waitFor();
  t.equal(await page.getByText(/Diary|Log in as yourself/).count(), 0);
  await page.setViewportSize(PHONE.viewport);

  await asMachine(peer, '/api/users/password', { user: 'Anna', password: `new ${PASSWORD}` });
  await page.getByText('Someone else').click();
  await logInWithForm(page, 'Ben');
  await page.getByText('An owner can help').waitFor();
  t.equal(await page.locator('#folders').count(), 0, 'the next person does not get the computer login');
});

appTest('the link to join a private house leads to how to get the computer’s login', async (t, watch) => {
  const peer = await settledPeer(t, await home(t));
  const page = await watch.open(PHONE);
  await page.route('**/api/status', async (route) => {
    const response = await route.fetch();
    const json = await response.json();
    json.network.privateNearby = [{ peer: '1'.repeat(32), name: 'kitchen' }];
    await route.fulfill({ response, json });
  });
  await watch.visit(`${peer.httpUrl}/albums`, { name: 'Ben', page });
  await page.locator('.network-banner').getByRole('link').click();
  await until(
    'the command comes into view',
    () => page.locator('#logins code').boundingBox(),
    (box) => box !== null && box.y > 0 && box.y < PHONE.viewport.height * 0.8,
  );
});

appTest('the login page sends someone without an account to an owner', async (t, watch) => {
  const page = await watch.open(PHONE);
  await page.goto((await privateHouse(t, { Anna: 'owner' })).httpUrl);
  await page.getByText('Ask an owner to invite you').waitFor();
  t.notOk(await page.getByText('spotify-peer login').isVisible());
  await page.getByText('Setting up spotify-peer?').click();
  await page.getByText('spotify-peer login').waitFor();
});
