// Making a house private, adding its other computer, and inviting a person from a phone.
import type { Locator, Page } from 'playwright-core';
import { randomHalfId } from '../../../lib/ids.ts';
import {
  ACCOUNT,
  ACCOUNT_KEY,
  type AccountId,
  type InvitationId,
} from '../../../peer/user-data/accounts/account-records.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine, privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { logInWithForm } from './login.ts';
import { PHONE, REFUSED } from './visitor.ts';

const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 740 } };

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });
const userOf = (page: Page): Promise<unknown> =>
  page.evaluate("fetch('/api/session').then((response) => response.json()).then(({ user }) => user)");

appTest('going private ends with an owner, and the laptop joins without the join code', async (t, watch) => {
  // A computer that only listens on loopback announces no web port.
  const kitchen = await settledPeer(t, await home(t), { name: 'kitchen', http: { port: 0 } });
  const laptop = await settledPeer(t, await home(t), { name: 'laptop' });
  await asMachine(kitchen, '/api/playlists', { profile: 'Ana', name: 'Road trip' });
  await until(
    'the laptop has the playlist',
    () => asMachine(laptop, '/api/playlists'),
    ({ json }) => json.length === 1,
  );
  const page = await watch.open();
  const other = await watch.open();
  const dialog = page.getByRole('dialog');
  const otherDialog = other.getByRole('dialog');
  await watch.visit(`${kitchen.httpUrl}/house`, { name: 'Ana', loginLink: kitchen.loginLink(), page });
  await page.getByRole('link', { name: 'To invite someone' }).click();
  await page.locator('#add .setting-body').getByText('It joins by itself.').waitFor();
  t.equal(await button(page, 'Invite a person').count(), 0, 'an open house needs no invitations');

  await button(page, 'Make private').click();
  t.equal(await dialog.getByLabel('Name').inputValue(), 'Ana');
  await dialog.getByLabel('Password').fill(PASSWORD);
  await button(dialog, 'Make private').click();
  await dialog.getByText('Closed until it joins. Open spotify-peer on it and select “Add laptop”.').waitFor();
  t.strictSame(await userOf(page), { name: 'Ana', rank: 'owner' });

  await watch.visit(`${laptop.httpUrl}/playlists`, { name: 'Ana', loginLink: laptop.loginLink(), page: other });
  await other.getByText('kitchen made the house private, so laptop is closed.').waitFor();
  await button(other, 'Add laptop').click();
  watch.expect(REFUSED);
  await logInWithForm(other, 'Ana', 'not her password');
  await otherDialog.getByText(labels.goPrivate.notOwner).waitFor();
  await logInWithForm(other, 'Ana');
  await other.getByText('laptop has joined your private house').waitFor();
  t.strictSame(await userOf(other), { name: 'Ana', rank: 'owner' });
  await other.locator('main').getByRole('link', { name: 'Road trip' }).waitFor();
  await dialog.getByText('Your house is now private.').waitFor();

  await other.goto(`${laptop.httpUrl}/house/this-computer#network`);
  await button(other, 'Make open').click();
  await button(otherDialog, 'Make open').click();
  await otherDialog.waitFor({ state: 'detached' });
  for (const [peer, tab] of [
    [laptop, other],
    [kitchen, page],
  ] as const) {
    await until(
      'each computer notices that the other has another key',
      () => peer.core.session(),
      ({ neighbours }) => neighbours.nearby.namesakes.length > 0,
    );
    const loaded = tab.waitForResponse('**/api/status');
    await tab.goto(`${peer.httpUrl}/playlists`);
    await loaded;
    await tab.locator('main').getByRole('link', { name: 'Road trip' }).waitFor();
    t.strictSame(await tab.locator('.network-banner').allTextContents(), [], 'no banner urges going private again');
  }
  await page.goto(`${kitchen.httpUrl}/house`);
  await page.getByText('Open to everyone again.').waitFor();
});

appTest('a computer that was off while the house went private offers to join on its welcome page', async (t, watch) => {
  const kitchen = await settledPeer(t, await home(t), { name: 'kitchen', http: { port: 0 } });
  const atticHome = await home(t);
  const before = await settledPeer(t, atticHome, { name: 'attic' });
  await asMachine(kitchen, '/api/playlists', { profile: 'Ana', name: 'Road trip' });
  await until(
    'the attic has the playlist',
    () => asMachine(before, '/api/playlists'),
    ({ json }) => json.length === 1,
  );
  await before.stop();
  await kitchen.core.network.close({ newKey: false });
  const attic = await settledPeer(t, atticHome, { name: 'attic' });
  const page = await watch.visit(attic.loginLink());
  await page.getByText('We found a private house (kitchen)').waitFor();
  await button(page, 'Add attic').click();
  await page.getByRole('dialog').getByLabel('Password').waitFor();
});

appTest('what an unnamed browser saved belongs to the owner afterwards', async (t, watch) => {
  const peer = await settledPeer(t, await home(t));
  const { id } = (await asMachine(peer, '/api/playlists', { profile: 'Guest', name: 'Road trip' })).json;
  const page = await watch.visit(peer.loginLink());
  const activity = JSON.stringify({ actions: [{ route: 'POST /api/playlists', id }] });
  await page.evaluate(`localStorage.setItem('guest-activity', '${activity}')`);
  await page.goto(`${peer.httpUrl}/house`);
  await button(page, 'Make private').click();
  await page.getByRole('dialog').getByLabel('Name').fill('Ida');
  await page.getByRole('dialog').getByLabel('Password').fill(PASSWORD);
  await page.keyboard.press('Enter');
  await page.getByText('You’re logged in as Ida.').waitFor();
  t.match(await peer.core.people(({ playlists }) => playlists.all()), [{ profile: 'ida', name: 'Road trip' }]);
});

appTest('an owner invites a person in four taps on a phone, and the link works once', async (t, watch) => {
  const peer = await privateHouse(t, { Nora: 'owner' });
  await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'His' });
  const page = await watch.open(SMALL_PHONE);
  const ben = await watch.open(SMALL_PHONE);
  const dialog = page.getByRole('dialog');
  // The fixture has no address on a LAN.
  const lan = 'http://192.0.2.7:7700';
  await page.route('**/api/addresses', (route) => route.fulfill({ json: [{ url: lan }] }));
  await watch.visit(peer.httpUrl, { name: 'Nora', password: PASSWORD, page });
  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await button(page, 'Invite a person').tap();
  await dialog.locator('[name=name]:focus').waitFor();
  await page.keyboard.type('Ben');
  await dialog.getByText('gets the playlists, likes and listening history of Ben').waitFor();
  await button(dialog, 'Create invitation').tap();
  await dialog.getByRole('img', { name: 'QR code of the invitation' }).waitFor();
  const link = (await dialog.locator('code').textContent()) as string;
  t.match(link.replace(lan, ''), /^\/invitation#\w{32}$/);
  await button(dialog, 'Close').tap();
  await page.getByText('Invitation expires').waitFor();

  await ben.goto(link.replace(lan, peer.httpUrl));
  await ben.getByRole('heading', { name: 'Welcome, Ben' }).waitFor();
  await ben.getByLabel('Password').fill('my own password');
  await button(ben, 'Accept invitation').tap();
  await ben.waitForURL(`${peer.httpUrl}/`);
  t.strictSame(await userOf(ben), { name: 'Ben', rank: 'member' });
  await page.getByText('Invitation expires').waitFor({ state: 'detached' });
  watch.expect(/status of 404 .*\/invitations\/check$/);
  await ben.goto(link.replace(lan, peer.httpUrl));
  await ben.getByText('This invitation was already used').waitFor();

  await button(page, 'Invite a person').tap();
  await dialog.getByLabel('Name').fill('Cleo');
  await button(dialog, 'Create invitation').tap();
  await dialog.locator('p:focus').waitFor();
  await page.keyboard.press('Escape');
  await button(page, 'More options: Cleo').tap();
  await page.getByRole('menuitem', { name: 'Revoke invitation' }).tap();
  await button(page, 'More options: Cleo').waitFor({ state: 'detached' });
  t.strictSame((await asMachine(peer, '/api/invitations')).json, []);
});

appTest('an owner is told that an invitation was used twice, and invites the person again', async (t, watch) => {
  const peer = await privateHouse(t, { Nora: 'owner' });
  const page = await watch.visit(peer.httpUrl, { name: 'Nora', password: PASSWORD, device: SMALL_PHONE });
  await peer.core.people(async ({ accounts }) => {
    const ben = { name: 'Ben', rank: 'member', invitation: randomHalfId<InvitationId>() } as const;
    await accounts.add({ ...ben, password: PASSWORD });
    // The account that a separated computer created from the same invitation.
    const value = ACCOUNT.encode({ ...ben, born: 1, createdAt: 1, endsAt: 0 });
    await accounts.invitationStore.writer.write([
      { key: ACCOUNT_KEY.of({ account: randomHalfId<AccountId>() }), value },
    ]);
  });
  const banner = page.getByRole('status').filter({ hasText: 'Ben is locked out' });
  await banner.getByRole('link').tap();
  await page.getByText('their invitation was used twice').waitFor();
  await button(page, 'More options: Ben').tap();
  await page.getByRole('menuitem', { name: 'Create invitation' }).tap();
  await page.getByRole('radio', { name: /^Yes/ }).check();
  await button(page.getByRole('dialog'), 'Create invitation').tap();
  await page.getByText('Ben is locked out').waitFor({ state: 'detached' });
  t.match((await asMachine(peer, '/api/invitations')).json, [{ name: 'Ben' }]);
});

appTest('a phone removes a mistyped name in an open house, but not a person with playlists', async (t, watch) => {
  const { common, people } = labels;
  const peer = await settledPeer(t, await home(t));
  await asMachine(peer, '/api/playlists', { profile: 'Ana', name: 'Road trip' });
  await peer.core.people(({ privacy, profiles }) => privacy.set(profiles.named('Aan'), 'listening', false));
  const page = await watch.visit(peer.httpUrl, { name: 'Ana', device: SMALL_PHONE });
  await page.goto(`${peer.httpUrl}/house`);
  const remove = async (name: string): Promise<void> => {
    await button(page, `${common.more}: ${name}`).click();
    await page.getByRole('menuitem', { name: people.remove(name) }).click();
  };
  watch.expect(/409/);
  await remove('Ana');
  await page.getByText(people.cannotRemove('Ana')).waitFor();
  await remove('Aan');
  await button(page, `${common.more}: Aan`).waitFor({ state: 'detached' });
  t.strictSame((await asMachine(peer, '/api/profiles')).json, [{ id: 'ana', name: 'Ana' }]);
});
