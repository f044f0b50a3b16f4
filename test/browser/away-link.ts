// What the phone does when its link fails in the middle of something.
import t from 'tap';
import { until } from '../lab/until.ts';
import { SALT, WINDOW } from './app-parts/house.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { Phone } from './away-parts/phone.ts';
import { withChromium } from './engine-parts/browser.ts';

t.test('a song resumes after a gap, and a like survives closing the page', withChromium, async (t) => {
  const house = await toneHouse(t);
  const phone = await Phone.start(t, house);
  await phone.download(house.albumPath(WINDOW.name));
  await phone.go(house.albumPath(SALT.name));
  await phone.page.getByText('Low Tide').first().waitFor();
  await phone.page.route('**/audio*', (route) => route.abort());
  await Promise.all([phone.page.waitForRequest('**/audio*'), phone.tap('Play')]);
  await phone.page.locator('.player [aria-label=Pause]').waitFor();
  phone.link.set('refuse');
  await phone.page.locator('.player [aria-label=Play]').waitFor();
  await phone.page.unrouteAll();
  phone.link.set('pass');
  await phone.hears(...Object.keys(SALT.songs));

  await phone.go(house.albumPath(WINDOW.name));
  await phone.page.getByRole('heading', { name: WINDOW.name }).waitFor();
  phone.link.set('drop');
  await phone.tap('Like this album');
  await phone.page.goto('about:blank');
  phone.link.set('refuse');
  phone.link.set('pass');
  await phone.open();
  const liked = async (): Promise<number> => {
    const { albums, songs } = await house.api('stars/ids');
    return albums.length + songs.length;
  };
  t.equal((await until('the like arrives', liked, Boolean)).value, 1);
});

t.test('an unlike shows while it waits to be sent, until a later like overrules it', withChromium, async (t) => {
  const house = await toneHouse(t);
  const phone = await Phone.start(t, house);
  const [song = '', bystander = ''] = Object.keys(WINDOW.songs);
  const rowOf = (title: string) => phone.page.locator('main .song', { hasText: title });
  const shows = (title: string, isLiked: boolean) =>
    rowOf(title).locator(`.love[aria-pressed=${isLiked}]`).waitFor({ state: 'attached' });
  const likeOnComputer = (title: string, starred: boolean) =>
    house.api('stars', { songs: [house.songId(title)], starred });
  await likeOnComputer(song, true);
  await phone.download(house.albumPath(WINDOW.name));
  await shows(song, true);
  phone.link.set('refuse');
  await rowOf(song).locator('[aria-haspopup=menu]').tap();
  await phone.page.getByRole('menuitem', { name: 'Remove from Liked Songs' }).tap();
  await shows(song, false);
  await phone.page.goto('about:blank');

  await likeOnComputer(song, false);
  await likeOnComputer(song, true);
  await likeOnComputer(bystander, true);
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await phone.page.route('**/api/stars', (route) => released.then(() => route.continue()));
  phone.link.set('pass');
  await phone.open(house.albumPath(WINDOW.name));
  await shows(bystander, true);
  await t.resolves(shows(song, false), "the unlike shows among the computer's likes");
  release();
  await t.resolves(shows(song, true), 'the later like wins');
});
