// The first search after a start shows its songs at once, and the folders and file names when they have been read.
import { fill } from '../fixtures/backups/backup-disks.ts';
import { eventually } from '../fixtures/clients/listener.ts';
import { flacFile } from '../fixtures/music/tagged-files.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { asMachine } from '../fixtures/private-house.ts';
import { home } from '../fixtures/whole-peer.ts';
import { go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';

appTest('late names appear without moving the songs', async (t, watch) => {
  const where = await home(t);
  await fill(where.music, {
    'Low tapes/low matrix.flac': flacFile({ ARTIST: 'Nora', ALBUM: 'Live', TITLE: 'Encore' }, 300),
    'Ada/1.flac': flacFile({ ARTIST: 'Ada', ALBUM: 'Sea', TITLE: 'Ebb and low water' }, 400),
  });
  const peer = await settledPeer(t, where);
  await asMachine(peer, '/api/folders/show', { path: where.music, isShown: true });
  t.equal(...(await eventually(async () => (await asMachine(peer, '/api/tree')).json.folder.songs, 2)));

  const { folderTree } = await peer.core.session();
  const reading = Promise.withResolvers<void>();
  const view = folderTree.view.bind(folderTree);
  folderTree.view = (scope) => reading.promise.then(() => view(scope));
  t.teardown(() => reading.resolve());

  const page = await watch.visit(peer.httpUrl, { name: 'Anna' });
  await go(page, '/search?q=low');
  const song = page.locator('.found-songs .song');
  const place = await song.boundingBox();
  const folder = page.getByRole('link', { name: 'Low tapes' });
  t.equal(await folder.count(), 0);

  reading.resolve();
  await folder.waitFor();
  await page.locator('.song', { hasText: 'Encore' }).waitFor();
  t.strictSame(await song.boundingBox(), place);

  // A change to the library makes the page search again, and the names now come with the songs.
  const folderPlace = await folder.boundingBox();
  const again = page.waitForResponse(/names=ifReady/);
  await asMachine(peer, '/api/folders/library', { path: `${where.music}/Ada`, name: 'Calm' });
  await (await again).finished();
  await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
  t.strictSame([await song.boundingBox(), await folder.boundingBox()], [place, folderPlace]);
});
