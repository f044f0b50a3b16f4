// Correcting a name in Settings.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine, privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { chooseInPersonMenu, heardTo, PHONE, secondOf } from './visitor.ts';

appTest('a corrected name keeps its likes and its music, on all devices', async (t, watch) => {
  const where = await home(t);
  await writeFile(join(where.music, 'a.wav'), wav({ seconds: 120, tags: tags('Lantern') }));
  const peer = await settledPeer(t, where);
  const { value: songs } = await until(
    'the song is scanned',
    () => songsOf(peer),
    ({ length }) => length === 1,
  );
  const like = (starred: boolean) => asMachine(peer, '/api/stars', { profile: 'Ana', songs: [songs[0]!.id], starred });
  await like(true);
  const page = await watch.visit(`${peer.httpUrl}/liked`, { name: 'Ana' });
  const phone = await watch.visit(`${peer.httpUrl}/liked`, { name: 'Ana', device: PHONE });
  await page.locator('.song-title', { hasText: 'Lantern' }).dblclick();
  await heardTo(page, 1);

  await chooseInPersonMenu(page, 'Settings');
  const enter = async (name: string, choice: string) => {
    await page.getByLabel('Your name').fill(name);
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').getByRole('button', { name: choice, exact: true }).click();
  };
  await enter('Anna', 'Rename');
  await page.getByText('Renamed Ana to Anna').waitFor();
  await heardTo(page, (await secondOf(page)) + 2);
  await phone.getByRole('button', { name: /^Anna\b/ }).waitFor();
  const row = phone.locator('main .song-title', { hasText: 'Lantern' });
  await row.waitFor();
  await like(false);
  await row.waitFor({ state: 'detached' });

  await enter('Ben', 'Add a new person');
  await page.getByText('Switched to Ben').waitFor();
  t.has((await asMachine(peer, '/api/profiles')).json[0], { id: 'ana', name: 'Anna' });
});

appTest('a member renames their account on a phone and stays logged in', async (t, watch) => {
  const peer = await privateHouse(t, { Ida: 'owner', Bo: 'member' });
  watch.expect(/status of 409/);
  const page = await watch.visit(`${peer.httpUrl}/settings`, { device: PHONE });
  await page.locator('[name=name]').fill('Bo');
  await page.locator('[type=password]').fill(PASSWORD);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Rename', exact: true }).click();
  await page.getByLabel('New name').fill('Ida');
  await page.keyboard.press('Enter');
  await page.getByText('The name Ida is already taken').waitFor();
  await page.getByLabel('New name').fill('Bodil');
  await page.keyboard.press('Enter');
  await page.getByText('Bodil (you)').waitFor();
  t.strictSame(await peer.core.people(({ accounts }) => accounts.all().map(({ name }) => name)), ['Ida', 'Bodil']);
});
