// A person who is limited to Music must not meet a new song of another library on its way there.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { eventually } from '../../fixtures/clients/listener.ts';
import { wav } from '../../fixtures/audio.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { ALL_SONGS, writeLibraries } from '../../fixtures/music/libraries.ts';
import { PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';

t.test("a new song's library is announced before the song", async (t) => {
  const where = await home(t);
  await writeLibraries(where.music);
  const peer = await privateHouse(t, { Nora: 'owner', Ben: 'member' }, where);
  const count = async () => (await songsOf(peer)).length;
  t.equal(...(await eventually(count, ALL_SONGS)));

  const machine = new Caller(peer, peer.core.token);
  const { pass } = (await machine.ask('POST /api/login', { body: { name: 'Nora', password: PASSWORD } })).json;
  await machine.ask('POST /api/folders/library', { body: { path: join(where.music, 'Rock'), name: 'Adults' } });
  await new Caller(peer, pass).ask('POST /api/users/libraries', { body: { user: 'Ben', libraries: ['Music'] } });

  const keys: string[] = [];
  (await peer.core.session()).replica.listen({ changed: (_, winners) => keys.push(...winners.map(({ key }) => key)) });
  await writeFile(join(where.music, 'Rock', 'new.wav'), wav({ tags: tags('New') }));
  await machine.ask('POST /api/folders/rescan');
  t.equal(...(await eventually(count, ALL_SONGS + 1)));

  const { id } = (await songsOf(peer)).find(({ title }) => title === 'New')!;
  const first = keys.find((key) => key.includes(id) || key.startsWith('holding/library/'));
  t.match(first, /^holding\/library\//);
  t.ok(keys.some((key) => key.includes(id)));
});
