// Upgrades a private house of 0.6. It has a wishlist, two backup disks, of which one is unplugged, and a phone with
// downloads and unsent changes.
import { execFile } from 'node:child_process';
import { cp, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t, { type Test } from 'tap';
import { fill, inodesOn, song } from '../fixtures/backups/backup-disks.ts';
import { Browser } from '../fixtures/clients/browser.ts';
import { PASSWORD } from '../fixtures/private-house.ts';
import { computer, hashesIn } from '../fixtures/computer.ts';
import { eventually, Listener } from '../fixtures/clients/listener.ts';
import { releasedMissing, releasedProgram, SIXTH } from '../fixtures/released.ts';
import { home } from '../fixtures/whole-peer.ts';
import { start, upgrade } from '../fixtures/houses/upgraded.ts';
import { until } from '../lab/until.ts';
import { WINDOW } from './app-parts/house.ts';
import { logInWithForm } from './app-parts/login.ts';
import { Phone } from './away-parts/phone.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { makeChanges, unsentOn } from './away-parts/unsent-changes.ts';
import { withChromium } from './engine-parts/browser.ts';

const ALBUM = { ...WINDOW, songs: { 'Blue Plates': 200, Kettle: 2 } };
/** Release 0.6 wrote this folder's name to disks as it is, although Windows forbids it. */
const DESK_MUSIC = { 'Why Not?/1.flac': song(1), 'Why Not?/1.lrc': '[00:01.00]Grey on grey\n' };
const SCROBBLES = ['Ida Wren,Tides,Pier', 'Ida Wren,Tides (Deluxe Edition),Gull', 'Ivo,Thaw,Icicle']
  .map((row, i) => `${row},01 Mar 2024 1${i}:00\n`)
  .join('');

const BEFORE = {
  songs: ['Blue Plates', 'Kettle', 'Song 1'],
  playlists: ['Presents (private): Blue Plates'],
  likes: ['Blue Plates'],
  plays: [] as string[],
  wishlist: ['Tides 2'],
  dismissed: ['Thaw 1'],
  deletedSongs: 0,
};
const WITH_PHONE_CHANGES = {
  ...BEFORE,
  playlists: ['Presents (private): Blue Plates, Kettle'],
  likes: ['Blue Plates', 'Kettle'],
  plays: ['Kettle 1'],
};
const WITH_NEW_SONG = { ...WITH_PHONE_CHANGES, songs: [...BEFORE.songs, 'Song 2'] };
type Contents = typeof BEFORE;

// The release computes password hashes at full cost (see scripts/before-tests.mjs).
process.env['SPOTIFY_PEER_FULL_SCRYPT'] = '1';

async function contentsOf(api: Listener): Promise<Contents> {
  const { songs } = await api.get('search');
  const titleOf = (entry: any): string => songs.find(({ id }: any) => id === entry.songId)?.title;
  const describePlaylist = async ({ id, name, visibility }: any): Promise<string> =>
    `${name} (${visibility}): ${(await api.get(`playlists/${id}`)).items.map(titleOf).join(', ')}`;
  const wishlist = async (dismissed: boolean): Promise<string[]> =>
    (await api.get(`wishlist?profile=Anna&dismissed=${dismissed}`)).albums.map(
      (row: any) => `${row.album} ${row.plays}`,
    );
  return {
    songs: songs.map(({ title }: any) => title).sort(),
    playlists: await Promise.all((await api.get('playlists')).map(describePlaylist)),
    likes: (await api.get('stars?profile=Anna')).stars.map(titleOf).sort(),
    plays: (await api.get('plays?profile=Anna')).plays.map((play: any) => `${titleOf(play)} ${play.plays}`),
    wishlist: await wishlist(false),
    dismissed: await wishlist(true),
    deletedSongs: (await api.get('trash')).total,
  };
}

async function disksOf(api: Listener): Promise<string[]> {
  const { backupDisks } = await api.get('storage');
  return backupDisks.map(({ name, state, songs }: any) => `${name} ${state} ${songs}`).sort();
}

async function checkRestore(t: Test, disk: string, files: object, contents: Contents): Promise<void> {
  const fresh = await computer(t, 'fresh', undefined, { interfaces: ['none'] });
  await fresh.api.post('network/close', {});
  await fresh.api.post('users/add', { name: 'Anna', rank: 'owner', password: PASSWORD });
  t.match(await fresh.run('restore', '--from', disk, '--to', fresh.music, '--with-data', '--yes'), { code: 0 });
  t.strictSame(await hashesIn(fresh.music), files);
  await fresh.peer.core.folders.rescan();
  t.strictSame(...(await eventually(() => contentsOf(fresh.api), contents)));
}

const options = { skip: withChromium.skip || releasedMissing() };
t.test(`a private house of ${SIXTH} loses nothing in the upgrade`, options, async (t) => {
  const released = releasedProgram(SIXTH);
  const tones = await toneHouse(t, [ALBUM]);
  await tones.peer.stop();
  const laptopHome = await home(t);
  const deskHome = await home(t);
  const { music: media, data: drawer } = await home(t);
  const red = join(media, 'RED');
  const blue = join(media, 'BLUE');
  const unplugged = `${drawer}-BLUE`;
  await cp(tones.music, laptopHome.music, { recursive: true });
  await fill(deskHome.music, DESK_MUSIC);
  const allFiles = async () => ({ ...(await hashesIn(laptopHome.music)), ...(await hashesIn(deskHome.music)) });
  const originals = await allFiles();
  let [laptop, desk] = await Promise.all([start(t, released, laptopHome), start(t, released, deskHome)]);
  const compare = async (when: string, contents: Contents, disks: readonly string[]): Promise<void> => {
    for (const { api, http } of [laptop, desk]) {
      t.strictSame(...(await eventually(() => contentsOf(api), contents)), `the library ${when}`);
      const areExpected = (seen: string[]): boolean => seen.join() === disks.join();
      await until(`${disks.join(' and ')} ${when}`, () => disksOf(api), areExpected);
      t.equal((await fetch(`${http}/api/playlists`)).status, 403, 'strangers are refused');
      t.equal(await new Browser(http).logIn('Anna', PASSWORD), 200, 'Anna can log in');
    }
  };

  const phone = await Phone.start(t, tones, laptop.http);
  await phone.page.goto('about:blank');
  await desk.api.post('network/join', { code: (await laptop.api.post('network/close', {})).code });
  await laptop.api.post('users/add', { name: 'Anna', rank: 'owner', password: PASSWORD });
  await eventually(async () => (await laptop.api.get('search')).total, BEFORE.songs.length);
  const songs = [tones.songId('Blue Plates')];
  await laptop.api.act('autoplay', { isOn: false });
  await laptop.api.act('playlists', { name: 'Presents', songs, visibility: 'private' });
  await laptop.api.act('stars', { songs, starred: true });
  const scrobbles = join(media, 'scrobbles.csv');
  await writeFile(scrobbles, SCROBBLES);
  await promisify(execFile)(process.execPath, [released, 'import', scrobbles, '--profile=Anna', '--data', laptop.data]);
  const [, thaw] = (await laptop.api.get('wishlist?profile=Anna')).albums;
  await laptop.api.act('wishlist/dismiss', { id: thaw.id, dismissed: true });
  await eventually(() => contentsOf(desk.api), BEFORE);
  await laptop.api.post('storage/disks', { folder: red, withData: true });
  await desk.api.post('storage/disks', { folder: blue, withData: true });
  await compare('before the upgrade', BEFORE, ['BLUE complete 3', 'RED complete 3']);
  for (const disk of [red, blue])
    await eventually(async () => Object.keys(await inodesOn(disk)).sort(), Object.keys(originals).sort());
  const inodes = [await inodesOn(red), await inodesOn(blue)];
  await eventually(async () => (await desk.api.get('storage')).backupDisks.every((disk: any) => disk.canUnplug), true);
  await rename(blue, unplugged);
  const withoutBlue = ['BLUE unplugged 3', 'RED complete 3'];

  await phone.page.goto(`${phone.url}/albums`);
  await logInWithForm(phone.page, 'Anna');
  await phone.page.locator('.tabs').waitFor();
  await phone.download(tones.albumPath(ALBUM.name));
  phone.link.set('refuse');
  await phone.restart();
  await phone.go(tones.albumPath(ALBUM.name));
  await makeChanges(phone);
  t.strictSame(...(await eventually(() => unsentOn(phone), ['addition', 'plays', 'songs'])), 'three changes wait');
  await phone.page.goto('about:blank');

  [laptop, desk] = await upgrade(t, laptop, desk);
  await compare('after the upgrade', BEFORE, withoutBlue);

  const downloads: string[] = [];
  phone.page.on('request', (request) => {
    // This header tells a download from the player's own requests.
    if (request.headers()['accept'] === 'application/octet-stream') downloads.push(request.url());
  });
  phone.link.set('pass');
  await phone.open('/downloads');
  await phone.page.getByText('Downloaded · 2 songs').waitFor();
  await compare('after the phone has returned', WITH_PHONE_CHANGES, withoutBlue);
  t.strictSame(...(await eventually(() => unsentOn(phone), [])));

  await t.test('the unplugged disk restores what 0.6 saved', (t) => checkRestore(t, unplugged, originals, BEFORE));

  await fill(desk.music, { 'Why Not?/2.flac': song(2) });
  await rename(unplugged, blue);
  await compare('after the disk has returned', WITH_NEW_SONG, ['BLUE complete 4', 'RED complete 4']);
  t.hasStrict([await inodesOn(red), await inodesOn(blue)], inodes, 'no file was copied to a disk again');

  const newApp = await (await fetch(`${laptop.http}/offline-player.js`)).text();
  const storedLength = "JSON.parse(localStorage['offline-player'] ?? '{}').script?.length";
  await eventually(() => phone.page.evaluate(storedLength), newApp.length);
  phone.link.set('refuse');
  await Promise.all([laptop.stop(), desk.stop()]);
  await phone.open();
  await phone.go(tones.albumPath(ALBUM.name));
  await phone.page.locator('main .song-title', { hasText: 'Blue Plates' }).tap();
  await phone.hears('Blue Plates');
  t.strictSame(downloads, [], 'the new app plays the old downloads offline, and downloads no song again');
  t.strictSame(phone.errors, []);
  await phone.page.goto('about:blank');

  const files = await allFiles();
  t.hasStrict(files, originals, 'the music folders are intact');
  await t.test('the connected disk restores everything', (t) => checkRestore(t, red, files, WITH_NEW_SONG));
  await t.test('the returned disk restores everything', (t) => checkRestore(t, blue, files, WITH_NEW_SONG));
});
