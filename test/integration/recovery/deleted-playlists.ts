// Deleted playlists can be restored from any computer, whichever client deleted them.
import t from 'tap';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { systemClock } from '../../../lib/time.ts';
import { STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { houseWithEveryRole, SECRET } from '../../fixtures/houses/every-role.ts';
import { home } from '../../fixtures/whole-peer.ts';

const deletedOn = async ({ api }: Computer): Promise<string[]> =>
  (await api.get('playlists/deleted')).map(({ name, songs, deletedBy }: any) => `${name}, ${songs}, ${deletedBy}`);

async function contentsOn({ api }: Computer): Promise<string[]> {
  const playlists = await Promise.all(
    (await api.get('playlists')).map(({ id }: any) => api.get(`playlists/${id}`).catch(() => ({ items: [] }))),
  );
  return playlists.map(
    ({ name, comment, items }) => `${name} (${comment}): ${items.map(({ song }: any) => song?.title).join(' ')}`,
  );
}

t.test(
  'a playlist is restored on another computer as it last was, and can be deleted and restored again',
  async (t) => {
    const folders = await home(t);
    await writeAlbum(folders.music, STANDARD);
    let aheadMs = 0;
    const attic = await computer(t, 'attic', folders, { clock: { ...systemClock, wall: () => Date.now() + aheadMs } });
    let hall = await computer(t, 'hall');
    const songs = (await attic.api.album('Updraft', 4)).map(({ id }) => id);
    const { id, items } = await attic.api.act('playlists', { name: 'Road trip', comment: 'North', songs });
    await attic.api.post(`playlists/${id}/remove`, { items: [items[1]] });
    await attic.api.post(`playlists/${id}/move`, { item: items[3], to: 0 });
    const contents = ['Road trip (North): Landing String Tail'];
    await eventually(() => contentsOn(hall), contents);

    t.match((await attic.run('playlist', 'delete', id, '--profile', 'Ben')).stdout, /To undo this within 30 days/);
    await eventually(() => deletedOn(hall), ['Road trip, 3, ben']);
    await hall.peer.stop();
    hall = await computer(t, 'hall', hall);
    t.match((await hall.run('playlist', 'list', '--deleted')).stdout, /Road trip +Anna +3 +\d+ s ago by ben/);
    const event = (await hall.api.get('log?last=50')).events.find(
      (each: any) => each.kind === 'playlist' && each.deleted,
    );
    t.match(event, { profile: 'ben', playlistName: 'Road trip', at: /^20/ });
    t.match((await hall.run('events')).stdout, /ben deleted playlist Road trip/);
    t.match(await hall.run('playlist', 'restore', 'road', 'trip'), {
      code: 0,
      stdout: /Restored Anna's playlist Road trip/,
    });
    t.same(...(await eventually(() => contentsOn(attic), contents)));
    t.same(await deletedOn(attic), []);
    t.match(await hall.run('playlist', 'restore', 'road', 'trip'), { code: 4 });

    const [restored] = await attic.api.get('playlists');
    await (await MusicApp.of(attic.peer)).ask('deletePlaylist', { id: `pl-${restored.id}` });
    t.same(await deletedOn(attic), ['Road trip, 3, Anna'], 'a music app names its user');
    aheadMs = TRASH_KEPT_MS;
    t.same(await deletedOn(attic), ['Road trip, 3, Anna'], 'a clock that jumps ahead does not expire it');
    aheadMs = 0;
    await attic.api.post(`playlists/${restored.id}/restore`, {});
    t.same(...(await eventually(() => contentsOn(hall), contents)));

    const [current] = await attic.api.get('playlists');
    t.match(await attic.api.get(`playlists/${id}`), { id: current.id, songs: 3 }, 'its first address leads to it');
    await attic.api.post(`playlists/${id}/add`, { songs: [songs[1]] });
    await attic.api.post('playlists/placements', { profile: 'Anna', playlists: [current.id], folder: 'Car' });
    await attic.api.post('playlists/placements', { profile: 'Anna', playlists: [id], isPinned: true });
    t.match(JSON.stringify(await attic.api.get('playlists/placements?profile=Anna')), /"isPinned":true.*"Car"/);
    const app = await MusicApp.of(attic.peer);
    await app.ask('updatePlaylist', { playlistId: `pl-${id}`, name: 'South', songIndexToRemove: 0 });
    t.match((await app.ask('getPlaylist', { id: `pl-${id}` })).playlist, { name: 'South', songCount: 3 });
  },
);

t.test('a private playlist stays private in the trash and after it is restored', async (t) => {
  const { as, secret } = await houseWithEveryRole(t);
  const params = { id: secret };
  await as.Anna.ask('POST /api/playlists/:id/delete', { params });
  t.match((await as.Anna.ask('GET /api/playlists/deleted')).json, [
    { name: SECRET.name, deletedBy: 'Anna', restorable: true },
  ]);
  t.same((await as.Ben.ask('GET /api/playlists/deleted')).json, []);
  t.notMatch((await as.Ben.ask('GET /api/log', { query: { last: 200 } })).text, SECRET.name);
  t.equal((await as.Ben.ask('POST /api/playlists/:id/restore', { params })).status, 404);
  t.equal((await as.Anna.ask('POST /api/playlists/:id/restore', { params })).status, 200);
  t.match((await as.Anna.ask('GET /api/playlists')).text, SECRET.name);
  t.notMatch((await as.Ben.ask('GET /api/playlists')).text, SECRET.name);
  t.equal((await as.Anna.ask('GET /api/playlists/:id', { params })).status, 200);
  t.equal((await as.Ben.ask('GET /api/playlists/:id', { params })).status, 404, 'nor does its old address reveal it');
});
