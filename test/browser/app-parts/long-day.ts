// A page that stays open. Its clock runs fast: an hour passes in half a minute, with news all the time.
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/profile.ts';
import { visit } from './visitor.ts';

/** The page looks at the house once a second. */
const LOOKS = 3_600;
const LOOKS_PER_EDIT = 60;
/** More than the caches of the page may take. */
const GROWTH_MIB = 3;
const TURNS = 9;

interface Size {
  readonly heapMiB: number;
  readonly nodes: number;
  readonly listeners: number;
  /** Time to another page and back. */
  readonly turnMs: number;
}

export async function testLongDay(t: Test, { page, peer }: { readonly page: Page; readonly peer: Peer }): Promise<void> {
  await t.test('after an hour a page is as quick as at first', async (t) => {
    await page.clock.install();
    await visit(page, `${peer.httpUrl}/house`, 'Anna');
    await page.locator('.window').first().waitFor();
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable');

    const turn = async (): Promise<number> => {
      const since = performance.now();
      await page.locator('.side a[href="/albums"]').click();
      await page.locator('.tile').first().waitFor();
      await page.locator('.side a[href="/house"]').click();
      await page.locator('.window').first().waitFor();
      return performance.now() - since;
    };
    const measure = async (): Promise<Size> => {
      const times: number[] = [];
      for (let i = 0; i < TURNS; i += 1) times.push(await turn());
      await session.send('HeapProfiler.collectGarbage');
      const { metrics } = await session.send('Performance.getMetrics');
      const of = (name: string): number => metrics.find((metric) => metric.name === name)?.value ?? 0;
      return {
        heapMiB: of('JSHeapUsedSize') / 2 ** 20,
        nodes: of('Nodes'),
        listeners: of('JSEventListeners'),
        turnMs: times.sort((a, b) => a - b)[Math.floor(TURNS / 2)] as number,
      };
    };

    let looks = 0;
    page.on('response', (response) => (looks += Number(response.url().endsWith('/api/house'))));
    const before = await measure();
    for (let edits = 0; looks < LOOKS; ) {
      await page.clock.runFor(1_000);
      if (looks < edits * LOOKS_PER_EDIT) continue;
      edits += 1;
      await peer.core.people(({ playlists }) => playlists.create(profileNamed('Anna'), { name: `Minute ${edits}` }));
    }
    const after = await measure();
    t.comment(JSON.stringify({ before, after }));
    t.ok(after.turnMs < 2 * before.turnMs + 50, 'its pages open as quickly');
    t.ok(after.heapMiB < before.heapMiB + GROWTH_MIB, 'its memory does not grow');
    t.ok(after.listeners < 1.5 * before.listeners + 100, 'nor do its listeners');
    await page.context().close();
  });
}
