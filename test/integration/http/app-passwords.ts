// Music apps on a closed network with accounts: each has a password of its own, on every machine, for as long as it
// counts.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { wav } from '../../fixtures/audio.ts';
import { addPeople, asMachine, browserOf, privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
const closed = (answer: IncomingMessage): Promise<void> =>
  new Promise((resolve) => answer.once('close', () => resolve()));

/** @returns 'ok' or the code of the refusal */
async function ping(peer: Peer, login: Values): Promise<'ok' | number> {
  const { status, error } = await new MusicApp(peer.httpUrl, { v: '1.16.1', c: 'test', ...login }).ask('ping');
  return status === 'ok' ? status : error.code;
}

t.test('an app gets in with its own password, as its person alone, and nothing else gets in', async (t) => {
  const peer = await privateHouse(t, {});
  const {
    value: [ofNetwork],
  } = await until(
    'the network has a password',
    () => peer.core.appPasswords(),
    ({ length }) => length > 0,
  );
  t.equal(await ping(peer, { u: 'whoever', p: ofNetwork }), 'ok', 'it counts while nobody has an account');
  t.equal((await peer.core.status()).network.appPassword, ofNetwork);

  await addPeople(peer, { Anna: 'owner', Ben: 'member' });
  const anna = await browserOf(peer, 'Anna');
  const { json: made } = await anna.ask('/api/users/app-password', { user: 'ben', label: 'Phone' });
  t.match(made, { user: 'Ben', label: 'Phone', password: /^(\w{5}-){5}\w{5}$/ });
  const { password } = made;
  const cases: readonly (readonly [what: string, answer: 'ok' | number, login: Values])[] = [
    ['the password', 'ok', { u: 'ben', p: password }],
    ['a token of it', 'ok', { u: 'Ben', t: md5(`${password}salt`), s: 'salt' }],
    ['a key, which needs no name', 'ok', { apiKey: password }],
    ['the name of another person', 40, { u: 'anna', p: password }],
    ["the person's own password", 40, { u: 'ben', p: PASSWORD }],
    ['the password of the network', 40, { u: 'ben', p: ofNetwork }],
    ['a wrong key', 44, { apiKey: `${password}x` }],
  ];
  const answers = await Promise.all(cases.map(([, , login]) => ping(peer, login)));
  for (const [i, [what, answer]] of cases.entries()) t.equal(answers[i], answer, what);
  t.equal((await peer.core.status()).network.appPassword, null);
  const { tokenInfo } = await new MusicApp(peer.httpUrl, { apiKey: password }).ask('tokenInfo');
  t.equal(tokenInfo.username, 'Ben');

  const today = new Date().toISOString().slice(0, 10);
  const lastUse = async (): Promise<string> => (await asMachine(peer, '/api/users')).json[1].apps[0].lastUsedOn;
  await until('the day of the last use is written down', lastUse, (day) => day === today);
  const { json: seenByAnna } = await (await browserOf(peer, 'Ben')).ask('/api/users');
  t.same(
    seenByAnna.map(({ apps }: { apps?: object[] }) => apps?.length),
    [undefined, 1],
    'people see their own apps',
  );
});

t.test('the app of a guest plays, and changes nothing', async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner', Gil: 'guest' });
  const { json } = await (
    await browserOf(peer, 'Anna')
  ).ask('/api/users/app-password', { user: 'Gil', label: 'Phone' });
  const app = new MusicApp(peer.httpUrl, { u: 'gil', p: json.password });
  t.equal((await app.ask('createPlaylist', { name: 'Party' })).error.code, 50);
  t.equal((await app.ask('getPlaylists')).status, 'ok');
  t.equal((await app.ask('getUser')).user.playlistRole, false);
  const own = await browserOf(peer, 'Gil');
  t.equal((await own.ask('/api/users/app-password', { user: 'Gil', label: 'Car' })).status, 403);
});

t.test('a revoked password ends the stream that runs and all new calls on another machine', async (t) => {
  const where = await home(t);
  // long enough that a stream which nobody reads is not over
  await writeFile(join(where.music, 'long.wav'), wav({ seconds: 120, tags: tags('Long') }));
  const here = await privateHouse(t, { Anna: 'owner', Ben: 'member' }, where);
  const there = await joined(t, here);
  const {
    value: [song],
  } = await until(
    'the other machine knows the song',
    () => songsOf(there),
    ({ length }) => length === 1,
  );
  const anna = await browserOf(here, 'Anna');
  const apps = await Promise.all(
    ['Phone', 'Car'].map(
      async (label) => (await anna.ask('/api/users/app-password', { user: 'Ben', label })).json.password as string,
    ),
  );
  const [phone = '', car = ''] = apps;
  await until(
    'the other machine knows the passwords',
    () => ping(there, { u: 'ben', p: car }),
    (answer) => answer === 'ok',
  );

  const play = async (password: string): Promise<IncomingMessage> => {
    const query = new URLSearchParams({
      u: 'ben',
      p: password,
      c: 'test',
      v: '1.16.1',
      format: 'raw',
      id: `so-${song?.id}`,
    });
    const [answer] = (await once(get(`${there.httpUrl}/rest/stream?${query}`), 'response')) as [IncomingMessage];
    t.match(answer.headers['content-type'], /^audio/);
    return answer.on('error', () => undefined);
  };
  const stopped = await play(phone);
  const playing = await play(car);
  const cut = closed(stopped);
  t.equal((await anna.ask('/api/users/app-remove', { user: 'Ben', app: 'Phone' })).status, 200);
  stopped.resume();
  await cut;
  t.notOk(stopped.complete);
  t.equal(await ping(there, { u: 'ben', p: phone }), 40);
  t.notOk(playing.destroyed, 'the other app plays on');
  const last = closed(playing);
  await anna.ask('/api/users/remove', { user: 'Ben' });
  playing.resume();
  await last;
  t.notOk(playing.complete, 'until the person is removed');
});

t.test("a new password logs out that person's music apps, and nobody else's", async (t) => {
  const peer = await privateHouse(t, { Anna: 'owner', Ben: 'member' });
  const appOf = async (user: string): Promise<MusicApp> => {
    const { json } = await asMachine(peer, '/api/users/app-password', { user, label: 'Phone' });
    return new MusicApp(peer.httpUrl, { apiKey: json.password });
  };
  const apps = [await appOf('Anna'), await appOf('Ben'), await appOf('Ben')];
  await (await browserOf(peer, 'Ben')).ask('/api/users/password', { user: 'Ben', password: 'eight blue boats' });
  apps.push(await appOf('Ben'));
  const statuses = await Promise.all(apps.map(async (app) => (await app.ask('ping')).status));
  t.strictSame(statuses, ['ok', 'failed', 'failed', 'ok']);
});
