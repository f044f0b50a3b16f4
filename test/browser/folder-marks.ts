// Showing a music folder and making a library, in the settings of a computer.
import { fill, song } from '../fixtures/backups/backup-disks.ts';
import { eventually } from '../fixtures/clients/listener.ts';
import { librarySizesIn, shownPathsIn } from '../fixtures/folder-registers.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { home } from '../fixtures/whole-peer.ts';
import { appTest } from './app-parts/app-test.ts';

appTest('a folder is shown and hidden, and one inside it becomes a library and stops being one', async (t, watch) => {
  const folders = await home(t);
  await fill(folders.music, { 'Children/Bears/one.flac': song(1), 'two.flac': song(2) });
  const peer = await settledPeer(t, folders);
  const { store } = await peer.core.session();
  const url = `${peer.httpUrl}/house/this-computer#folders`;
  const page = await watch.visit(url, { name: 'Anna', loginLink: peer.loginLink() });
  const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();

  const names = { name: 'Show folder and file names' };
  await page.getByRole('switch', names).click();
  t.strictSame(...(await eventually(() => shownPathsIn(store), ['Children/Bears/one.flac', 'two.flac'])));

  await press('Make a library');
  await press('Children');
  await page.getByRole('button', { name: 'Bears' }).waitFor();
  await press('Choose this folder');
  await page.getByRole('textbox', { name: 'Library name' }).fill('Kids');
  await press('Save');
  t.strictSame(...(await eventually(() => librarySizesIn(store), { Kids: 1 })));

  await peer.core.people(({ privacy, profiles }) => privacy.limitToLibraries(profiles.named('Ben'), ['Kids']));
  watch.expect(/status of 400/);
  await press(/^Undo library/);
  const question = page.getByRole('dialog', { name: 'End this library?' });
  await question.getByText('Those who are limited to Kids will lose its songs: Ben.').waitFor();
  t.strictSame(await librarySizesIn(store), { Kids: 1 });
  await question.getByRole('button', { name: 'Undo library' }).click();
  t.strictSame(...(await eventually(() => librarySizesIn(store), {})));
  await page.getByRole('switch', { ...names, checked: true }).click();
  t.strictSame(...(await eventually(() => shownPathsIn(store), [])));
});
