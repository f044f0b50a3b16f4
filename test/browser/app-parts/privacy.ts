// Privacy in the web app: a private playlist, private listening, and the warnings that go with them.
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { appTest } from './app-test.ts';

appTest('an owner makes a playlist and her listening private, and is warned about the limits', async (t, watch) => {
  const page = await watch.open();
  const peer = await privateHouse(t, { Ida: 'owner', Bo: 'member' });
  await peer.core.people(({ accounts }) => accounts.remove(accounts.all()[1]!.id));
  await page.route('**/api/privacy?*', async (route) => {
    const response = await route.fetch();
    const openComputers = [{ id: '0'.repeat(32), name: 'attic' }];
    await route.fulfill({ response, json: { ...(await response.json()), openComputers } });
  });
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const dialog = page.getByRole('dialog');
  await page.clock.install();
  await watch.visit(`${peer.httpUrl}/playlists`, { page });
  // People take their time to log in. A request that the page makes meanwhile is refused, which fails the whole test.
  await page.locator('[name=name]').fill('Ida');
  await page.clock.runFor(5_000);
  await page.locator('[type=password]').fill(PASSWORD);
  await page.keyboard.press('Enter');

  await press('New');
  await dialog.getByLabel('Playlist name').fill('Presents');
  await dialog.getByLabel('Visibility').selectOption('private');
  await dialog.getByText(/still store private data/).waitFor();
  await dialog.getByRole('alert').getByText(/attic/).waitFor();
  await dialog.getByLabel('Playlist name').press('Enter');
  await page.getByText('Your playlist · Private').waitFor();

  await press('More options for Presents');
  await page.getByRole('menuitem', { name: 'Edit details' }).click();
  await dialog.getByLabel('Description').fill('For December');
  await dialog.getByLabel('Visibility').selectOption('visible');
  await press('Save');
  await page.getByText('For December').waitFor();
  t.match(await peer.core.people(({ playlists }) => playlists.all()), [
    { visibility: 'visible', comment: 'For December' },
  ]);

  await page.goto(`${peer.httpUrl}/settings#history`);
  const saved = page.waitForResponse((response) => response.url().endsWith('/api/privacy'));
  await page.getByLabel('Keep my listening private').click();
  await saved;
  t.ok(await peer.core.people(({ privacy }) => privacy.isListeningPrivate(profileNamed('Ida').profile)));

  await page.goto(`${peer.httpUrl}/house`);
  await press('Invite a person');
  await dialog.getByLabel('Name').fill('bo');
  await dialog
    .getByRole('radiogroup', { name: /Bo\b/ })
    .getByText(/including private/)
    .waitFor();
});
