// A book plays on when its computer goes offline, but not after a power cut.
import type { Test } from 'tap';
import { fill } from '../fixtures/backups/backup-disks.ts';
import { oneFileBook } from '../fixtures/music/book-files.ts';
import { SkippingClock } from '../fixtures/clocks.ts';
import { Listener } from '../fixtures/clients/listener.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';
import { appTest } from './app-parts/app-test.ts';
import * as book from './app-parts/book-listener.ts';
import { knowsSongs } from './app-parts/house.ts';
import { labels } from './app-parts/labels.ts';
import { becomesTrue, heardTo, secondOf, UNREACHABLE, type Watch } from './app-parts/visitor.ts';

async function newComputer(t: Test, name: string) {
  const where = await home(t);
  await fill(where.music, await oneFileBook(t));
  // A peer that only listens on loopback is not offered to pages as a fallback.
  const peer = await settledPeer(t, where, { name, http: { port: 0 } });
  await knowsSongs(peer, 1);
  return { peer, http: peer.httpUrl, api: new Listener(peer.httpUrl, where) };
}

const queueBecomes = (api: Listener, claim: string, holds: (queue: any) => boolean): Promise<unknown> =>
  until(claim, async () => (await api.get('queues'))[0] ?? {}, holds);

/** Plays the book at double speed from another computer, and then stops that one. */
async function failOver(t: Test, watch: Watch, attic: { readonly http: string; readonly api: Listener }) {
  const { peer: hall } = await newComputer(t, 'hall');
  const page = await watch.open();
  await book.observe(page);
  await watch.visit(`${hall.httpUrl}/albums/${(await songsOf(hall))[0]?.albumId}`, { name: 'Anna', page });
  await becomesTrue(page, `sessionStorage.machines?.includes(':${new URL(attic.http).port}')`);

  await book.playAlbum(page);
  await book.chooseSpeed(page, 2);
  await heardTo(page, 6);
  await queueBecomes(attic.api, 'attic has the queue', ({ playing }) => playing);

  watch.expect(UNREACHABLE);
  const heard = await secondOf(page);
  await hall.stop();
  await page.locator('.player[data-computer=attic]').waitFor();
  return { page, heard };
}

appTest('a book keeps its speed after a failover', async (t, watch) => {
  const attic = await newComputer(t, 'attic');
  const { page, heard } = await failOver(t, watch, attic);
  await heardTo(page, heard + 4);

  await book.press(page, labels.player.next);
  await heardTo(page, 482);
  await book.elementPlaysAt(page, 2);
  await queueBecomes(attic.api, 'attic follows', (queue) => queue.speed === 2 && queue.positionMs > 480_000);
});

appTest(
  'when the device that plays a book loses power, other devices get the last place that it heard',
  async (t, watch) => {
    const where = await home(t);
    await fill(where.music, await oneFileBook(t));
    const clock = new SkippingClock();
    const hall = await settledPeer(t, where, { clock });
    await knowsSongs(hall, 1);
    const api = new Listener(hall.httpUrl, where);
    const address = `${hall.httpUrl}/albums/${(await songsOf(hall))[0]?.albumId}`;

    const tablet = await watch.visit(address, { name: 'Anna' });
    await book.playAlbum(tablet);
    await heardTo(tablet, 1);
    await book.press(tablet, labels.player.next);
    await heardTo(tablet, 481);
    await queueBecomes(api, 'the queue has the place', ({ positionMs }) => positionMs > 480_000);

    // A device without power doesn't close its connection, and neither does a page that is stopped in the debugger.
    const debug = await tablet.context().newCDPSession(tablet);
    await debug.send('Debugger.enable');
    await debug.send('Debugger.pause');
    const phone = await watch.visit(address, { name: 'Anna' });
    await phone.locator('.player').getByRole('button', { name: labels.common.pause }).waitFor();

    await clock.skip(100_000);
    await phone.locator('.player').getByRole('button', { name: labels.common.play, exact: true }).waitFor();
    const isAtLastPlace = (seconds: number): boolean => seconds >= 480 && seconds < 520;
    t.ok(isAtLastPlace(await secondOf(phone)));

    const bookmark = async (): Promise<number> =>
      (await api.get('bookmarks?profile=Anna')).bookmarks[0]?.resumeMs / 1000;
    await until('the bookmark is there too', bookmark, isAtLastPlace);
  },
);
