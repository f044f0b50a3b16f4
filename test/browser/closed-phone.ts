// A phone continues a book where its listener heard it last: after it was closed, from Downloads and from Search.
import t from 'tap';
import { eventually } from '../fixtures/clients/listener.ts';
import { SALT } from './app-parts/house.ts';
import { Phone } from './away-parts/phone.ts';
import { LISTENER, toneHouse } from './away-parts/phone-music.ts';
import { withChromium } from './engine-parts/browser.ts';

const DESKTOP = 'd'.repeat(32);
const TITLES = ['Anchor', 'Breakers', 'Current', 'Dune', 'Estuary'];
const SECONDS = Object.fromEntries(TITLES.map((title) => [title, 120]));
const BOOK = { name: 'The Long Tide', artist: 'Ida Wren', genre: 'Audiobook', songs: SECONDS };

t.test('a phone continues where the book was heard last', { ...withChromium }, async (t) => {
  const house = await toneHouse(t, [SALT, BOOK]);
  const phone = await Phone.start(t, house);
  await phone.download(house.albumPath(SALT.name));
  await phone.download(house.albumPath(BOOK.name));

  const call = async (path: string, body?: object): Promise<any> => {
    const post = body && {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    return (await fetch(new URL(`/api/${path}`, house.peer.httpUrl), post)).json();
  };
  /** The saved place, as its file and its half minute. */
  const place = async (): Promise<string> => {
    const [latest] = (await call(`bookmarks?profile=${LISTENER}`)).bookmarks;
    const title = TITLES.find((one) => latest?.songIds.includes(house.songId(one)));
    return `${title} ${Math.floor(latest?.positionMs / 30_000) / 2}`;
  };
  const listenAtHome = (title: string, positionMs: number): Promise<unknown> => {
    const songs = TITLES.map(house.songId);
    return call(`queues/${LISTENER}/${DESKTOP}`, { songs, index: TITLES.indexOf(title), positionMs, playing: false });
  };
  const play = async (album: string, title: string): Promise<void> => {
    await phone.go(house.albumPath(album));
    await phone.page.locator('main').getByText(title, { exact: true }).first().tap();
    await phone.hears(title);
  };
  const pause = async (): Promise<void> => {
    await phone.tap('Pause');
    await phone.hears('');
  };

  await t.test('after it was closed while another device listened, even if Play comes first', async (t) => {
    await play(BOOK.name, 'Anchor');
    await pause();
    await phone.page.goto('about:blank');
    await listenAtHome('Current', 20_000);
    await house.api('bookmarks', { places: [{ song: house.songId('Current'), positionMs: 65_000 }] });

    // The page hears nothing of the new place until Play has been sent.
    let resolve = (): void => undefined;
    const hasPressed = new Promise<void>((done) => (resolve = done));
    await phone.page.route(/\/api\/(bookmarks|queues)/, async (route) => {
      if (route.request().method() === 'GET') await hasPressed;
      await route.continue();
    });
    await phone.open();
    await phone.page.locator('.player').getByRole('button', { name: 'Play', exact: true }).tap();
    resolve();

    await phone.hears('Current');
    await pause();
    await phone.page.unrouteAll({ behavior: 'wait' });
    t.same(...(await eventually(place, 'Current 1')));
  });

  await t.test('a jump on another device can be undone here', async (t) => {
    await listenAtHome('Anchor', 0);
    await phone.page.getByText(/^Jumped from 1:/).waitFor();
    await phone.tap('Undo');
    t.same(...(await eventually(place, 'Current 1')));
  });

  await t.test('Mark as finished stops the book, and Undo returns to the place', async (t) => {
    await phone.go(house.albumPath(BOOK.name));
    await phone.page.locator('main .actions .lamp').first().tap();
    await phone.hears('Current');
    await phone.tap(`More options for ${BOOK.name}`);
    await phone.page.getByRole('menuitem', { name: 'Mark as finished' }).tap();
    await phone.hears('');
    await phone.page.locator('.book-progress', { hasText: 'Finished' }).waitFor();

    await phone.tap('Undo');
    t.same(...(await eventually(place, 'Current 1')));
  });

  await t.test('a file that is picked in Search plays on through its book', async (t) => {
    await phone.go('/search?q=Dune');
    await phone.page.locator('main .song').getByText('Dune').first().tap();
    await phone.hears('Dune');
    t.same(...(await eventually(async () => (await call('queues'))[0].length, TITLES.length)));
  });

  await t.test(
    'away from home, Downloads continues the book after other music and a mark on another chapter',
    async (t) => {
      await pause();
      await eventually(async () => (await call('queues'))[0].playing, false);
      await listenAtHome('Estuary', 30_000);
      await phone.page.locator('.playing-song').getByText('Estuary').waitFor();
      await eventually(() => phone.page.evaluate('JSON.parse(localStorage.bookmarks).all[0].resumeMs'), 30_000);
      phone.link.set('refuse');
      await phone.page.locator('.no-answer').waitFor({ state: 'attached' });
      await play(SALT.name, 'Low Tide');

      await phone.go(house.albumPath(BOOK.name));
      await phone.page.locator('main').getByRole('button', { name: 'More options for Anchor' }).tap();
      await phone.page.getByRole('menuitem', { name: 'Mark as finished' }).tap();

      await phone.go('/downloads');
      const row = phone.page.locator('main li', { hasText: BOOK.name });
      t.equal(await row.getByRole('button', { name: 'Shuffle' }).count(), 0);
      t.match(await row.textContent(), /Downloaded · [12] min left/);
      await row.getByRole('button', { name: 'Play', exact: true }).tap();
      await phone.hears('Estuary');
      await pause();

      phone.link.set('pass');
      const latest = async () => (await call(`bookmarks?profile=${LISTENER}`)).bookmarks[0].positionMs > 30_000;
      await eventually(latest, true);
      t.equal(await place(), 'Estuary 0.5');
    },
  );

  t.same(phone.errors, []);
});
