// Versions keep what people did with them while their files come and go.
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { song } from '../../fixtures/collections/files.ts';
import { quickly } from '../../fixtures/command.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const where = await home(t);
const peer = await settledPeer(t, where, { roles: [] });
const app = await MusicApp.of(peer);
const api = new Listener(peer.httpUrl, where);
const library = async () => (await peer.core.session()).catalog.library();
const profile = 'Anna';

/** Writes files, or deletes those without tags. The top folder names the artist. */
async function change(files: Record<string, Record<string, string | number> | null>): Promise<void> {
  const count = async () => [...(await library()).encodings(() => true)].length;
  let expected = await count();
  for (const [name, tags] of Object.entries(files)) {
    const path = join(where.music, name);
    const all = { ARTIST: name.split('/')[0]!, ALBUM: 'Weather', TITLE: 'Rain', TRACKNUMBER: 1, ...tags };
    await mkdir(dirname(path), { recursive: true });
    await (tags ? writeFile(path, await song(name, all, { sound: name })[1]) : rm(path));
    expected += tags ? 1 : -1;
  }
  await until('the files are scanned', count, (now) => now === expected);
}

const songsBy = async (artist: string): Promise<any[]> => (await api.get(`search?q=${artist}`)).songs;
const liked = async (kind: string, name: string): Promise<any[]> =>
  (await app.ask('getStarred2')).starred2[kind].filter(({ artist }: any) => artist === name);

t.test('a split stays when a file is replaced, and can still be undone', async (t) => {
  await change({ 'Song/a/1.mp3': {}, 'Song/a/1.flac': {}, 'Album/a/1.mp3': {}, 'Album/b/1.flac': {} });
  const splits = [];
  for (const [artist, key] of Object.entries({ Song: 'id', Album: 'albumId' })) {
    const [whole] = await songsBy(artist);
    const [part] = whole.versions;
    await api.post(`versions/${whole[key]}/split`, { profile, part, name: 'Mono' });
    const mono = await api.get(`songs/${part}`);
    await api.post('stars', { profile, songs: [part], albums: [mono.albumId], starred: true });
    splits.push({ artist, id: mono[key] });
  }
  await change({ 'Song/a/1.mp3': null, 'Album/a/1.mp3': null });
  await change({ 'Song/a/new.mp3': {}, 'Album/a/new.flac': {} });
  t.match(
    [await liked('song', 'Song'), await liked('album', 'Album')],
    [[{ title: 'Rain (Mono)' }], [{ version: 'Mono' }]],
  );
  for (const { artist, id } of splits) {
    const counts = async () =>
      [await songsBy(artist), await liked('song', artist), await liked('album', artist)].map(({ length }) => length);
    t.strictSame(await counts(), [2, 1, 1]);
    await api.post(`versions/${id}/undo`, { profile });
    t.strictSame(await counts(), [1, 1, 1]);
  }
});

t.test('a merge stays when a file is replaced in another folder', async (t) => {
  const bonus = { ALBUM: 'Bonus', TITLE: 'Sun', TRACKNUMBER: 2 };
  const albums = async () => [...new Set((await songsBy('Merged')).map(({ albumId }) => albumId))];
  await change({ 'Merged/a/1.mp3': {}, 'Merged/b/2.mp3': bonus });
  const [id, other] = await albums();
  await api.post(`versions/${id}/merge`, { profile, other });
  await change({ 'Merged/c/1.flac': {}, 'Merged/d/2.flac': bonus });
  await change({ 'Merged/a/1.mp3': null, 'Merged/b/2.mp3': null });
  t.strictSame(await albums(), [id]);
  await api.post(`versions/${id}/undo`, { profile });
  t.strictSame((await albums()).sort(), [id, other].sort());
});

t.test('an iTunes import finds the clean or the explicit version, in either form of Chinese', async (t) => {
  await change({
    '陳華/a/1.flac': { TITLE: '風雲', ITUNESADVISORY: 1 },
    '陳華/b/1.flac': { TITLE: '風雲', ITUNESADVISORY: 2 },
  });
  const track = (flag: string, Rating: number) => {
    const fields = Object.entries({
      'Track ID': Rating,
      Name: '风云',
      Artist: '陈华',
      Rating,
      Location: `file:///${flag}.m4a`,
    });
    const keys = fields.map(([key, value]) => `<key>${key}</key><string>${value}</string>`).join('');
    return `<key>${Rating}</key><dict>${keys}<key>${flag}</key><true/></dict>`;
  };
  const file = join(where.data, '../Library.xml');
  await writeFile(
    file,
    `<plist><dict><key>Tracks</key><dict>${track('Clean', 100)}${track('Explicit', 20)}</dict></dict></plist>`,
  );
  await quickly('import', file, '--profile', profile, '--data', where.data);
  const found = (await app.ask('search3', { query: '風雲' })).searchResult3.song;
  t.strictSame(found.map((one: any) => `${one.explicitStatus} ${one.userRating}`).sort(), ['clean 5', 'explicit 1']);
});
