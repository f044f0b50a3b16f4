// Somebody listens on an open network: the player, the keyboard and the queue.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Request, Route } from 'playwright-core';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { twoComputers } from './two-computers.ts';
import { drawn, following, heardTo, hold, playerOf, secondOf, shows, titlesBecome } from './visitor.ts';

const BELLS = { name: 'Doorbells', artist: 'Ida Wren', songs: { Ding: 4, Dong: 2 } };

appTest('somebody new plays an album in two presses, and sound moves on', async (t, watch) => {
  const kitchen = await machineWith(t, [SALT]);
  const page = await watch.visit(kitchen.httpUrl);
  await page.getByText('Nothing is playing').waitFor();
  await page.getByRole('link', { name: 'Salt Hours' }).first().click();
  await page.locator('main').getByRole('button', { name: 'Play', exact: true }).click();
  await heardTo(page, 1);
  await shows(page, 'Low Tide');
  const at = await secondOf(page);
  await heardTo(page, at + 1);
  t.equal(await page.locator('.playing-song .soft').textContent(), 'Marta Quill');
});

appTest('search as one types, and all of it with the keyboard', async (t, watch) => {
  const { kitchen } = await twoComputers(t);
  const page = await watch.visit(kitchen.httpUrl, { name: 'Anna' });
  const { keyboard } = page;
  const focused = (): Promise<string> => page.evaluate("document.activeElement?.textContent ?? ''");
  await page.locator('main h2').first().waitFor();
  await keyboard.press('/');
  await keyboard.type('blu');
  await page.locator('main mark', { hasText: 'Blu' }).waitFor();
  t.equal(new URL(page.url()).searchParams.get('q'), 'blu');
  await keyboard.type('e pla');
  await page.locator('.song mark', { hasText: 'Pla' }).waitFor();
  await keyboard.press('ArrowDown');
  await keyboard.press('Enter');
  await shows(page, 'Blue Plates');
  await heardTo(page, 1);
  await keyboard.press(' ');
  await page.locator('.player .lamp[aria-label=Play]').waitFor();
  const at = await secondOf(page);
  await keyboard.press('ArrowRight');
  await heardTo(page, at + 5);
  await keyboard.press('l');
  await page.locator('.player .love[aria-pressed=true]').waitFor();
  await keyboard.press('a');
  await page.getByRole('dialog', { name: 'Add to playlist' }).waitFor();
  await keyboard.press('Escape');
  await keyboard.press('?');
  await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
  await keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  t.match(await focused(), /Blue Plates|^$/, 'the focus is where it was');
  await keyboard.press('/');
  await keyboard.press('Control+A');
  await keyboard.type('s');
  await page.locator('main mark').first().waitFor();
  await keyboard.type('even');
  await keyboard.press('Enter');
  await shows(page, 'Seven Spoons');
  await page.locator('.player .lamp').click();
  await page.getByRole('link', { name: 'Library', exact: true }).click();
  await keyboard.press('/');
  await keyboard.type('xyzzy');
  await page.getByRole('heading', { name: /xyzzy/ }).waitFor();
  await keyboard.press('Enter');
  await page.goBack();
  await page.goBack();
  await page.locator('.song mark', { hasText: 'Seven' }).waitFor();
  await drawn(page);
  t.ok(await page.locator('.player .lamp[aria-label=Play]').isVisible(), 'Enter on nothing plays nothing later');
  await keyboard.press('Escape');
  await page.waitForURL(({ pathname }) => pathname !== '/search');
  await keyboard.press('h');
  await page.getByRole('heading', { name: '2 computers online.' }).waitFor();
  await keyboard.press('w');
  await page.locator('.playing-page').waitFor();
});

appTest('the queue: play next, move, take out, undo, shuffle and repeat', async (t, watch) => {
  const kitchen = await machineWith(t, [WINDOW, SALT]);
  await kitchen.core.people(({ queues }) => queues.setAutoplay(profileNamed('Anna'), false));
  const page = await watch.visit(`${kitchen.httpUrl}/albums`, { name: 'Anna' });
  const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
  const album = async (name: string): Promise<void> => {
    if (page.url().endsWith('/playing')) await press('Close');
    await page.getByRole('link', { name: 'Library', exact: true }).click();
    await page.locator('.tile').getByRole('link', { name }).click();
    await page.getByRole('heading', { name, level: 1 }).waitFor();
  };
  const follow = (...titles: readonly string[]): Promise<unknown> => titlesBecome(() => following(page), titles);
  // A mix that comes late gives way to what was chosen since.
  const choose = await hold(page, '**/api/queues/*/*');
  await page.locator('.player .lamp').click();
  await album('Kitchen Window');
  await press('Play Kettle');
  choose();
  await heardTo(page, 2);
  await shows(page, 'Kettle');
  const inHouse = async (): Promise<string | undefined> => {
    const [machine] = (await asMachine(kitchen, '/api/house')).json;
    return machine?.listeners[0]?.song.title;
  };
  await until('the house knows what plays now', inHouse, (title) => title === 'Kettle');
  await album('Salt Hours');
  await press('More options for Low Tide');
  await page.getByRole('menuitem', { name: 'Play next' }).click();
  await page.keyboard.press('w');
  // The page shows an edit before it has sent it, and none of these may still be on its way when edits are held below.
  const isSaved = async (...titles: readonly string[]): Promise<void> => {
    await follow(...titles);
    const length = async (): Promise<number> => (await asMachine(kitchen, '/api/queues')).json[0]?.length;
    await until('the edit is saved', length, (songs) => songs === titles.length + 1);
  };
  await isSaved('Low Tide', 'Blue Plates', 'Seven Spoons');
  await page.locator('.queue-next .song', { hasText: 'Blue Plates' }).hover();
  await press('Remove Blue Plates from queue');
  await isSaved('Low Tide', 'Seven Spoons');
  await page.keyboard.press('Control+z');
  await isSaved('Low Tide', 'Blue Plates', 'Seven Spoons');
  await page.locator('.queue-next .song', { hasText: 'Blue Plates' }).focus();
  // The house is slow, and hears of the undo only when it has taken the song out.
  const isEdit = (request: Request): boolean => request.postData()?.match(/"(remove|insert)"/) != null;
  const deliver = await hold(page, '**/api/queues/**', isEdit);
  const removal = page.waitForRequest(isEdit);
  await page.keyboard.press('Delete');
  await removal;
  await follow('Low Tide', 'Seven Spoons');
  const told = page.waitForRequest(isEdit);
  await page.keyboard.press('Control+z');
  await follow('Low Tide', 'Blue Plates', 'Seven Spoons');
  deliver();
  t.equal((await told).postDataJSON().insert.songs.length, 1);
  await page.getByRole('button', { name: 'Move Seven Spoons', exact: true }).focus();
  await page.keyboard.press('Alt+ArrowUp');
  await follow('Low Tide', 'Seven Spoons', 'Blue Plates');
  await page.keyboard.press('Alt+ArrowUp');
  await follow('Seven Spoons', 'Low Tide', 'Blue Plates');
  await page.locator('.queue-next .song').last().hover();
  const [grip, place] = await Promise.all(
    ['Move Blue Plates', 'Move Seven Spoons'].map((name) =>
      page.getByRole('button', { name, exact: true }).boundingBox(),
    ),
  );
  await page.mouse.move(grip!.x + 9, grip!.y + 9);
  await page.mouse.down();
  await page.mouse.move(place!.x + 9, place!.y + 9, { steps: 3 });
  await page.mouse.up();
  await follow('Blue Plates', 'Seven Spoons', 'Low Tide');

  await album('Salt Hours');
  await page.locator('main').getByRole('button', { name: 'Shuffle', exact: true }).click();
  await page.keyboard.press('w');
  await page.locator('.player').getByRole('button', { name: 'Shuffle', exact: true }).click();
  const tracks = Object.keys(SALT.songs);
  const now = await page.locator('.playing-song strong').textContent();
  const rest = tracks.slice(tracks.indexOf(now as string) + 1);
  // The songs that were dragged above an added one have joined it.
  await follow('Blue Plates', 'Seven Spoons', 'Low Tide', ...rest);
  await press('Clear');
  await follow(...rest);
  await press('Repeat');
  await press('Repeat all');
  await page.getByRole('slider', { name: 'Playback position' }).fill('60');
  await heardTo(page, 61);
  await page.getByRole('slider', { name: 'Playback position' }).press('End');
  await until(
    'the song begins again',
    () => secondOf(page),
    (second) => second < 60,
  );
  t.equal(await page.locator('.playing-song strong').textContent(), now);
  await press('Sleep timer');
  await page.getByRole('menuitem', { name: 'End of song' }).click();
  await page.getByRole('slider', { name: 'Playback position' }).press('End');
  await page.locator('.player .lamp[aria-label=Play]').waitFor();
});

appTest('a song that comes late is heard from its beginning', async (t, watch) => {
  const kitchen = await machineWith(t, [WINDOW]);
  const page = await watch.visit(kitchen.httpUrl, { name: 'Anna' });
  await page.getByRole('button', { name: 'Play Kitchen Window' }).first().waitFor();
  // These delays are the fault under test. A busy computer only adds to them.
  const late = [
    ['**/audio', 1_200],
    ['**/api/queues/*/*', 700],
  ] as const;
  for (const [path, ms] of late)
    await page.route(path, async (route) => {
      await sleep(ms);
      await route.continue();
    });
  const since = performance.now();
  await page.getByRole('button', { name: 'Play Kitchen Window' }).first().click();
  await heardTo(page, 3);
  t.ok(performance.now() - since > 3_900, 'nothing is left out');
});

appTest('after a reload in mid-song one press goes on at the same second', async (t, watch) => {
  const kitchen = await machineWith(t, [WINDOW]);
  const page = await watch.visit(kitchen.httpUrl, { name: 'Anna' });
  await page.getByRole('button', { name: 'Play Kitchen Window' }).first().click();
  await heardTo(page, 1);
  const since = performance.now();
  await page.getByRole('slider', { name: 'Playback position' }).fill('10');
  await heardTo(page, 11);
  const at = await secondOf(page);
  await page.reload();
  const latest = 10 + (performance.now() - since) / 1000;
  await shows(page, 'Kettle');
  const now = await secondOf(page);
  t.ok(now >= at && now <= latest + 1, `${now} s after ${at} s`);
  await page.locator('.player').getByRole('button', { name: 'Play', exact: true }).click();
  await heardTo(page, now + 1);
  await shows(page, 'Kettle');
});

appTest('a reloaded page stays paused when a read of the queue overtakes its pause', async (t, watch) => {
  const kitchen = await machineWith(t, [WINDOW]);
  const page = await watch.visit(kitchen.httpUrl, { name: 'Anna' });
  await page.getByRole('button', { name: 'Play Kitchen Window' }).first().click();
  await heardTo(page, 1);
  await eventually(async () => (await kitchen.core.remote.queues())[0]?.place.playing, true);
  await page.goto(`${kitchen.httpUrl}/icon.svg`);

  const sendList = await hold(page, '**/api/queues');
  const sendPause = await hold(page, '**/api/queues/*/*');
  const reads: Route[] = [];
  await page.route('**/entries*', (route) => void reads.push(route));
  const finished = (path: RegExp) => page.waitForEvent('requestfinished', (request) => path.test(request.url()));
  await Promise.all([page.waitForRequest('**/api/queues'), page.goto(kitchen.httpUrl)]);
  await shows(page, 'Kettle');

  // An event makes the page list the devices at once, and read the queue as soon as it has the list of queues.
  let hasEvent = false;
  page.on('request', (request) => (hasEvent ||= request.url().endsWith('/api/devices')));
  await eventually(async () => {
    if (!hasEvent) kitchen.core.emit('playing');
    return hasEvent;
  }, true);
  sendList();
  await eventually(async () => reads.length, 1);
  const response = await reads[0]!.fetch();
  t.has(await response.json(), { playing: true });
  await Promise.all([finished(/\/api\/queues\/\w+\/\w+$/), sendPause()]);
  await drawn(page);
  await reads[0]!.fulfill({ response });
  await eventually(async () => reads.length, 2);
  t.ok((await playerOf(page)).buttons.includes('Play'));
});

appTest('plays and skips are those of the listener, who never hears what they hide', async (t, watch) => {
  const kitchen = await machineWith(t, [SALT, BELLS]);
  const page = await watch.visit(`${kitchen.httpUrl}/settings`);
  await page.getByRole('textbox', { name: 'Your name' }).fill('Clara');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Clara: settings and more' }).waitFor();
  await page.getByRole('link', { name: 'Library', exact: true }).click();
  await page.getByRole('link', { name: 'Salt Hours' }).click();
  const answerOf = async (path: string): Promise<any> => (await fetch(kitchen.httpUrl + path)).json();
  const hidden = (): Promise<any> => answerOf('/api/hidden?profile=Clara');
  for (const [item, count] of [
    ['Hide song', 1],
    ['Unhide song', 0],
    ['Hide song', 1],
  ] as const) {
    await page.getByRole('button', { name: 'More options for Harbour Light' }).click();
    await page.getByRole('menuitem', { name: item, exact: true }).click();
    await until(`${count} songs are hidden`, hidden, ({ songs }) => songs.length === count);
    const row = page.locator('.song.away', { hasText: 'Harbour Light' });
    await row.waitFor({ state: count === 1 ? 'visible' : 'detached' });
  }
  await page.getByRole('button', { name: 'Play Low Tide' }).click();
  await heardTo(page, 2);
  await page.keyboard.press('Shift+ArrowRight');
  await shows(page, 'Driftwood');
  await heardTo(page, 2);
  await page.getByRole('link', { name: 'Library', exact: true }).click();
  await kitchen.core.people(({ queues }) => queues.setAutoplay(profileNamed('Clara'), false));
  // The first song ends while the page is held up.
  await page.evaluate(`{
    const timer = setInterval(() => {
      const second = Number(document.querySelector('.player .seek input').value);
      if (document.querySelector('.playing-song strong').textContent !== 'Ding' || second === 0 || second > 4) return;
      clearInterval(timer);
      for (const end = performance.now() + (4.5 - second) * 1000; performance.now() < end; );
    }, 50);
  }`);
  await page.getByRole('button', { name: 'Play Doorbells' }).click();
  await shows(page, 'Dong');
  const heard = async (): Promise<any> => ({
    ...(await answerOf('/api/plays?profile=Clara')),
    ...(await playerOf(page)),
  });
  const { value } = await until('two songs were heard', heard, ({ total }) => total === 2);
  t.same(value.plays.map(({ song, plays }: any) => `${song.title} ${plays}`).sort(), ['Ding 1', 'Dong 1']);
  const { profile } = profileNamed('Clara');
  const skipped = await kitchen.core.people(({ plays }) => [...plays.skipsOf(profile).keys()]);
  const titles = await Promise.all(skipped.map(async (song) => (await kitchen.core.songs.get(song))?.title));
  t.same(titles.sort(), ['Driftwood', 'Low Tide']);
});
