// A button that creates, restores or deletes acts once on a double tap, on every page. Toggles act on every tap.
// The other pages are in double-taps-upkeep.ts and double-taps-people.ts.
import type { Locator } from 'playwright-core';
import { contentId } from '../../lib/ids.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { asMachine, PASSWORD } from '../fixtures/private-house.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { addAlbums, knowsSongs, SALT, WINDOW } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { makePrivate } from './app-parts/login.ts';
import { button, doubleTaps, secondClick } from './app-parts/tap-twice.ts';
import { PHONE, shows } from './app-parts/visitor.ts';

const BOOK = { name: 'Tide Tables', artist: 'Ida Wren', genre: 'Audiobook', songs: { 'Tide Chapter': 5 } };

appTest('double taps', async (t, watch) => {
  const where = await home(t);
  await addAlbums(where, [WINDOW, SALT, BOOK]);
  const peer = await settledPeer(t, where, { roles: ['users', 'recommendations'], graceMs: 100 });
  await knowsSongs(peer, 7);
  const ask = async (path: string, body?: object): Promise<any> => (await asMachine(peer, `/api/${path}`, body)).json;
  const songs = await songsOf(peer);
  const songOf = (title: string) => songs.find((song) => song.title === title)!;

  // The page shows no QR code at 127.0.0.1, but it does at this name for the same address.
  const url = peer.httpUrl.replace('127.0.0.1', 'hall.localhost');
  const page = await watch.visit(`${peer.httpUrl}/playlists`, { name: 'Anna', loginLink: peer.loginLink() });
  const main = page.locator('main');
  const dialog = page.getByRole('dialog');
  const item = (name: string): Locator => page.getByRole('menuitem', { name, exact: true });
  const { posts, step, tapTwice } = doubleTaps(t, watch, page);

  await step('Playlists: a form, a menu item, Undo and Put back', async () => {
    await button(main, labels.playlists.new).click();
    await dialog.getByRole('textbox').fill('Road');
    await tapTwice(button(dialog, 'Create'), /playlists$/);
    await button(main, 'More options for Road').click();
    await tapTwice(item('Delete playlist'), /delete$/);
    await tapTwice(button(page.locator('.toast'), /^Undo/), /restore$/);

    await button(main, 'More options for Road').waitFor();
    const id = page.url().split('/').at(-1);
    watch.expect(/status of 404.*\/api\/playlists/);
    await ask(`playlists/${id}/delete`, { profile: 'Anna' });
    await main.getByText('Playlist not found').waitFor();
    const restored = await ask(`playlists/${id}/restore`, {});
    await button(main, 'More options for Road').waitFor();

    await ask(`playlists/${restored.id}/delete`, { profile: 'Anna' });
    await go(page, '/recovery');
    await tapTwice(button(main, 'Put back Road'), /restore$/);
  });

  await step('the editor of smart playlists', async () => {
    await go(page, '/playlists/smart?name=Clever');
    await tapTwice(main.locator('form [type=submit]'), /playlists$/);
  });

  await step('Album: likes, Add to playlist and Edit info', async () => {
    await go(page, `/albums/${songOf('Kettle').albumId}`);
    const row = main.locator('.song', { hasText: 'Kettle' });
    await row.hover();
    await tapTwice(row.locator('[aria-pressed]').first(), /stars$/, 2);
    await button(row, /^More/).click();
    await page.getByRole('menuitem', { name: 'Add to playlist' }).click();
    await dialog.getByRole('textbox').fill('Tea');
    await tapTwice(button(dialog, 'Create “Tea”'), /playlists$/);

    await button(main, /^More/).click();
    await page.getByRole('menuitem', { name: 'Edit info' }).click();
    const name = dialog.getByRole('textbox', { name: 'Album', exact: true });
    await name.fill('   ');
    await name.and(page.locator(':invalid')).waitFor();
    await name.fill('Larder');
    await tapTwice(dialog.locator('[type=submit]'), /corrections$/);
    await main.getByRole('heading', { name: 'Larder' }).waitFor();
  });

  await step('Delete file, and the trash', async () => {
    for (const next of ['Put back Kettle', 'Delete Kettle permanently']) {
      await go(page, '/songs');
      const row = main.locator('.song', { hasText: 'Kettle' });
      await row.hover();
      await button(row, /^More/).click();
      await item('Delete file').click();
      await tapTwice(button(dialog, 'Delete 1 file'), /files\/delete$/);
      await go(page, '/recovery');
      await button(main, next).waitFor();
      t.equal((await ask('trash?q=larder')).total, 1, 'the trash has the edited name');
      if (next.startsWith('Delete')) await button(main, next).click();
      await tapTwice(
        next.startsWith('Delete') ? button(dialog, 'Delete') : button(main, next),
        /trash\/(put-back|remove)$/,
      );
    }
  });

  await step('Stations', async () => {
    await go(page, '/stations');
    await button(main, 'Add station').click();
    await dialog.getByRole('textbox', { name: 'Name' }).fill('Jazz');
    await dialog.getByRole('textbox', { name: 'Stream address' }).fill(`${peer.httpUrl}/jazz`);
    await tapTwice(button(dialog, 'Save'), /stations$/);
    await button(main, 'Remove Jazz').click();
    await tapTwice(button(dialog, 'Remove'), /remove$/);
  });

  await step('Alarms', async () => {
    const speaker = await fetch(`${peer.httpUrl}/api/events?device=${contentId('speaker')}&type=speaker`);
    try {
      await go(page, '/alarms');
      await button(main, 'Add alarm').click();
      await tapTwice(button(dialog, 'Save'), /alarms$/);
      await tapTwice(main.getByRole('switch'), /alarms$/, 2);
      await button(main, 'Edit').click();
      await tapTwice(button(dialog, 'Remove'), /alarms\/remove$/);
    } finally {
      await speaker.body?.cancel();
    }
  });

  await step('Settings: hidden music', async () => {
    await ask('hidden', { profile: 'Anna', songs: [songOf('Driftwood').id], hidden: true });
    await go(page, '/settings');
    await page.locator('#never .setting-opener').click();
    await tapTwice(page.locator('#never li button'), /hidden$/);
  });

  await step('Import and Wishlist', async () => {
    await go(page, '/import');
    const buffer = Buffer.from('Title,Artist,Album\nCliff,Ivo,Rocks\nDriftwood,Marta Quill,Salt Hours');
    await main.locator('input[type=file]').first().setInputFiles({ name: 'Mine.csv', mimeType: 'text/csv', buffer });
    await tapTwice(button(main, labels.imports.apply), /apply$/);
    await go(page, '/wishlist');
    await main.locator('.wishlist-row').getByText('Rocks').click();
    await tapTwice(button(main, labels.wishlist.notWanted), /dismiss$/);
    await go(page, '/import');
    await button(main.locator('.import-past'), /^Undo/).click();
    await tapTwice(button(dialog, labels.imports.undoAction), /undo$/);
  });

  await step('This computer', async () => {
    await go(page, '/house/this-computer');
    await page.locator('#folders .setting-opener').click();
    await tapTwice(button(main, /^(Rescan|Scan)/), /rescan$/);
  });

  await step('the queue and a radio', async () => {
    await go(page, '/albums');
    await button(main, `Play ${SALT.name}`).click();
    await shows(page, 'Low Tide');
    await page.locator('.player button[aria-label=Next]').dblclick();
    await shows(page, 'Driftwood');

    await go(page, `/albums/${songOf('Driftwood').albumId}`);
    const row = main.locator('.song', { hasText: 'Driftwood' });
    await row.hover();
    await button(row, /^More/).click();
    await page.getByRole('menuitem', { name: 'Hide song' }).click();
    await button(page.locator('.toast'), /^Undo/).click();
    await watch.settled(page);
    await shows(page, 'Driftwood');

    await go(page, '/playing');
    await tapTwice(button(page, 'Save as playlist'), /playlists$/);
    await go(page, `/radio/${songOf('Low Tide').id}`);
    await main.locator('.lamp').first().click();
    await tapTwice(button(main, 'Save as playlist'), /playlists$/);
  });

  await step('a double click whose first click has already been answered', async () => {
    await button(page.locator('.toast'), /^Undo/).click();
    await watch.settled(page);
    posts.length = 0;
    await button(main, 'Save as playlist').click();
    await watch.settled(page);
    await secondClick(page);
    await watch.settled(page);
    t.equal(posts.filter((path) => path === '/api/playlists').length, 1);
  });

  const phone = await watch.open({ ...PHONE, viewport: { width: 320, height: 640 } });

  await step('Party, with a guest in an open house', async () => {
    await go(page, '/party');
    await tapTwice(button(main, 'Start a party'), /party$/);

    watch.expect(/status of 40[09].*\/party\/enter$/);
    await watch.visit(`${url}/party#guest`, { page: phone });
    for (const name of ['  ', 'anna', 'Mia']) {
      await phone.getByRole('textbox', { name: 'Your name' }).fill(name);
      await button(phone, 'Join').click();
      await watch.settled(phone);
    }
    await phone.getByRole('searchbox').fill('tide');
    await button(phone, /^Add Low Tide/).waitFor();
    t.equal(await phone.getByText('Tide Chapter').count(), 0, 'books are not offered');
    await ask('party/songs', { profile: 'Anna', songs: [songOf('Blue Plates').id] });
    await phone.goto(`${url}/`);
    await go(phone, '/party');
    await button(phone, /^Vote for Blue Plates/).waitFor();
    t.equal(await button(phone, /^(Remove|Control playback)/).count(), 0, "a guest has no host's controls");

    await tapTwice(button(main, /^Remove Blue Plates/), /party\/remove$/);
    await tapTwice(button(main, 'Remove Mia'), /party\/guests$/);
    await button(main, 'End party').click();
    await tapTwice(button(dialog, 'End party'), /party\/end$/);
    await phone.goto(`${url}/icon.svg`);
    await phone.goto(`${url}/party#guest`);
    await phone.getByRole('heading', { name: 'The party has ended' }).waitFor();
  });

  await step('a playlist on a phone shows its search', async () => {
    const { id } = await ask('playlists', { profile: 'Anna', name: 'Sea' });
    await ask(`playlists/${id}/add`, { profile: 'Anna', songs: [songOf('Driftwood').id, songOf('Low Tide').id] });
    await watch.visit(`${url}/playlists/${id}`, { name: 'Anna', page: phone });
    await button(phone, 'Search and sort').tap();
    await phone.keyboard.type('drift');
    await go(phone, '/albums');
    await phone.getByText(SALT.name).first().waitFor();
    await phone.getByRole('heading', { name: 'Sea' }).waitFor({ state: 'detached' });
    await phone.goBack();
    t.equal(await phone.getByRole('searchbox', { name: 'Search in playlist' }).inputValue(), 'drift');
    await phone.close();
  });

  await step('a private house: invitations and app passwords', async () => {
    await page.goto(`${peer.httpUrl}/icon.svg`);
    await makePrivate(peer);
    await watch.visit(`${peer.httpUrl}/house`, { name: 'Nora', password: PASSWORD, page });
    await page.locator('#people .setting-opener[aria-expanded=false]').evaluateAll((all: any[]) => all[0]?.click());
    await button(main, 'Invite a person').click();
    await dialog.getByLabel('Name').first().fill('Gil');
    await tapTwice(dialog.locator('[type=submit]'), /invitations$/);
    await page.keyboard.press('Escape');

    await go(page, '/settings');
    await page.locator('#apps .setting-opener').click();
    await page.locator('#apps [name=label]').fill('Car');
    await tapTwice(button(main, 'Create password'), /app-password$/);
    await button(main, /: Car$/).click();
    await tapTwice(dialog.locator('.bad'), /app-remove$/);
  });
});
