// The plays that are sent, the people who may connect, and the token's whereabouts.
import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { trackOf } from '../../../peer/features/scrobbling/track.ts';
import { PROFILE_KEY } from '../../../peer/user-data/base/profile.ts';
import { linesOf } from '../../fixtures/backups/backups.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, asMachine, privateHouse } from '../../fixtures/private-house.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { runImport } from '../../fixtures/clients/imports.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { Caller, houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { longSong, scrobbleServer, SECRETS } from '../../fixtures/internet/scrobble-server.ts';
import { TEST_INTERNET as internet } from '../../fixtures/internet/station-server.ts';
import { home, type Home, networkOf, songsOf, tags } from '../../fixtures/whole-peer.ts';

const profile = 'Anna';
const tokensIn = ({ data }: Home) => readdir(join(data, 'scrobbling'));
t.jobs = TESTS_AT_ONCE;

async function setUp(t: Test, service = 'listenbrainz') {
  const server = await scrobbleServer(t);
  const where = await home(t);
  const clock = new SkippingClock();
  for (const [i, title] of ['One', 'Two', 'Bad', 'Short'].entries()) {
    const audio = longSong(title, i, i < 3 ? 31 : 29);
    await writeFile(join(where.music, `${title}.wav`), audio);
  }
  const seen: unknown[] = [];
  const options = { clock, internet, graceMs: 0, log: (...entry: unknown[]) => void seen.push(entry) };
  const start = (at = where) => settledPeer(t, at, options);
  const peer = await start();
  await eventually(async () => (await songsOf(peer)).length, 4);
  const songs = await songsOf(peer);
  const idOf = (title: string) => (songs.find((one) => one.title === title)?.id ?? contentId(title)) as SongId;
  const ask = async (path: string, body?: object, on = peer) => {
    const { json } = await asMachine(on, `/api/${path}`, body);
    seen.push(json);
    return json;
  };
  const links = (on = peer) => ask(`scrobbling?profile=${profile}`, undefined, on);
  return {
    ...{ server, where, clock, peer, seen, start, idOf, ask, links },
    connect: (on = peer) => ask('scrobbling/connect', { profile, service, url: server.url, ...SECRETS }, on),
    play: (title: string, { on = peer, name = profile, at = clock.wall() } = {}) =>
      on.core.people(({ plays, profiles }) => plays.played(profiles.named(name), idOf(title), { at, listenedMs: 1 })),
    titles: () => server.received.map((line) => line.split(' ')[1]),
    /** Waits for sent, waiting, skipped and the problem. */
    shows: (expected: unknown[], { on = peer, skipMs = 0 } = {}) =>
      eventually(async () => {
        await clock.skip(skipMs);
        const [{ sent, waiting, skipped, problem } = {} as any] = await links(on);
        return [sent, waiting, skipped, problem];
      }, expected),
  };
}

t.test("only the person's own new plays are sent, and the token shows nowhere", async (t) => {
  const { server, where, clock, peer, seen, idOf, ask, connect, play, titles, shows } = await setUp(t);
  for (const route of ['POST /api/scrobbling/connect', 'POST /api/scrobbling/disconnect'] as const)
    t.match(await new Caller(peer).ask(route, { body: { profile, service: 'lastfm' } }), { status: 403 });
  await play('Two');
  server.user = SECRETS.token;
  await connect();
  await clock.skip(3_600_000);
  await play('Two', { at: clock.wall() - 7_200_000 });
  await play('Two', { name: 'Ben' });
  await runImport(peer, profile, { lastfm: [{ type: 'play', song: tags('Two'), at: clock.wall() - 60_000 }] });
  t.match(await ask(`history?profile=${profile}`), { plays: 3 });
  server.faults.push('revoked');
  for (const title of ['One', 'Bad', 'Unknown', 'Short']) await play(title);
  await shows([0, 4, 0, 'token'], { skipMs: 2_000 });
  await connect();
  await shows([2, 1, 1, 'unknownSongs']);
  t.strictSame(titles().sort(), ['One', 'Short']);

  server.faults.push('cut', 'revoked');
  await ask('profiles/rename', { from: profile, to: 'Annie' });
  await play('Two', { name: 'Annie' });
  await shows([2, 2, 1, 'token']);
  await ask('corrections', { profile, songs: [idOf('Two')], title: 'Edited' });
  await play('Short');
  await rm(join(where.music, 'Short.wav'));
  await eventually(async () => (await songsOf(peer)).length, 3);
  await connect();
  await shows([4, 1, 1, 'unknownSongs']);
  t.strictSame(titles().slice(2), ['Two', 'Two', 'Short'], 'a retry keeps its tags, and a deleted song is still sent');

  for (const [name, title] of Object.entries({ Ben: 'One', Annie: 'Two' }))
    await ask('playing', { profile: name, player: name, song: idOf(title), state: 'playing', positionMs: 0 });
  for (const playing of peer.core.house.players.at(Date.now()))
    peer.core.house.players.set({ ...playing, at: clock.wall() });
  await clock.skip(10_000);
  await eventually(async () => server.playing, ['Edited']);

  const backup = Buffer.from(await (await new Caller(peer, peer.core.token).send('GET /api/backup')).arrayBuffer());
  t.notOk((await ask('backup/restore', { file: backup.toString('base64') })).error);
  server.faults.push('revoked');
  await play('One');
  await shows([4, 2, 1, 'token']);
  await ask('history/forget', { profile });
  await connect();
  await shows([4, 0, 1, null]);
  t.equal(titles().length, 5, 'neither a restore nor a cleared play sends anything');

  for await (const operations of (await peer.core.session()).store.registers(''))
    seen.push(operations.map(({ key, value }) => key + Buffer.from(value ?? [])));
  t.notMatch(JSON.stringify(await ask('log')), /"link/);
  await ask('status');
  t.match(JSON.stringify(seen), /link\//);
  t.notMatch(JSON.stringify([seen, linesOf(backup)]), /hush/);
  // The sender may be rewriting the file under a temporary name.
  await eventually(async () => (await tokensIn(where)).length, 1);
});

t.test("Last.fm's approval, filters and limits are followed", async (t) => {
  const { server, clock, seen, ask, connect, play, titles, shows } = await setUp(t, 'lastfm');
  await connect();
  for (const connected of [false, true]) {
    server.isApproved = connected;
    t.strictSame(await ask('scrobbling/finish', { profile }), { connected });
  }
  // The pause after the first play puts the others into one batch.
  server.faults.push('limit', undefined, 'daily');
  await play('Bad');
  await shows([0, 1, 0, 'rateLimit']);
  for (const title of ['Short', 'One', 'Two']) await play(title);
  await clock.skip(300_000);
  await shows([1, 1, 2, 'rateLimit'], { skipMs: 1_000 });
  await clock.skip(300_000);
  await shows([2, 0, 2, null], { skipMs: 1_000 });
  t.strictSame(titles(), ['One', 'Two']);
  t.notMatch(JSON.stringify(seen), /hush/);
});

t.test('another computer takes over, or disconnects, while the sender is off', async (t) => {
  const { where, peer, start, ask, connect, play, titles, shows } = await setUp(t);
  const there = await home(t);
  const second = await start(there);
  await eventually(async () => (await songsOf(second)).length, 4);
  await connect();
  await play('One');
  await shows([1, 0, 0, null], { on: second });
  await peer.stop();
  await play('Two', { on: second });
  await shows([1, 1, 0, 'offline'], { on: second });
  await connect(second);
  const first = await start();
  await shows([2, 0, 0, null], { on: first });
  await eventually(() => tokensIn(where), []);
  await second.stop();
  await play('Short', { on: first });
  await ask('scrobbling/disconnect', { profile }, first);
  await start(there);
  await eventually(() => tokensIn(there), []);
  t.strictSame(titles(), ['One', 'Two']);
});

t.test('a link survives closing the network, but passes to no namesake', async (t) => {
  const { where, clock, peer, links, connect, play, titles, shows } = await setUp(t);
  await connect();
  const theirs = await privateHouse(t, { Anna: 'owner' }, undefined, { clock, network: `${networkOf(t)}-b` });
  await peer.core.network.join((await theirs.core.network.show()).code as string, { bring: true });
  await play('Two', { on: theirs });
  t.strictSame([await links(), await theirs.core.people((people) => people.links.all())], [[], []]);
  await peer.core.network.back();
  await peer.core.network.close({ newKey: false });
  await addPeople(peer, { Nora: 'owner', Anna: 'member' });
  await play('One');
  await shows([1, 0, 0, null], { skipMs: 2_000 });
  await peer.core.people(({ accounts }) => accounts.remove(accounts.named(profile)!.id));
  await addPeople(peer, { Anna: 'member' });
  await play('Two');
  await eventually(() => tokensIn(where), []);

  await connect();
  await peer.core.network.close({ newKey: true });
  await shows([0, 0, 0, null]);
  await play('Short');
  await shows([1, 0, 0, null], { skipMs: 2_000 });
  await peer.core.network.open();
  await play('Two');
  t.strictSame(await links(), []);
  t.strictSame(titles(), ['One', 'Short']);
});

t.test('a namesake who joins an open network stops the sending', async (t) => {
  const { peer, start, connect, play, titles, shows } = await setUp(t);
  await connect();
  await peer.stop();
  const theirs = await start(await home(t));
  await play('Two', { on: theirs });
  const on = await start();
  await shows([0, 1, 0, 'namesake'], { on });
  await connect(on);
  await play('One', { on });
  await shows([1, 0, 0, null], { on });
  t.strictSame(titles(), ['One']);
});

t.test("members connect only themselves, to public addresses, and may use an owner's API key", async (t) => {
  const { url } = await scrobbleServer(t);
  let isLocal = true;
  const { as } = await houseWithEveryRole(t, { internet: { ...internet, isLocal: () => isLocal } });
  const connect = async (who: keyof typeof as, more = {}) => {
    const body = { profile: who, service: 'lastfm', url, ...more };
    return (await as[who].ask('POST /api/scrobbling/connect', { body })).json.error?.code;
  };
  t.equal(await connect('Anna', SECRETS), 'LOCAL_ADDRESS');
  t.equal(await connect('Nora', { ...SECRETS, profile }), 'FORBIDDEN');
  t.equal(await connect('Nora', SECRETS), undefined);
  isLocal = false;
  t.equal(await connect('Anna'), 'BAD_USAGE');
  await as.Nora.ask('POST /api/scrobbling/finish', { body: { profile: 'Nora' } });
  t.equal(await connect('Anna'), undefined);
  t.equal(await connect('Anna', { url: `${url}/other` }), 'BAD_USAGE');
  t.equal(await connect('Anna', { service: 'listenbrainz', token: 'two\nlines' }), 'BAD_USAGE');
  t.match(await as.Anna.ask('GET /api/scrobbling', { query: { profile: 'Nora' } }), { status: 403 });
});

t.test('changing a queue that has synced before its profile creates no namesake', async (t) => {
  const { peer, idOf } = await setUp(t);
  const owner = { who: await peer.core.person(profile), device: contentId<DeviceId>('kitchen') };
  const names = () => peer.core.people(({ profiles }) => profiles.all().map(({ name }) => name));
  await peer.core.remote.change(owner, { songs: [idOf('One')], playing: true });
  t.strictSame(await names(), [profile]);
  await (
    await peer.core.session()
  ).replica.write([{ key: PROFILE_KEY.of({ profile: owner.who.profile }), value: null }]);
  await peer.core.remote.release(owner.device);
  t.strictSame(await names(), []);
});

t.test("a book's plays are neither sent nor announced, and don't count as waiting", async (t) => {
  const { peer, idOf, ask, connect, play, titles, shows } = await setUp(t);
  await ask('corrections', { profile, songs: [idOf('Two')], genre: 'Speech' });
  await connect();

  for (const title of ['Two', 'One']) await play(title);
  await shows([1, 0, 0, null], { skipMs: 2_000 });
  t.strictSame(titles(), ['One']);

  const library = await (await peer.core.session()).catalog.library();
  t.equal(trackOf(idOf('Two'), library), undefined, '"now playing" has nothing to send');
});
