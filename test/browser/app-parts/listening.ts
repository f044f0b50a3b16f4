// Somebody listens in an open house, and changes what it has.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Request, Route } from 'playwright-core';
import type { Test } from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/profile.ts';
import { SOON_MS } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { SALT } from './house.ts';
import { longHouse } from './long-house.ts';
import { following, heardTo, playerOf, secondOf, shows, visit } from './visitor.ts';

interface House {
  readonly page: Page;
  /** A machine with music, and one without. */
  readonly kitchen: Peer;
  readonly attic: Peer;
}

const titlesBecome = (read: () => Promise<string[]>, titles: readonly string[]): Promise<unknown> =>
  until(`the songs are ${titles.join()}`, SOON_MS, read, (now) => now.join() === titles.join());

export async function testListening(t: Test, { page, kitchen, attic }: House): Promise<void> {
  const [url, upstairs] = [kitchen.httpUrl, attic.httpUrl];
  const answerOf = async (path: string): Promise<any> => (await fetch(url + path)).json();

  await t.test('somebody new plays an album in two presses, and sound moves on', async (t) => {
    await visit(page, url);
    await page.getByText('Nothing is playing').waitFor();
    await page.getByRole('link', { name: 'Salt Hours' }).first().click();
    await page.locator('main').getByRole('button', { name: 'Play', exact: true }).click();
    await heardTo(page, 1);
    await shows(page, 'Low Tide');
    const at = await secondOf(page);
    await heardTo(page, at + 1);
    t.equal(await page.locator('.playing-song .soft').textContent(), 'Marta Quill');
  });

  await t.test('search as one types, and all of it with the keyboard', async (t) => {
    await visit(page, url, 'Anna');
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
    await page.getByRole('link', { name: 'Albums', exact: true }).click();
    await keyboard.press('/');
    await keyboard.type('xyzzy');
    await page.getByRole('heading', { name: /xyzzy/ }).waitFor();
    await keyboard.press('Enter');
    await page.goBack();
    await page.goBack();
    await page.locator('.song mark', { hasText: 'Seven' }).waitFor();
    await page.waitForTimeout(300);
    t.ok(await page.locator('.player .lamp[aria-label=Play]').isVisible(), 'Enter on nothing plays nothing later');
    await keyboard.press('Escape');
    await page.waitForURL(({ pathname }) => pathname !== '/search');
    await keyboard.press('h');
    await page.getByRole('heading', { name: '2 computers online.' }).waitFor();
    await keyboard.press('w');
    await page.locator('.playing-page').waitFor();
  });

  await t.test('the queue: play next, move, take out, undo, shuffle and repeat', async (t) => {
    await visit(page, `${url}/albums`, 'Anna');
    const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
    const album = async (name: string): Promise<void> => {
      if (page.url().endsWith('/playing')) await press('Close');
      await page.getByRole('link', { name: 'Albums', exact: true }).click();
      await page.locator('.tile').getByRole('link', { name }).click();
      await page.getByRole('heading', { name, level: 1 }).waitFor();
    };
    const follow = (...titles: readonly string[]): Promise<unknown> =>
      titlesBecome(() => following(page), titles);
    // A mix that comes late gives way to what was chosen since.
    let choose = (): void => undefined;
    const isChosen = new Promise<void>((resolve) => (choose = resolve));
    const late = async (route: Route): Promise<void> => {
      await isChosen;
      await route.continue();
    };
    await page.route('**/api/queues/*/*', late, { times: 1 });
    await page.locator('.player .lamp').click();
    await album('Kitchen Window');
    await press('Play Kettle');
    choose();
    await heardTo(page, 2);
    await shows(page, 'Kettle');
    const inHouse = async (): Promise<string | undefined> => {
      const [machine] = await answerOf('/api/house');
      return machine?.listeners[0]?.song.title;
    };
    await until('the house knows what plays now', SOON_MS, inHouse, (title) => title === 'Kettle');
    await album('Salt Hours');
    await press('More options for Low Tide');
    await page.getByRole('menuitem', { name: 'Play next' }).click();
    await page.keyboard.press('w');
    await follow('Low Tide', 'Blue Plates', 'Seven Spoons');
    await page.locator('.queue-next .song', { hasText: 'Blue Plates' }).hover();
    await press('Remove Blue Plates from queue');
    await follow('Low Tide', 'Seven Spoons');
    await page.keyboard.press('Control+z');
    await follow('Low Tide', 'Blue Plates', 'Seven Spoons');
    await page.locator('.queue-next .song', { hasText: 'Blue Plates' }).focus();
    // The house is slow, and hears of the undo only when it has taken the song out.
    const isEdit = (request: Request): boolean => request.postData()?.match(/"(remove|insert)"/) != null;
    await page.route('**/api/queues/**', async (route) => {
      if (isEdit(route.request())) await sleep(500);
      await route.continue();
    });
    const told = page.waitForRequest(isEdit).then(() => page.waitForRequest(isEdit));
    await page.keyboard.press('Delete');
    await follow('Low Tide', 'Seven Spoons');
    await page.keyboard.press('Control+z');
    await follow('Low Tide', 'Blue Plates', 'Seven Spoons');
    t.equal((await told).postDataJSON().insert.songs.length, 1);
    await page.unroute('**/api/queues/**');
    await page.getByRole('button', { name: 'Move Seven Spoons', exact: true }).focus();
    await page.keyboard.press('Alt+ArrowUp');
    await follow('Low Tide', 'Seven Spoons', 'Blue Plates');
    await page.keyboard.press('Alt+ArrowUp');
    await follow('Seven Spoons', 'Low Tide', 'Blue Plates');
    await page.locator('.queue-next .song').last().hover();
    const [grip, place] = await Promise.all(
      ['Move Blue Plates', 'Move Seven Spoons'].map((name) => page.getByRole('button', { name, exact: true }).boundingBox()),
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
    await follow('Low Tide', ...tracks.slice(tracks.indexOf(now as string) + 1));
    await press('Clear');
    await follow();
    await press('Repeat');
    await press('Repeat all');
    await page.getByRole('slider', { name: 'Playback position' }).press('End');
    await heardTo(page, 20);
    await until('the song begins again', SOON_MS, () => secondOf(page), (second) => second < 5);
    t.equal(await page.locator('.playing-song strong').textContent(), now);
    await press('Sleep timer');
    await page.getByRole('menuitem', { name: 'End of song' }).click();
    await page.getByRole('slider', { name: 'Playback position' }).press('End');
    await page.locator('.player .lamp[aria-label=Play]').waitFor();
  });

  await t.test('a playlist is filled, changed and undone, and is the same on the other machine', async () => {
    await visit(page, `${url}/playlists`, 'Anna');
    const dialog = page.getByRole('dialog');
    const list = page.locator('.item-list .song-title');
    const has = (...titles: readonly string[]): Promise<unknown> =>
      titlesBecome(() => list.allTextContents(), titles);
    await page.locator('main').getByRole('button', { name: 'New', exact: true }).click();
    await dialog.getByRole('textbox').fill('Rainy days');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Find songs' }).click();
    for (const title of ['Kettle', 'Driftwood', 'Low Tide']) {
      await dialog.getByRole('searchbox').fill(title);
      await dialog.getByRole('button', { name: title }).click();
      await dialog.locator('[aria-pressed=true]', { hasText: title }).waitFor();
    }
    await page.keyboard.press('Escape');
    await has('Kettle', 'Driftwood', 'Low Tide');
    await page.locator('.item', { hasText: 'Low Tide' }).focus();
    await page.keyboard.press('Alt+ArrowUp');
    await page.keyboard.press('Alt+ArrowUp');
    await has('Low Tide', 'Kettle', 'Driftwood');
    await page.keyboard.press('ArrowDown');
    // A slow house does not leave the button to undo the move.
    const slowly = async (route: Route): Promise<void> => {
      await sleep(500);
      await route.continue();
    };
    await page.route('**/remove', slowly, { times: 1 });
    await page.keyboard.press('Delete');
    await has('Low Tide', 'Driftwood');
    await page.getByRole('button', { name: 'Undo' }).click();
    await has('Low Tide', 'Kettle', 'Driftwood');
    await page.getByRole('textbox', { name: 'Playlist name' }).fill('Sunny days');
    await page.keyboard.press('Enter');
    await page.locator('.side-lists', { hasText: 'Sunny days' }).waitFor();

    await page.reload();
    await has('Low Tide', 'Kettle', 'Driftwood');
    await visit(page, upstairs + new URL(page.url()).pathname, 'Ben');
    await page.getByRole('heading', { name: 'Sunny days' }).waitFor();
    await has('Low Tide', 'Kettle', 'Driftwood');
    await page.getByRole('button', { name: 'Play Kettle' }).click();
    await heardTo(page, 1);
  });

  await t.test('a song that comes late is heard from its beginning', async (t) => {
    await visit(page, url, 'Anna');
    await page.getByRole('button', { name: 'Play Kitchen Window' }).first().waitFor();
    const late = [['**/audio', 1_200], ['**/api/queues/*/*', 700]] as const;
    for (const [path, ms] of late)
      await page.route(path, async (route) => {
        await sleep(ms);
        await route.continue();
      });
    const since = performance.now();
    await page.getByRole('button', { name: 'Play Kitchen Window' }).first().click();
    await heardTo(page, 3);
    t.ok(performance.now() - since > 3_900, 'nothing is left out');
    await page.unrouteAll({ behavior: 'wait' });
  });

  await t.test('after a reload in mid-song one press goes on at the same second', async (t) => {
    // Anna's last page may still count as online, and a new page of hers would become its remote control.
    await visit(page, url, 'Edith');
    await page.getByRole('button', { name: 'Play Kitchen Window' }).first().click();
    await heardTo(page, 1);
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await heardTo(page, 11);
    const [at, since] = [await secondOf(page), performance.now()];
    await page.reload();
    const passed = (performance.now() - since) / 1000;
    await shows(page, 'Kettle');
    const now = await secondOf(page);
    t.ok(now >= at && now <= at + passed + 1, `${now} s after ${at} s`);
    await page.locator('.player').getByRole('button', { name: 'Play', exact: true }).click();
    await heardTo(page, now + 1);
    await shows(page, 'Kettle');
  });

  await t.test('plays and skips are those of the listener, who never hears what they hide', async (t) => {
    await visit(page, `${url}/settings`);
    await page.getByRole('textbox', { name: 'Your name' }).fill('Clara');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Clara: profile and settings' }).waitFor();
    await page.getByRole('link', { name: 'Albums', exact: true }).click();
    await page.getByRole('link', { name: 'Salt Hours' }).click();
    const hidden = (): Promise<any> => answerOf('/api/hidden?profile=Clara');
    for (const [item, count] of [['Hide song', 1], ['Unhide song', 0], ['Hide song', 1]] as const) {
      await page.getByRole('button', { name: 'More options for Harbour Light' }).click();
      await page.getByRole('menuitem', { name: item }).click();
      await until(`${count} songs are hidden`, SOON_MS, hidden, ({ songs }) => songs.length === count);
      const row = page.locator('.song.away', { hasText: 'Harbour Light' });
      await row.waitFor({ state: count === 1 ? 'visible' : 'detached' });
    }
    await page.getByRole('button', { name: 'Play Low Tide' }).click();
    await heardTo(page, 2);
    await page.keyboard.press('Shift+ArrowRight');
    await shows(page, 'Driftwood');
    await heardTo(page, 2);
    await page.getByRole('link', { name: 'Albums', exact: true }).click();
    await page.getByRole('button', { name: 'Play Doorbells' }).click();
    await heardTo(page, 0.5);
    // The first song ends while the page is held up.
    await page.evaluate('{ const since = performance.now(); while (performance.now() - since < 2_000); }');
    await shows(page, 'Dong');
    const heard = async (): Promise<any> => ({ ...(await answerOf('/api/plays?profile=Clara')), ...(await playerOf(page)) });
    const { value } = await until('two songs were heard', SOON_MS, heard, ({ total }) => total === 2);
    t.same(value.plays.map(({ song, plays }: any) => `${song.title} ${plays}`).sort(), ['Ding 1', 'Dong 1']);
    const { profile } = profileNamed('Clara');
    const skipped = await kitchen.core.people(({ plays }) => [...plays.skipsOf(profile).keys()]);
    const titles = await Promise.all(skipped.map(async (song) => (await kitchen.core.song(song))?.title));
    t.same(titles.sort(), ['Driftwood', 'Low Tide']);
  });
}

/** Claims of the table that need more songs than a test can write down. */
export async function testLongTable(t: Test, page: Page): Promise<void> {
  await t.test('a hundred thousand songs scroll to the end, with a few dozen rows in the page', async (t) => {
    const long = await longHouse(t, 100_000);
    await visit(page, `${long.url}/songs`);
    const row = (number: number) => page.locator(`.song[aria-rowindex="${number}"][aria-selected]`);
    await row(2).getByRole('button', { name: /^More options for/ }).click();
    await page.getByRole('menuitem', { name: 'Play next' }).waitFor();
    await page.keyboard.press('Escape');
    await row(1).locator('.song-title').click();
    await row(4).locator('.song-title').click({ modifiers: ['Shift'] });
    const tools = page.getByRole('toolbar', { name: 'Actions for 4 songs' });
    await tools.getByRole('button', { name: 'Play next' }).click();
    await page.locator('.playing-song strong', { hasText: 'Song 1' }).waitFor();
    await page.evaluate('scrollTo(0, document.body.scrollHeight)');
    await row(100_000).waitFor();
    t.ok((await page.locator('.table-row').count()) < 80);
    await page.goto('about:blank');
  });
}
