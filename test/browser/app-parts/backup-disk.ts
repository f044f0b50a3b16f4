// Restoring from a backup disk, and adding and forgetting one.
import { mkdir, readdir, rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { dataOn, hasSongs, lostHouse } from '../../fixtures/houses/lost-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { addAlbums, WINDOW } from './house.ts';
import { PHONE } from './visitor.ts';

appTest('the first run restores a private house from its backup disk', async (t, watch) => {
  // The page may still be asking for Guest's data when the house becomes private.
  watch.expect(/status of 403.*profile=Guest/);
  const { disk, files, data } = await lostHouse(t, { songs: 2, isPrivate: true });
  const fresh = await computer(t, 'fresh');
  const { api, peer } = fresh;
  const page = await watch.visit(peer.loginLink());
  const dialog = page.getByRole('dialog');
  const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
  await page.getByRole('link', { name: 'Restore from a backup' }).click();
  await page.getByLabel('Or enter a folder’s path').fill(disk);
  await page.getByRole('button', { name: 'Find backup' }).click();
  await page.getByRole('button', { name: 'Restore everything' }).click();
  const to = `${fresh.music}-restored`;
  await page.getByLabel('Folder on fresh').fill(to);
  await press('Make private and restore');
  await dialog.getByRole('radio', { name: 'Anna' }).check();
  await dialog.locator('[type=password]').fill('a brand new password');
  await press('Make private and restore');
  await page.locator('.restore-progress').getByText(to).waitFor();
  await hasSongs(fresh, 2);
  t.strictSame([peer.core.open, await hashesIn(to), await dataOn(fresh)], [false, files, data]);

  await page.getByRole('button', { name: /Invit.* Benji/ }).click();
  await dialog.getByText(/\/invit\w+#./).waitFor();
  await page.reload();
  await page.getByRole('button', { name: /Invit.* Benji/ }).click();
  await dialog.locator('[type=submit]').click();
  await dialog.getByText(/\/invit\w+#./).waitFor();
  await press('Close');
  t.equal(await page.getByRole('radiogroup').getByRole('radio', { checked: true }).count(), 0);
  await page.getByRole('radio', { name: 'Yes, include them' }).check();
  await page.getByRole('button', { name: 'Done' }).click();
  await page.waitForURL(`${peer.httpUrl}/`);
  await page.goto(`${peer.httpUrl}/house/this-computer#copies`);
  await page.getByText('Last saved').waitFor();

  await peer.core.backups.automatic.saveToday();
  for (const { id } of await api.get('playlists')) await api.post(`playlists/${id}/delete`, {});
  await page.goto(`${peer.httpUrl}/restore`);
  await page.locator('#backups li').getByRole('button').click();
  await dialog.getByLabel('For Anna').check();
  await press('Restore');
  await dialog.waitFor({ state: 'hidden' });
  t.strictSame(
    await dataOn(fresh),
    data.filter((line) => !line.includes('For Ben')),
  );
});

appTest('a connected disk is added from House, appears in the house, and can be forgotten', async (t, watch) => {
  const folders = await home(t);
  await addAlbums(folders, [WINDOW]);
  const disk = join(dirname((await home(t)).music), 'RED');
  await mkdir(disk);
  const drives: string[] = [];
  const { peer, api } = await computer(t, 'laptop', folders, { listDrives: async () => drives });
  const page = await watch.visit(peer.loginLink(), { name: 'Anna', device: PHONE });
  const dialog = page.getByRole('dialog');
  const card = page.locator('#backup-disks .backup-disk');
  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await page.locator('.attention').getByRole('button', { name: 'Add backup disk' }).tap();
  await dialog.getByText('Connect a disk to laptop').waitFor();
  watch.expect(/status of 404.*storage\/disks$/);
  await dialog.getByRole('textbox').fill(`${disk}D`);
  await dialog.getByRole('button', { name: 'Start backup' }).tap();
  await dialog.getByRole('button', { name: 'Create folder and start' }).waitFor();
  t.notOk((await readdir(dirname(disk))).includes('REDD'), 'a mistyped path is questioned');
  drives.push(disk);
  await dialog.getByRole('radio', { name: /^RED .* free of / }).check();
  t.strictSame(await faultsOf(page), []);
  await dialog.getByRole('button', { name: 'Start backup' }).tap();
  await card.getByText('3 of 3 songs · Last full backup').waitFor();
  await card.getByText('You can unplug it from laptop.').waitFor();
  await page.getByRole('heading', { name: 'Your music is safe.' }).waitFor();
  t.notMatch(await page.locator('main').innerText(), /cop(y|ies)|only here/i);
  t.equal(await page.locator('.attention').count(), 0);
  t.strictSame(await faultsOf(page), []);
  t.equal((await api.get('storage/data')).withData, true, 'an open house includes playlists by default');

  for (const name of ['Marsh', 'Kites']) {
    await settled(peer);
    await api.post('playlists', { profile: 'Anna', name });
  }
  await card.getByText('Recent changes aren’t saved yet').waitFor();
  await card.getByRole('button', { name: 'Save now' }).tap();
  await card.getByText('Playlists and likes: Up to date').waitFor();

  await page.goto(`${peer.httpUrl}/recovery`);
  await page.getByRole('button', { name: 'Empty trash' }).tap();
  await dialog.getByText('deleted songs on your backup disks').waitFor();
  await dialog.getByRole('button', { name: 'Empty trash' }).tap();
  await dialog.waitFor({ state: 'hidden' });

  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await rename(disk, `${disk} unplugged`);
  await card.getByText('Unplugged').waitFor();
  await page.locator('.facade li', { hasText: 'RED' }).getByText('Unplugged').waitFor();
  await card.getByRole('button', { name: 'Forget RED' }).tap();
  await dialog.getByText('It may also have unencrypted playlists').waitFor();
  await dialog.getByRole('button', { name: 'Forget' }).tap();
  await card.waitFor({ state: 'detached' });
  await page.getByRole('heading', { name: 'Your music isn’t safe yet.' }).waitFor();
});

appTest('playlists without a backup can be included, and going private asks about that again', async (t, watch) => {
  const folders = await home(t);
  await addAlbums(folders, [WINDOW]);
  const { peer, api } = await computer(t, 'laptop', folders);
  await api.post('storage/disks', { folder: join(dirname((await home(t)).music), 'RED') });
  const page = await watch.visit(peer.loginLink(), { name: 'Anna', device: PHONE });
  const dialog = page.getByRole('dialog');
  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await page.getByText('No current backup on any disk or other computer').waitFor();
  for (const within of [page, dialog]) await within.getByRole('button', { name: 'Include playlists' }).tap();
  await page.getByText('Playlists and likes: Up to date').waitFor();

  await page.getByRole('button', { name: 'Make private' }).tap();
  await dialog.locator('[type=password]').fill('a brand new password');
  await dialog.getByRole('radiogroup', { name: 'on RED?' }).getByLabel('No, only music').check();
  t.strictSame(await faultsOf(page), []);
  await dialog.getByRole('button', { name: 'Make private' }).tap();
  await dialog.getByRole('button', { name: 'Done' }).waitFor();
  t.strictSame([peer.core.open, (await api.get('storage/data')).withData], [false, false]);
});

appTest('forgetting a disk names its user data, and deletes it only on request', async (t, watch) => {
  const folders = await home(t);
  await addAlbums(folders, [WINDOW]);
  const { peer, api } = await computer(t, 'laptop', folders);
  const disk = join(dirname((await home(t)).music), 'RED');
  await api.post('playlists', { profile: 'Anna', name: 'Diary', songs: [] });
  const page = await watch.visit(peer.loginLink(), { name: 'Anna', device: PHONE });
  const dialog = page.getByRole('dialog');
  await page.getByRole('link', { name: 'House', exact: true }).tap();
  for (const deletes of [false, true]) {
    await api.post('storage/disks', { folder: disk, withData: true });
    await page.locator('#backup-disks').getByRole('button', { name: 'Forget RED' }).tap();
    await dialog.getByText('history on it (Anna)').waitFor();
    if (deletes) await dialog.getByRole('switch').check();
    t.strictSame(await faultsOf(page), []);
    await dialog.getByRole('button', { name: 'Forget' }).tap();
    await dialog.waitFor({ state: 'hidden' });
    const names = await readdir(disk, { recursive: true });
    t.equal(
      names.some((name) => name.endsWith('.jsonl.gz')),
      !deletes,
    );
  }
});

appTest("another library's disk can be restored, or get a second backup", async (t, watch) => {
  const { disk } = await lostHouse(t, { songs: 2, isPrivate: false });
  const before = await hashesIn(disk);
  const { peer } = await computer(t, 'fresh');
  const page = await watch.open();
  const dialog = page.getByRole('dialog');
  const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
  const choose = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Add backup disk' }).click();
    await dialog.getByRole('textbox').fill(disk);
    await press('Start backup');
    await dialog.getByText('a backup of another library').waitFor();
  };
  watch.expect(/status of 409.*storage\/disks$/);
  await watch.visit(peer.loginLink(), { name: 'Anna', page });
  await page.getByRole('link', { name: 'Restore from a backup' }).waitFor();
  await page.goto(`${peer.httpUrl}/house`);
  await choose();
  await press('Restore backup');
  await page.locator('#disks').getByText('has 2 songs').waitFor();
  await page.goto(`${peer.httpUrl}/house`);
  t.strictSame(await hashesIn(disk), before);
  await choose();
  await press('Start second backup');
  await page.locator('.backup-disk').waitFor();
  t.strictSame((await readdir(disk)).sort(), ['spotify-peer backup', 'spotify-peer backup (2)']);
});

appTest("a disk that the system can't tell from the music's is confirmed from a phone", async (t, watch) => {
  const folders = await home(t);
  await addAlbums(folders, [WINDOW]);
  const { peer, api } = await computer(t, 'nas', folders, { diskOf: async () => ({ ids: [], isShare: false }) });
  await api.post('storage/disks', { folder: (await home(t)).music });
  const page = await watch.visit(peer.loginLink(), { name: 'Anna', device: PHONE });
  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await page.locator('.attention').getByText('Can’t tell whether').waitFor();
  t.strictSame(await faultsOf(page), []);
  for (const within of [page, page.getByRole('dialog')])
    await within.getByRole('button', { name: 'They’re separate' }).tap();
  await page.getByRole('heading', { name: 'Your music is safe.' }).waitFor();
});
