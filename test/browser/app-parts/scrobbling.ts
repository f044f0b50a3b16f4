// Connecting to scrobbling services in the settings.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { longSong, scrobbleServer, SECRETS } from '../../fixtures/internet/scrobble-server.ts';
import { TEST_INTERNET } from '../../fixtures/internet/station-server.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { PHONE } from './visitor.ts';

appTest('a person connects to both services, sees waiting and refused plays, and disconnects', async (t, watch) => {
  const server = await scrobbleServer(t);
  const where = await home(t);
  await writeFile(join(where.music, 'Bad.wav'), longSong('Bad', 0));
  const peer = await settledPeer(t, where, { internet: TEST_INTERNET });
  const page = await watch.visit(`${peer.httpUrl}/settings#scrobbling`, { name: 'Anna', device: PHONE });
  await page.getByRole('link', { name: 'Change on' }).waitFor();
  await page.goto(peer.loginLink());
  await page.goto(`${peer.httpUrl}/settings#scrobbling`);
  const row = (name: string) => page.getByRole('group', { name });
  const press = (name: string, within = page.getByRole('dialog')) =>
    within.getByRole('button', { name, exact: true }).click();
  await press('Connect', row('ListenBrainz'));
  await page.getByLabel('User token').fill(SECRETS.token);
  await page.getByLabel('Server address (optional)').fill(server.url);
  await press('Connect');

  await press('Connect', row('Last.fm'));
  await page.getByLabel('API key').fill(SECRETS.apiKey);
  await page.getByLabel('Shared secret').fill(SECRETS.apiSecret);
  await page.getByLabel('Server address (optional)').fill(server.url);
  server.isApproved = false;
  await press('Connect');
  await press('Finish');
  await page.getByText('You haven’t allowed access yet.').waitFor();
  t.match(await page.getByRole('link', { name: 'Open Last.fm' }).getAttribute('href'), `${server.url}/api/auth/`);
  server.isApproved = true;
  await press('Finish');
  await row('Last.fm').getByText(`${peer.core.name} sends your plays`).waitFor();

  await asMachine(peer, '/api/plays', { profile: 'Anna', song: '1'.repeat(32), listenedMs: 1 });
  for (const text of ['Waiting: 1.', 'aren’t in the library']) await row('ListenBrainz').getByText(text).waitFor();
  await eventually(async () => (await songsOf(peer)).length, 1);
  await asMachine(peer, '/api/plays', { profile: 'Anna', song: (await songsOf(peer))[0]?.id, listenedMs: 1 });
  await row('ListenBrainz').getByText('Plays that the service didn’t accept').click();
  t.match(await row('ListenBrainz').getByRole('listitem').innerText(), /^Bad\sSomebody · /);
  await press('Disconnect', row('Last.fm'));
  await press('Disconnect');
  await row('Last.fm').getByText('Not connected').waitFor();
});
