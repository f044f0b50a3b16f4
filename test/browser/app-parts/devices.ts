// Music follows its listener from device to device, and people control and share what sounds elsewhere.
import type { Page, Route } from 'playwright-core';
import type { Test } from 'tap';
import { appTest } from './app-test.ts';
import { twoComputers } from './two-computers.ts';
import { heardTo, hold, secondOf, PHONE, shows, UNREACHABLE, type Watch } from './visitor.ts';

const plays = (page: Page): Promise<void> => page.locator('.player .lamp[aria-label=Pause]').waitFor();

/** Anna plays Kettle on her laptop. @returns also the time before which it cannot have started */
async function annaListens(t: Test, watch: Watch) {
  const { kitchen, attic } = await twoComputers(t);
  const laptop = await watch.visit(`${kitchen.httpUrl}/albums`, { name: 'Anna' });
  await laptop.locator('.tile').getByRole('link', { name: 'Kitchen Window' }).click();
  const since = performance.now();
  await laptop.locator('main').getByRole('button', { name: 'Play', exact: true }).click();
  await heardTo(laptop, 1);
  return { attic, laptop, since };
}

appTest('one press takes the music to a phone, and the laptop controls it there', async (t, watch) => {
  const { attic, laptop, since } = await annaListens(t, watch);
  await heardTo(laptop, 2);
  const phone = await watch.visit(attic.httpUrl, { name: 'Anna', device: PHONE });
  await phone.locator('main').getByText('Playing on Anna’s computer').waitFor();
  const before = await secondOf(laptop);
  await phone.getByRole('button', { name: 'Play here' }).click();
  await shows(phone, 'Kettle');
  await plays(phone);
  await phone.locator('.new-source').waitFor({ state: 'detached' });
  const now = await secondOf(phone);
  const latest = (performance.now() - since) / 1000;
  t.ok(now >= before && now <= latest + 1, `it goes on where it was: ${now} s after ${before} s`);
  const where = laptop.locator('.player .source');
  await where.getByText('on Anna’s phone').waitFor();

  await laptop.locator('.player .seek input').fill('100');
  await heardTo(phone, 100);
  await laptop.getByRole('button', { name: 'Next', exact: true }).click();
  await shows(phone, 'Blue Plates');
  await phone.locator('.player .lamp').click();
  await laptop.locator('.player .lamp[aria-label=Play]').waitFor();

  await where.click();
  const sheet = laptop.getByRole('dialog', { name: 'Connect to a device' });
  const row = (name: string) => sheet.getByRole('listitem').filter({ hasText: name });
  await row('Anna’s phone').getByRole('button', { name: 'Rename Anna’s phone' }).click();
  await sheet.getByRole('textbox').fill('Pocket');
  await sheet.getByRole('button', { name: 'Save' }).click();
  await row('Pocket').getByRole('slider', { name: 'Volume on Pocket' }).fill('0.5');
  await sheet.getByRole('button', { name: 'Also play on This device' }).click();
  await laptop.keyboard.press('Escape');
  await where.getByText('here and on Pocket').waitFor();
  await laptop.locator('.player .lamp').click();
  await Promise.all([plays(laptop), plays(phone)]);
  t.equal(await phone.evaluate("localStorage.getItem('volume')"), '0.5');
});

appTest('a press that the house did not hear changes nothing later', async (t, watch) => {
  const { attic, laptop } = await annaListens(t, watch);
  const phone = await watch.visit(attic.httpUrl, { name: 'Anna', device: PHONE });
  await phone.getByRole('button', { name: 'Play here' }).click();
  await plays(phone);
  const source = laptop.locator('.player .source b', { hasText: 'on Anna’s phone' });
  t.ok(await source.evaluate((name: any) => name.scrollWidth <= name.clientWidth), 'the name is not cut');
  await source.click();
  await laptop.getByRole('button', { name: 'Play on This device', exact: true }).click();
  await phone.locator('.new-source', { hasText: 'on Anna’s computer' }).waitFor();
  watch.expect(UNREACHABLE);
  // The link fails after the press. A phone that already knows that it is away would play its stored song instead.
  let onPause = (route: Route): void => void route.continue();
  await phone.route('**/api/queues/*/*', (route) =>
    route.request().postDataJSON()?.playing === false ? onPause(route) : route.continue(),
  );
  const pause = new Promise<Route>((resolve) => (onPause = resolve));
  await phone.locator('.player .lamp[aria-label=Pause]').click();
  const request = await pause;
  await phone.context().setOffline(true);
  await request.abort();
  await phone.locator('.no-answer').waitFor();
  onPause = (route) => void route.continue();
  await laptop.getByRole('link', { name: 'Library', exact: true }).click();
  await laptop.getByRole('button', { name: 'Play Salt Hours' }).click();
  await shows(laptop, 'Low Tide');
  await phone.context().setOffline(false);
  await shows(phone, 'Low Tide');
  await heardTo(laptop, 2);
  await plays(laptop);
});

appTest('somebody else listens along, and plays other music without taking that away', async (t, watch) => {
  const { attic, laptop } = await annaListens(t, watch);
  await laptop.getByRole('button', { name: 'Next', exact: true }).click();
  await shows(laptop, 'Blue Plates');
  await laptop.getByRole('link', { name: 'Library', exact: true }).click();
  const sofa = await watch.visit(attic.httpUrl, { name: 'Ben' });
  await sofa.getByRole('button', { name: 'Listen along' }).first().click();
  await shows(sofa, 'Blue Plates');
  await sofa.locator('.player .source', { hasText: 'here and on' }).waitFor();
  await sofa.getByRole('link', { name: 'Salt Hours' }).first().click();
  await sofa.locator('main').getByRole('button', { name: 'Play', exact: true }).click();
  await shows(sofa, 'Low Tide');
  await sofa.locator('.player .source').waitFor({ state: 'detached' });
  await shows(laptop, 'Blue Plates');
  t.ok(await laptop.locator('.player .lamp[aria-label=Pause]').isVisible());
  // Until Ben's page knows of the pause, it asks before it takes her computer.
  const isPause = (queues: any[]) => queues.some(({ person, playing }) => person === 'Anna' && !playing);
  await Promise.all([
    sofa.waitForResponse(async (response) => response.url().endsWith('/api/queues') && isPause(await response.json())),
    laptop.locator('.player .lamp').click(),
  ]);

  const move = async (where: string): Promise<void> => {
    await sofa.locator('.player').getByRole('button', { name: 'Connect to a device' }).click();
    await sofa.getByRole('button', { name: `Play on ${where}`, exact: true }).click();
    await sofa.keyboard.press('Escape');
  };
  await move('Anna’s computer');
  await shows(laptop, 'Low Tide');
  await move('This device');
  await laptop.locator('.player .source', { hasText: 'on Ben’s computer' }).waitFor();
  await laptop.getByRole('button', { name: 'Play Kitchen Window' }).click();
  await laptop.locator('.player .source').waitFor({ state: 'detached' });
  t.ok(await sofa.locator('.player .lamp[aria-label=Pause]').isVisible(), 'Ben lent his music, and keeps his device');
});

appTest('a device that is chosen before a radio has shown its first song gets the radio', async (t, watch) => {
  const { kitchen, attic } = await twoComputers(t);
  const phone = await watch.visit(attic.httpUrl, { name: 'Ben', device: PHONE });
  const laptop = await watch.visit(`${kitchen.httpUrl}/artists`, { name: 'Anna' });
  await laptop.locator('.tile').getByRole('link').first().click();

  const release = await hold(laptop, '**/api/queues/*/*/entries*');
  await Promise.all([
    laptop.waitForRequest('**/api/queues/*/*/entries*'),
    laptop.getByRole('button', { name: 'Radio', exact: true }).click(),
  ]);
  await laptop.locator('.player').getByRole('button', { name: 'Connect to a device' }).click();
  await laptop.getByRole('button', { name: 'Play on Ben’s phone', exact: true }).click();
  release();

  await heardTo(phone, 1);
  await laptop.waitForURL('**/radio/**');
  await t.resolves(laptop.locator('.player .source', { hasText: 'on Ben’s phone' }).waitFor());
});
