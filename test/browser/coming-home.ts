// A phone's queue across leaving and returning, while other devices play at home.
import t, { type Test } from 'tap';
import { until } from '../lab/until.ts';
import { SALT, WINDOW } from './app-parts/house.ts';
import { Phone } from './away-parts/phone.ts';
import { LISTENER, toneHouse } from './away-parts/phone-music.ts';
import { withChromium } from './engine-parts/browser.ts';

const DESKTOP = 'd'.repeat(32);

async function setUp(t: Test, album = SALT) {
  const house = await toneHouse(t, [WINDOW, album]);
  const phone = await Phone.start(t, house);
  await phone.download(house.albumPath(SALT.name));
  const device = await phone.page.evaluate<string>('localStorage.device');
  const call = async (path: string, body?: object): Promise<any> => {
    const post = body && {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const response = await fetch(new URL(`/api/${path}`, house.peer.httpUrl), post);
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  };
  return {
    house,
    phone,
    device,
    queue: (id: string, update?: object) => call(`queues/${LISTENER}/${id}`, update),
    /** Waits until the computer knows that the phone is playing a song, and returns the id of that queue. */
    async phonePlays(title: string): Promise<string> {
      const isIt = (one: any) => one.playing && one.song?.title === title && one.devices.join() === device;
      const find = async () => (await call('queues')).find(isIt)?.id;
      return (await until<string>(`the phone's queue is at ${title}`, find, Boolean)).value;
    },
    async leave(): Promise<void> {
      phone.link.set('refuse');
      await phone.page.locator('.no-answer').waitFor({ state: 'attached' });
    },
    async press(button: string): Promise<void> {
      await phone.page.locator('main').getByRole('button', { name: button, exact: true }).first().tap();
    },
  };
}

t.test('a long queue goes on away, and returns beside the one in use', { ...withChromium }, async (t) => {
  const { house, phone, device, queue, phonePlays, leave, press } = await setUp(t);
  // The phone stores half an hour of its queue, so the songs that it has to skip come after that.
  const titles = [...Array(20).fill('Low Tide'), ...Array(300).fill('Kettle'), 'Driftwood', 'Harbour Light'];
  await queue(device, { songs: titles.map(house.songId), playing: true, devices: [device] });
  await phone.hears('Low Tide');
  const remembered = () => phone.page.evaluate("JSON.parse(localStorage['whole-queue'] ?? '[]').length");
  await until('the whole list is stored', remembered, (length) => length === titles.length);
  await leave();
  await phone.restart();
  await phone.go('/playing?view=queue');
  await phone.page.locator('.queue .song', { hasText: 'Driftwood' }).waitFor();
  await phone.page.locator('.queue .song', { hasText: 'Driftwood' }).getByText('Driftwood').tap();
  await phone.hears('Driftwood');
  await press('Shuffle');
  const seen: string[] = await phone.page.evaluate("JSON.parse(localStorage['whole-queue']).map((row) => row[1])");

  await queue(device, { songs: [house.songId('Blue Plates')], playing: true, repeat: 'all', devices: [DESKTOP] });
  const { savedAtMs, songs } = await queue(device);
  phone.link.set('pass');
  const id = await phonePlays('Driftwood');
  t.same((await queue(id)).songs, seen, 'the order is the one that the listener saw');
  t.match(await queue(device), { savedAtMs, songs, playing: true, devices: [DESKTOP] }, 'the desktop plays on');
  await phone.hears('Driftwood');
  t.same(phone.errors, []);
});

t.test('Play means here once the other browser is out of reach or long paused', { ...withChromium }, async (t) => {
  const { house, phone, queue, phonePlays, leave, press } = await setUp(t);
  const desktop = new AbortController();
  t.teardown(() => desktop.abort());
  const events = new URL(`/api/events?device=${DESKTOP}&type=computer&profile=${LISTENER}`, house.peer.httpUrl);
  void (await fetch(events, desktop)).text().catch(() => undefined);
  const songs = Object.keys(WINDOW.songs).map(house.songId);
  const bar = phone.page.locator('.new-source');
  const pauseButtons = phone.page.getByRole('button', { name: 'Pause', exact: true });
  await queue(DESKTOP, { songs, playing: true, devices: [DESKTOP] });
  await bar.waitFor();

  await leave();
  await bar.waitFor({ state: 'detached' });
  t.equal(await pauseButtons.count(), 0, "the desktop's music doesn't show as playing");
  phone.link.set('pass');
  await bar.waitFor();

  phone.link.set('drop');
  await press('Play');
  await phone.hears('Low Tide');
  phone.link.set('refuse');
  phone.link.set('pass');
  const own = await phonePlays('Low Tide');
  t.match(await queue(DESKTOP), { songs, playing: true, devices: [DESKTOP] }, 'the desktop plays on');

  await queue(own, { songs, playing: false, devices: [DESKTOP] });
  await bar.waitFor();
  await press('Play');
  const isPlaying = (one: any): boolean => one.playing;
  const { value: recent } = await until('the album starts', () => queue(own), isPlaying);
  t.same(recent.devices, [DESKTOP], 'after a short pause the phone is still a remote control');

  await phone.page.route('**/api/queues/*/*/entries*', async (route) => {
    const { pathname, search } = new URL(route.request().url());
    const json: any = await (await fetch(new URL(pathname + search, house.peer.httpUrl))).json();
    await route.fulfill({ json: { ...json, savedAtMs: json.savedAtMs - 11 * 60_000 } });
  });
  await queue(own, { songs, playing: false });
  await pauseButtons.first().waitFor({ state: 'detached' });
  await press('Play');
  await phone.hears('Low Tide');
  await phone.page.unrouteAll({ behavior: 'ignoreErrors' });
  t.same(phone.errors, []);
});

t.test('an audiobook keeps its chapter away, and its queue reaches 0.4', { ...withChromium }, async (t) => {
  const { house, phone, queue, phonePlays, leave, press } = await setUp(t, { ...SALT, genre: 'Audiobook' });
  await leave();
  await phone.page.locator('main .chapter').getByText('Harbour Light').tap();
  await phone.hears('Harbour Light');
  await press('Pause');
  await phone.hears('');
  await phone.page.evaluate("addEventListener('pagehide', () => localStorage.removeItem('place'))");
  await phone.open();
  await phone.go(house.albumPath(SALT.name));
  await press('Continue');
  await phone.hears('Harbour Light');
  await phone.go('/playing?view=queue');
  await phone.page.locator('.queue .song').last().press('Delete');
  const seen = await phone.page.evaluate("JSON.parse(localStorage['whole-queue']).map((row) => row[1])");

  await phone.page.route('**/api/queues/*/*', (route) =>
    route.continue({ postData: route.request().postData()?.replace('"entries"', '"unknown"') }),
  );
  phone.link.set('pass');
  t.same((await queue(await phonePlays('Harbour Light'))).songs, seen);
  await phone.hears('Harbour Light');
  t.same(phone.errors, []);
});
