// Adding songs to playlists and opening daily mixes while no computer is in reach.
import tap from 'tap';
import { Phone } from '../away-parts/phone.ts';
import { toneHouse } from '../away-parts/phone-music.ts';
import { read } from '../away-parts/tasks-house.ts';
import { startLibrary } from '../away-parts/tasks-library.ts';
import { withChromium } from '../engine-parts/browser.ts';
import { WINDOW } from './house.ts';
import { labels } from './labels.ts';
import { titlesBecome } from './visitor.ts';

void tap.test('songs that are added to playlists offline show at once, and sync later', withChromium, async (t) => {
  const house = await toneHouse(t);
  const create = async (name: string): Promise<string> =>
    (await house.api('playlists', { name, songs: [house.songId('Low Tide')] })).id;
  const [gone, trip, chores] = [await create('Gone'), await create('Trip'), await create('Chores')];
  const phone = await Phone.start(t, house);
  const shown = () => phone.page.locator('.item-list .song-title').allTextContents();
  const choose = async (title: string, playlist: string): Promise<void> => {
    await phone.page.locator('main .song', { hasText: title }).locator('[aria-haspopup]').tap();
    await phone.page.getByRole('menuitem', { name: labels.songMenu.addToPlaylist }).tap();
    await phone.page.getByRole('dialog').getByRole('button', { name: playlist }).tap();
  };
  await phone.download(`/playlists/${trip}`);
  await phone.download(house.albumPath(WINDOW.name));
  phone.link.set('refuse');
  await phone.restart();

  await phone.go(house.albumPath(WINDOW.name));
  for (const name of ['Gone', 'Trip', 'Chores']) {
    await choose('Kettle', name);
    await phone.page.getByText(labels.playlists.added(1, name)).waitFor();
  }
  await phone.restart();
  await phone.go(`/playlists/${trip}`);
  await titlesBecome(shown, ['Low Tide', 'Kettle']);
  await choose('Kettle', 'Trip');
  await phone.tap(labels.playlists.addAnyway);
  await titlesBecome(shown, ['Low Tide', 'Kettle', 'Kettle']);
  await phone.tap(labels.common.undo);
  await titlesBecome(shown, ['Low Tide', 'Kettle']);

  await house.api(`playlists/${gone}/delete`, {});
  phone.link.set('pass');
  await phone.page.getByText(labels.playlists.notAdded('Kettle', 'Gone')).waitFor();
  for (const id of [chores, trip]) {
    const saved = async () => (await read(house, `playlists/${id}`)).items.map(({ song }: any) => song.title);
    await titlesBecome(saved, ['Low Tide', 'Kettle']);
  }

  await phone.go('/downloads');
  await house.api(`playlists/${trip}/delete`, {});
  const restored = await house.api(`playlists/${trip}/restore`, {});
  await phone.page.locator(`main a[href="/playlists/${restored.id}"]`).first().waitFor();
  t.equal(await phone.page.locator('.downloads li').count(), 2, 'a download follows its playlist out of the trash');
  t.strictSame(phone.errors, []);
});

void tap.test('a mix is marked as downloaded once it is stored, and shuffles offline', withChromium, async (t) => {
  const house = await startLibrary(t);
  const path = house.pathOf('/mixes/:id');
  const { suggestions } = await house.api(path.slice(1));
  const phone = await Phone.start(t, house);
  await phone.go(path);
  await phone.page.evaluate(`{
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function (value, key) {
      if (key[0] !== 'list') return put.call(this, value, key);
      IDBObjectStore.prototype.put = put;
      throw new DOMException('full', 'QuotaExceededError');
    };
  }`);
  await phone.tap(labels.downloads.download);
  await phone.page.locator('.toast').waitFor();
  t.ok(
    await phone.page.getByRole('button', { name: labels.downloads.download }).isVisible(),
    'a failure marks nothing',
  );

  await phone.download(path);
  phone.link.set('refuse');
  await phone.restart();
  await phone.page.locator('main a[href*="/mixes/"]').first().tap();
  await phone.tap(labels.common.shuffle);
  await phone.hears(...suggestions.map(({ song }: any) => song.title));
  await phone.restart();
  await phone.go(path);
  await phone.page.locator('main:has(.basis) .song').first().waitFor();
  t.strictSame(phone.errors, []);
});
