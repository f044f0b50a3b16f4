// What stays of a person who was removed, or who has logged out.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { wav } from '../../fixtures/audio.ts';
import { asMachine, PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { chooseInPersonMenu, heardTo, PHONE, REFUSED } from './visitor.ts';

appTest("inviting a removed person's name asks whether it is the same person", async (t, watch) => {
  const peer = await privateHouse(t, { Nora: 'owner', Sam: 'member' });
  await peer.core.people(({ accounts }) => accounts.remove(accounts.named('Sam')!.id));
  const page = await watch.visit(`${peer.httpUrl}/house`, { name: 'Nora', password: PASSWORD, device: PHONE });
  const dialog = page.getByRole('dialog');
  const name = dialog.locator('[name=name]');
  const create = dialog.getByRole('button', { name: 'Create invitation' });

  await page.getByRole('button', { name: 'Invite a person' }).tap();
  await name.fill('sam');
  await dialog.getByText('Sam was in this house before. Is this the same person?').waitFor();
  await create.tap();
  await dialog.getByText('No, choose another name').tap();
  await dialog.getByRole('radiogroup').waitFor({ state: 'detached' });
  t.equal(await name.inputValue(), '');
  t.strictSame((await asMachine(peer, '/api/invitations')).json, []);

  await page.keyboard.type('Sam');
  await dialog.getByRole('radio', { name: /^Yes/ }).check();
  await create.tap();
  await dialog.getByText('Invitation for Sam').waitFor();
});

appTest('logging out in one tab stops the music in another', async (t, watch) => {
  const where = await home(t);
  await writeFile(join(where.music, 'a.wav'), wav({ seconds: 120, tags: tags('Lantern') }));
  const peer = await privateHouse(t, { Nora: 'owner' }, where);
  watch.expect(REFUSED);
  const page = await watch.visit(`${peer.httpUrl}/songs`, { name: 'Nora', password: PASSWORD });
  await page.locator('main .song-title', { hasText: 'Lantern' }).dblclick();
  await heardTo(page, 1);

  const other = await page.context().newPage();
  await other.goto(peer.httpUrl);
  await chooseInPersonMenu(other, 'Log out');
  await page.locator('[type=password]').waitFor();
  await watch.settled(page);
  t.equal(await page.evaluate('navigator.mediaSession.playbackState'), 'paused');
  t.notMatch(await page.title(), 'Lantern');
});

appTest('logging out leaves nothing of what the person played or collected in the browser', async (t, watch) => {
  const where = await home(t);
  await writeFile(join(where.music, 'a.wav'), wav({ seconds: 120, tags: tags('Lantern') }));
  const peer = await privateHouse(t, { Nora: 'owner' }, where);
  const songs = (await songsOf(peer)).map(({ id }) => id);
  const playlist = { profile: 'Nora', name: 'Secret crush', visibility: 'private' };
  const { id } = (await asMachine(peer, '/api/playlists', playlist)).json;
  await asMachine(peer, `/api/playlists/${id}/add`, { songs });

  watch.expect(REFUSED);
  const page = await watch.visit(`${peer.httpUrl}/playlists/${id}`, { name: 'Nora', password: PASSWORD });
  await page.locator('main .song-title', { hasText: 'Lantern' }).dblclick();
  await heardTo(page, 1);
  await page.evaluate(`Object.assign(localStorage, {
    playlist: JSON.stringify({ id: '${id}', name: 'Secret crush', account: 'Nora' }),
    searches: JSON.stringify({ profile: 'Nora', queries: ['lantern'] }),
    'unsent/other/1/plays/a': '{}',
  })`);

  await Promise.all([page.waitForEvent('load'), chooseInPersonMenu(page, 'Log out')]);
  await page.locator('[type=password]').waitFor();
  const kept = (await page.evaluate('JSON.stringify({ ...localStorage })')) as string;
  t.notMatch(kept, new RegExp(`Secret crush|lantern|${songs[0]}`, 'i'));
  t.match(kept, 'unsent/other/', "somebody else's unsent play stays");
});
