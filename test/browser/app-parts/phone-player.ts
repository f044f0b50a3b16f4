// Now playing, song menus and reordering on a small phone.
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tap';
import { asMachine } from '../../fixtures/private-house.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { swipe, touch } from './finger.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { labels } from './labels.ts';
import { becomesTrue, drawn, following, PHONE, shows, titlesBecome, type Watch } from './visitor.ts';

const { common, player, songList, songMenu } = labels;
const SMALL = { width: 360, height: 640 };
const LONG = 'Concerto for Two Kettles and a Very Large Orchestra in D minor: II. Largo ma non tanto';
const CONCERTO = {
  name: LONG,
  artist: 'The Royal Philharmonic Orchestra of the Northern Kitchens',
  songs: { [LONG]: 126 },
  words: Array.from({ length: 40 }, (_, i) => `[00:${10 + i}.00]The kettle sings verse ${i}`).join('\n'),
};
const ALBUMS = [CONCERTO, WINDOW, SALT];
const TITLES = ALBUMS.flatMap(({ songs }) => Object.keys(songs));

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const rowOf = (page: Page, title: string): Locator => page.locator('main .song', { hasText: title }).first();

async function openPlaylist(t: Test, watch: Watch): Promise<Page> {
  const peer = await machineWith(t, ALBUMS);
  const all = await songsOf(peer);
  const songs = TITLES.map((title) => all.find((song) => song.title === title)!.id);
  const { id } = (await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Chill', songs })).json;
  const phone = await watch.visit(`${peer.httpUrl}/playlists/${id}`, {
    name: 'Anna',
    device: { ...PHONE, viewport: SMALL },
  });
  await rowOf(phone, 'Blue Plates').evaluate((row: any) => row.scrollIntoView({ block: 'center' }));
  return phone;
}

async function openPlaying(t: Test, watch: Watch): Promise<Page> {
  const phone = await openPlaylist(t, watch);
  await button(phone, songMenu.playNow(LONG)).tap();
  await shows(phone, LONG);
  await phone.getByRole('link', { name: player.open }).tap();
  await phone.locator('.playing-page').waitFor();
  return phone;
}

appTest('Now playing is one screen that keeps its controls in every view', async (t, watch) => {
  const phone = await openPlaying(t, watch);
  for (const size of [SMALL, { width: 640, height: 320 }, { width: 844, height: 390 }]) {
    await phone.setViewportSize(size);
    for (const [label, view] of [
      [player.lyrics, '.lyrics'],
      [player.queue, '.queue'],
      [player.queue, '.playing-cover .cover'],
    ]) {
      await button(phone, label).tap();
      await phone.locator(view).waitFor();
      t.equal(await phone.locator(':is(.lyrics, .queue, .playing-cover):visible').count(), 1);
      const overflows = await phone
        .locator('html, main')
        .evaluateAll((all: any[]) =>
          all.some((one) => one.scrollHeight > one.clientHeight || one.scrollWidth > one.clientWidth),
        );
      t.notOk(overflows, `${view} fits in ${size.width}×${size.height}`);
      for (const name of [common.close, common.pause, player.next]) await button(phone, name).tap({ trial: true });
      if (size === SMALL) t.strictSame(await faultsOf(phone), []);
    }
  }
  t.equal(await phone.locator('.source, .playing-page :is(.lit-window, .rating)').count(), 0, 'it is only about music');
  await phone.getByRole('button', { name: /^More options for Concerto/ }).tap();
  await phone.getByRole('menuitem', { name: songMenu.addToPlaylist }).tap();
  await phone.getByRole('dialog').getByText('Chill').waitFor();
});

appTest('a handle reorders the queue, which scrolls under the finger', async (t, watch) => {
  const phone = await openPlaying(t, watch);
  await button(phone, player.queue).tap();
  await swipe(button(phone, songList.move('Blue Plates')), [0, -20], [0, -75]);
  await titlesBecome(async () => (await following(phone)).slice(0, 2), ['Blue Plates', 'Kettle']);
  const lift = await touch(button(phone, songList.move('Kettle')), [0, 20], [0, 240]);
  await becomesTrue(phone, "document.querySelector('.queue').scrollTop > 0");
  await lift();
});

appTest('a handle reorders a playlist, and a swipe shows what it will do', async (t, watch) => {
  const phone = await openPlaylist(t, watch);
  await swipe(button(phone, songList.move('Blue Plates')), [0, -20], [0, -75]);
  const titles = () => phone.locator('.item .song-title').allTextContents();
  await titlesBecome(titles, [LONG, 'Blue Plates', 'Kettle', ...TITLES.slice(3)]);
  for (const [pixels, hint] of [
    [50, '.swipe-hint:not(.is-ready) .icon'],
    [120, '.swipe-hint.is-ready .icon'],
  ] as const) {
    const lift = await touch(rowOf(phone, 'Seven Spoons'), [pixels, 0]);
    await phone.locator(hint).waitFor();
    await lift();
    await phone.locator('.swipe-hint').waitFor({ state: 'detached' });
  }
  await shows(phone, 'Seven Spoons');
});

appTest('a long press opens a short menu, and Back closes it or ends a selection', async (t, watch) => {
  const phone = await openPlaylist(t, watch);
  const menu = phone.getByRole('menu', { name: 'Blue Plates' });
  const item = (name: string): Locator => phone.getByRole('menuitem', { name });
  const address = phone.url();
  const hold = async (): Promise<void> => {
    const lift = await touch(rowOf(phone, 'Blue Plates'));
    await menu.waitFor();
    // Android sends this to whatever is under the finger by then.
    await menu.dispatchEvent('contextmenu');
    await lift();
    await drawn(phone);
    t.equal(await phone.getByRole('menuitem').count(), 11, 'the menu stays open, with eleven items');
  };
  await hold();
  await phone.goBack();
  await menu.waitFor({ state: 'detached' });

  await hold();
  await item(songList.select).tap();
  await phone.getByRole('toolbar').getByRole('button', { name: common.more }).tap();
  await item(songList.toTop).waitFor();
  t.equal(await phone.getByRole('menuitem').count(), 11);
  await item(songList.toTop).tap();
  await phone.getByRole('toolbar').getByText(songMenu.playNext).waitFor();
  await phone.goBack();
  await phone.getByRole('toolbar').waitFor({ state: 'detached' });
  t.equal(phone.url(), address);
  await shows(phone, player.nothing);

  await button(phone, songMenu.moreAbout('Blue Plates')).tap();
  await item(songMenu.details).tap();
  for (const name of [songMenu.download, songMenu.copyLink]) await button(phone, name).waitFor();
  await button(phone, songMenu.correct).tap();
  await phone.locator('.correct-form').waitFor();
  await phone.goBack();
  await phone.getByRole('dialog').waitFor({ state: 'detached' });
  await rowOf(phone, 'Blue Plates').press('e');
  await phone.locator('.correct-form').waitFor();
});
