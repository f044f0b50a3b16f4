// Making a house private closes its other computers, until each joins or stays open.
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { NetworkJson } from '../../../lib/api/network.ts';
import { closeNetwork, codeOf } from '../../../lib/crypto/network-key.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Perimeter } from '../../../peer/transport/perimeter.ts';
import { wav } from '../../fixtures/audio.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { busyComputer, type Computer, computer } from '../../fixtures/computer.ts';
import { expectFixed, expectProblem } from '../../fixtures/problems.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const FORBIDDEN = 403;

const phoneAt = ({ peer }: Computer): Browser => new Browser(peer.httpUrl);
const isClosed = async (one: Computer): Promise<boolean> =>
  (await phoneAt(one).ask('/api/playlists')).status === FORBIDDEN;

const closedAmong = ({ joining = [] }: NetworkJson): string[] =>
  joining.flatMap(({ name, closed }) => (closed ? name : []));

const listsAsClosed = (one: Computer, names: readonly string[]): Promise<unknown> =>
  until(
    `only ${names} are listed as closed`,
    () => one.api.get('network'),
    (network) => String(closedAmong(network)) === String(names),
  );

const meet = (one: Computer, count: number): Promise<unknown> =>
  until(
    `${count} other computers are online`,
    () => one.peer.core.session(),
    ({ members }) => [...members.online()].filter(members.isLinked).length === count,
  );

async function houseOfTwo(t: Test, { songSeconds = 1 } = {}): Promise<{ desk: Computer; attic: Computer }> {
  const folders = await home(t);
  await writeFile(join(folders.music, 'Tide.wav'), wav({ seconds: songSeconds, tags: { title: 'Tide' } }));
  const attic = await computer(t, 'attic', folders);
  await attic.api.act('playlists', { name: 'Diary' });
  const desk = await computer(t, 'desk');
  await settled(attic, desk);
  return { desk, attic };
}

t.test('a closed computer refuses every way in, also after a restart, but not its own login', async (t) => {
  // The song is too long for the sockets' buffers, so its responses keep running.
  const { desk, attic } = await houseOfTwo(t, { songSeconds: 240 });
  const phone = phoneAt(attic);
  const own = phoneAt(attic);
  await own.send(new URL(attic.peer.loginLink()).href.replace(attic.peer.httpUrl, ''));

  const [{ id: song }] = (await attic.api.get('search?q=Tide')).songs;
  const { appPassword } = (await attic.api.get('status')).network;
  const app = `/rest/getPlaylists?f=json&u=Anna&p=${appPassword}`;
  const phonesUrl = (await phone.ask('/api/play', { song })).json.url;
  const desksUrl = (await phoneAt(desk).ask('/api/play', { song })).json.url;
  const commandsUrl = (await attic.api.post('play', { song })).url;
  t.equal((await phone.ask(app)).json['subsonic-response'].status, 'ok');

  const paths = [
    '/api/events',
    `/api/songs/${song}/audio`,
    phonesUrl,
    `/rest/stream?u=Anna&p=${appPassword}&id=so-${song}`,
  ];
  const running = await Promise.all(paths.map((path) => phone.send(path)));
  const desksEvents = await phoneAt(desk).send('/api/events');
  t.strictSame(new Set(running.map(({ status }) => status)), new Set([200]));

  t.strictSame(closedAmong(await desk.api.post('network/close', {})), ['attic']);
  for (const path of ['/api/playlists', '/api/events', '/api/party', '/api/machines', '/metrics', phonesUrl])
    t.equal((await phone.send(path)).status, FORBIDDEN, path);

  const uncut = new Set([...running, desksEvents]);
  for (const response of uncut) response.arrayBuffer().catch(() => uncut.delete(response));
  await until(
    'all are cut off',
    () => [...uncut].map(({ url }) => url),
    (urls) => urls.length === 0,
  );

  t.equal((await phoneAt(desk).ask(desksUrl)).status, FORBIDDEN, 'nor does a URL of the private computer play');
  t.match((await phone.ask(app)).json['subsonic-response'], { status: 'failed', error: { message: /is closed/ } });
  t.match((await phone.ask('/api/session')).json, { refused: 'closed', closed: { computer: 'attic', by: 'desk' } });
  t.equal((await phone.ask('/api/network/open', {})).status, FORBIDDEN, 'staying open needs its login');

  t.match((await own.ask('/api/playlists')).json, [{ name: 'Diary' }]);
  t.equal((await phone.ask(commandsUrl)).status, 200, 'players that the computer starts need no login');
  t.match((await attic.run('house', 'show')).stdout, /desk has made the house private[^]*house open/);

  await attic.peer.stop();
  t.ok(await isClosed(await computer(t, 'attic', attic)));
});

t.test('a new computer gets nothing from a closed one', async (t) => {
  const { desk, attic } = await houseOfTwo(t);
  await desk.api.post('network/close', {});
  const visitor = await busyComputer(t, 'visitor');
  const { neighbours } = await attic.peer.core.session();
  const perimeter = neighbours.perimeter as Perimeter;
  const admits = t.capture(perimeter, 'admits', perimeter.admits);
  await visitor.api.act('playlists', { name: 'Graffiti' });
  await until('the visitor has tried to connect', admits, (calls) => calls.length > 0);
  t.notOk(neighbours.isLinked(visitor.peer.core.id));
  t.match(await visitor.api.get('playlists'), { length: 1, 0: { name: 'Graffiti' } });

  await attic.run('house', 'open');
  await meet(attic, 1);
});

t.test("staying open ends a visitor's closing for good", async (t) => {
  const { desk: visitor, attic } = await houseOfTwo(t);
  await visitor.api.post('network/close', {});
  await expectProblem(t, attic, 'closed', { by: { name: 'desk' } });
  t.match((await attic.run('house', 'open')).stdout, /is open: anyone/);
  await expectFixed(t, attic, 'closed', 'join-house');
  t.notOk(await isClosed(attic));
  await listsAsClosed(visitor, []);

  await attic.peer.stop();
  const again = await computer(t, 'attic', attic);
  await until(
    'it sees the private computer',
    async () => (await again.peer.core.session()).neighbours.nearby.namesakes,
    ({ length }) => length > 0,
  );
  t.strictSame((await again.api.get('network')).privateNearby, []);

  await visitor.api.post('network/back', {});
  await meet(visitor, 1);
  t.match((await visitor.run('house', 'close')).stdout, 'Stayed open to everyone: attic.');
  t.notOk(await isClosed(again));
});

t.test('a mistyped code and going back leave it closed, but opening the house that it joined does not', async (t) => {
  const { desk, attic } = await houseOfTwo(t);
  const { code } = await desk.api.post('network/close', {});
  await attic.api.post('network/join', { code: codeOf(closeNetwork(networkOf(t))) });
  await attic.api.post('network/back', {});
  t.ok(await isClosed(attic));

  await attic.api.post('network/join', { code });
  await until(
    'it recognises its house',
    () => attic.api.get('network'),
    ({ previous }) => previous === undefined,
  );
  await attic.api.post('network/back', {});
  t.notOk(await isClosed(attic));
});

t.test('the others reopen when the computer that closed them returns, even if they were off', async (t) => {
  const { desk, attic } = await houseOfTwo(t);
  await desk.api.post('network/close', {});
  await attic.peer.stop();
  await desk.api.post('network/open', {});
  const again = await computer(t, 'attic', attic);
  await until(
    'it reopens',
    () => isClosed(again),
    (closed) => !closed,
  );

  await meet(desk, 1);
  await desk.api.post('network/close', {});
  t.ok(await isClosed(again), 'and can be closed again');
});

t.test("the others reopen if the house can't be made private after all", async (t) => {
  const { desk, attic } = await houseOfTwo(t);
  const settings = join(desk.data, 'settings.json');
  await rm(settings, { force: true });
  await mkdir(settings);
  await t.rejects(desk.api.post('network/close', {}), /DISK_FULL/);
  t.notOk(await isClosed(attic));

  await rm(settings, { recursive: true });
  await desk.api.post('network/close', {});
  t.ok(await isClosed(attic));
});

t.test('--only-this closes nobody, and neither does the sight of a private computer', async (t) => {
  const { desk, attic } = await houseOfTwo(t);
  t.match((await desk.run('house', 'close', '--only-this')).stdout, 'Stayed open to everyone: attic.\n');
  await expectProblem(t, attic, 'private-nearby', { nearby: [{ name: 'desk' }] });
  t.notOk(await isClosed(attic));
});

t.test("another house with the same name can't close this one", async (t) => {
  const before = await computer(t, 'attic');
  await before.api.act('playlists', { name: 'Diary' });
  await before.peer.stop();
  const friend = await computer(t, 'friend');
  await friend.api.act('playlists', { name: 'Theirs' });
  const attic = await computer(t, 'attic', before);
  await expectProblem(t, attic, 'other-house', { other: { name: 'friend' } });

  const { members, closure } = await friend.peer.core.session();
  t.capture(members, 'online', () => [attic.peer.core.id]);
  t.strictSame(await closure.closeOthers(), []);
  t.notOk(await isClosed(attic));
});

t.test('a lost request is repeated, and a computer that never gets it is named as open', async (t) => {
  const { desk, attic } = await houseOfTwo(t);
  const nas = await computer(t, 'nas');
  await settled(desk, attic, nas);

  const { members } = await desk.peer.core.session();
  const { ask } = members;
  let lost = 0;
  t.capture(members, 'ask', async (...request: Parameters<typeof ask>) => {
    const [peer, method] = request;
    if (method === 'house-private' && (peer === nas.peer.core.id || lost++ === 0))
      throw new PeerError('TIMED_OUT', 'lost');
    return ask(...request);
  });

  const { stdout } = await desk.run('house', 'close');
  t.match(stdout, 'attic: closed until it joins');
  t.match(stdout, 'Stayed open to everyone: nas.');
  t.strictSame([await isClosed(attic), await isClosed(nas)], [true, false]);
  await expectProblem(t, desk, 'still-open', { names: ['nas'] });

  await desk.peer.stop();
  await listsAsClosed(await computer(t, 'desk', desk), ['attic']);
});

t.test('a computer of 0.10 stays open, and is named', { skip: releasedMissing() }, async (t) => {
  const desk = await computer(t, 'desk');
  await desk.api.act('playlists', { name: 'Diary' });
  const old = await releasedComputer(t, TENTH, {}, '--name', 'old');
  await until(
    'it is a member',
    () => desk.peer.core.session(),
    ({ household }) => household.remembered.length === 1,
  );
  t.match((await desk.run('house', 'close')).stdout, /Stayed open to everyone: old\.[^]*needs an update/);
  t.equal((await new Browser(old.http).ask('/api/playlists')).status, 200);
});
