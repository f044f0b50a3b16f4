// Renaming on whole peers: what follows the person, and who may do it.
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { toSubsonicSongId } from '../../../peer/http/subsonic/ids.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { browserOf, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { quickly } from '../../fixtures/command.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { ANNAS_PHONE, Caller, houseWithEveryRole, SECRET } from '../../fixtures/houses/every-role.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const rename = (caller: Caller, from: string, to: string) =>
  caller.ask('POST /api/profiles/rename', { body: { from, to } });

t.test('a renamed account keeps its data, its logins and its privacy', async (t) => {
  const { peer, songs, secret, as, apps } = await houseWithEveryRole(t);
  const [song, other] = songs;
  await as.Anna.ask('POST /api/stars', { body: { profile: 'Anna', songs: [song], starred: true } });
  await as.Anna.ask('POST /api/plays', { body: { profile: 'Anna', song, listenedMs: 1_000 } });
  await as.Anna.follow(t, 'GET /api/events', { query: { device: ANNAS_PHONE } });
  t.equal((await rename(as.Ben, 'Anna', 'Hanna')).status, 403);
  t.equal((await rename(as.Anna, 'Anna', 'Ben')).status, 409);
  t.equal((await rename(as.Anna, 'Anna', 'Mia')).status, 409, 'the name of a party guest');
  t.equal((await rename(as.Nora, 'Nobody', 'Hanna')).status, 404);
  t.has((await rename(as.Anna, 'Anna', 'Hanna')).json, { id: 'anna', name: 'Hanna' });

  await as.Anna.ask('POST /api/stars', { body: { profile: 'Hanna', songs: [other], starred: true } });
  for (const profile of ['Anna', 'Hanna']) {
    const query = { profile };
    t.equal((await as.Anna.ask('GET /api/stars', { query })).json.total, 2);
    t.equal((await as.Anna.ask('GET /api/history', { query })).json.plays, 1);
    t.equal((await as.Anna.ask('GET /api/playlists', { query })).json.length, 2);
    t.equal((await as.Ben.ask('GET /api/stars', { query })).status, 403);
    t.equal((await as.Ben.ask('POST /api/privacy', { body: { profile, privateListening: false } })).status, 403);
    t.equal((await as.Nora.ask('POST /api/users/add', { body: { name: profile, password: PASSWORD } })).status, 409);
  }
  t.has((await apps.Anna.ask('getPlaylist', { id: `pl-${secret}` })).playlist, { name: SECRET.name, owner: 'Anna' });
  await apps.Anna.ask('scrobble', { id: toSubsonicSongId(other as SongId), submission: false });
  t.notMatch(JSON.stringify(await apps.Ben.ask('getNowPlaying')), other);
  t.match(JSON.stringify(await apps.Anna.ask('getNowPlaying')), other);
  t.notMatch((await as.Ben.ask('GET /api/house')).text, other);

  const second = await joined(t, peer);
  const names = async () => (await new Caller(second, second.core.token).ask('GET /api/devices')).text;
  await until('the phone is listed under the new name', names, (text) => text.includes('"Hanna"'));
  const sent = await (await second.core.session()).members.ask(peer.core.id, 'activity', null);
  t.notMatch(JSON.stringify(sent), '"Hanna"', 'computers exchange the name under which older ones find her privacy');
  for (const name of ['Anna', 'Hanna'])
    t.equal((await (await browserOf(second, name)).ask('/api/session')).json.user.name, 'Hanna');
});

t.test('commands and music apps follow a renamed profile, across a restart', async (t) => {
  const where = await home(t);
  const first = await settledPeer(t, where);
  const command = (...args: string[]) => quickly(...args, '--data', where.data);
  await command('profile', 'Ana');
  await command('playlist', 'create', 'Car');
  t.equal((await command('profile', '--rename', 'Ana')).code, 2);
  t.match((await command('profile', '--rename', 'Ana', 'Anna')).stdout, /^Renamed Ana to Anna/);
  await first.stop();

  const peer = await settledPeer(t, where);
  t.match((await command('events')).stdout, /Anna created [^]*renamed ana to Anna/);
  t.match((await command('profile')).stdout, /act as Anna\n/);
  for (const name of ['Ana', 'Anna']) {
    const { playlists } = await (await MusicApp.of(peer, name)).ask('getPlaylists', { username: name });
    t.has(playlists.playlist, [{ name: 'Car', owner: name }]);
  }
  t.equal((await command('playlist', 'delete', 'Car')).code, 0, 'the playlist is still her own');
  t.strictSame((await new Caller(peer).ask('GET /api/profiles')).json, [
    { id: 'ana', name: 'Anna', formerNames: ['Ana'] },
  ]);
});
