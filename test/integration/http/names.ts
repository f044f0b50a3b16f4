// Names that only look like someone else's, and removing a mistyped name.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { PROFILE, PROFILE_KEY, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine, browserOf, privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut } from '../../fixtures/command.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

const namesOn = async (peer: Peer): Promise<string[]> =>
  (await asMachine(peer, '/api/profiles')).json.flatMap(({ name, unlisted }: any) => (unlisted ? [] : name));

t.test('an account, an invitation or a rename cannot imitate a name with invisible characters', async (t) => {
  const peer = await privateHouse(t, { Fred: 'owner', Ben: 'member' });
  const fred = await browserOf(peer, 'Fred');
  await fred.ask('/api/profiles/rename', { from: 'Fred', to: 'Freddy' });
  for (const name of ['Fred\u200b', 'fr\u00adeddy', '\u2060 Fred\u3164', 'Guest\ufe0f']) {
    t.equal((await fred.ask('/api/profiles/rename', { from: 'Ben', to: name })).status, 409);
    t.equal((await fred.ask('/api/invitations', { name })).status, 409);
    t.equal((await fred.ask('/api/users/add', { name, password: PASSWORD })).status, 409);
  }
  t.equal((await fred.ask('/api/profiles/remove', { name: 'Ben' })).status, 400, 'only an open house removes names');
  t.strictSame(await namesOn(peer), ['Ben', 'Freddy']);
});

t.test('names with joiners stay usable, and so do lookalikes that are already stored', async (t) => {
  const peer = await settledPeer(t, await home(t));
  const use = async (profile: string, name = 'Mix'): Promise<string | undefined> =>
    (await asMachine(peer, '/api/playlists', { profile, name })).json.error?.code;
  const names = ['Fred', 'علی\u200cرضا', '👩\u200d🚀'];
  for (const name of names) t.equal(await use(name), undefined);
  t.strictSame([await use('Fred\u200b'), await use('علیرضا'), await use('\u200b')], ['EXISTS', 'EXISTS', 'BAD_USAGE']);
  t.strictSame(await namesOn(peer), names);
  t.equal((await asMachine(peer, '/api/profiles/rename', { from: names[1], to: 'علیرضا' })).status, 200);

  const { profile, name } = profileNamed('Fred\u200b');
  await (
    await peer.core.session()
  ).replica.write([{ key: PROFILE_KEY.of({ profile }), value: PROFILE.encode({ name }) }]);
  t.strictSame([await use(name), await use('Fred', 'Another')], [undefined, undefined]);
});

t.test('an open house removes a mistyped name without losing any data', async (t) => {
  const where = await home(t);
  await writeFile(join(where.music, 'Kelp.wav'), wav(tags('Kelp'), 'Kelp', 70_000));
  const peer = await settledPeer(t, where);
  const song = (await songsOf(peer))[0]?.id;
  await asMachine(peer, '/api/plays', { profile: 'Anan', song, listenedMs: 1_000 });
  await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Mix' });
  await asMachine(peer, '/api/stars', { profile: 'Ben', songs: [song], starred: true });
  for (const [name, status] of Object.entries({ Anna: 409, Ben: 409, Guest: 400, Nobody: 404 }))
    t.equal((await asMachine(peer, '/api/profiles/remove', { name })).status, status, name);

  t.match(await carryOut({ args: ['user', 'remove', 'anan', '--data', where.data], input: '' }), {
    code: 0,
    stdout: /^Removed/,
  });
  t.strictSame(await namesOn(peer), ['Anna', 'Ben']);
  t.equal((await asMachine(peer, '/api/history?profile=Anan')).json.plays, 1);
  t.equal((await asMachine(peer, '/api/profiles/rename', { from: 'Ben', to: 'Anan' })).status, 409);
  await peer.core.people(({ privacy }) => privacy.set(profileNamed('anan'), 'listening', false));
  t.strictSame(await namesOn(peer), ['Anan', 'Anna', 'Ben'], 'using the name brings it back');
});

t.test('a removed name stays off the list when the house goes private', async (t) => {
  const peer = await settledPeer(t, await home(t));
  const { replica } = await peer.core.session();
  await replica.write([
    { key: PROFILE_KEY.of({ profile: profileNamed('Anan').profile }), value: PROFILE.encode({ name: 'Anan' }) },
  ]);
  t.match(await asMachine(peer, '/api/profiles/remove', { name: 'Anan' }), { status: 200 });
  await asMachine(peer, '/api/network/close', { owner: { name: 'Anna', password: PASSWORD } });
  t.strictSame(await namesOn(peer), ['Anna']);
});
