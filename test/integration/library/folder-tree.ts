// Shown folders in the API, in searches and in music apps, on a computer that doesn't have the music.
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { SubsonicAPI } from 'subsonic-api';
import t from 'tap';
import { libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { quickly } from '../../fixtures/command.ts';
import { flacFile } from '../../fixtures/music/tagged-files.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';

const LIVE = { ARTIST: 'Nora', ALBUM: 'Live' };
const SHOWN = {
  // The names are in another order than the album, which every list has to follow.
  'Bootlegs/1977/a matrix.flac': { ...LIVE, TITLE: 'Encore', TRACKNUMBER: '2' },
  'Bootlegs/1977/b opener.flac': { ...LIVE, TITLE: 'Opener', TRACKNUMBER: '1' },
  'Bootlegs/Children/duck.flac': { ARTIST: 'Pip', ALBUM: 'Pond', TITLE: 'Duck' },
  'Zoo & <more>/lion.flac': { ARTIST: 'Leo', ALBUM: 'Zoo', TITLE: 'Lion' },
  'loose.flac': { ARTIST: 'Kit', TITLE: 'Loose' },
};

const titlesOf = (items: readonly any[]): string[] => items.map(({ title, name }) => title ?? name);

t.test('shown folders', async (t) => {
  const deskHome = await home(t);
  const laptopHome = await home(t);
  for (const [i, [path, tags]] of Object.entries(SHOWN).entries()) {
    await mkdir(dirname(join(deskHome.music, path)), { recursive: true });
    await writeFile(join(deskHome.music, path), flacFile(tags, 300 + 50 * i));
  }
  await writeFile(
    join(laptopHome.music, 'private.flac'),
    flacFile({ ARTIST: 'Ada', ALBUM: 'Sea', TITLE: 'Tide' }, 900),
  );

  const desk = await settledPeer(t, deskHome);
  const laptop = await settledPeer(t, laptopHome);
  const app = await MusicApp.of(laptop);
  await app.songs(6);

  const get = async (path: string): Promise<any> => (await asMachine(laptop, `/api/${path}`)).json;
  const indexes = async (values = {}): Promise<any> => (await app.ask('getIndexes', values)).indexes;
  const folderNamed = async (name: string): Promise<string> => (await get(`search?q=${name}`)).folders?.[0].id;
  const before = await indexes();

  await t.test('are empty until a computer shows its music folder', async (t) => {
    t.match(await get('tree'), { folder: { songs: 0 }, totalFolders: 0, totalSongs: 0 });
    t.strictSame(await get('search?q=matrix'), { total: 0, songs: [] });
    t.strictSame(before.index, (await app.ask('getArtists')).artists.index);

    await asMachine(desk, '/api/folders/show', { path: deskHome.music, isShown: true });
    await asMachine(desk, '/api/folders/library', { path: join(deskHome.music, 'Bootlegs/Children'), name: 'Kids' });
    t.equal(...(await eventually(async () => (await get('tree')).folder.songs, 5)));
    t.equal(...(await eventually(async () => (await get(`tree?library=${libraryIdOf('Kids')}`)).folder.songs, 1)));
    t.ok((await indexes({ ifModifiedSince: before.lastModified })).index);
  });

  await t.test('follow a rename, and music apps notice it', async (t) => {
    const { lastModified } = await indexes();
    t.notOk((await indexes({ ifModifiedSince: lastModified })).index);

    await rename(join(deskHome.music, 'Bootlegs/1977'), join(deskHome.music, 'Bootlegs/1978'));
    await asMachine(desk, '/api/folders/rescan', {});
    const inBootlegs = `tree?folder=${await folderNamed('bootlegs')}`;
    const subfolders = async () => (await get(inBootlegs)).folders.map(({ name, songs }: any) => `${name} ${songs}`);
    t.strictSame(...(await eventually(subfolders, ['1978 2', 'Children 1'])));
    t.ok((await indexes({ ifModifiedSince: lastModified })).index);
  });

  await t.test('download as an archive', async (t) => {
    const response = await app.send('download', { id: await folderNamed('bootlegs') });
    t.match(response.headers.get('content-disposition'), 'Bootlegs.zip');
    t.match(await response.text(), /01 - Nora - Opener.flac.*02 - Nora - Encore.flac.*03 - Pip - Duck.flac/s);
  });

  await desk.stop();
  const concert = await folderNamed('1978');

  await t.test('open page by page while their computer is off', async (t) => {
    const page = async (query: string): Promise<string[]> => {
      const { folders = [], songs } = await get(query);
      return titlesOf([...folders, ...songs]);
    };
    t.strictSame(await page('tree?limit=1'), ['Bootlegs']);
    t.strictSame(await page('tree?offset=1&limit=2'), ['Zoo & <more>', 'Loose']);
    t.strictSame(await page(`tree?folder=${concert}&offset=1`), ['Encore']);
    t.strictSame(titlesOf((await get(`tree?folder=${concert}`)).parents), ['Bootlegs']);
    t.strictSame(await page('tree/songs'), ['Loose', 'Opener', 'Encore', 'Duck', 'Lion']);
    t.strictSame(await page(`tree/songs?library=${MUSIC}&offset=2`), ['Encore', 'Lion']);
    t.equal(new Set(await page('tree/songs?shuffle=true&limit=4')).size, 4);
    t.equal((await asMachine(laptop, `/api/tree?folder=fo-${'0'.repeat(32)}`)).status, 404);
  });

  await t.test('are found after the songs that match by their tags', async (t) => {
    t.match(await get('search?q=matrix'), { total: 0, byFileName: [{ title: 'Encore' }] });
    t.notOk((await get('search?q=opener')).byFileName);
    t.strictSame(await get('search?q=private'), { total: 0, songs: [] });
    t.match((await quickly('search', 'matrix', '--data', laptopHome.data)).stdout, 'Encore');
    t.match((await quickly('search', '1978', '--data', laptopHome.data)).stdout, /^FOLDER.*\nBootlegs\/1978 +2/);
  });

  await t.test('stand for their album when an app stars them or asks for more', async (t) => {
    await app.ask('star', { id: concert });
    t.strictSame(titlesOf((await app.ask('getStarred2')).starred2.album), ['Live']);
    const { directory } = await app.ask('getMusicDirectory', { id: await folderNamed('bootlegs') });
    t.match(directory.child, [
      { id: concert, starred: String },
      { title: 'Children', starred: undefined },
    ]);

    for (const call of ['getAlbumInfo', 'getArtistInfo', 'getSimilarSongs'])
      t.equal((await app.ask(call, { id: directory.id })).status, 'ok', call);
    t.match((await app.send('getCoverArt', { id: concert })).headers.get('content-type'), 'image/');
    t.match(await app.ask('getMusicDirectory', { id: `fo-${'0'.repeat(32)}` }), { error: { code: 70 } });
    t.match(await (await app.send('getIndexes', { f: 'xml' })).text(), /Zoo &amp; &lt;more.*<\/index><child /);
  });

  await t.test('lead a real client library to every song, in each music folder', async (t) => {
    const [password = ''] = await laptop.core.appPasswords();
    const client = new SubsonicAPI({ url: laptop.httpUrl, auth: { username: 'Anna', password } });

    async function walk({ id, name, title }: any, parentId: string): Promise<string[]> {
      const { directory } = await client.getMusicDirectory({ id });
      if (id.startsWith('fo-')) t.equal(directory.parent, parentId);
      const paths: string[] = [];
      for (const child of directory.child ?? []) paths.push(...(child.isDir ? await walk(child, id) : [child.title]));
      return paths.map((path) => `${title ?? name}/${path}`);
    }
    async function walkIndex(musicFolderId?: number): Promise<string[]> {
      const { index = [] } = (await client.getIndexes({ musicFolderId })).indexes;
      const paths: string[] = [];
      for (const folder of index.flatMap(({ artist }: any) => artist))
        paths.push(...(await walk(folder, String(musicFolderId ?? 0))));
      return paths;
    }

    const duck = 'Bootlegs/Children/Duck';
    const loose = 'Other songs/Loose';
    const all = ['Ada/Sea/Tide', 'Bootlegs/1978/Opener', 'Bootlegs/1978/Encore', duck, loose, 'Zoo & <more>/Lion'];
    t.strictSame(await walkIndex(), all);
    t.strictSame(titlesOf((await indexes()).child), ['Loose']);
    const fromTop = all.map((path) => (path === loose ? '/Loose' : `/${path}`));
    t.strictSame((await walk({ id: '0', name: '' }, '')).sort(), fromTop.sort());

    const byName: Record<string, string[]> = {};
    for (const { id, name = '' } of (await client.getMusicFolders()).musicFolders.musicFolder ?? []) {
      byName[name] = await walkIndex(id);
      t.equal((await walk({ id: String(id), name }, '')).length, byName[name].length, `from the top of ${name}`);
    }
    t.strictSame(byName, { Music: all.filter((path) => path !== duck), Kids: [duck] });
  });
});
