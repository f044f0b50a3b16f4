// Someone imports a history of music that they mostly don't own, and works through their wishlist.
import { readFile } from 'node:fs/promises';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { faultsOf, go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { addAlbums, MARKUP, SALT } from './house.ts';
import { labels } from './labels.ts';
import { activeFilter, chooseInLibraryMenu } from './library-menu.ts';
import { drawn, PHONE, titlesBecome } from './visitor.ts';

const { imports, wishlist: words, common } = labels;
const ODD_ALBUM = `R&B #1 ${MARKUP} ${'long'.repeat(20)}`;

const played = [
  ...Array.from({ length: 30 }, () => [SALT.artist, SALT.name, 'Driftwood']),
  ...Array.from({ length: 20 }, () => ['Odd', ODD_ALBUM, MARKUP]),
  ...Array.from({ length: 50 }, (_, i) => [`Band ${i}`, `Record ${i}`, `Tune ${i}`]),
];
const history = played.map(([artist, album, title], hour) => ({
  ts: new Date(Date.UTC(2024, 2, 1, hour)).toISOString(),
  ms_played: 120_000,
  master_metadata_track_name: title,
  master_metadata_album_artist_name: artist,
  master_metadata_album_album_name: album,
}));
const file = { name: 'History.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(history)) };

appTest('an import without its music makes a wishlist, which shrinks as the music arrives', async (t, watch) => {
  const where = await home(t);
  const peer = await settledPeer(t, where);
  const page = await watch.visit(`${peer.httpUrl}/import`, { name: 'Anna', device: PHONE });
  const rows = page.locator('.wishlist-row');
  const startsWith = (name: string) => titlesBecome(() => rows.first().locator('b').allTextContents(), [name]);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const follow = (name: string) => page.getByRole('link', { name }).click();

  await page.locator('input[type=file]').setInputFiles(file);
  await page.getByText(`${words.owned('0%')} ${words.withTop(10, '58%')}`).waitFor();
  t.equal(await rows.count(), 10);
  t.equal(await page.locator('.import-missing').count(), 0, 'the wishlist replaces the long list of songs');
  await press(imports.apply);
  await follow(words.open);
  await follow(words.next);
  await page.getByRole('link', { name: words.previous }).waitFor();
  t.equal(await rows.count(), 2);

  await page.goto(`${peer.httpUrl}/playlists`);
  await page.locator('.shelves').getByRole('link', { name: words.title }).click();
  await rows.getByText(ODD_ALBUM).click();
  t.same(await rows.nth(1).locator('li').allTextContents(), [`${MARKUP} ${words.plays(20)}`]);
  const shop = page.getByRole('link', { name: 'Bandcamp' });
  t.equal(new URL((await shop.getAttribute('href'))!).searchParams.get('q'), `Odd ${ODD_ALBUM}`);
  const qobuz = new URL((await page.getByRole('link', { name: 'Qobuz' }).getAttribute('href'))!);
  t.equal(decodeURIComponent(qobuz.pathname), `/us-en/search/albums/Odd ${ODD_ALBUM.replaceAll('/', ' ')}`);
  t.equal(await shop.getAttribute('rel'), 'noreferrer');
  t.equal(await page.evaluate('document.documentElement.scrollWidth'), PHONE.viewport.width);
  t.same(await faultsOf(page), []);

  t.equal(await page.locator('main :is(.chip, .library-menu)').count(), 0, 'there is nothing to filter by yet');
  await press(words.notWanted);
  await rows.getByText(ODD_ALBUM).waitFor({ state: 'detached' });
  const [saved] = await Promise.all([page.waitForEvent('download'), press(words.save)]);
  const csv = await readFile(await saved.path(), 'utf8');
  t.match(csv, SALT.name);
  t.notMatch(csv, 'R&B');
  await chooseInLibraryMenu(page, words.notWanted);
  await rows.getByText(ODD_ALBUM).click();
  await press(words.putBack);
  await rows.waitFor({ state: 'detached' });
  await activeFilter(page, words.notWanted).click();
  await startsWith(SALT.name);

  await addAlbums(where, [SALT]);
  await startsWith(ODD_ALBUM);
  await page.getByText(words.owned('30%')).waitFor();
  await rows.getByText(ODD_ALBUM).click();
  await press(words.artistNotWanted);
  await page.getByText(words.owned('38%')).waitFor();
  await chooseInLibraryMenu(page, words.notWanted);
  await rows.getByText(words.wholeArtist).click();
  await press(words.putBack);
  await page.getByText(words.owned('30%')).waitFor();

  await watch.visit(`${peer.httpUrl}/wishlist`, { name: 'Ben', page });
  await page.getByRole('heading', { name: words.none }).waitFor();
  await go(page, '/playlists');
  await page.getByRole('heading', { name: common.likedPage }).waitFor();
  await drawn(page);
  t.equal(await page.getByRole('link', { name: words.title }).count(), 0, 'Library has no entry for an empty list');
});
