// A book at another speed plays on when its computer goes offline, also if the next one has release 0.8.
import { fill } from '../fixtures/backup-disks.ts';
import { oneFileBook } from '../fixtures/book-files.ts';
import { Listener } from '../fixtures/listener.ts';
import { releasedComputer } from '../fixtures/released-computer.ts';
import { EIGHTH_COMMIT } from '../fixtures/released.ts';
import { home, songsOf, SOON_MS, startPeerOf } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';
import { appTest } from './app-parts/app-test.ts';
import * as book from './app-parts/book-listener.ts';
import { knowsSongs } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { becomesTrue, heardTo, secondOf, UNREACHABLE, visit } from './app-parts/visitor.ts';

const REFUSED_FIELD = /status of 400.*\/api\/queues\//;

appTest('a book keeps its speed after a failover, and plays on at normal speed on release 0.8', async (t, watch) => {
  const files = await oneFileBook(t);
  async function start(name: string) {
    const where = await home(t);
    await fill(where.music, files);
    // A peer that only listens on loopback is not offered to pages as a fallback.
    const peer = await startPeerOf(t, where, { name, http: { port: 0 } });
    await knowsSongs(peer, 1);
    return { peer, api: new Listener(peer.httpUrl, where) };
  }
  const hall = await start('hall');
  const attic = await start('attic');

  const page = await watch.open();
  const queueBecomes = (api: Listener, claim: string, holds: (queue: any) => boolean): Promise<unknown> =>
    until(claim, SOON_MS, async () => (await api.get('queues'))[0] ?? {}, holds);
  await book.observe(page);
  await visit(page, `${hall.peer.httpUrl}/albums/${(await songsOf(hall.peer))[0]?.albumId}`, 'Anna');
  await becomesTrue(page, `sessionStorage.machines?.includes(':${attic.peer.httpPort}')`);
  await book.playAlbum(page);
  await book.chooseSpeed(page, 2);
  await book.elementPlaysAt(page, 2);
  await queueBecomes(attic.api, 'attic has the queue', ({ speed }) => speed === 2);

  watch.expect(UNREACHABLE);
  await hall.peer.stop();
  await page.locator('.player[data-computer=attic]').waitFor();
  await book.press(page, labels.player.next);
  await heardTo(page, 482);
  await book.elementPlaysAt(page, 2);
  await queueBecomes(attic.api, 'attic follows', (queue) => queue.speed === 2 && queue.positionMs > 480_000);

  const old = await releasedComputer(t, EIGHTH_COMMIT, files, '--name', 'old', '--http', '0.0.0.0:0');
  await becomesTrue(page, `sessionStorage.machines?.includes(':${new URL(old.http).port}')`);
  await queueBecomes(old.api, 'the old computer has the queue', ({ playing }) => playing);

  watch.expect(REFUSED_FIELD);
  const heard = await secondOf(page);
  await attic.peer.stop();
  await book.showsSpeed(page, 1);
  t.ok((await secondOf(page)) >= heard, 'the book has not gone back');
  await page.getByRole('button', { name: labels.player.speed }).click();
  await page.getByText(labels.player.noSpeedOnOlder).waitFor();

  await book.press(page, labels.player.next);
  await heardTo(page, 961);
  await queueBecomes(old.api, 'the old computer follows', (queue) => queue.playing && queue.positionMs > 960_000);
  t.equal(await page.locator('.player').getAttribute('data-computer'), 'old');
});
