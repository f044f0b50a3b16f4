// Different versions stay different on every computer and through an upgrade, and names work in every script.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import type { File } from '../../fixtures/collections/files.ts';
import { names, versions } from '../../fixtures/collections/versions.ts';
import { withFfmpeg, writeNoise } from '../../fixtures/music/images.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { FIRST, releasedMissing, releasedProgram, SECOND, startProgram, THIRD } from '../../fixtures/released.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const SONGS = { versions: 18, names: 14, files: 21 };
const profile = 'Anna';

async function write(folder: string, files: readonly File[]): Promise<void> {
  for (const [name, bytes] of files) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), await bytes);
  }
}

const apiAt =
  (url: string) =>
  async (path: string, body?: object): Promise<any> => {
    const init = body && {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const response = await fetch(`${url}/api/${path}`, init);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  };
type Api = ReturnType<typeof apiAt>;

const pagesOf = async (api: Api, q: string): Promise<any[]> =>
  Promise.all((await api(`albums?q=${q}`)).albums.map(({ id }: any) => api(`albums/${id}`)));

/** Each album as "version: title, title", with a + for every further encoding. */
const albumsOf = async (api: Api, q: string): Promise<string[]> =>
  (await pagesOf(api, q))
    .map(
      ({ album, tracks }) =>
        `${album.version ?? album.explicitStatus ?? album.name}: ${tracks.map((one: any) => one.title + '+'.repeat(one.versions.length)).join(', ')}`,
    )
    .sort();

const isComplete = (api: Api, songs: number) =>
  until(
    `there are ${songs} songs`,
    async () => (await api('status')).catalog,
    (now) => now.songs === songs && !now.scanning && !now.rereading,
  );

async function twoComputers(t: Test, fill: (folder: string) => Promise<void>, songs: number) {
  const { music } = await home(t);
  await fill(music);
  const start = async (name: string) =>
    settledPeer(t, { ...(await home(t)), music: join(music, name) }, { name, roles: [] });
  const peers = [await start('one'), await start('two')];
  const apis = peers.map(({ httpUrl }) => apiAt(httpUrl)) as [Api, Api];
  const synced = () =>
    until(
      'both are in sync',
      () => Promise.all(apis.map((api) => api('status'))),
      ([a, b]) => a.replication.digest === b.replication.digest,
    );
  for (const api of apis) await isComplete(api, songs);
  await synced();
  return { peers, apis, synced };
}

t.test('two computers agree on versions, namesakes and names, and on splits and merges by hand', async (t) => {
  const { peers, apis, synced } = await twoComputers(
    t,
    (folder) => write(folder, [...versions(), ...names()]),
    SONGS.versions + SONGS.names,
  );
  for (const [i, api] of apis.entries()) {
    t.strictSame(await albumsOf(api, 'ring'), ['clean: Kerb, Siren', 'explicit: Kerb+, Siren+']);
    t.strictSame(await albumsOf(api, 'breeze'), ['Mono: Kite, Tail', 'Stereo: Kite, Tail']);
    t.strictSame(await albumsOf(api, 'beats'), [
      'Beats: Loop (Instrumental), Break (Instrumental)',
      'Beats: Loop, Break',
    ]);
    const artists = await Promise.all(
      (await api('artists?q=lantern')).artists.map(({ id }: any) => api(`artists/${id}`)),
    );
    t.strictSame(artists.map(({ albums }) => albums.map(({ name }: any) => name).join()).sort(), [
      'Bedtime',
      'Crypt,Demo',
    ]);

    const finds = {
      acapella: 'Glow (Acapella)',
      'glow edit': 'Glow (Radio Edit)',
      Morikawa: '光の道',
      Hatsuyuki: '光の道',
      'hikari no michi': '光の道',
      Zimovsky: 'Вальс',
      风云: '風雲',
      陈小华: '風雲',
      長橋: '长桥',
      劉東風: '长桥',
    };
    for (const [q, title] of Object.entries(finds))
      t.equal((await api(`search?q=${q}`)).songs.map((one: any) => one.title).join(), title, q);
    for (const path of ['artists?q=morikawa', 'artists?q=劉東', 'albums?q=hatsu'])
      t.equal((await api(path)).total, 1, path);
    const hits = (await api('albums?q=hits&order=name')).albums.map(({ name }: any) => name.split(' ')[2]);
    t.equal(hits.join(), '2,3,4,5,6,7,8,9,10,11');
    const { index } = (await (await MusicApp.of(peers[i]!)).ask('getArtists')).artists;
    const headings = Object.fromEntries(
      index.map(({ name, artist }: any) => [name, artist.map((one: any) => one.name).join()]),
    );
    t.hasStrict(headings, {
      O: '"Odd" Ned',
      И: 'Иней,Ирис',
      Й: 'Йота',
      か: 'がっこう,かもめ,キリン',
      ㅎ: '하늘,한강,호수',
      漢: '刘东风,陳小華',
    });
  }

  const [here, there] = apis;
  const after = async (id: string, action: string, body: object, q: string) => {
    await here(`versions/${id}/${action}`, { profile, ...body });
    await synced();
    return albumsOf(there, q);
  };
  const [{ album: breeze, otherVersions }] = await pagesOf(here, 'breeze');
  t.strictSame(await after(breeze.id, 'merge', { other: otherVersions[0].id }, 'breeze'), ['Breeze: Kite+, Tail+']);
  t.strictSame(await after(breeze.id, 'undo', {}, 'breeze'), ['Mono: Kite, Tail', 'Stereo: Kite, Tail']);

  const road = (await pagesOf(here, 'ring')).find(({ album }) => album.explicitStatus === 'explicit');
  const kerb = road.tracks[0];
  const before = await albumsOf(here, 'ring');
  const [part] = kerb.versions;
  t.strictSame(await after(road.album.id, 'split', { part, name: 'Vinyl' }, 'ring'), [
    'Vinyl: Kerb, Siren',
    'clean: Kerb, Siren',
    'explicit: Kerb, Siren',
  ]);
  const app = await MusicApp.of(peers[1]!);
  const liked = async () => (await app.ask('getStarred2')).starred2.album.map(({ name }: any) => name).sort();
  const { albumId: vinyl } = await here(`songs/${part}`);
  await here('stars', { profile, albums: [vinyl], starred: true });
  t.strictSame(await after(vinyl, 'undo', {}, 'ring'), before);
  t.equal((await there(`albums/${vinyl}`)).album.id, road.album.id);
  t.notOk((await there(`versions/${vinyl}`)).isEdited);
  const [mono] = await pagesOf(here, 'breeze');
  await here('stars', { profile, albums: [mono.album.id], starred: true });
  await after((await pagesOf(here, 'bedtime'))[0].album.id, 'merge', { other: mono.album.id }, 'bedtime');
  t.strictSame(await liked(), ['Bedtime', 'Ring Road'], 'likes follow a version that is no longer separate');
  t.strictSame(await after(kerb.id, 'split', { part, name: 'Demo' }, 'ring'), [
    'clean: Kerb, Siren',
    'explicit: Kerb, Kerb (Demo), Siren+',
  ]);
  const backup = join((await home(t)).music, 'backup.gz');
  await writeFile(backup, await peers[0]!.core.backups.create());
  t.match(String(gunzipSync(await readFile(backup))), '"type":"grouping"', 'a type that release 0.3 skips');
  t.strictSame(await after(part, 'undo', {}, 'ring'), before);
  await peers[0]!.core.backups.merge(backup);
  t.match((await albumsOf(here, 'ring'))[1], 'Kerb (Demo)', 'a backup brings the split back');

  const [crypt] = await pagesOf(here, 'crypt');
  const [demo] = await pagesOf(here, 'demo');
  await here('corrections', { profile, songs: [demo.tracks[0].id], album: 'Demos' });
  t.strictSame(await after(crypt.album.id, 'merge', { other: demo.album.id }, 'crypt'), ['Crypt: Grave, Bones, Dirge']);
  t.match(await after(crypt.tracks[0].id, 'merge', { other: crypt.tracks[1].id }, 'crypt'), [/^Crypt: \w+\+, Dirge$/]);
  t.strictSame(await after(crypt.album.id, 'undo', {}, 'demo'), ['Demos: Dirge']);
  await t.rejects(here(`versions/${kerb.id}/merge`, { profile, other: crypt.album.id }), /two different/);
});

t.test('a surround mix is listed beside the stereo one, also in Dolby Digital', withFfmpeg, async (t) => {
  const files = {
    'one/a.flac': '-ac 2',
    'two/a.flac': '-ac 6',
    'two/b.m4a': '-ac 6 -c:a eac3 -f mp4',
    'two/c.m4a': '-ac 6 -c:a ac3 -f mp4',
  };
  const fill = async (folder: string) => {
    for (const [name, format] of Object.entries(files)) {
      await mkdir(dirname(join(folder, name)), { recursive: true });
      const options =
        `${format} -metadata title=Sky -metadata artist=Cupola -metadata album=Dome -metadata track=1`.split(' ');
      await writeNoise(join(folder, name), { samples: 44_100, options });
    }
  };
  for (const api of (await twoComputers(t, fill, 2)).apis) {
    t.strictSame(await albumsOf(api, 'dome'), ['Dome: Sky', 'Surround: Sky++']);
    for (const id of (await api('search?q=sky')).songs.flatMap((song: any) => song.versions ?? []))
      t.equal((await api(`songs/${id}`)).channels, 6);
  }
});

// Later releases already tell versions apart.
for (const release of [FIRST, SECOND, THIRD] as const)
  t.test(`data and ids of release ${release} survive the split`, { skip: releasedMissing() }, async (t) => {
    const where = await home(t);
    await write(where.music, versions());
    const older = await startProgram(t, releasedProgram(release), [
      where.music,
      '--data',
      where.data,
      '--network',
      networkOf(t),
      '--group',
      `${GROUP.host}:${GROUP.port}`,
    ]);
    const old = apiAt(older.http);
    const {
      value: { songs },
    } = await until(
      'all files are read',
      () => old('search?q=&limit=100'),
      (found) => found.songs.flatMap((song: any) => [song, ...(song.versions ?? [])]).length === SONGS.files,
    );
    const ids: string[] = songs.map(({ id }: any) => id);
    await old('stars', { profile, songs: ids, starred: true });
    const playlist = await old('playlists', { profile, name: 'All', songs: ids });
    const [kerb] = songs.filter(({ title }: any) => title === 'Kerb');
    await old('plays', { profile, song: kerb.id, listenedMs: 1_000 });
    const albums = [...new Set<string>(songs.flatMap(({ albumId }: any) => albumId ?? []))];
    const artists = [...new Set<string>(songs.flatMap((song: any) => song.artists?.[0].id ?? []))];
    if (albums.length > 0) {
      await old('stars', { profile, albums, artists, starred: true });
      await old('ratings', { profile, song: kerb.id, rating: 4 });
    }
    await older.stop();

    const peer = await settledPeer(t, where, { roles: [] });
    const api = apiAt(peer.httpUrl);
    await isComplete(api, SONGS.versions);
    t.equal((await api(`playlists/${playlist.id}`)).inLibrary, ids.length);
    const app = await MusicApp.of(peer);
    t.hasStrict((await app.ask('getSong', { id: `so-${kerb.id}` })).song, {
      playCount: 1,
      ...(albums.length > 0 && { userRating: 4 }),
    });
    for (const id of ids) t.ok((await app.ask('getSong', { id: `so-${id}` })).song.starred);
    for (const id of albums) t.ok((await app.ask('getAlbum', { id })).album.starred);
    for (const id of artists) t.ok((await app.ask('getArtist', { id })).artist.starred);
  });
