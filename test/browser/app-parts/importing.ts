// Someone brings a Spotify export to the import page.
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { homeWithPlaylist, save } from '../../fixtures/music/followed-playlist.ts';
import { runImport } from '../../fixtures/clients/imports.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { PHONE } from './visitor.ts';
import { addAlbums, knowsSongs, SALT } from './house.ts';
import { labels } from './labels.ts';

const ADDRESS = '203.0.113.77';

const fileOf = (name: string, content: unknown) => ({
  name,
  mimeType: 'application/json',
  buffer: Buffer.from(typeof content === 'string' ? content : JSON.stringify(content)),
});
const track = (trackName: string) => ({ track: { trackName, artistName: SALT.artist, albumName: SALT.name } });
const playlists = {
  playlists: [{ name: 'Seaside', items: ['Low Tide - 2011 Remaster', 'Cliff', 'Driftwood'].map(track) }],
};
const history = [
  {
    ts: '2024-03-01T18:05:00Z',
    ms_played: 60_000,
    ip_addr: ADDRESS,
    master_metadata_track_name: 'Driftwood',
    master_metadata_album_artist_name: SALT.artist,
    master_metadata_album_album_name: SALT.name,
  },
];

appTest('a Spotify export is previewed, imported and undone, without its IP addresses', async (t, watch) => {
  const where = await home(t);
  await addAlbums(where, [SALT]);
  const peer = await settledPeer(t, where);
  await knowsSongs(peer, 3);
  const page = await watch.open();
  const files = [fileOf('Playlist1.json', playlists), fileOf('History.json', history)];
  const choose = (some: typeof files): Promise<void> => page.locator('input[type=file]').setInputFiles(some);
  const cells = (name: string): Promise<string[]> =>
    page.getByRole('row', { name }).getByRole('cell').allTextContents();

  await watch.visit(`${peer.httpUrl}/playlists`, { name: 'Anna', page });
  await page.getByRole('link', { name: 'Import' }).click();
  watch.expect(/status of 400.*name=Cut\+off/);
  await choose([...files, fileOf('Cut off.json', JSON.stringify(playlists).slice(0, -20))]);
  await page.getByRole('heading', { name: 'Ready to import for Anna' }).waitFor();
  t.match(await page.getByRole('alert').textContent(), /Cut off\.json/);
  t.same(await cells('Songs in playlists'), ['2', '0', '1']);
  t.same(await cells('Plays'), ['1', '0', '0']);
  t.equal(await page.locator('.side').getByRole('link', { name: 'Seaside' }).count(), 0);

  await choose([fileOf('Mine.csv', 'Title,Artist,Added\nCliff,Ivo,01/02/2024')]);
  await page.getByText('Unclear dates left out: 1.').waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await choose(files);
  await page.getByRole('heading', { name: 'Ready to import for Anna' }).waitFor();
  await page.route(/api\/imports\/\w+(\/preview)?$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace('"scanning":false', '"scanning":true') });
  });
  await page.reload();
  await page.getByText('were still being scanned').waitFor();
  await page.getByRole('heading', { name: 'Ready to import for Anna' }).waitFor();
  t.same(await cells('Plays'), ['1', '0', '0'], 'cancelling added nothing, and a reload keeps the preview');

  await page.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByRole('heading', { name: 'Imported for Anna' }).waitFor();
  await page.getByText('were still being scanned').waitFor();
  await page.unrouteAll({ behavior: 'wait' });
  await page.getByText('1 song is not in your library').click();
  await page.locator('.import-missing', { hasText: 'Cliff' }).waitFor();
  await choose(files);
  await page.getByRole('heading', { name: 'Nothing new to import' }).waitFor();
  await page.locator('.side').getByRole('link', { name: 'Seaside' }).click();
  await page.locator('.song-title', { hasText: 'Driftwood' }).waitFor();
  t.same(await page.locator('.item .song-title').allTextContents(), ['Low Tide', 'Cliff', 'Driftwood']);

  await page.goBack();
  await page.getByRole('button', { name: 'Undo import of Playlist1.json, History.json' }).click();
  await page.getByRole('button', { name: 'Undo import', exact: true }).click();
  await page.getByRole('status').getByText('Playlists: 1 · Songs in playlists: 2 · Plays: 1').waitFor();
  await page.locator('.side').getByRole('link', { name: 'Seaside' }).waitFor({ state: 'detached' });
  await page.locator('.import-past li').waitFor({ state: 'detached' });
  t.same(await cells('Plays'), ['1', '0', '0'], 'the open preview is brought up to date');
  await page.context().close();

  await peer.stop();
  const stored = (await readdir(where.data, { recursive: true })).map((name) =>
    readFile(join(where.data, name)).catch(() => ''),
  );
  t.notOk(
    (await Promise.all(stored)).some((bytes) => bytes.includes(ADDRESS)),
    'the IP address is nowhere on the disk',
  );
});

appTest('undoing one of two equal imports says what stays, and the other then lists it', async (t, watch) => {
  const where = await home(t);
  await addAlbums(where, [SALT]);
  const peer = await settledPeer(t, where);
  await knowsSongs(peer, 3);
  const likes = [{ type: 'likeAlbum', artist: SALT.artist, album: SALT.name } as const];
  for (const name of ['First', 'Second']) await runImport(peer, 'Anna', { [name]: likes });

  const page = await watch.visit(`${peer.httpUrl}/import`, { name: 'Anna', device: PHONE });
  await page.getByRole('button', { name: 'Undo import of First' }).click();
  await page.getByRole('button', { name: 'Undo import', exact: true }).click();
  await page.getByText(/another import has them too.*Likes:\s1/).waitFor();
  await page.locator('.import-past li', { hasText: /Second.*Likes:\s1/ }).waitFor();
});

appTest('a playlist file is followed from the import page, and its playlist is detached', async (t, watch) => {
  const where = await homeWithPlaylist(t, ['Owl', 'Bat']);
  const peer = await settledPeer(t, where);
  await knowsSongs(peer, 5);
  const page = await watch.visit(`${peer.httpUrl}/playlists`, { name: 'Anna' });
  await page.getByRole('link', { name: 'Import' }).click();
  await page.locator('input[type=file]').setInputFiles(where.file);
  await page.getByRole('switch', { name: 'Follow playlist files' }).check();
  await page.getByRole('button', { name: 'Import', exact: true }).click();
  await page.getByText('Playlist files followed: 1 of 1.').waitFor();
  await page.locator('.side').getByRole('link', { name: 'Evening' }).click();
  await save(where.file, ['Toad', 'Owl']);
  await page.locator('.item .song-title', { hasText: 'Toad' }).waitFor();
  const addSongs = page.getByRole('button', { name: 'Add songs' });
  t.equal(await addSongs.count(), 0);
  await save(where.file, []);
  await page.getByText(labels.playlists.fileProblems.incomplete).waitFor();

  await page.getByRole('button', { name: 'Detach from file' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Detach from file' }).click();
  await addSongs.waitFor();
  t.same(await page.locator('.item .song-title').allTextContents(), ['Toad', 'Owl']);
});

appTest('a playlist is made from a folder that is offered, and from one that is picked', async (t, watch) => {
  const where = await homeWithPlaylist(t, ['Owl']);
  await mkdir(join(where.music, 'Wedding'));
  for (const title of ['Ash', 'Elm', 'Fir', 'Oak', 'Yew'])
    await writeFile(
      join(where.music, 'Wedding', `${title}.wav`),
      wav({ title, artist: 'Bo Lund', album: title }, title, 2_000),
    );
  const peer = await settledPeer(t, where);
  await knowsSongs(peer, 10);
  const page = await watch.visit(`${peer.httpUrl}/import`, { name: 'Anna', loginLink: peer.loginLink() });
  await page.getByRole('button', { name: 'Look in music folders' }).click();
  const offer = page.getByRole('button', { name: 'Make playlist: Wedding' });
  await offer.waitFor();
  t.same(await faultsOf(page), []);
  await offer.click();
  await page.getByText('Follows a folder').waitFor();

  await page.getByRole('button', { name: labels.frame.newPlaylist }).click();
  await page.getByRole('button', { name: labels.playlists.followFolder }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Dusk (flac)' }).click();
  await dialog.getByText(labels.picker.empty).waitFor();
  await dialog.getByRole('button', { name: 'Make playlist' }).click();
  await dialog.waitFor({ state: 'hidden' });
  await page.locator('.item .song-title', { hasText: 'Toad' }).waitFor();
  t.same(await page.locator('.item .song-title').allTextContents(), ['Bat', 'Fox', 'Moth', 'Owl', 'Toad']);
});

appTest('the preview says how a table was read, and which rows were left out', async (t, watch) => {
  const peer = await settledPeer(t, await home(t));
  const play = '2024-03-01 18:05,Pine,Bo Lund\n';
  const page = await watch.visit(`${peer.httpUrl}/playlists`, { name: 'Anna' });
  await page.getByRole('link', { name: 'Import', exact: true }).click();
  await page.locator('input[type=file]').setInputFiles(fileOf('plays.csv', `Date,Song,Band\n${play}${play},Oak,\n`));
  const preview = await page.locator('.import-result').textContent();
  t.match(preview, 'read as a listening history: titles from “Song”, artists from “Band”, times from “Date”');
  t.match(preview, /Left out.*more than once: 1.*artist or time: 1/);
});
