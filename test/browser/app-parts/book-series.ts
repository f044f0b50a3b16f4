// A series, its narrators and a box's disc titles on the library's pages.
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { seriesShelf } from '../../fixtures/music/series-shelf.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { navigateTo } from '../away-parts/phone.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { titlesBecome } from './visitor.ts';

const SERIES = ['Wake', 'Ebb', 'Neap', 'Bore'];

appTest('a series is in its order on every page, and a box names its discs', async (t, watch) => {
  const where = await home(t);
  await fill(where.music, await seriesShelf());
  const peer = await settledPeer(t, where);
  const [song] = await new Listener(peer.httpUrl, where).album('Box', 3, 'flac');

  const page = await watch.visit(`${peer.httpUrl}/books?order=name`, { name: 'Anna' });
  const becomes = (selector: string, texts: readonly string[]) =>
    titlesBecome(() => page.locator(selector).allTextContents(), texts);

  await becomes('main section :is(h2, h3)', ['Books', ...SERIES, 'Dunes', 'Podcasts', 'Kitchen Science']);
  t.strictSame(await faultsOf(page), []);

  await page.locator('.tile a', { hasText: /Ebb.*#2 Tidewater.*Read by Rob Birch/ }).click();
  await becomes('.book-credit', ['Read by Rob Birch', 'Book 2 of Tidewater']);
  await becomes('main .tile h3', [...SERIES, 'Dunes']);
  t.strictSame(await faultsOf(page), []);

  await page.locator('.by a').click();
  await becomes('main section :is(h2, h3)', ['Tidewater', ...SERIES, 'Other books', 'Dunes']);

  await page.evaluate(navigateTo('/search?q=tidewater'));
  await becomes('.found-albums b', SERIES);

  await page.evaluate(navigateTo(`/albums/${song?.albumId}`));
  for (const heading of ['Disc 1 · First Voyage', 'Disc 2 · Harbour Nights', 'Disc 3'])
    await page.getByText(heading, { exact: true }).waitFor();
});
