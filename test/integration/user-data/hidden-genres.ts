// Hidden genres and albums, from a computer that holds none of the files.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { heardSongs } from '../../../bin/player/listen.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { wav } from '../../fixtures/audio.ts';
import { linesOf } from '../../fixtures/backups/backups.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { home, type Home } from '../../fixtures/whole-peer.ts';

// The release computes password hashes at full cost (see scripts/before-tests.ts).
process.env['SPOTIFY_PEER_FULL_SCRYPT'] = '1';

/** The genre of each song, by album. */
const ALBUMS = {
  Carols: ['Christmas', 'CHRISTMAS', 'christmas', 'Christmas', 'Christmas', 'Christmas', 'Christmas', 'Christmas'],
  Standards: ['Jazz', 'Jazz', 'Jazz', 'Jazz', 'Jazz', 'Jazz', 'Jazz', 'Jazz', 'Jazz; Christmas'],
  Demos: ['Jazz', 'Jazz'],
};
type AlbumName = keyof typeof ALBUMS;

const titlesOn = (album: AlbumName): string[] => ALBUMS[album].map((_, i) => `${album} ${i}`);
const ALL = (Object.keys(ALBUMS) as AlbumName[]).flatMap(titlesOn).sort();
const WANTED = titlesOn('Standards').slice(0, -1);
const CHRISTMAS = [...titlesOn('Carols'), 'Standards 8'];
const titlesOf = (songs: readonly { title: string }[]): string[] => [...new Set(songs.map((one) => one.title))].sort();

async function writeAlbum({ music }: Home, name: AlbumName, album: string = name): Promise<void> {
  for (const [i, genre] of ALBUMS[name].entries()) {
    const title = `${name} ${i}`;
    const tags = { title, artist: `${name} Band`, album, genre, track: i + 1 };
    await writeFile(join(music, `${title}.wav`), wav({ seconds: 1, frequency: 200 + 20 * ALL.indexOf(title), tags }));
  }
}

async function homeWithMusic(t: Test): Promise<Home> {
  const folders = await home(t);
  for (const name of Object.keys(ALBUMS) as AlbumName[]) await writeAlbum(folders, name);
  return folders;
}

const hasAllSongs = (api: Listener): Promise<unknown> =>
  eventually(async () => (await api.get('search')).total, ALL.length);
const hiddenOn = async (api: Listener): Promise<string[]> =>
  (await api.get('hidden?profile=Anna')).hidden.map(({ what, name }: any) => `${what} ${name}`).sort();
async function hideBoth(t: Test, { run }: Computer): Promise<void> {
  t.match(await run('hide', '--genre', 'CHRISTMAS', '--profile', 'Anna'), { stdout: /^Hid Christmas for Anna/ });
  t.match(await run('hide', '--album', 'demos', '--profile', 'Anna'), { stdout: /^Hid Demos for Anna/ });
}

/** The albums that a person's mixes draw from. */
async function mixedFor(api: Listener, profile: string): Promise<string[]> {
  const songs: SongJson[] = [];
  for (const mix of (await api.get(`mixes?profile=${profile}`)).mixes) {
    const { suggestions } = await api.get(`mixes/${mix.id}?profile=${profile}`);
    songs.push(...(suggestions.length > 0 ? suggestions.map(({ song }: any) => song) : [{ album: 'an empty mix' }]));
  }
  return [...new Set(songs.map(({ album }) => album))];
}

t.test('hidden genres and albums play only when they are chosen', async (t) => {
  const attic = await computer(t, 'attic', await homeWithMusic(t));
  const laptop = await computer(t, 'laptop');
  const { api } = laptop;
  await hasAllSongs(api);
  const songs: SongJson[] = (await api.get('search?limit=100')).songs;
  const song = (title: string): SongJson => songs.find((one) => one.title === title) as SongJson;
  const christmas = (await api.get('genres?q=christmas')).genres[0].id;
  const demos = song('Demos 0').albumId;
  await eventually(async () => (await mixedFor(api, 'Anna')).includes('Carols'), true);
  await hideBoth(t, laptop);

  await t.test('radio and mixes leave them out, unless a radio starts from them', async (t) => {
    const radio = async (from: unknown, profile = 'Anna'): Promise<string[]> =>
      titlesOf((await api.post('radio', { profile, from: [from], limit: 50 })).map((one: any) => one.song));
    t.strictSame(await radio(song('Standards 0').id), WANTED);
    t.strictSame(await radio(song('Carols 0').id), [...CHRISTMAS, ...WANTED].sort());
    const unusual = async (from: unknown) => (await radio(from)).filter((title) => !WANTED.includes(title)).join();
    t.match(await unusual(christmas), /^(Carols \d|Standards 8)$/);
    t.match(await unusual(demos), /^Demos \d$/);
    t.equal(await unusual(song('Standards 0').albumId), '');
    t.strictSame(await radio(song('Standards 0').id, 'Ben'), ALL, 'other people are unaffected');
    t.strictSame(await mixedFor(api, 'Anna'), ['Standards'], 'the mixes were made before');
  });

  await t.test('a library shuffle and autoplay leave them out', async (t) => {
    const path = `queues/Anna/${'7'.repeat(32)}`;
    await api.post(path, { songs: [], source: { name: 'All', href: '/songs', isLibrary: true }, playing: false });
    const queued = new Set((await api.get(path)).songs);
    t.strictSame(titlesOf(songs.filter(({ id }) => queued.has(id))), WANTED);
    const { suggestions } = await laptop.peer.core.session();
    const autoplay = { from: [song('Carols 0').id], heard: [], liked: [], skipped: [], far: 0, musicOnly: true };
    const next = await suggestions.radio({ ...autoplay, limit: 50, profile: 'anna' as never });
    t.strictSame(titlesOf(next.map((one) => one.song)), WANTED);
  });

  await t.test('music apps draw them only from a genre that is named', async (t) => {
    const app = await MusicApp.of(laptop.peer);
    const drawn = async (genre?: string): Promise<string[]> =>
      titlesOf((await app.ask('getRandomSongs', { size: 100, genre })).randomSongs.song);
    const albums = async (type: string): Promise<string[]> =>
      (await app.ask('getAlbumList2', { type })).albumList2.album.map(({ name }: any) => name);
    t.strictSame([await drawn(), await drawn('Jazz'), await drawn('christmas')], [WANTED, WANTED, CHRISTMAS]);
    t.strictSame(await albums('random'), ['Standards']);
    t.strictSame(await albums('alphabeticalByName'), ['Carols', 'Demos', 'Standards']);
  });

  await t.test('lists show them and play them in order, and shuffle them only if they are the choice', async (t) => {
    t.equal((await api.get('songs?profile=Anna')).total, ALL.length);
    const client = await Client.local(laptop.data);
    const heard = async (list: readonly SongJson[], shuffle: boolean, href = '/playlists/1'): Promise<string[]> =>
      titlesOf(await heardSongs(client, list, { profile: 'Anna', shuffle, source: { href } }));
    t.strictSame([await heard(songs, false), await heard(songs, true)], [ALL, WANTED]);
    t.strictSame(await heard(CHRISTMAS.map(song), true), CHRISTMAS);
    t.strictSame(await heard(titlesOn('Standards').map(song), true, '/albums/1'), titlesOn('Standards'));
  });

  await t.test('a retagged album stays hidden, and a genre without songs can be unhidden', async (t) => {
    await writeAlbum(attic, 'Demos', 'Early Takes');
    for (const title of CHRISTMAS) await rm(join(attic.music, `${title}.wav`));
    await attic.api.post('folders/rescan', {});
    await eventually(async () => (await api.get('genres')).total, 1);
    t.strictSame(...(await eventually(() => hiddenOn(api), ['album Early Takes', 'genre Christmas'])));
    const renamed = (await api.album('Early Takes', 2, 'wav'))[0]?.albumId;
    t.strictSame((await api.get('hidden?profile=Anna')).notSuggested, [renamed]);
    const file = join(dirname(laptop.music), 'backup.gz');
    await laptop.run('backup', file);
    t.match(
      linesOf(await readFile(file)).find(({ type }) => type === 'hidden'),
      { id: renamed },
    );

    t.match(await laptop.run('unhide', '--album', 'christmas', '--profile', 'Anna'), { stderr: /no hidden album/ });
    t.match(await laptop.run('hide', '--album', '--genre', 'jazz'), { code: 2 });
    t.match(await laptop.run('unhide', '--genre', 'christmas', '--profile', 'Anna'), { code: 0 });
    await api.act('hidden', { albums: [demos], hidden: false });
    t.strictSame(await api.get('hidden?profile=Anna'), { hidden: [], songs: [] });
    await t.rejects(api.act('hidden', { genres: [christmas], hidden: true }), /no songs found for genre/);
  });
});
