// Music that somebody searches for during a first scan is scanned next, on whichever computer has it.
import { cp } from 'node:fs/promises';
import t, { type Test } from 'tap';
import { fill, song } from '../../fixtures/backups/backup-disks.ts';
import { busyComputer, computer } from '../../fixtures/computer.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { busyPeer } from '../../fixtures/peer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { TENTH, releasedMissing } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { fillForSlowScan, holdScan, SLOW_SCAN_SONGS, WAITING_ALBUMS } from '../../fixtures/houses/slow-scan.ts';
import { type Home, home } from '../../fixtures/whole-peer.ts';

/** A computer that is in the middle of its first scan. */
async function scanning(t: Test, folders?: Home) {
  const own = folders ?? (await home(t));
  if (!folders) await fillForSlowScan(own.music);

  const background = holdScan();
  const logged: unknown[] = [];
  const log = (...entry: unknown[]) => void logged.push(entry);
  const peer = await busyPeer(t, own, { name: 'attic', background, log });
  const api = new Listener(peer.httpUrl, own);
  await eventually(async () => (await api.get('status')).catalog.scan?.done > 0, true);
  return { ...own, peer, api, logged, release: background.release };
}

const titlesIn = async (api: Listener, path: string) => (await api.get(path)).songs.map(({ title }: any) => title);
const scansOn = async (api: Listener) => (await api.get('scans')).scans;
const songCountOn = async (api: Listener) => (await api.get('status')).catalog.songs;

t.test('a search on another computer brings a waiting song, and then its album', async (t) => {
  const attic = await scanning(t);
  const { api, events, peer } = await busyComputer(t, 'hall');
  await eventually(async () => (await scansOn(api)).length, 1);
  t.match(await scansOn(api), [{ name: 'attic', progress: { total: SLOW_SCAN_SONGS }, disk: 'ok' }]);

  t.same(...(await eventually(() => titlesIn(api, 'search?q=sugar+cane'), ['Sugarcane'])));
  await api.album('Salt Roads', 3);

  const found = await (await MusicApp.of(peer)).ask('search3', { query: 'cafe last orders' });
  t.match(found.searchResult3.song, [{ title: 'Last Orders' }], 'a music app gets it in its first response');
  t.ok((await songCountOn(api)) < SLOW_SCAN_SONGS / 2, 'long before the end of the scan');
  t.notMatch(JSON.stringify([attic.logged, events]), /sugar cane|cafe last/, 'the words are not logged');

  attic.release();
  await settled(attic, peer);
  t.same(...(await eventually(() => scansOn(api), [])));
});

t.test("the filters and a party's search move files forward too", async (t) => {
  for (const path of ['albums?q=salt', 'artists?q=marisol', 'songs?q=tide', 'party/search?q=harbour']) {
    await t.test(path, async (t) => {
      const { api } = await scanning(t);
      await api.get(path);
      await api.album('Salt Roads', 3);
      t.ok((await songCountOn(api)) < SLOW_SCAN_SONGS / 2);
    });
  }
});

t.test('a command can wait for a whole album', async (t) => {
  const { api } = await scanning(t);
  await api.post('scans/first', { q: 'salt roads', wholeAlbum: true });

  t.strictSame(await titlesIn(api, 'search?q=salt+roads'), WAITING_ALBUMS['Salt Roads']);
  t.match(await api.get('party/search?q=nothing'), { songs: { length: 0 }, scans: [{ name: 'attic' }] });
});

t.test('a computer that is switched off during its scan still counts as unfinished', async (t) => {
  const attic = await scanning(t);
  const hall = await busyComputer(t, 'hall');
  await eventually(async () => (await songCountOn(hall.api)) > 0, true);
  const isScanning = async () => (await hall.api.get(`safe?peer=${attic.peer.core.id}`)).vanishing.scanning;

  await attic.peer.stop();
  await eventually(async () => (await scansOn(hall.api))[0]?.online, false);
  t.equal(await isScanning(), null);
  t.match((await hall.run('search', 'espresso')).stdout, /attic went offline before it had finished scanning/);

  const again = await computer(t, 'attic', attic);
  await settled(again, hall);
  await again.peer.stop();
  await eventually(async () => (await hall.api.get('status')).offline.length, 1);
  t.strictSame([await scansOn(hall.api), await isScanning()], [[], null]);
});

t.test('a rescan that finds a few files leaves the library complete', async (t) => {
  const folders = await home(t);
  await fill(folders.music, { 'Old/1.flac': song(1) });
  await (await computer(t, 'attic', folders)).peer.stop();
  await fill(folders.music, Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`New/${i}.flac`, song(2 + i)])));

  const { api } = await scanning(t, folders);
  t.strictSame(await scansOn(api), []);
  t.ok((await api.get('status')).catalog.scanning);
});

t.test('searches and a restart halfway change no id, like or playlist', { skip: releasedMissing() }, async (t) => {
  const keep = async (api: Listener) => {
    const { id } = (await api.get('search?q=sugarcane')).songs[0];
    await api.act('stars', { songs: [id], starred: true });
    return (await api.act('playlists', { name: 'Fields', songs: [id] })).id;
  };
  const stateOf = async (api: Listener, playlist: string) => ({
    songs: (await api.get('songs/ids?order=album')).songs,
    albums: (await api.get('albums')).albums.map(({ id, songs }: any) => [id, songs]),
    liked: (await api.get('stars/ids?profile=Anna')).songs,
    playlist: (await api.get(`playlists/${playlist}`)).items.map(({ songId }: any) => songId),
  });

  const old = await releasedComputer(t, TENTH, {});
  const first = await scanning(t);
  await first.api.post('scans/first', { q: 'sugarcane' });
  const playlist = await keep(first.api);
  t.same(...(await eventually(() => titlesIn(old.api, 'search?q=sugarcane'), ['Sugarcane'])), '0.10 lists it too');
  await first.peer.stop();

  const second = await scanning(t, first);
  await second.api.post('scans/first', { q: 'espresso' });
  second.release();
  await settled(second, old.api);
  const withSearches = await stateOf(second.api, playlist);
  t.equal(withSearches.songs.length, SLOW_SCAN_SONGS);
  t.strictSame(await stateOf(old.api, playlist), withSearches);

  await t.test('than a scan without them', async (t) => {
    const folders = await home(t);
    await cp(first.music, folders.music, { recursive: true });
    const { api } = await computer(t, 'plain', folders, { network: `plain-${process.pid}` });
    t.strictSame(await stateOf(api, await keep(api)), withSearches);
  });
});
