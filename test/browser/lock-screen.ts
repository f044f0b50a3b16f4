// The browser loads the lock screen's cover by itself, so its address has to work without the page's own computer.
import type { Page } from 'playwright-core';
import { settledPeer } from '../fixtures/peer.ts';
import { settled } from '../fixtures/settled.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { appTest } from './app-parts/app-test.ts';
import { knowsSongs, machineWith, SALT, WINDOW } from './app-parts/house.ts';
import { becomesTrue, heardTo, UNREACHABLE } from './app-parts/visitor.ts';

const ARTWORK = 'navigator.mediaSession.metadata?.artwork[0]?.src';

/** Waits for a cover that needs no computer. @returns its width */
async function storedCoverWidth(page: Page): Promise<number> {
  await becomesTrue(page, `${ARTWORK}?.startsWith('blob:')`);
  return page.evaluate(`fetch(${ARTWORK}).then((cover) => cover.blob()).then(createImageBitmap).then((a) => a.width)`);
}

appTest('the lock screen keeps its cover after a failover', async (t, watch) => {
  // A peer that only listens on loopback is not offered to pages as a fallback.
  const attic = await machineWith(t, [WINDOW], { name: 'attic', http: { port: 0 } });
  const hall = await settledPeer(t, await home(t), { name: 'hall', http: { port: 0 } });
  await knowsSongs(hall, 3);
  await settled(attic, hall);

  const page = await watch.visit(`${hall.httpUrl}/albums/${(await songsOf(attic))[0]!.albumId}`, { name: 'Anna' });
  await becomesTrue(page, `sessionStorage.machines?.includes(':${attic.httpPort}')`);
  await page.locator('.song-play').first().click();
  await heardTo(page, 1);
  t.match(await page.evaluate(ARTWORK), `${hall.httpUrl}/api/covers/`);

  watch.expect(UNREACHABLE);
  await hall.stop();
  t.ok(await storedCoverWidth(page));
});

appTest('the lock screen shows the cover of a download away from home', async (t, watch) => {
  const hall = await machineWith(t, [SALT]);
  const page = await watch.visit(`${hall.httpUrl}/albums/${(await songsOf(hall))[0]!.albumId}`, { name: 'Anna' });
  await page.getByRole('button', { name: 'Download to this device', exact: true }).first().click();
  await page.getByLabel('Downloaded', { exact: true }).nth(2).waitFor();

  watch.expect(UNREACHABLE);
  await hall.stop();
  await page.locator('.song-play').first().click();
  t.ok(await storedCoverWidth(page));
});
