// Pins, alarms, recently played and a queue's source follow an album to its new name.
import t from 'tap';
import { currentPage } from '../../../peer/library/current-page.ts';
import { quickly } from '../../fixtures/command.ts';
import { alarmHouse, eventually } from '../../fixtures/houses/alarm-house.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';

const profile = 'Anna';

t.test('what refers to an album or artist follows its renames', async (t) => {
  const { peer, client, data, add, skipTo, playing } = await alarmHouse(t, 1);
  const songNow = async () => (await songsOf(peer))[0]!;
  const before = await songNow();
  const songs = [before.id];
  const params = { person: profile, id: 'a'.repeat(32) };
  const source = { name: 'Before', href: `/albums/${before.albumId}` };
  await client.api('POST /api/queues/:person/:id', { params, body: { songs, source } });
  await client.api('POST /api/pins/collections', { body: { kind: 'album', id: before.albumId!, pinned: true } });
  const alarm = await add({ music: `album:${before.albumId}` });

  const other = { ...params, id: 'b'.repeat(32) };
  const artistSource = { name: 'Before', href: `/artists/${before.artists![0]!.id}` };
  await client.api('POST /api/queues/:person/:id', { params: other, body: { songs, source: artistSource } });

  await client.api('POST /api/corrections', { body: { profile, songs, album: 'Dusk', artist: 'Night Owls' } });
  await client.api('POST /api/corrections', { body: { profile, songs, album: 'Dawn', artist: 'Early Birds' } });
  await eventually('the edit shows', async () => (await songNow()).album === 'Dawn');
  const { albumId, artists } = await songNow();
  const artist = { name: 'Early Birds', href: `/artists/${artists![0]!.id}` };
  const album = { name: 'Dawn', href: `/albums/${albumId}` };
  t.not(albumId, before.albumId);

  t.has((await client.api('GET /api/queues/:person/:id/entries', { params })).source, album);
  t.has((await client.api('GET /api/queues/:person/:id/entries', { params: other })).source, artist);
  t.has((await client.api('GET /api/history/recent', { query: { profile } })).sources, [artist, album]);

  t.has(await client.api('GET /api/pins/collections'), [{ id: albumId, name: 'Dawn' }]);
  t.match(await quickly('unpin', '--album', 'dawn', '--data', data), { code: 0, stdout: /No longer keeping.*Dawn/ });
  t.same(await client.api('GET /api/pins/collections'), []);

  t.has(await alarm.read(), { music: `album:${albumId}`, musicName: 'Dawn', warning: null });
  skipTo(alarm.dueMs - 5_000);
  await alarm.reaches('ringing');
  t.equal((await eventually('it plays', playing)).song?.album, 'Dawn');
});

t.test("an artist's former address leads to the current one, and keeps its filter", async (t) => {
  const library = { artist: (id: string) => (id === 'ar-old' ? { id: 'ar-new', name: 'Early Birds' } : undefined) };
  const pageAt = (href: string) => currentPage({ name: 'Before', href }, library as never);
  t.same(pageAt('/artists/ar-old?filter=liked'), { name: 'Early Birds', href: '/artists/ar-new?filter=liked' });
  t.same(pageAt('/artists/ar-gone'), { name: 'Before', href: '/artists/ar-gone' });
});
