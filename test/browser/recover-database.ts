// Recovering a damaged database with the button on House.
import { encode } from '../../lib/codec.ts';
import { openDatabase } from '../../storage/database.ts';
import { song, withMusic } from '../fixtures/backups/backup-disks.ts';
import { addPeople } from '../fixtures/private-house.ts';
import { PROGRAM, quickly } from '../fixtures/command.ts';
import { hasSongs } from '../fixtures/houses/lost-house.ts';
import { startProgram } from '../fixtures/released.ts';
import { GROUP } from '../fixtures/whole-peer.ts';
import { appTest } from './app-parts/app-test.ts';
import { button, doubleTaps, tapsTaken } from './app-parts/tap-twice.ts';

appTest('the owner of a lone private house recovers its database without a terminal', async (t, watch) => {
  const attic = await withMusic(t, 'attic', { '1.flac': song(1) });
  const { api, data, peer } = attic;
  await api.post('network/close', {});
  await addPeople(peer, { Anna: 'owner', Ben: 'member' });
  await hasSongs(attic, 1);
  const [{ id }] = (await api.get('songs')).songs;
  await api.act('playlists', { name: 'Marsh', songs: [id] });
  await peer.core.backups.automatic.saveToday();
  await peer.stop();
  const database = await openDatabase(data);
  const item = (await database.keys().all()).find((row) => /^!registers@.*!item\//.test(row));
  await database.put(item as string, encode('nonsense'));
  await database.close();

  const { http } = await startProgram(t, PROGRAM, ['--data', data, '--group', `${GROUP.host}:${GROUP.port}`]);
  const page = await watch.open();
  const dialog = page.getByRole('dialog');
  await page.goto(/http\S+/.exec((await quickly('login', '--data', data)).stdout)?.[0] as string);
  await page
    .getByText(/database on attic is damaged/)
    .first()
    .waitFor();
  await page.goto(`${http}/house`);
  await page.getByRole('button', { name: 'Recover database' }).first().click();
  await dialog.getByText('Passwords and recent privacy changes may be lost').waitFor();
  // The page may repeat its request while the peer restarts.
  t.equal(await tapsTaken(button(dialog, 'Recover database')), 1, 'a double tap starts one recovery');
  await dialog.getByRole('radio', { name: 'Anna' }).check();
  await dialog.locator('[type=password]').fill('a brand new password');
  await doubleTaps(t, watch, page).tapTwice(button(dialog, 'Finish restoring'), /database\/recover$/);
  await dialog.getByText(/\/invit\w+#./).waitFor();
  await page.getByRole('button', { name: 'Recover database', includeHidden: true }).waitFor({ state: 'detached' });
  t.match(await (await page.request.get(`${http}/api/session`)).json(), { machine: true, user: { name: 'Anna' } });
  // Requests fail while the peer restarts.
  t.strictSame(
    watch.errors.splice(0).filter((error) => !/Failed to load resource/.test(error)),
    [],
  );
});
