// Sorted and filtered playlists, duplicates, uploaded covers, and the rating of one song.
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { BEST_OF, STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { computer } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const PICTURE = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';

const folders = await home(t);
await writeAlbum(folders.music, STANDARD);
await writeAlbum(folders.music, BEST_OF);
const attic = await computer(t, 'attic', folders);
const { api } = attic;
const [string, gust, tail, landing] = (await api.album(STANDARD.album, 4)).map(({ id }) => id);
const [otherTail, newOne] = (await api.album(BEST_OF.album, 3)).map(({ id }) => id);

const post = async (path: string, body: object): Promise<number> => {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(`${attic.peer.httpUrl}/api/${path}`, {
    method: 'POST',
    headers,
    body: JSON.stringify(body),
  });
  await response.arrayBuffer();
  return response.status;
};
const rowsOf = async (id: string, query: string): Promise<string> =>
  (await api.get(`playlists/${id}?${query}`)).items
    .map(({ song, called, index }: any) => `${index} ${(song ?? called).title}`)
    .join(', ');

t.test('a view sorts and filters the items, which keep their own indexes', async (t) => {
  const { id } = await api.act('playlists', { name: 'Kites', songs: [tail, newOne, string] });
  const called = [{ artist: 'Ábel', title: 'Échelle', album: 'Zinc', durationMs: 9_000 }];
  await api.post(`playlists/${id}/add`, { called, addedAtMs: [1_000] });
  t.equal(await rowsOf(id, ''), '0 Tail, 1 New One, 2 String, 3 Échelle');
  t.equal(await rowsOf(id, 'sort=title'), '3 Échelle, 1 New One, 2 String, 0 Tail');
  t.equal(await rowsOf(id, 'sort=artist'), '3 Échelle, 1 New One, 2 String, 0 Tail');
  t.equal(
    await rowsOf(id, 'sort=album&descending=true'),
    '3 Échelle, 2 String, 0 Tail, 1 New One',
    'tracks stay in order',
  );
  t.equal(await rowsOf(id, 'sort=added'), '3 Échelle, 0 Tail, 1 New One, 2 String');
  t.equal(await rowsOf(id, 'sort=duration&descending=true&limit=2'), '3 Échelle, 0 Tail');
  t.equal(await rowsOf(id, 'q=abel+ech'), '3 Échelle');
  t.equal(await rowsOf(id, 'q=updr&sort=title&offset=1'), '0 Tail');
  t.has(await api.get(`playlists/${id}?q=updr`), { songs: 4, matching: 2 });
  t.equal(await post(`playlists/${id}/add`, { songs: [gust], addedAtMs: [1, 2] }), 400);

  const rules = { all: [{ field: 'album', op: 'is', value: 'Updraft' }] };
  const smart = await api.act('playlists', { name: 'Smart', rules });
  t.match(await rowsOf(smart.id, 'sort=title'), /^\d Gust, \d Landing, \d String, \d Tail$/);
});

t.test('a view pages through the longest playlist', async (t) => {
  const songs = Array.from({ length: PLAYLIST_ITEMS_MAX }, (_, i) => ({
    title: `Song ${String((i * 7_919) % PLAYLIST_ITEMS_MAX).padStart(4, '0')}`,
    artist: `Artist ${i % 500}`,
    album: `Album ${i % 900}`,
    durationMs: 1_000,
  }));
  const { id } = await attic.peer.core.people(({ playlists }) =>
    playlists.create(profileNamed('Anna'), { name: 'Long', songs: [...songs.slice(1), gust as SongId] }),
  );
  t.match(await rowsOf(id, 'sort=title&offset=9998'), /^\d+ Song 9998, \d+ Song 9999$/);
  t.equal(await rowsOf(id, 'q=gust'), '9999 Gust');
});

t.test('the same recording on another album is a duplicate, and has the same rating', async (t) => {
  const { id } = await api.act('playlists', { name: 'Twice', songs: [tail, gust] });
  const found = await api.post(`playlists/${id}/duplicates`, { songs: [otherTail, landing, gust] });
  t.same(found.songs, [otherTail, gust]);
  await api.act('ratings', { song: tail, rating: 4 });
  t.match(await api.get(`ratings?profile=Anna&song=${otherTail}`), { total: 1, ratings: [{ rating: 4 }] });
  t.has(await api.get(`ratings?profile=Anna&song=${gust}`), { total: 0 });
});

t.test('the list of playlists has their totals, and can leave smart playlists uncounted', async (t) => {
  const profile = 'Cleo';
  const { id } = await api.post('playlists', { profile, name: 'Plain', songs: [tail] });
  await api.post('playlists', {
    profile,
    name: 'Smart',
    rules: { all: [{ field: 'album', op: 'is', value: 'Updraft' }] },
  });
  const list = (query = '') => api.get(`playlists?profile=${profile}${query}`);
  t.has(await list(`&song=${otherTail}`), [
    { songs: 1, has: true },
    { songs: 4, has: true },
  ]);
  t.has(await list(`&song=${gust}`), [{ has: false }, { has: true }]);

  await api.post(`playlists/${id}/add`, { profile: 'Dan', songs: [gust] });
  const { durationMs } = await api.get(`playlists/${id}`);
  t.has(await list(`&song=${gust}`), [{ songs: 2, durationMs, has: true, editors: ['Dan'] }]);
  for (const [before, after] of [
    ['Dan', 'Daniel'],
    [profile, 'Clea'],
  ] as const)
    await attic.peer.core.people(({ profiles }) => profiles.rename(profileNamed(before), after));
  const [plain, smart] = await list('&countSmart=false');
  t.has(plain, { songs: 2, owner: 'Clea', editors: ['Daniel'] });
  t.has(smart, { name: 'Smart', songs: 0, uncounted: true });
  t.notOk(plain.uncounted);
});

t.test('an uploaded cover survives a deletion and a backup, and can be removed', async (t) => {
  const { id: first } = await api.act('playlists', { name: 'Framed', songs: [gust] });
  t.equal(await post(`playlists/${first}/cover`, { cover: btoa('service notes') }), 400);
  await api.post(`playlists/${first}/cover`, { cover: PICTURE });
  const { cover } = await api.get(`playlists/${first}`);
  t.match(cover, /^[0-9a-f]{32}$/);
  await api.post(`playlists/${first}/delete`, {});
  const { id } = await api.post(`playlists/${first}/restore`, {});
  t.has(await api.get(`playlists/${id}`), { cover });

  const backup = join(t.testdir(), 'backup');
  await attic.run('backup', backup);
  await api.post(`playlists/${id}/cover`, { cover: null });
  t.equal((await api.get(`playlists/${id}`)).cover, undefined);

  const fresh = await computer(t, 'fresh');
  await fresh.run('restore', '--backup', backup);
  t.has(await fresh.api.get(`playlists/${id}`), { cover });
  const picture = await fetch(`${fresh.peer.httpUrl}/api/covers/${cover}`);
  t.equal(Buffer.from(await picture.arrayBuffer()).toString('base64'), PICTURE);
});
