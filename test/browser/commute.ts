// A book of 40 MP3s on a commute, while somebody listens to the same book at home.
import t from 'tap';
import { eventually } from '../fixtures/clients/listener.ts';
import { SALT } from './app-parts/house.ts';
import { Phone } from './away-parts/phone.ts';
import { LISTENER, toneHouse } from './away-parts/phone-music.ts';
import { withChromium } from './engine-parts/browser.ts';

const DESKTOP = 'd'.repeat(32);
const TITLES = Array.from({ length: 40 }, (_, i) => `Part ${i + 1}`);
/** The test hears these to their end. */
const SHORT = ['Part 2', 'Part 40'];
const SECONDS = Object.fromEntries(TITLES.map((title) => [title, SHORT.includes(title) ? 4 : 30]));
const BEGUN_MS = 12_000;
const BOOK = { name: 'The Long Tide', artist: 'Ida Wren', genre: 'Audiobook', songs: SECONDS };

t.test(
  'a place reaches the house after a commute, or is offered if a later one is there',
  { ...withChromium },
  async (t) => {
    const house = await toneHouse(t, [SALT, BOOK]);
    const phone = await Phone.start(t, house);
    await phone.download(house.albumPath(SALT.name));
    await phone.download(house.albumPath(BOOK.name));

    const call = async (path: string, body?: object): Promise<any> => {
      const headers = { 'content-type': 'application/json' };
      const post = body && { method: 'POST', headers, body: JSON.stringify(body) };
      return (await fetch(new URL(`/api/${path}`, house.peer.httpUrl), post)).json();
    };
    const titleOf = ({ songIds }: any) => TITLES.find((title) => songIds.includes(house.songId(title)));
    const progressOf = async (person: string) => {
      const { bookmarks, finished } = await call(`bookmarks?profile=${person}`);
      return { part: bookmarks.map(titleOf)[0], positionMs: bookmarks[0]?.positionMs, finished: finished.map(titleOf) };
    };

    const listenAtHome = async (person: string, title: string): Promise<void> => {
      const desktop = new AbortController();
      const events = new URL(`/api/events?device=${DESKTOP}&type=computer&profile=${person}`, house.peer.httpUrl);
      void (await fetch(events, desktop)).text().catch(() => undefined);

      const queue = `queues/${person}/${DESKTOP}`;
      await call(queue, { songs: TITLES.map(house.songId), index: TITLES.indexOf(title), playing: true });
      await eventually(async () => (await progressOf(person)).part, title);
      await call(queue, { playing: false, positionMs: 20_000 });
      await eventually(async () => (await progressOf(person)).positionMs, 20_000);
      desktop.abort();
    };

    const hasUnsentPlaces = () => phone.page.evaluate("Object.keys(localStorage).join().includes('unsent-places')");
    const leave = async (): Promise<void> => {
      phone.link.set('refuse');
      await phone.page.locator('.no-answer').waitFor({ state: 'attached' });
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

    await house.api('bookmarks', { places: [{ song: house.songId('Part 5'), positionMs: BEGUN_MS }] });
    await play(BOOK.name, 'Part 1');
    await leave();
    await play(BOOK.name, 'Part 2');
    await phone.hears('Part 3');
    await play(BOOK.name, 'Part 40');
    await phone.hears('');
    await play(BOOK.name, 'Part 5');
    await pause();
    await play(SALT.name, 'Low Tide');
    await listenAtHome('Ben', 'Part 30');

    await phone.page.route('**/api/bookmarks', (route) => route.fulfill({ status: 404, json: {} }));
    phone.link.set('pass');
    await eventually(async () => (await call('queues'))[0].song.title, 'Low Tide');
    t.ok(await hasUnsentPlaces(), 'the places wait until a computer takes them, and the queue returns without them');

    await pause();
    await leave();
    await phone.page.unrouteAll();
    phone.link.set('pass');
    await eventually(hasUnsentPlaces, false);
    const { part, positionMs, finished } = await progressOf(LISTENER);
    t.same([part, positionMs > BEGUN_MS], ['Part 5', true], 'they arrive although music followed');
    t.same(finished, ['Part 40', 'Part 2']);
    t.same(await progressOf('Ben'), { part: 'Part 30', positionMs: 20_000, finished: [] }, 'Ben keeps his own');
    const offers = phone.page.getByText(/^While offline, you listened to/);

    await leave();
    await play(BOOK.name, 'Part 4');
    await pause();
    await listenAtHome(LISTENER, 'Part 9');
    const { bookmarks } = await call(`bookmarks?profile=${LISTENER}`);

    phone.link.set('pass');
    const device = await phone.page.evaluate<string>('localStorage.device');
    const phonesPlace = async () => {
      const { song, positionMs } = await call(`queues/${LISTENER}/${device}`);
      return [song.title, positionMs];
    };
    t.same(...(await eventually(phonesPlace, ['Part 9', 20_000])), 'a paused phone moves to the later place');
    t.same((await call(`bookmarks?profile=${LISTENER}`)).bookmarks, bookmarks, 'which stays as it was');

    await phone.page.getByRole('button', { name: 'Play', exact: true }).last().tap();
    await phone.hears('Part 9');

    await offers.waitFor();
    t.match(await offers.allTextContents(), [/Part 4 up to 0:\d\d/]);
    await phone.page.getByRole('button', { name: 'Continue from there' }).tap();
    await phone.hears('Part 4');
    await offers.waitFor({ state: 'detached' });
    t.notOk(await hasUnsentPlaces());
    t.same(phone.errors, []);
  },
);
