// User data and recommendations for recordings that are on several albums, on real peers.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { contentId } from '../../../lib/ids.ts';
import { BEST_OF, DELUXE, STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { quickly } from '../../fixtures/command.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const PHONE = contentId('phone');
const ALL_TITLES = ['Gust', 'Landing', 'New One', 'Spare Reel', 'String', 'Tail'];
const nameOf = ({ title, album }: Pick<SongJson, 'title' | 'album'>): string => `${title}, ${album}`;
const titlesOf = (entries: readonly { song: SongJson }[]): string[] => entries.map(({ song }) => song.title).sort();
const allBut = (...titles: string[]): string[] => ALL_TITLES.filter((title) => !titles.includes(title));

t.test('three albums on two computers', async (t) => {
  const one = await home(t);
  const two = await home(t);
  const standardFolder = await writeAlbum(one.music, STANDARD);
  const bestFolder = await writeAlbum(one.music, BEST_OF);
  await writeAlbum(two.music, DELUXE);
  const peer = await settledPeer(t, one);
  const second = await settledPeer(t, two);
  const anna = new Listener(peer.httpUrl, one);
  const other = new Listener(second.httpUrl, two);
  const albumsOn = async (each: Listener) => {
    const albums = [];
    for (const { album, titles } of [STANDARD, DELUXE, BEST_OF]) albums.push(await each.album(album, titles.length));
    return albums.map((tracks) => Object.fromEntries(tracks.map(({ title, id }) => [title, id])));
  };
  await albumsOn(other);
  await albumsOn(anna);
  const [standard = {}, deluxe = {}, best = {}] = await albumsOn(anna);
  const app = await MusicApp.of(peer);
  const command = async (...args: string[]): Promise<string> =>
    (await quickly(...args, '--data', one.data, '--profile', 'Anna')).stdout;

  await t.test('hiding a compilation leaves its songs on their other albums', async (t) => {
    const albums = [(await anna.get(`songs/${best['String']}`)).albumId];
    await anna.act('hidden', { albums, hidden: true });
    const radio = (await anna.act('radio', { from: [standard['String']], limit: 50 })).map(({ song }: any) => song);
    for (const songs of [radio, (await app.ask('getRandomSongs', { size: 50 })).randomSongs.song]) {
      t.strictSame(songs.map(({ title }: any) => title).sort(), allBut('New One'));
      t.notOk(songs.some(({ album }: any) => album === BEST_OF.album));
    }
    await anna.act('hidden', { albums, hidden: false });
  });

  await t.test('a like, a rating and plays show on every album and are listed once', async (t) => {
    await anna.act('stars', { songs: [deluxe['String']], starred: true });
    await anna.act('ratings', { song: best['String'], rating: 5 });
    for (const [i, album] of [standard, deluxe, best].entries())
      await anna.act('plays', { song: album['String'], listenedMs: 2_000, at: Date.now() - 100 * (i + 1) });
    for (const album of [standard, deluxe, best]) {
      const { song } = await app.ask('getSong', { id: `so-${album['String']}` });
      t.match(song, { starred: String, userRating: 5, playCount: 3 }, song.album);
    }
    const liked = async () => (await other.get('stars?profile=Anna')).stars.map(({ song }: any) => nameOf(song));
    t.same(...(await eventually(liked, ['String, Updraft'])));
    t.match(await anna.get('charts?from=0'), { plays: 3, songs: { length: 1, 0: { times: 3 } } });
    const list = async (query: string): Promise<any[]> => (await anna.get(`songs?profile=Anna&${query}`)).songs;
    t.same((await list('only=loved')).map(nameOf), ['String, Updraft']);
    t.notOk((await list('only=unplayed')).some(({ title }) => title === 'String'));
    t.same(
      (await list('order=plays&descending=true&limit=3')).map(({ plays }) => plays),
      [3, 3, 3],
    );
    const albums = async (type: string) =>
      (await app.ask('getAlbumList2', { type })).albumList2.album.map(({ name }: any) => name).sort();
    t.same(await albums('frequent'), [BEST_OF.album, STANDARD.album, DELUXE.album]);
    t.same(await albums('recent'), [STANDARD.album]);
    const top = (await app.ask('getTopSongs', { artist: STANDARD.artist })).topSongs.song;
    t.same([top[0].title, top.length], ['String', ALL_TITLES.length]);
    t.match(await command('unlike', best['String'] as string), 'Unliked Windlass Club - String');
    t.same(...(await eventually(liked, [])));
  });

  await t.test('a playlist keeps the album that a song was picked from', async (t) => {
    const { id } = await anna.act('playlists', { name: 'Kites', songs: [deluxe['Gust'], best['Tail']] });
    const names = async (each: Listener, playlist = id) =>
      (await each.get(`playlists/${playlist}`).catch(() => ({ items: [] }))).items.map(({ song }: any) => nameOf(song));
    const picked = [`Gust, ${DELUXE.album}`, `Tail, ${BEST_OF.album}`];
    t.same(...(await eventually(() => names(other), picked)));
    t.match(await anna.get(`playlists?song=${standard['Gust']}`), [{ has: true }]);
    t.match(await anna.get(`playlists?song=${standard['Landing']}`), [{ has: false }]);

    const { entry } = (await app.ask('getPlaylist', { id: `pl-${id}` })).playlist;
    await app.ask('createPlaylist', { playlistId: `pl-${id}`, songId: entry.map((song: any) => song.id).reverse() });
    t.same(await names(anna), picked.toReversed());

    const exported = await command('playlist', 'export', 'Kites');
    t.match(exported, join(bestFolder, 'Tail.flac'));
    const { paths } = await anna.post('songs/paths', { songs: [standard['Tail']] });
    t.same(Object.values(paths), [join(standardFolder, 'Tail.flac')]);
    const content = Buffer.from(exported).toString('base64');
    const copy = await anna.act('playlists/import', { path: '/copy.m3u8', name: 'Copy', content });
    t.match(await names(anna, copy.id), [`Tail, ${BEST_OF.album}`, /^Gust, /]);
  });

  await t.test('a queue shows the album that the listener clicked', async (t) => {
    const songs = [deluxe['Gust'], best['Tail'], standard['Gust']];
    await anna.post(`queues/Anna/${PHONE}`, { songs, index: 0, playing: false });
    const queue = async () => {
      const shown = await other.get(`queues/Anna/${PHONE}`).catch(() => undefined);
      return shown && [shown.song.album, shown.songs];
    };
    t.same(...(await eventually(queue, [DELUXE.album, songs])));
  });

  await t.test('an edit changes the track on one album only', async (t) => {
    await anna.act('corrections', { songs: [best['Tail']], year: 2010 });
    const years = () =>
      Promise.all([standard, deluxe, best].map(async (album) => (await other.get(`songs/${album['Tail']}`)).year));
    t.same(...(await eventually(years, [2001, 2002, 2010])));
    await t.rejects(anna.act('corrections/undo', { songs: [standard['Tail']] }), /no edits to undo/);
    await anna.act('corrections/undo', { songs: [best['Tail']] });
    t.same(...(await eventually(years, [2001, 2002, 2009])));
  });

  await t.test('smart playlists test every album, and contain each recording once', async (t) => {
    const preview = (...all: object[]) => anna.act('playlists/preview', { rules: { all }, limit: 50 });
    const titles = ({ songs }: any): string[] => songs.map(({ title }: any) => title).sort();
    const everything = await preview({ field: 'artist', op: 'is', value: STANDARD.artist });
    t.same(titles(everything), ALL_TITLES);
    t.match(everything, { total: 6, fitting: 6, left: [6], library: 6 });
    const onBestOf = { field: 'album', op: 'is', value: BEST_OF.album };
    t.same(titles(await preview(onBestOf)), BEST_OF.titles.toSorted());
    const played = await preview(onBestOf, { field: 'plays', op: 'is', value: 3 });
    t.same(played.songs.map(nameOf), [`String, ${BEST_OF.album}`]);
  });

  await t.test('a song that is hidden on one album is suggested from none', async (t) => {
    await anna.act('hidden', { songs: [deluxe['Tail']], hidden: true });
    const { hidden, songs } = await anna.get('hidden?profile=Anna');
    t.equal(hidden.length, 1);
    t.same(songs.toSorted(), [standard, deluxe, best].map((album) => album['Tail']).sort());
    t.notOk((await anna.get('songs?profile=Anna')).songs.some(({ title }: any) => title === 'Tail'));
    t.same(titlesOf(await anna.get(`songs/${best['String']}/similar?profile=Anna`)), allBut('String', 'Tail'));
    const radio = await anna.act('radio', { from: [best['String']], heard: [deluxe['Gust']], limit: 3 });
    t.same(titlesOf(radio), allBut('String', 'Tail', 'Gust'));
    t.match(await anna.act('radio', { from: [best['String']], limit: 1 }), [{ song: { id: best['String'] } }]);
    const { song } = (await app.ask('getSimilarSongs2', { id: `so-${deluxe['String']}` })).similarSongs2;
    t.same(song.map(({ title }: any) => title).sort(), allBut('String', 'Tail'));
    const path = await anna.get(`songs/${best['String']}/path?to=${deluxe['Gust']}&profile=Anna`);
    t.same(titlesOf(path), allBut('Tail'));
    t.same([path[0].song.id, path.at(-1).song.id], [best['String'], deluxe['Gust']]);
  });

  await t.test('a party takes each recording once', async (t) => {
    await anna.act('party', { songs: [deluxe['Landing'], deluxe['String'], best['String']], devices: [PHONE] });
    await anna.post('party/songs', { profile: 'Ben', songs: [standard['String']] });
    await anna.act('party/votes', { song: best['String'] });
    const { playing, songs } = await anna.get('party');
    t.equal(nameOf(playing), `Landing, ${DELUXE.album}`);
    t.same(
      songs.map(({ song, votes }: any) => [song.title, votes]),
      [['String', ['Anna', 'Ben']]],
    );
    await t.rejects(anna.act('party/songs', { songs: [standard['Landing']] }), /already playing/);
    await t.rejects(anna.act('party/songs', { songs: [best['Tail']] }), /has hidden this song/);
  });

  await t.test('user data stays when the original album is deleted', async (t) => {
    await anna.act('stars', { songs: [standard['Gust']], starred: true });
    const { id } = await anna.act('playlists', { name: 'Wind', songs: [standard['Gust'], deluxe['Gust']] });
    await rm(standardFolder, { recursive: true });
    await eventually(async () => (await anna.get('albums')).total, 2);
    const gust = `Gust, ${DELUXE.album}`;
    const names = (entries: any[]): string[] => entries.map(({ song }) => nameOf(song));
    t.same(names((await anna.get('stars?profile=Anna')).stars), [gust]);
    t.same(names((await anna.get(`playlists/${id}`)).items), [gust, gust]);
    t.same(titlesOf(await anna.get(`songs/${standard['Gust']}/similar?profile=Anna`)), allBut('Gust', 'Tail'));
    t.same(titlesOf(await anna.act('radio', { from: [deluxe['Gust']], limit: 10 })), allBut('Tail'));
  });
});
