// Upgrades a private house of 0.7. Each computer has a backup disk and a playlist that follows a folder, and Anna's
// phone has downloads and unsent changes. Only the laptop's disk gets user data.
import { existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import t, { type Test } from 'tap';
import type { DiskJson } from '../../lib/api/backup-disks.ts';
import { deletedOn, fill, inodesOn, musicOn, onDisk, song } from '../fixtures/backups/backup-disks.ts';
import { Browser } from '../fixtures/clients/browser.ts';
import { computer, hashesIn } from '../fixtures/computer.ts';
import { eventually, Listener } from '../fixtures/clients/listener.ts';
import { releasedMissing, releasedProgram, SEVENTH } from '../fixtures/released.ts';
import { home } from '../fixtures/whole-peer.ts';
import { addAccounts, logInBoth, type Logins, type Running, start, upgrade } from '../fixtures/houses/upgraded.ts';
import { until } from '../lab/until.ts';
import { WINDOW } from './app-parts/house.ts';
import { logInWithForm } from './app-parts/login.ts';
import { Phone } from './away-parts/phone.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { makeChanges, unsentOn } from './away-parts/unsent-changes.ts';
import { withChromium } from './engine-parts/browser.ts';

const ALBUM = { ...WINDOW, songs: { 'Blue Plates': 200, Kettle: 2 } };

/** Everything in the house. Presents is Anna's private playlist, and her likes and plays are private too. */
const BEFORE = {
  songs: ['Blue Plates', 'Kettle', 'Song 1', 'Song 2'],
  sharedPlaylists: ['Garden: Song 2', 'Wedding: Song 1'],
  presents: 'Presents: Blue Plates',
  Anna: { likes: ['Blue Plates'], plays: ['Blue Plates 1'] },
  Theo: { likes: ['Song 2'], plays: ['Song 1 1'] },
};
/** The phone has sent its changes, and each followed folder has a new song. */
const AFTER = {
  ...BEFORE,
  songs: [...BEFORE.songs, 'Song 3', 'Song 4'],
  sharedPlaylists: ['Garden: Song 2, Song 4', 'Wedding: Song 1, Song 3'],
  presents: 'Presents: Blue Plates, Kettle',
  Anna: { likes: ['Blue Plates', 'Kettle'], plays: ['Blue Plates 1', 'Kettle 1'] },
};
type Contents = typeof BEFORE;
type Person = 'Anna' | 'Theo';

// The release computes password hashes at full cost (see scripts/before-tests.mjs).
process.env['SPOTIFY_PEER_FULL_SCRYPT'] = '1';

/** Lists the songs, playlists, likes and plays that a person's browser shows. */
async function seenBy(name: Person, browser: Browser) {
  const get = async (path: string): Promise<any> => {
    const { status, json } = await browser.ask(`/api/${path}`);
    if (status !== 200) throw new Error(`${name} got ${status} for ${path}`);
    return json;
  };
  const { songs } = await get('search');
  const titleOf = (entry: any): string => songs.find(({ id }: any) => id === entry.songId)?.title;
  const describePlaylist = async ({ id, name }: any): Promise<string> =>
    `${name}: ${(await get(`playlists/${id}`)).items.map(titleOf).join(', ')}`;
  return {
    songs: songs.map(({ title }: any) => title).sort(),
    playlists: (await Promise.all((await get('playlists')).map(describePlaylist))).sort(),
    likes: (await get(`stars?profile=${name}`)).stars.map(titleOf).sort(),
    plays: (await get(`plays?profile=${name}`)).plays.map((play: any) => `${titleOf(play)} ${play.plays}`).sort(),
  };
}

/** Anna sees everything, and Theo sees nothing that is private to her. */
async function checkContents(t: Test, logins: Logins, contents: Contents): Promise<void> {
  const { songs, sharedPlaylists, presents } = contents;
  const playlistsOf = { Anna: [...sharedPlaylists, presents].sort(), Theo: sharedPlaylists };
  for (const name of ['Anna', 'Theo'] as const) {
    const expected = { songs, playlists: playlistsOf[name], ...contents[name] };
    t.strictSame(...(await eventually(() => seenBy(name, logins[name]), expected)), `what ${name} sees`);
  }
  const { id } = (await logins.Anna.ask('/api/playlists')).json.find(({ name }: any) => name === 'Presents');
  const statusOf = async (path: string): Promise<number> => (await logins.Theo.ask(`/api/${path}`)).status;
  t.equal(await statusOf(`playlists/${id}`), 404, "Theo can't open Anna's playlist");
  t.equal(await statusOf('stars?profile=Anna'), 403, "Theo can't see her likes");
  t.equal(await statusOf('plays?profile=Anna'), 403, "Theo can't see her plays");
}

/** Waits until a computer knows of just these disks, and both are up to date. */
async function checkDisks(t: Test, api: Listener, ids: { red: string; blue: string }, songs: number): Promise<void> {
  const describe = ({ name, id, state, songs, withData }: DiskJson) => [name, { id, state, songs, withData }];
  const disks = async () => Object.fromEntries((await api.get('storage')).backupDisks.map(describe));
  const expected = {
    RED: { id: ids.red, state: 'complete', songs, withData: true },
    BLUE: { id: ids.blue, state: 'complete', songs, withData: false },
  };
  const { value } = await until('the disks are up to date', disks, (seen) => isDeepStrictEqual(seen, expected));
  t.strictSame(value, expected, 'the same disks are up to date, and keep their choices about user data');
}

/** The script that a phone stores to open the app offline. */
const appOf = async ({ http }: Running): Promise<string> => (await fetch(`${http}/offline-player.js`)).text();

const hasStored = async (phone: Phone, app: string): Promise<boolean> =>
  (await phone.page.evaluate("JSON.parse(localStorage['offline-player'] ?? '{}').script")) === app;

const options = { skip: withChromium.skip || releasedMissing() };
t.test(`a private house of ${SEVENTH} loses nothing in the upgrade`, options, async (t) => {
  // Two computers of 0.7 form a private house.
  const released = releasedProgram(SEVENTH);
  const tones = await toneHouse(t, [ALBUM]);
  await tones.peer.stop();
  const albumPath = tones.albumPath(ALBUM.name);
  const laptopHome = await home(t);
  const deskHome = await home(t);
  const wedding = join(laptopHome.music, 'Wedding');
  const garden = join(deskHome.music, 'Garden');
  const addSong = (folder: string, number: number) => fill(folder, { [`${number}.flac`]: song(number) });
  const allFiles = async () => ({ ...(await hashesIn(laptopHome.music)), ...(await hashesIn(deskHome.music)) });
  await cp(tones.music, laptopHome.music, { recursive: true });
  await addSong(wedding, 1);
  await addSong(garden, 2);
  const originals = await allFiles();
  let laptop = await start(t, released, laptopHome);
  let desk = await start(t, released, deskHome);
  const phone = await Phone.start(t, tones, laptop.http);
  await phone.page.goto('about:blank');
  await desk.api.post('network/join', { code: (await laptop.api.post('network/close', {})).code });
  await addAccounts(laptop.api, laptop.http);
  for (const { api } of [laptop, desk]) {
    await eventually(async () => (await api.get('search')).total, BEFORE.songs.length);
    await eventually(async () => (await api.get('profiles')).length, 2);
  }

  // Anna uses the laptop, and Theo uses the desk.
  const { songs } = await laptop.api.get('search');
  const idOf = (title: string): string => songs.find((song: any) => song.title === title).id;
  await laptop.api.act('autoplay', { isOn: false });
  await laptop.api.act('privacy', { privateListening: true });
  await laptop.api.act('playlists', { name: 'Presents', songs: [idOf('Blue Plates')], visibility: 'private' });
  await laptop.api.act('stars', { songs: [idOf('Blue Plates')], starred: true });
  await laptop.api.act('plays', { song: idOf('Blue Plates'), listenedMs: 200_000 });
  await laptop.api.act('folders/playlist', { path: wedding, follow: true });
  const profile = 'Theo';
  await desk.api.post('stars', { profile, songs: [idOf('Song 2')], starred: true });
  await desk.api.post('plays', { profile, song: idOf('Song 1'), listenedMs: 30_000 });
  await desk.api.post('folders/playlist', { profile, path: garden, follow: true });
  // These browsers log in only now, and must stay logged in.
  const logins = [await logInBoth(t, laptop.http), await logInBoth(t, desk.http)];
  for (const browsers of logins) await checkContents(t, browsers, BEFORE);

  const { music: media } = await home(t);
  const red = join(media, 'RED');
  const blue = join(media, 'BLUE');
  await laptop.api.post('storage/disks', { folder: red, withData: true });
  await desk.api.post('storage/disks', { folder: blue, withData: false });
  const diskId = async ({ api }: Running, name: string): Promise<string> =>
    (await api.get('storage')).backupDisks.find((disk: DiskJson) => disk.name === name).id;
  const diskIds = { red: await diskId(laptop, 'RED'), blue: await diskId(desk, 'BLUE') };
  const checkHouse = (title: string, contents: Contents) =>
    t.test(title, async (t) => {
      for (const browsers of logins) await checkContents(t, browsers, contents);
      for (const { api, http } of [laptop, desk]) {
        await logInBoth(t, http);
        t.equal((await fetch(`${http}/api/playlists`)).status, 403, 'strangers are refused');
        t.equal((await api.get('trash')).total, 0, 'no song counts as deleted');
        await checkDisks(t, api, diskIds, contents.songs.length);
      }
      const files = await allFiles();
      for (const disk of [red, blue])
        t.strictSame(...(await eventually(() => musicOn(disk), files)), 'the disk has each file once');
    });
  await checkHouse('before the upgrade', BEFORE);
  const inodes = [await inodesOn(red), await inodesOn(blue)];

  // The phone downloads an album, and makes changes away from home.
  await phone.page.goto(`${phone.url}/albums`);
  await logInWithForm(phone.page, 'Anna');
  await phone.page.locator('.tabs').waitFor();
  await phone.download(albumPath);
  const oldApp = await appOf(laptop);
  t.ok(await hasStored(phone, oldApp), 'the phone has the app of 0.7');
  phone.link.set('refuse');
  await phone.restart();
  await phone.go(albumPath);
  await makeChanges(phone);
  t.strictSame(...(await eventually(() => unsentOn(phone), ['addition', 'plays', 'songs'])), 'three changes wait');
  await phone.page.goto('about:blank');

  [laptop, desk] = await upgrade(t, laptop, desk);
  await checkHouse('after the upgrade', BEFORE);

  // The phone comes home.
  const downloads: string[] = [];
  phone.page.on('request', (request) => {
    // This header tells a download from the player's own requests.
    if (request.headers()['accept'] === 'application/octet-stream') downloads.push(request.url());
  });
  phone.link.set('pass');
  await phone.open('/downloads');
  await phone.page.getByText('Downloaded · 2 songs').waitFor();
  t.strictSame(...(await eventually(() => unsentOn(phone), [])), 'the phone sends its changes without a new login');
  await addSong(wedding, 3);
  await addSong(garden, 4);
  await checkHouse('after changes in the upgraded house', AFTER);
  t.hasStrict([await inodesOn(red), await inodesOn(blue)], inodes, 'no file was written to a disk again');
  t.strictSame([await deletedOn(red), await deletedOn(blue)], [[], []], 'or set aside as deleted');
  const hasUserData = (disk: string): boolean => existsSync(onDisk(disk, '.spotify-peer', 'backups'));
  t.strictSame([hasUserData(red), hasUserData(blue)], [true, false], 'user data is only on the disk chosen for it');

  await phone.open('/downloads');
  const ownPlays = "fetch('/api/plays?profile=Anna').then((response) => response.status)";
  t.equal(await phone.page.evaluate(ownPlays), 200, 'the phone is still logged in');
  const newApp = await appOf(laptop);
  t.ok(newApp !== oldApp, 'the laptop serves a newer app');
  t.strictSame(...(await eventually(() => hasStored(phone, newApp), true)), 'the phone has stored the new app');
  await Promise.all([laptop.stop(), desk.stop()]);
  phone.link.set('refuse');
  t.strictSame(downloads, [], 'it downloaded no song again');
  await phone.restart();
  await phone.go(albumPath);
  await phone.page.locator('main .song-title', { hasText: 'Blue Plates' }).tap();
  t.equal(await phone.hears('Blue Plates'), 'Blue Plates', 'it plays its downloads with every computer off');
  t.strictSame(phone.errors, [], 'no page threw an exception');
  await phone.page.goto('about:blank');

  const files = await allFiles();
  t.hasStrict(files, originals, 'the music folders are intact');
  await t.test('the disk with user data restores everything on a new computer', async (t) => {
    const fresh = await computer(t, 'fresh', undefined, { interfaces: ['none'] });
    await fresh.api.post('network/close', {});
    await addAccounts(fresh.api, fresh.peer.httpUrl);
    t.match(await fresh.run('restore', '--from', red, '--to', fresh.music, '--with-data', '--yes'), { code: 0 });
    t.strictSame(await hashesIn(fresh.music), files);
    await fresh.peer.core.folders.rescan();
    await checkContents(t, await logInBoth(t, fresh.peer.httpUrl), AFTER);
  });
  await t.test('the other disk restores the music', async (t) => {
    const fresh = await computer(t, 'fresh', undefined, { interfaces: ['none'] });
    t.match(await fresh.run('restore', '--from', blue, '--to', fresh.music), { code: 0 });
    t.strictSame(await hashesIn(fresh.music), files);
  });
});
