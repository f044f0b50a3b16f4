// A page that stays open. Its clock runs fast: an hour passes in half a minute, with news all the time.
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { isLong } from '../../fixtures/effort.ts';
import { appTest } from './app-test.ts';
import { twoComputers } from './two-computers.ts';

/** The page looks at the house once a second. */
const LOOKS = 3_600;
const LOOKS_PER_EDIT = 60;
/** More than the caches of the page may take. */
const GROWTH_MIB = 3;
/** Visits to another page before each measurement. */
const TURNS = 9;

interface Size {
  readonly heapMiB: number;
  readonly nodes: number;
  readonly listeners: number;
}

if (isLong)
  appTest('after an hour a page has not grown', async (t, watch) => {
    const { kitchen: peer } = await twoComputers(t);
    const page = await watch.open();
    await page.clock.install();
    await watch.visit(`${peer.httpUrl}/house`, { name: 'Anna', page });
    await page.locator('.window').first().waitFor();
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable');

    const measure = async (): Promise<Size> => {
      for (let turn = 0; turn < TURNS; turn += 1) {
        await page.locator('.side a[href="/albums"]').click();
        await page.locator('.tile').first().waitFor();
        await page.locator('.side a[href="/house"]').click();
        await page.locator('.window').first().waitFor();
      }
      await session.send('HeapProfiler.collectGarbage');
      const { metrics } = await session.send('Performance.getMetrics');
      const of = (name: string): number => metrics.find((metric) => metric.name === name)?.value ?? 0;
      return {
        heapMiB: of('JSHeapUsedSize') / 2 ** 20,
        nodes: of('Nodes'),
        listeners: of('JSEventListeners'),
      };
    };

    let looks = 0;
    page.on('response', (response) => (looks += Number(response.url().endsWith('/api/house'))));
    const before = await measure();
    for (let edits = 0; looks < LOOKS;) {
      await page.clock.runFor(1_000);
      if (looks < edits * LOOKS_PER_EDIT) continue;
      edits += 1;
      await peer.core.people(({ playlists }) => playlists.create(profileNamed('Anna'), { name: `Minute ${edits}` }));
    }
    const after = await measure();
    t.comment(JSON.stringify({ before, after }));
    t.ok(after.heapMiB < before.heapMiB + GROWTH_MIB, 'its memory does not grow');
    t.ok(after.listeners < 1.5 * before.listeners + 100, 'nor do its listeners');
  });
