// On a phone in a private house: saving an album or playlist as files, and showing a mix in music apps.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { APP_MIXES } from '../../lib/music/mix-keys.ts';
import { wav } from '../fixtures/audio.ts';
import { asMachine, PASSWORD, privateHouse } from '../fixtures/private-house.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { appTest } from './app-parts/app-test.ts';
import { labels } from './app-parts/labels.ts';
import { PHONE } from './app-parts/visitor.ts';

const SONGS = 12;
const [, NEW_TO_YOU] = APP_MIXES.keys();

appTest('menus save files, and show a mix in music apps', async (t, watch) => {
  const folders = await home(t);
  for (let i = 0; i < SONGS; i++) {
    const tags = { title: `Song ${i}`, artist: `Artist ${i}`, album: `Album ${i}`, genre: 'Folk' };
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds: 1, frequency: 200 + 10 * i, tags }));
  }
  const peer = await privateHouse(t, { Anna: 'owner' }, folders);
  const song = (await songsOf(peer))[0]!;
  const own = { profile: 'Anna', songs: [song.id] };
  await asMachine(peer, '/api/stars', { ...own, starred: true });
  const { json: playlist } = await asMachine(peer, '/api/playlists', { ...own, name: 'Road', visibility: 'private' });

  const page = await watch.visit(peer.httpUrl, { name: 'Anna', password: PASSWORD, device: PHONE });
  const openMenu = (name: string) =>
    page
      .getByRole('button', { name: labels.songMenu.moreAbout(name) })
      .first()
      .tap();

  for (const [path, name] of [
    [`/albums/${song.albumId}`, song.album],
    [`/playlists/${playlist.id}`, 'Road'],
  ] as const) {
    await page.goto(peer.httpUrl + path);
    await openMenu(name);
    const started = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: labels.songDetails.saveFiles }).tap();
    const download = await started;
    t.ok(download.suggestedFilename().endsWith(`${name}.zip`));
    t.match(await readFile(await download.path(), 'latin1'), `01 - ${song.artist} - ${song.title}.wav`);
  }

  // A mix's position changes when the mixes are rebuilt, so its tile has to name its key.
  await page.goto(peer.httpUrl);
  await page.locator(`main a[href="/mixes/${NEW_TO_YOU}"]`).tap();
  for (const checked of [false, true]) {
    await openMenu(labels.mixes.names.new());
    await page.getByRole('menuitemcheckbox', { name: labels.playlists.showInApps, checked }).tap();
    await page.getByText(checked ? labels.playlists.notInApps : labels.playlists.isInApps).waitFor();
    await watch.settled(page);
  }
});
