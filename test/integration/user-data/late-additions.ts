// A phone can repeat an addition to a playlist on any computer, because it chooses the item's id itself.
import t from 'tap';
import { STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const [A, B, C] = ['a', 'b', 'c'].map((digit) => digit.repeat(16));

t.test('an addition with item ids happens once', async (t) => {
  const folders = await home(t);
  await writeAlbum(folders.music, STANDARD);
  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');
  const [song] = (await hall.api.album('Updraft', 4)).map(({ id }) => id);
  const { id } = await attic.api.act('playlists', { name: 'Trip' });
  const add = ({ api }: Computer, items: unknown[], more = {}) =>
    api.act(`playlists/${id}/add`, { songs: items.map(() => song), items, ...more });
  const itemsOn = async ({ api }: Computer, playlist = id): Promise<string[]> =>
    (await api.get(`playlists/${playlist}`)).items.map((item: { id: string }) => item.id);
  await until(
    'hall has the playlist',
    () => hall.api.get('playlists'),
    (all) => all.length === 1,
  );

  await Promise.all([add(hall, [A]), add(hall, [A]), add(attic, [A])]);
  await add(hall, [B]);
  await until(
    'attic has caught up',
    () => itemsOn(attic),
    (all) => all.includes(B!),
  );
  await add(attic, [A]);
  t.strictSame(await itemsOn(attic), [A, B], 'repeats neither add nor move it');

  await attic.peer.core.people(({ playlists }) => playlists.remove(id, [A as never]));
  await add(attic, [A]);
  await t.rejects(add(attic, [C, C]), /a different ID for each song/);
  await t.rejects(add(attic, [C], { songs: [song, song] }), /a different ID for each song/);
  await t.rejects(add(attic, [C], { networkTag: '0'.repeat(32) }), /another house/);
  t.strictSame(await itemsOn(attic), [B], 'a removed item stays removed, and refusals add nothing');

  await attic.api.act(`playlists/${id}/delete`, {});
  await t.rejects(add(attic, [C]), /no such playlist/);
  const restored = await attic.peer.core.people(({ playlists }) => playlists.restore(id));
  await add(attic, [B, C]);
  t.strictSame(await itemsOn(attic, restored.id), [B, C], 'it follows a playlist that was restored');
});
