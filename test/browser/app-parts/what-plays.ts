// What plays is what the queue shows: hidden songs, Repeat, and the Play buttons of genres and filtered lists.
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { following, heardTo, shows, titlesBecome } from './visitor.ts';

appTest('the queue follows hiding on another device, and shows what Repeat will play', async (t, watch) => {
  const kitchen = await machineWith(t, [WINDOW, SALT]);
  await kitchen.core.people(({ queues }) => queues.setAutoplay(profileNamed('Anna'), false));
  const songs = await songsOf(kitchen);
  const page = await watch.visit(`${kitchen.httpUrl}/albums`, { name: 'Anna' });
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).first().click();
  const repeated = (): Promise<string[]> => page.locator('.queue-repeated .song-title').allTextContents();

  await page.locator('.tile').getByRole('link', { name: 'Kitchen Window' }).click();
  await press('Play Kettle');
  await heardTo(page, 1);
  await page.keyboard.press('w');
  await titlesBecome(() => following(page), ['Blue Plates', 'Seven Spoons']);

  const plates = songs.find(({ title }) => title === 'Blue Plates')?.id;
  await asMachine(kitchen, '/api/hidden', { profile: 'Anna', songs: [plates], hidden: true });
  await titlesBecome(() => following(page), ['Seven Spoons']);
  await press('Repeat');
  await titlesBecome(repeated, ['Kettle']);
  await page.getByRole('slider', { name: 'Playback position' }).press('End');
  await shows(page, 'Seven Spoons');
  await titlesBecome(repeated, ['Kettle', 'Seven Spoons']);
  t.equal(await page.getByText('Your queue is empty').count(), 0);
  await page.getByRole('slider', { name: 'Playback position' }).press('End');
  await shows(page, 'Kettle');
  await press('Repeat all');
  await page.getByText('When you skip this song').waitFor();
});

appTest('a song on Repeat one never stops in between', async (t, watch) => {
  const kitchen = await machineWith(t, [{ name: 'Doorbells', artist: 'Ida Wren', songs: { Ding: 3 } }]);
  const page = await watch.visit(`${kitchen.httpUrl}/albums`, { name: 'Anna' });
  await page.locator('.tile').getByRole('link', { name: 'Doorbells' }).click();
  await page.getByRole('button', { name: 'Play Ding' }).first().click();
  for (const name of ['Repeat', 'Repeat all']) await page.getByRole('button', { name, exact: true }).click();

  const updates: { ended?: number; entry?: number; playing?: boolean }[] = [];
  page.on('request', (request) => request.method() === 'POST' && updates.push(request.postDataJSON()));
  const repetitions = async (): Promise<number> =>
    updates.filter(({ entry, playing, ended }) => ended ?? (entry !== undefined && playing === undefined)).length;
  await until('it has repeated three times', repetitions, (count) => count >= 3);
  t.notOk(updates.some(({ ended }) => ended !== undefined));
});

appTest('Play on a genre leaves Shuffle off, and a filtered list is not the whole one', async (t, watch) => {
  const kitchen = await machineWith(t, [WINDOW]);
  const songs = (await songsOf(kitchen)).map(({ id }) => id);
  await asMachine(kitchen, '/api/stars', { profile: 'Anna', songs, starred: true });
  await kitchen.core.people(({ queues }) => queues.setAutoplay(profileNamed('Anna'), false));
  const queueHas = (count: number): Promise<unknown> =>
    until(
      `the queue has ${count} songs`,
      async () => (await asMachine(kitchen, '/api/queues')).json[0]?.length,
      (length) => length === count,
    );

  const page = await watch.visit(`${kitchen.httpUrl}/genres`, { name: 'Anna' });
  const button = (name: string) => page.locator('main').getByRole('button', { name, exact: true }).first();
  await page.locator('main').getByRole('link', { name: 'Folk' }).first().click();
  await button('Play').click();
  await queueHas(3);
  t.equal(await page.locator('.player').getByRole('button', { name: 'Shuffle' }).getAttribute('aria-pressed'), 'false');

  await page.goto(`${kitchen.httpUrl}/liked`);
  const filter = page.locator('.playlist-view input');
  await filter.fill('kettle');
  await titlesBecome(() => page.locator('main .song-title').allTextContents(), ['Kettle']);
  await button('Play').click();
  await queueHas(1);
  await button('Pause').waitFor();
  await filter.fill('');
  await button('Play').click();
  await queueHas(3);
});
