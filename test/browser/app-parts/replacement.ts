// "Does this replace old-laptop?" on a new computer.
import type { Locator, Page } from 'playwright-core';
import { browserOf, PASSWORD } from '../../fixtures/private-house.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { lostLaptop } from '../../fixtures/houses/lost-laptop.ts';
import { settled } from '../../fixtures/settled.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { PHONE, REFUSED } from './visitor.ts';

const { access, recovery, replacement: words } = labels;

const OLD = 'old-laptop';
const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

appTest('the setup asks about an offline computer, and No is the default', async (t, watch) => {
  await lostLaptop(t);
  const fresh = await computer(t, 'fresh');
  const page = await watch.visit(fresh.peer.loginLink(), { device: PHONE });
  await page.getByText(words.question(OLD)).waitFor();
  await page.getByText(/Last seen: (today|yesterday)/).waitFor();
  t.strictSame(await faultsOf(page), []);
  await button(page, words.no).and(page.locator('.main')).tap();
  await page.getByText(words.question(OLD)).waitFor({ state: 'detached' });
  t.equal(await fresh.api.get('replacement'), null);
});

appTest('after "Add laptop", an owner replaces the old laptop', async (t, watch) => {
  const lost = await lostLaptop(t, { isPrivate: true });
  await lost.hall.peer.stop();
  // A computer that only listens on loopback announces no web port.
  const hall = await computer(t, 'hall', lost.hall, { http: { port: 0 } });
  await browserOf(hall.peer, 'Anna');
  const fresh = await computer(t, 'laptop');
  const page = await watch.open();
  const dialog = page.getByRole('dialog');
  watch.expect(REFUSED);
  await watch.visit(fresh.peer.loginLink(), { page });
  await button(page, access.add('laptop')).click();
  await dialog.locator('[name=name]').fill('Anna');
  await dialog.locator('[type=password]').fill(PASSWORD);
  await page.keyboard.press('Enter');
  await button(page, words.yes).click();
  await dialog.getByLabel(recovery.folder('laptop')).fill(fresh.music);
  await settled(fresh.peer, hall.peer);
  await button(dialog, recovery.restore).click();
  await page.getByText(words.verified(5)).waitFor();
  await page.getByRole('link', { name: words.needsSpeaker('laptop') }).waitFor();
  t.strictSame(await hashesIn(fresh.music), lost.files);
  await settled(fresh.peer, hall.peer);
  await button(page, words.forget(OLD)).click();
  await dialog.getByText('Scales').waitFor();
  await button(dialog, words.forget(OLD)).click();
  await page.getByText(words.done('laptop', OLD)).waitFor();
  await page.getByText(words.title(OLD)).waitFor({ state: 'detached' });
  t.match(await fresh.api.get('users'), [{ resetsOn: fresh.peer.core.id }]);
});
