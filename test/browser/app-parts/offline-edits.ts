// Tests playlist edits, autoplay and daily mixes while no computer is in reach.
import tap from 'tap';
import { Phone } from '../away-parts/phone.ts';
import { toneHouse } from '../away-parts/phone-music.ts';
import { read } from '../away-parts/tasks-house.ts';
import { startLibrary } from '../away-parts/tasks-library.ts';
import { withChromium } from '../engine-parts/browser.ts';
import { faultsOf } from './accessibility.ts';
import { WINDOW } from './house.ts';
import { labels } from './labels.ts';
import { becomesTrue, titlesBecome } from './visitor.ts';

void tap.test('songs that are added to playlists offline show at once, and sync later', withChromium, async (t) => {
  const house = await toneHouse(t);
  const create = async (name: string): Promise<string> =>
    (await house.api('playlists', { name, songs: [house.songId('Low Tide')] })).id;
  const gone = await create('Gone');
  const trip = await create('Trip');
  const chores = await create('Chores');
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

void tap.test('playlists are created and trimmed offline, and autoplay follows them', withChromium, async (t) => {
  const house = await toneHouse(t);
  await house.api('autoplay', { isOn: true });
  await house.api('hidden', { songs: [house.songId('Seven Spoons')], hidden: true });
  const gone = (await house.api('playlists', { name: 'Gone', songs: [house.songId('Kettle')] })).id;
  const phone = await Phone.start(t, house);
  const shown = () => phone.page.locator('.item-list .song-title').allTextContents();
  const dialog = () => phone.page.getByRole('dialog');
  const remove = async (title: string): Promise<void> => {
    await phone.page.locator('.item-list .song', { hasText: title }).locator('[aria-haspopup]').tap();
    await phone.page.getByRole('menuitem', { name: labels.playlists.takeOut }).tap();
  };
  const create = async (name: string): Promise<void> => {
    await dialog().getByRole('textbox').fill(name);
    await phone.page.keyboard.press('Enter');
  };
  await phone.download(`/playlists/${gone}`);
  await phone.download(house.albumPath(WINDOW.name));
  phone.link.set('refuse');
  await phone.restart();

  await phone.go(`/playlists/${gone}`);
  await remove('Kettle');
  await phone.page.getByText(labels.playlists.empty, { exact: true }).waitFor();
  await phone.tap(labels.common.undo);
  await remove('Kettle');
  await phone.go('/playlists');
  await phone.tap(labels.playlists.new);
  await create('gone');
  await dialog().getByText(labels.errors.EXISTS).waitFor();
  t.strictSame(await faultsOf(phone.page), []);
  await create('Picnic');
  await phone.tap(labels.playlists.findSongs);
  for (const name of ['Kettle', 'Blue Plates']) {
    await dialog().getByRole('searchbox').fill(name);
    await dialog().getByRole('button', { name }).tap();
  }
  await titlesBecome(shown, ['Kettle', 'Blue Plates']);

  await phone.restart();
  await phone.go('/playlists');
  await phone.page.locator('main .playlist-tiles a', { hasText: 'Picnic' }).tap();
  await remove('Blue Plates');
  await titlesBecome(shown, ['Kettle']);
  await phone.page.locator('.item-list .song-title').tap();
  await phone.hears('Kettle');
  await phone.page.locator('.player').getByRole('button', { name: 'Next' }).tap();
  await phone.hears('Blue Plates');

  await house.api(`playlists/${gone}/delete`, {});
  phone.link.set('pass');
  await phone.page.getByText(labels.playlists.notRemoved('Gone')).waitFor();
  await becomesTrue(phone.page, "!Object.keys(localStorage).some((key) => key.startsWith('unsent-playlists/'))");
  const [saved, ...others] = await house.api('playlists');
  t.strictSame([saved.name, saved.songs, others], ['Picnic', 1, []]);
  await house.api(`playlists/${saved.id}/add`, { songs: [house.songId('Low Tide')] });
  await titlesBecome(shown, ['Kettle', 'Low Tide']);
  await phone.hears('Blue Plates');
  await phone.go('/downloads');
  await phone.page.locator(`main a[href="/playlists/${saved.id}"]`).first().waitFor();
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

void tap.test('a song that is hidden while its mix is open stays out of Save as playlist', withChromium, async (t) => {
  const house = await startLibrary(t);
  const path = house.pathOf('/mixes/:id');
  const before = await house.api('playlists');
  const { suggestions, mix } = await house.api(path.slice(1));
  const phone = await Phone.start(t, house);
  await phone.go(path);
  await phone.page.locator('main:has(.basis) .song').first().waitFor();

  await house.api('hidden', { songs: [suggestions[0].song.id], hidden: true });
  await phone.page.locator('main .song.away').waitFor();
  await phone.tap(labels.mixes.keep);
  await phone.page.locator('.toast').waitFor();
  const saved = (await house.api('playlists')).find(({ id }: any) => !before.some((one: any) => one.id === id));
  t.equal(saved.songs, mix.songs - 1);
});
