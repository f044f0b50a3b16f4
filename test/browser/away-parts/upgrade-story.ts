// Upgrades a private house. The laptop has an album and the backup disk, and the desk has another album and two
// books. Anna's phone has downloads and unsent changes, and she is halfway through both books. A house of 0.10 is
// updated one computer at a time.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Test } from 'tap';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import { id3v2 } from '../../fixtures/audio.ts';
import { deletedOn, type Files, fill, inodesOn, musicOn } from '../../fixtures/backups/backup-disks.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { EIGHTH, type NINTH, releasedMissing, releasedProgram, TENTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { addAccounts, logInBoth, type Logins, start, update, upgrade } from '../../fixtures/houses/upgraded.ts';
import { until } from '../../lab/until.ts';
import { playAlbum } from '../app-parts/book-listener.ts';
import { type MadeAlbum, SALT, WINDOW } from '../app-parts/house.ts';
import { logInWithForm } from '../app-parts/login.ts';
import { heardTo, secondOf } from '../app-parts/visitor.ts';
import { Phone } from './phone.ts';
import { type ToneHouse, toneHouse } from './phone-music.ts';
import { checkChoices, checkLikes, checkPuttingBack, KIDS_FILES, makeChoices } from './tenth-choices.ts';
import { makeChanges, unsentOn } from './unsent-changes.ts';
import { withChromium } from '../engine-parts/browser.ts';

const ALBUM = { ...WINDOW, songs: { 'Blue Plates': 200, Kettle: 2 } };
const DESK_ALBUM = { ...SALT, songs: { 'Low Tide': 200 } };
/** Its files all get the book's name as their title, so 0.8 lists the three of equal length as one song. */
const TIDE = { name: 'Tide', artist: 'Ida Wren', songs: { 'Tide 1': 200, 'Tide 2': 200, 'Tide 3': 200, 'Tide 4': 5 } };
/** Its files get no track numbers, so 0.8 orders them by title. */
const TALE = { name: 'Tale', artist: 'Ona Quill', songs: { Prologue: 200, 'The Storm': 200, 'A Letter': 5 } };
const bookOf = (part: string): MadeAlbum => (part in TIDE.songs ? TIDE : TALE);

const EDITS = { 'Blue Plates': { genre: 'Shanty', year: 1931 }, 'Low Tide': { artist: 'Nora Vale', year: 1987 } };

/** The user data of the house. Presents is Anna's private playlist, and her likes and plays are private too. */
const BEFORE = {
  Anna: {
    playlists: ['Garden: Low Tide', 'Presents: Low Tide, Blue Plates'],
    likes: ['Blue Plates'],
    plays: ['Blue Plates 1'],
  },
  Theo: { playlists: ['Garden: Low Tide'], likes: ['Low Tide'], plays: ['Low Tide 1'] },
};
/** The phone has sent its changes. */
const AFTER = {
  ...BEFORE,
  Anna: {
    playlists: ['Garden: Low Tide', 'Presents: Low Tide, Blue Plates, Kettle'],
    likes: ['Blue Plates', 'Kettle'],
    plays: ['Blue Plates 1', 'Kettle 1'],
  },
};
type UserData = typeof BEFORE;
type Person = keyof UserData;

/** Where Anna has stopped in a book. The part is named by its sound, because the titles of Tide are all the same. */
interface Place {
  readonly path: string;
  readonly part: string;
  second: number;
}

// The release computes password hashes at full cost (see scripts/before-tests.ts).
process.env['SPOTIFY_PEER_FULL_SCRYPT'] = '1';

/** Reads an album's tones. With `titleOf`, they become a book that only its file names put in order. */
async function filesOf(tones: ToneHouse, album: MadeAlbum, titleOf?: (part: string) => string): Promise<Files> {
  const { name, artist, songs } = album;
  const files: Files = { [`${name}/cover.png`]: await readFile(join(tones.music, name, 'cover.png')) };

  for (const [index, part] of Object.keys(songs).entries()) {
    const file = await readFile(join(tones.music, name, `${index + 1}.mp3`));
    const tagBytes = 10 + file.subarray(6, 10).reduce((size, sevenBits) => size * 128 + sevenBits, 0);
    const tags = titleOf && id3v2({ title: titleOf(part), artist, album: name, genre: 'Audiobook' });
    files[`${name}/${name}_00${index + 1}.mp3`] = tags ? Buffer.concat([tags, file.subarray(tagBytes)]) : file;
  }
  return files;
}

async function seenBy(name: Person, browser: Browser): Promise<UserData[Person]> {
  const get = async (path: string): Promise<any> => {
    const { status, json } = await browser.ask(`/api/${path}`);
    if (status !== 200) throw new Error(`${name} got ${status} for ${path}`);
    return json;
  };
  const titleOf = ({ song }: any): string => song?.title;
  const describePlaylist = async ({ id, name }: any): Promise<string> =>
    `${name}: ${(await get(`playlists/${id}`)).items.map(titleOf).join(', ')}`;

  return {
    playlists: (await Promise.all<string>((await get('playlists')).map(describePlaylist))).sort(),
    likes: (await get(`stars?profile=${name}`)).stars.map(titleOf).sort(),
    plays: (await get(`plays?profile=${name}`)).plays.map((play: any) => `${titleOf(play)} ${play.plays}`).sort(),
  };
}

/** Both people see their own data, and Theo sees nothing that is private to Anna. */
async function checkUserData(t: Test, logins: Logins, expected: UserData): Promise<void> {
  for (const name of ['Anna', 'Theo'] as const)
    t.strictSame(...(await eventually(() => seenBy(name, logins[name]), expected[name])), `what ${name} sees`);

  const { id } = (await logins.Anna.ask('/api/playlists')).json.find(({ name }: any) => name === 'Presents');
  const statusOf = async (path: string): Promise<number> => (await logins.Theo.ask(`/api/${path}`)).status;
  t.equal(await statusOf(`playlists/${id}`), 404, "Theo can't open Anna's playlist");
  for (const kind of ['stars', 'plays', 'bookmarks'])
    t.equal(await statusOf(`${kind}?profile=Anna`), 403, `Theo can't see her ${kind}`);
}

async function checkEdits(t: Test, api: Listener): Promise<void> {
  const { songs } = await api.get('search');
  for (const [title, edit] of Object.entries(EDITS)) {
    const { artist, genre, year } = songs.find((song: any) => song.title === title);
    t.hasStrict({ artist, genre: String(genre), year }, edit, `${title} is still edited`);
  }
}

/** Checks that the latest bookmark in each book is at Anna's place. */
async function checkBookmarks(t: Test, api: Listener, tones: ToneHouse, places: readonly Place[]): Promise<void> {
  for (const { part, second } of places) {
    const ids = Object.keys(bookOf(part).songs).map(tones.songId);
    const read = async (): Promise<any> =>
      (await api.get('bookmarks?profile=Anna')).bookmarks.find(({ songIds }: any) => ids.includes(songIds[0]));
    const isThere = (bookmark: any): boolean =>
      bookmark?.songIds.includes(tones.songId(part)) && Math.abs(bookmark.resumeMs / 1000 - second) < 2;
    await t.resolves(until(`${part} is at second ${second}`, read, isThere), `the bookmark is in ${part}`);
  }
}

async function pause(phone: Phone): Promise<number> {
  await phone.tap('Pause');
  await phone.hears('');
  return secondOf(phone.page);
}

/** Plays a part of a book, skips ahead and pauses. `row` chooses among the rows with this title. */
async function listenUpTo(phone: Phone, path: string, title: string, second: number, row = 0): Promise<Place> {
  await phone.go(path);
  // Release 0.8 lists the parts of a book as songs.
  await phone.page.locator('main :is(.song-title, .chapter b)', { hasText: title }).nth(row).tap();
  const parts = Object.keys({ ...TIDE.songs, ...TALE.songs }).filter((one) => one.startsWith(title));
  const part = await phone.hears(...parts);

  // The small player hides its seek bar.
  await phone.page.locator('.player .seek input').fill(String(second), { force: true });
  await heardTo(phone.page, second + 1);
  return { path, part, second: await pause(phone) };
}

/** Presses Continue in each book, checks what is heard, and moves the place to where she pauses. */
async function checkContinuing(t: Test, phone: Phone, places: readonly Place[]): Promise<void> {
  for (const place of places) {
    const { name, songs } = bookOf(place.part);
    await phone.go(place.path);
    await phone.page.getByRole('heading', { level: 1, name }).waitFor();
    await phone.page.locator('main .actions').getByText('Continue').waitFor();

    const pressedAt = performance.now();
    await playAlbum(phone.page);
    t.equal(await phone.hears(...Object.keys(songs)), place.part, `the book continues in ${place.part}`);

    const second = await pause(phone);
    const latest = place.second + (performance.now() - pressedAt) / 1000 + 2;
    t.ok(second >= place.second - 2 && second <= latest, `from second ${place.second}`, { second });
    place.second = second;
  }
}

async function checkPlaying(t: Test, phone: Phone, path: string, title: string): Promise<void> {
  await phone.go(path);
  await phone.page.locator('main .song-title', { hasText: title }).tap();
  t.equal(await phone.hears(title), title, `${title} plays`);
  await pause(phone);
}

export const options = { skip: withChromium.skip || releasedMissing() };

export async function upgradeFrom(t: Test, release: typeof EIGHTH | typeof NINTH | typeof TENTH): Promise<void> {
  const partsListed = release === EIGHTH ? 2 : 4;
  const tones = await toneHouse(t, [ALBUM, DESK_ALBUM, TIDE, TALE]);
  await tones.peer.stop();
  const laptopHome = await home(t);
  const deskHome = await home(t);
  await fill(laptopHome.music, await filesOf(tones, ALBUM));
  await fill(deskHome.music, await filesOf(tones, DESK_ALBUM));
  await fill(deskHome.music, await filesOf(tones, TIDE, () => TIDE.name));
  await fill(deskHome.music, await filesOf(tones, TALE, (part) => part));
  if (release === TENTH) await fill(deskHome.music, KIDS_FILES);

  const allFiles = async () => ({ ...(await hashesIn(laptopHome.music)), ...(await hashesIn(deskHome.music)) });
  const originals = await allFiles();

  // Two computers of the release form a private house.
  const released = releasedProgram(release);
  let [laptop, desk] = await Promise.all([start(t, released, laptopHome), start(t, released, deskHome)]);
  const phone = await Phone.start(t, tones, laptop.http);
  await phone.page.goto('about:blank');
  await desk.api.post('network/join', { code: (await laptop.api.post('network/close', {})).code });
  await addAccounts(laptop.api, laptop.http);
  await eventually(async () => (await desk.api.get('profiles')).length, 2);

  const pathOf = async (name: string, listed: number): Promise<string> =>
    `/albums/${(await laptop.api.album(name, listed, 'mp3'))[0]?.albumId}`;
  const albumPath = await pathOf(ALBUM.name, 2);
  const tidePath = await pathOf(TIDE.name, partsListed);
  const talePath = await pathOf(TALE.name, 3);
  await settled(laptop.api, desk.api);

  // Anna uses the laptop, and Theo uses the desk.
  const [plates, lowTide] = ['Blue Plates', 'Low Tide'].map(tones.songId);
  await laptop.api.act('autoplay', { isOn: false });
  await laptop.api.act('privacy', { privateListening: true });
  await laptop.api.act('stars', { songs: [plates], starred: true });
  await laptop.api.act('plays', { song: plates, listenedMs: 200_000 });

  const presents = { name: 'Presents', songs: [plates, lowTide], visibility: 'private' };
  const playlist = `playlists/${(await laptop.api.act('playlists', presents)).id}`;
  await laptop.api.post(`${playlist}/move`, { item: (await laptop.api.get(playlist)).items[1].id, to: 0 });

  await desk.api.post('playlists', { profile: 'Theo', name: 'Garden', songs: [lowTide] });
  await desk.api.post('stars', { profile: 'Theo', songs: [lowTide], starred: true });
  await desk.api.post('plays', { profile: 'Theo', song: lowTide, listenedMs: 200_000 });

  await desk.api.post('corrections', { profile: 'Theo', songs: [plates], ...EDITS['Blue Plates'] });
  await laptop.api.act('corrections', { songs: [lowTide], ...EDITS['Low Tide'] });

  // These browsers and the music app log in only now, and must stay logged in.
  const logins = [await logInBoth(t, laptop.http), await logInBoth(t, desk.http)] as const;
  const { password } = (await logins[0].Anna.ask('/api/users/app-password', { user: 'Anna', label: 'Car' })).json;
  if (release === TENTH) await makeChoices(desk, logins[1].Anna);
  const { music: disk } = await home(t);
  await laptop.api.post('storage/disks', { folder: disk, withData: true });
  const diskId = (await laptop.api.get('storage')).backupDisks[0].id;

  // The phone downloads everything, and Anna begins both books at home.
  const downloads: string[] = [];
  const recordDownloads = (): unknown =>
    phone.page.on('request', (request) => {
      // This header tells a download from the player's own requests.
      const isDownload = request.headers()['accept'] === 'application/octet-stream';
      if (isDownload) downloads.push(new URL(request.url()).pathname);
    });
  const leaveHome = async (): Promise<void> => {
    phone.link.set('refuse');
    await phone.restart();
    recordDownloads();
  };

  recordDownloads();
  await phone.page.goto(`${phone.url}/albums`);
  await logInWithForm(phone.page, 'Anna');
  await phone.page.locator('.tabs').waitFor();
  for (const path of [albumPath, `/${playlist}`, tidePath, talePath]) {
    await phone.open(path);
    await phone.download(path);
  }
  const downloadedBefore = new Set(downloads.splice(0));
  t.equal(downloadedBefore.size, 6 + partsListed, 'the phone has every song that the release lists');

  const tideRows = await laptop.api.album(TIDE.name, partsListed, 'mp3');
  const mergedRow = tideRows.findIndex(({ durationMs }) => durationMs > 100_000);
  const inTide = await listenUpTo(phone, tidePath, TIDE.name, 60, mergedRow);
  const inTaleAtHome = await listenUpTo(phone, talePath, 'Prologue', 30);
  await checkBookmarks(t, laptop.api, tones, [inTide, inTaleAtHome]);

  // Away from home she gets further in one book. Music then replaces it in the queue, so only the phone has that place.
  await leaveHome();
  const inTale = await listenUpTo(phone, talePath, 'The Storm', 80);
  const places = [inTide, inTale];
  await phone.go(albumPath);
  await makeChanges(phone);
  const unsent = ['addition', ...(release === EIGHTH ? [] : ['place']), 'plays', 'skips', 'songs'];
  t.strictSame(...(await eventually(() => unsentOn(phone), unsent)), 'the changes wait');
  await phone.page.goto('about:blank');

  const checkHouse = (title: string, userData: UserData, bookmarks: readonly Place[]) =>
    t.test(title, async (t) => {
      await settled(laptop.api, desk.api);
      for (const browsers of logins) await checkUserData(t, browsers, userData);

      for (const running of [laptop, desk]) {
        const { api, http } = running;
        const app = new MusicApp(http, { u: 'Anna', p: password, v: '1.16.1', c: 'test' });
        t.equal((await app.ask('ping')).status, 'ok', "the music app's password works");
        await logInBoth(t, http);
        t.equal((await fetch(`${http}/api/playlists`)).status, 403, 'strangers are refused');
        const trash = (await api.get('trash')).songs.map(({ title }: any) => title);
        t.strictSame(trash, release === TENTH ? ['Spare'] : [], 'no other song counts as deleted');
        await checkBookmarks(t, api, tones, bookmarks);
        await checkEdits(t, api);
        if (release === TENTH) await checkChoices(t, running);
      }

      const describe = ({ id, state, withData }: DiskJson) => ({ id, state, withData });
      const disks = async () => (await laptop.api.get('storage')).backupDisks.map(describe);
      const upToDate = [{ id: diskId, state: 'complete', withData: true }];
      await until('the disk is up to date', disks, (seen) => isDeepStrictEqual(seen, upToDate));
      t.strictSame(...(await eventually(() => musicOn(disk), originals)), 'the disk has each file once');
    });

  const storedApp = (): Promise<unknown> => phone.page.evaluate("JSON.parse(localStorage['offline-player']).script");
  const comeHome = async (t: Test): Promise<void> => {
    phone.link.set('pass');
    await phone.open('/downloads');
    t.strictSame(...(await eventually(() => unsentOn(phone), [])), 'the phone sends its changes without a new login');

    const app = await (await fetch(`${laptop.http}/offline-player.js`)).text();
    await eventually(async () => (await storedApp()) === app, true);
    await checkBookmarks(t, laptop.api, tones, places);
  };
  const checkPhone = (title: string) =>
    t.test(title, async (t) => {
      await comeHome(t);
      await checkContinuing(t, phone, places);

      await leaveHome();
      await checkContinuing(t, phone, places);
      await checkPlaying(t, phone, albumPath, 'Blue Plates');
      await checkPlaying(t, phone, `/${playlist}`, 'Low Tide');

      await comeHome(t);
      const repeated = downloads.filter((path) => downloadedBefore.has(path));
      t.strictSame(repeated, [], 'no song was downloaded again');
      t.strictSame(phone.errors, [], 'no page threw an exception');
    });

  await checkHouse('before the upgrade', BEFORE, [inTide, inTaleAtHome]);
  const inodes = await inodesOn(disk);
  await phone.open();
  const oldApp = await storedApp();
  await phone.page.goto('about:blank');

  if (release !== TENTH) [laptop, desk] = await upgrade(t, laptop, desk);
  else {
    laptop = await update(t, laptop);
    await checkHouse('after the first update', BEFORE, [inTide, inTaleAtHome]);
    await checkPhone('the phone in the mixed house');
    await phone.page.goto('about:blank');
    await checkHouse('the mixed house after the phone has returned', AFTER, places);
    desk = await update(t, desk);
  }
  for (const { name, songs } of [TIDE, TALE]) {
    const parts = Object.keys(songs).map(tones.songId);
    const listed = async () => (await laptop.api.album(name, parts.length, 'mp3')).map(({ id }) => id);
    t.strictSame(...(await eventually(listed, parts)), `${name} is now whole and in order`);
  }
  if (release !== TENTH) await checkHouse('after the upgrade', BEFORE, [inTide, inTaleAtHome]);
  else await checkHouse('after the last update', AFTER, places);
  await checkPhone('the phone in the upgraded house');
  t.ok((await storedApp()) !== oldApp, 'the phone has stored a newer app');
  await eventually(async () => new Set(downloads).size, 4 - partsListed);
  await phone.page.goto('about:blank');
  await checkHouse('after the phone has returned', AFTER, places);

  t.strictSame(await inodesOn(disk), inodes, 'no file was written to the disk again');
  t.strictSame(await deletedOn(disk), [], 'or set aside as deleted');
  await Promise.all([laptop.stop(), desk.stop()]);
  t.strictSame(await allFiles(), originals, 'the music folders are intact');

  await t.test('the disk restores everything on a new computer', async (t) => {
    const fresh = await computer(t, 'fresh', undefined, { interfaces: ['none'] });
    await fresh.api.post('network/close', {});
    await addAccounts(fresh.api, fresh.peer.httpUrl);
    t.match(await fresh.run('restore', '--from', disk, '--to', fresh.music, '--with-data', '--yes'), { code: 0 });
    t.strictSame(await hashesIn(fresh.music), originals);

    await fresh.peer.core.folders.rescan();
    await checkUserData(t, await logInBoth(t, fresh.peer.httpUrl), AFTER);
    await checkBookmarks(t, fresh.api, tones, places);
    await checkEdits(t, fresh.api);
    if (release === TENTH) await checkLikes(t, fresh.api);
  });

  if (release === TENTH) await checkPuttingBack(t, await start(t, PROGRAM, desk));
}
