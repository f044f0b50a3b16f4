// What the phone reports while its link hangs.
import t from 'tap';
import { SOON_MS, until } from '../lab/until.ts';
import { WINDOW } from './app-parts/house.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { Phone } from './away-parts/phone.ts';
import { withChromium } from './engine-parts/browser.ts';

t.setTimeout(180_000);

t.test('a like arrives although the page closed while its request hung', withChromium, async (t) => {
  t.setTimeout(180_000);
  const house = await toneHouse(t, [WINDOW]);
  const phone = await Phone.start(t, house);
  await phone.download(house.albumPath(WINDOW.name));
  phone.link.set('drop');
  await Promise.all([phone.page.waitForRequest('**/api/stars'), phone.tap('Like this album')]);
  await phone.page.goto('about:blank');
  phone.link.set('refuse');
  phone.link.set('pass');
  await phone.open();
  const liked = async (): Promise<number> => {
    const { albums, songs } = await house.api('stars/ids');
    return albums.length + songs.length;
  };
  t.equal((await until('the like arrives', SOON_MS, liked, Boolean)).value, 1);
});
