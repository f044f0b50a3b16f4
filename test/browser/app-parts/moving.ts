// The network dialogs name the people whose data a change of networks affects.
import { buffer } from 'node:stream/consumers';
import type { Test } from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { contentsOf, laptopFromFriend } from '../../fixtures/houses/two-houses.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { logInWithForm } from './login.ts';
import { REFUSED, UNREACHABLE } from './visitor.ts';

const words = labels.network;

async function household(t: Test, playlist: string): Promise<Peer> {
  const peer = await settledPeer(t, await home(t));
  await peer.core.network.close({ newKey: false });
  await peer.core.people(async ({ accounts, playlists }) => {
    for (const name of ['Anna', 'Dad']) {
      const account = await accounts.add({ name, rank: 'owner', password: PASSWORD });
      await playlists.create(account, { name: playlist, visibility: 'private' });
    }
  });
  return peer;
}

appTest('opening a network and moving in with namesakes ask about the people first', async (t, watch) => {
  const ours = await household(t, 'Ours');
  const theirs = await household(t, 'Theirs');
  const backup = await buffer(await ours.core.backups.create(profileNamed('Dad').profile));
  await theirs.core.backups.merge(backup, { profile: 'Tom' });
  const lists = () =>
    ours.core.people(({ playlists }) => playlists.all().map(({ owner, name }) => `${owner}: ${name}`));
  const page = await watch.visit(`${ours.httpUrl}/house/this-computer#network`, {
    name: 'Kim',
    loginLink: ours.loginLink(),
  });
  const dialog = page.getByRole('dialog');
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const agree = (name: string): Promise<void> => dialog.getByRole('button', { name, exact: true }).click();

  await press('Make open');
  await dialog.getByText('private listening: Anna, Dad.').waitFor();
  await agree('Make open');
  await page.getByText('Private data was left in the previous house for: Anna, Dad.').waitFor();
  t.strictSame(await lists(), []);
  watch.expect(REFUSED);
  watch.expect(UNREACHABLE);
  await press('Return to previous house');
  await logInWithForm(page, 'Anna');
  await page.getByRole('button', { name: 'Make open' }).waitFor();

  await press('Join another house');
  await dialog.getByLabel('Join code', { exact: true }).fill((await theirs.core.network.show()).code as string);
  await agree('Join');
  await dialog.getByLabel(words.whose).waitFor();
  await page.locator('.porch').waitFor();
  await dialog.getByLabel(words.whose).selectOption({ label: words.everyone });
  await dialog.getByLabel('Anna in this house is the same person').check();
  await dialog.getByText('Tom got a backup that may be Dad’s.').waitFor();
  await dialog.getByLabel('Tom in this house is the same person').check();
  await dialog.getByLabel('Password for Anna').fill('not her password');
  await agree('Copy');
  await dialog.getByText('Nothing was copied.').waitFor();
  await dialog.getByLabel('Password for Anna').fill(PASSWORD);
  await agree('Copy');
  await dialog.waitFor({ state: 'detached' });
  t.strictSame(await lists(), ['Anna: Ours', 'Anna: Theirs', 'Dad: Theirs', 'Tom: Ours']);
});

appTest('copying to a network without accounts says whose private data it shows', async (t, watch) => {
  const ours = await household(t, 'Ours');
  const theirs = await settledPeer(t, await home(t));
  await theirs.core.network.close({ newKey: false });
  await ours.core.network.join((await theirs.core.network.show()).code as string);
  const page = await watch.visit(`${ours.httpUrl}/house/this-computer#network`, {
    name: 'Kim',
    loginLink: ours.loginLink(),
  });
  await page.getByText('Previous house', { exact: true }).click();
  await page.getByRole('button', { name: 'Copy them to this house' }).click();
  await page.getByLabel(words.whose).selectOption({ label: words.everyone });
  const warning = page.getByRole('dialog').getByText('Until this house has an owner');
  t.match(await warning.textContent(), /of: Anna, Dad\.$/);
  await page.getByLabel('Whose data').selectOption('Dad');
  await warning.filter({ hasNotText: 'Anna' }).waitFor();
  t.match(await warning.textContent(), /of: Dad\.$/);
});

appTest('a computer enters another open house alone, and offers to bring its own person', async (t, watch) => {
  const { desk, laptop } = await laptopFromFriend(t);
  const page = await watch.visit(`${laptop.peer.httpUrl}/house/this-computer#network`, {
    name: 'Anna',
    loginLink: laptop.peer.loginLink(),
  });
  for (const name of [words.joinHouseOf('desk'), words.joinIt, words.bringIt])
    await page.getByRole('button', { name, exact: true }).click();
  await page.getByText(words.brought).waitFor();
  await settled(desk, laptop);
  t.strictSame((await contentsOf(desk)).playlists, ['desk', 'laptop']);
});
