// Explicit songs that a person or an owner has turned off, on two computers.
import t from 'tap';
import { Client } from '../../../bin/client.ts';
import { heardSongs } from '../../../bin/player/listen.ts';
import type { RouteName } from '../../../lib/api/request.ts';
import { contentId } from '../../../lib/ids.ts';
import type { Peer } from '../../../peer/peer.ts';
import { backupOf, computer, restore } from '../../fixtures/backups/backups.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { privateHouse, joined, PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut, quickly } from '../../fixtures/command.ts';
import { ALL_SONGS, labelOf, writeExplicitSongs } from '../../fixtures/music/explicit-songs.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { home, networkNamed, networkOf, songsOf } from '../../fixtures/whole-peer.ts';

const where = await home(t);
const network = networkOf(t);
await writeExplicitSongs(where.music);
const first = await privateHouse(t, { Nora: 'owner', Ben: 'member' }, where);
const second = await joined(t, first);
for (const peer of [first, second]) await eventually(async () => (await songsOf(peer)).length, ALL_SONGS);
const all = await songsOf(first);
const chosen = ['Raw explicit', 'Rough explicit', 'Mild'].flatMap((label) =>
  all.filter((song) => labelOf(song) === label),
);
const songs = chosen.map(({ id }) => id);
const [raw, rough, mild] = songs as [string, string, string];

async function logIn(peer: Peer, name: string) {
  const { json } = await new Caller(peer).ask('POST /api/login', { body: { name, password: PASSWORD } });
  const caller = new Caller(peer, json.pass);
  const params = { person: name, id: contentId(name) };
  return {
    get: async (route: RouteName, id = '') =>
      (await caller.ask(route, { params: { id }, query: { profile: name } })).json,
    post: (route: RouteName, body: object) => caller.ask(route, { body }),
    change: (body: object) => caller.ask('POST /api/queues/:person/:id', { params, body }),
    state: async () => (await caller.ask('GET /api/queues/:person/:id', { params })).json,
    queue: async (): Promise<string[]> =>
      (await caller.ask('GET /api/queues/:person/:id/songs', { params })).json.map?.(labelOf),
  };
}
const nora = await logIn(first, 'Nora');
const ben = await logIn(second, 'Ben');
const benOnFirst = await logIn(first, 'Ben');
const explicitIn = (labels: readonly string[]): string[] => labels.filter((label) => label.endsWith('explicit'));
const suggested = (json: any): string[] => (json.suggestions ?? json).map(({ song }: any) => labelOf(song));

async function mixed(): Promise<string[]> {
  const { mixes } = await ben.get('GET /api/mixes');
  return (await Promise.all(mixes.map(({ id }: any) => ben.get('GET /api/mixes/:id', id)))).flatMap(suggested);
}

t.test("turning them off changes the queue that is playing, and nobody else's", async (t) => {
  await eventually(async () => explicitIn(await mixed()).length > 0, true);
  for (const each of [nora, ben]) await each.change({ songs, playing: true, positionMs: 30_000 });
  t.strictSame(await ben.queue(), chosen.map(labelOf));
  t.match((await quickly('explicit', 'off', '--profile', 'Ben', '--data', where.data)).stdout, 'are off for Ben');
  for (const each of [ben, benOnFirst]) t.strictSame(...(await eventually(each.queue, ['Rough clean', 'Mild'])));
  const { index, playing, positionMs } = await ben.state();
  t.strictSame([index, playing, positionMs < 30_000], [0, true, true]);
  t.strictSame(await nora.queue(), chosen.map(labelOf));
});

t.test('no request puts an explicit song into a queue', async (t) => {
  await ben.change({ songs, index: 2 });
  t.strictSame([await ben.queue(), (await ben.state()).song.id], [['Rough clean', 'Mild'], mild]);
  await ben.change({ insert: { songs: [raw, rough] } });
  await ben.change({ index: 0, song: raw });
  for (const body of [{ songs: [raw] }, { insert: { songs: [raw] } }]) t.equal((await ben.change(body)).status, 403);
  t.strictSame(await ben.queue(), ['Rough clean', 'Mild', 'Rough clean']);
  await ben.change({ songs: [], source: { name: 'All', href: '', isLibrary: true } });
  t.equal(new Set(await ben.queue()).size, ALL_SONGS - 2);
  await ben.post('POST /api/party', { profile: 'Ben', songs, devices: [contentId('hall')] });
  t.equal((await ben.post('POST /api/party/songs', { profile: 'Ben', songs: [raw] })).status, 403);
});

t.test('radio, mixes, music apps and the command line leave them out', async (t) => {
  const radio = suggested((await ben.post('POST /api/radio', { profile: 'Ben', from: [rough], limit: 30 })).json);
  t.equal(radio[0], 'Rough clean');
  for (const labels of [radio, await mixed()]) t.strictSame([labels.length > 5, explicitIn(labels)], [true, []]);
  for (const [user, count] of [
    ['Ben', 0],
    ['Nora', 2],
  ] as const) {
    const { json } = await nora.post('POST /api/users/app-password', { user, label: 'Phone' });
    const app = new MusicApp(first.httpUrl, { u: user, p: json.password, v: '1.16.1', c: 'test' });
    const { randomSongs } = await app.ask('getRandomSongs', { size: 50 });
    const { similarSongs } = await app.ask('getSimilarSongs', { id: `so-${mild}` });
    const [random, similar] = [randomSongs, similarSongs].map(
      ({ song }) => song.filter((one: any) => one.explicitStatus === 'explicit').length,
    );
    t.strictSame([random, similar > 0], [count, count > 0], user);
  }
  const heard = await heardSongs(await Client.local(where.data), chosen.slice(1), { profile: 'Ben', shuffle: false });
  t.strictSame(heard.map(labelOf), ['Rough clean', 'Mild']);
});

t.test("a member can undo their own choice, but not an owner's", async (t) => {
  const allow = async (): Promise<number> =>
    (await ben.post('POST /api/explicit', { profile: 'Ben', allowed: true })).status;
  const becomes = async (setting: object) =>
    t.strictSame(...(await eventually(() => ben.get('GET /api/explicit'), setting)));
  t.equal(await allow(), 200);
  await nora.post('POST /api/users/explicit', { user: 'Ben', allowed: false });
  await becomes({ allowed: false, locked: true });
  t.equal(await allow(), 403);
  t.equal((await ben.post('POST /api/users/explicit', { user: 'Ben', allowed: true })).status, 403);
  t.equal((await ben.post('POST /api/explicit', { profile: 'Nora', allowed: false })).status, 403);
  t.not((await quickly('user', 'explicit', 'Ben', 'on', '--data', where.data)).code, 0);
  await nora.post('POST /api/users/explicit', { user: 'Ben', allowed: true });
  await becomes({ allowed: true, locked: false });
  const args = ['user', 'explicit', 'Ben', 'off', '--as', 'Nora', '--password-stdin', '--data', where.data];
  t.match(await carryOut({ args, input: `${PASSWORD}\n` }), { code: 0 });
  await becomes({ allowed: false, locked: true });
});

t.test('the setting survives a rename, a restart and moves', async (t) => {
  const becomes = async (peer: Peer, locked: boolean) => {
    const read = async () =>
      (await new Caller(peer, peer.core.token).ask('GET /api/explicit', { query: { profile: 'Benny' } })).json;
    t.strictSame(...(await eventually(read, { allowed: false, locked })));
  };
  await ben.post('POST /api/profiles/rename', { from: 'Ben', to: 'Benny' });
  await becomes(first, true);
  await first.stop();
  const again = await settledPeer(t, where, { network });
  await becomes(again, true);
  const other = await privateHouse(t, { Zoe: 'owner' }, undefined, { network: networkNamed('other-household') });
  await again.core.network.join((await other.core.network.show()).code as string, { bring: true });
  await becomes(other, false);
  await other.core.network.open({ self: 'Benny' });
  await becomes(other, false);
});

t.test('a backup turns them off, and never on', async (t) => {
  const old = computer(t);
  const fresh = computer(t);
  const who = old.people.profiles.named('Ben');
  await old.people.privacy.set(who, 'explicit-off', false);
  const earlier = await backupOf(old);
  const settings = ['explicit-off', 'explicit-locked'] as const;
  for (const setting of settings) await old.people.privacy.set(who, setting, true);
  for (const backup of [await backupOf(old), earlier]) {
    await restore(fresh, backup);
    await fresh.people.settled();
    for (const setting of settings) t.ok(fresh.people.privacy.has(who.profile, setting), setting);
  }
});
