// A private network, and its login form.
import type { Page } from 'playwright-core';
import type { Peer } from '../../../peer/peer.ts';
import { addPeople, PASSWORD } from '../../fixtures/private-house.ts';

/** Nora becomes an owner, and Gast a guest. */
export async function makePrivate(peer: Peer): Promise<void> {
  await peer.core.network.close({ newKey: false });
  await addPeople(peer, { Nora: 'owner', Gast: 'guest' });
}

/** Only for tests of the form, or of a browser that keeps its storage. Others log in with `watch.visit`. */
export async function logInWithForm(page: Page, name: string, password = PASSWORD): Promise<void> {
  await page.locator('[type=password]').waitFor();
  if (await page.locator('[name=name]').isVisible()) await page.locator('[name=name]').fill(name);
  await page.locator('[type=password]').fill(password);
  await page.keyboard.press('Enter');
}
