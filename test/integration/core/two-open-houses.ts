// A new computer on a LAN that has two open houses.
import t from 'tap';
import { computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';

t.test('a new computer joins one house, and its status names the other', async (t) => {
  const houses = [];
  for (const name of ['family', 'lodger']) {
    const one = await computer(t, name);
    await one.api.post('playlists', { profile: name, name, songs: [] });
    houses.push({ name, folders: one, id: (await one.api.get('network')).id });
    await one.peer.stop();
  }
  for (const { name, folders } of houses) await computer(t, name, folders);
  const fresh = await computer(t, 'fresh');
  await eventually(async () => (await fresh.api.get('playlists')).length, 1);
  await eventually(async () => (await fresh.peer.core.status()).network.apart?.length, 1);
  const [joined] = await fresh.api.get('playlists');
  const other = houses.find(({ name }) => name !== joined.name);
  t.match(
    (await fresh.run('status')).stdout,
    new RegExp(`another house.*with ${other?.name}.*house join ${other?.id.slice(0, 8)} --alone`, 's'),
  );
});
