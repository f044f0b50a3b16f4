// Pausing on a phone, and what a paused page costs its battery.
import t from 'tap';
import { eventually } from '../fixtures/clients/listener.ts';
import { WINDOW } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { Phone } from './away-parts/phone.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { withChromium } from './engine-parts/browser.ts';

const { common } = labels;
const ALBUM = { ...WINDOW, songs: { Kettle: 200, Plate: 1 } };

/** Keeps the periods of the page's running intervals in `intervals`. */
const WATCH_INTERVALS = `{
  const { setInterval: start, clearInterval: stop } = window;
  window.intervals = new Map();
  window.setInterval = (work, ms) => {
    const id = start(work, ms);
    intervals.set(id, ms);
    return id;
  };
  window.clearInterval = (id) => {
    intervals.delete(id);
    stop(id);
  };
}`;

t.test('a paused page without downloads has no timer that fires every second', withChromium, async (t) => {
  const house = await toneHouse(t, [ALBUM]);
  const phone = await Phone.start(t, house);
  await phone.page.addInitScript(WATCH_INTERVALS);
  await phone.open(house.albumPath(ALBUM.name));
  const quickPeriods = () => phone.page.evaluate<number[]>('[...intervals.values()].filter((ms) => ms <= 1000)');
  const tapInAlbum = (name: string) =>
    phone.page.locator('main').getByRole('button', { name, exact: true }).first().tap();

  for (const time of ['first', 'second']) {
    await tapInAlbum(common.play);
    await phone.hears('Kettle');
    t.ok((await quickPeriods()).includes(250), `the seek bar moves the ${time} time`);
    await tapInAlbum(common.pause);
    t.strictSame(...(await eventually(quickPeriods, [])));
  }
  t.strictSame(phone.errors, []);
});

t.test("tapping the pause icon in a song's row doesn't also play the row", withChromium, async (t) => {
  const house = await toneHouse(t, [ALBUM]);
  const phone = await Phone.start(t, house);
  await phone.open(house.albumPath(ALBUM.name));
  const row = phone.page.locator('main .song').first();
  await row.locator('.song-title').tap();
  await phone.hears('Kettle');
  await row.getByRole('button', { name: common.pause }).tap();
  await row.getByRole('button', { name: labels.songMenu.playNow('Kettle') }).waitFor();
  t.equal(await phone.hears(''), '');
});
