// A smart playlist with the library rule, which release 0.10 doesn't know, in a house that is partly updated.
import { join } from 'node:path';
import t from 'tap';
import { computer } from '../../fixtures/computer.ts';
import { albumIn, change } from '../../fixtures/houses/kept-albums.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';

const options = { skip: releasedMissing() };

t.test('0.10 shows no wrong songs for a library rule, and its edits keep the rule', options, async (t) => {
  const old = await releasedComputer(t, TENTH, {});
  const desk = await computer(t, 'desk');
  await change(desk, [...albumIn('Kids'), ...albumIn('Tides')]);
  await desk.run('folders', 'library', join(desk.music, 'Kids'), 'Kids');
  const rules = { all: [{ field: 'library', op: 'is', value: 'Kids' }] };
  const { id } = await desk.api.act('playlists', { name: 'Bedtime', rules });
  const [{ rules: stored }] = await desk.api.get('playlists');
  await settled(desk, old.api);

  t.match(await old.api.get('playlists'), [{ name: 'Bedtime', songs: 0 }]);
  await t.rejects(old.api.get(`playlists/${id}`), /this version does not support the field 'library'/);

  await old.api.post(`playlists/${id}/rename`, { name: 'Lullabies' });
  await old.api.act(`playlists/${id}/delete`, {});
  await settled(desk, old.api);
  const restored = await old.api.post(`playlists/${id}/restore`, {});
  await settled(desk, old.api);
  t.has(await desk.api.get(`playlists/${restored.id}`), { name: 'Lullabies', songs: 3, rules: stored });
});
