// The pages of a computer that another has closed, and of one that has just joined a private house.
import type { Locator, Page } from 'playwright-core';
import { computer } from '../../fixtures/computer.ts';
import { asMachine, PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { appTest } from './app-test.ts';
import { logInWithForm } from './login.ts';
import { PHONE, REFUSED, UNREACHABLE } from './visitor.ts';

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

appTest('an unticked computer stays open, and one click reopens a closed one', async (t, watch) => {
  const attic = await computer(t, 'attic');
  await attic.api.act('playlists', { name: 'Diary' });
  const desk = await computer(t, 'desk');
  const nas = await computer(t, 'nas');
  await settled(attic, desk, nas);
  watch.expect(REFUSED);
  watch.expect(UNREACHABLE);

  const phone = await watch.visit(`${attic.peer.httpUrl}/playlists`, { name: 'Ben', device: PHONE });
  const page = await watch.visit(`${desk.peer.httpUrl}/house`, {
    name: 'Anna',
    loginLink: desk.peer.loginLink(),
    device: PHONE,
  });
  const dialog = page.getByRole('dialog');
  await button(page, 'Make private').click();
  await dialog.getByRole('switch', { name: 'nas' }).uncheck();
  await dialog.getByLabel('Password').fill(PASSWORD);
  await button(dialog, 'Make private').click();
  await dialog.getByText('attic: Closed until it joins.').waitFor();
  await dialog.getByText('nas: Still open to everyone.').waitFor();

  await phone.getByText('desk made the house private, so attic is closed.').waitFor();
  t.equal(await phone.getByText('Diary').count(), 0);

  const own = await watch.visit(attic.peer.httpUrl, { name: 'Anna', loginLink: attic.peer.loginLink(), device: PHONE });
  await button(own, 'Stay open').click();
  await own.getByText('attic is closed').waitFor({ state: 'detached' });
  await phone.locator('main').getByRole('link', { name: 'Diary' }).waitFor();
  await dialog.getByText('attic: Still open to everyone.').waitFor();
});

appTest("after joining by code, the page asks for a login before it shows anyone's data", async (t, watch) => {
  const desk = await privateHouse(t, { Anna: 'owner', Ben: 'member' });
  await asMachine(desk, '/api/playlists', { profile: 'Ben', name: 'Diary', visibility: 'private' });
  await asMachine(desk, '/api/playlists', { profile: 'Anna', name: 'Road trip' });
  const { peer } = await computer(t, 'attic');
  const page = await watch.visit(`${peer.httpUrl}/house/this-computer#network`, {
    name: 'Anna',
    loginLink: peer.loginLink(),
  });
  watch.expect(REFUSED);
  watch.expect(UNREACHABLE);

  await button(page, 'Join another house').click();
  await page.getByRole('textbox', { name: 'Join code' }).fill((await desk.core.network.show()).code as string);
  await button(page, 'Join').click();
  await page.locator('.porch').waitFor();
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  await page.goto(`${peer.httpUrl}/playlists`);
  await logInWithForm(page, 'Anna');
  await page.locator('main').getByRole('link', { name: 'Road trip' }).waitFor();
  t.equal(await page.getByText('Diary').count(), 0);
});
