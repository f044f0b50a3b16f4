// Measures the connection between this page and its computer. A song that arrives slowly doesn't prove that it is slow:
// the computer may have died, or be fetching the song from another home. Test data needs neither disk nor peers.
import { urlOf } from '../../api/client.ts';
import { fetchWithFailover } from '../../api/machines.ts';

/** Each size is tried only if the one before arrived too quickly to be timed, so a slow connection gets little. */
const SIZES = [24_000, 96_000, 384_000];
const ENOUGH_MS = 300;
const TIMEOUT_MS = 15_000;

/** Time from the first byte to the last. The browser's own timing isn't stretched by a busy page. */
async function transferMs(bytes: number): Promise<number> {
  const path = urlOf('GET /api/speed-test', { query: { bytes } });
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  const entries: PerformanceEntry[] = [];
  const observer = new PerformanceObserver((list) => entries.push(...list.getEntries()));
  observer.observe({ type: 'resource' });
  try {
    const { ok } = await fetchWithFailover(path, { signal });
    // Some browsers add the entry a moment after the response has ended.
    await new Promise((resolve) => setTimeout(resolve, 50));
    const all = [...entries, ...observer.takeRecords()] as PerformanceResourceTiming[];
    const entry = all.findLast(({ name }) => name.endsWith(path));
    if (!ok || !entry?.responseStart) throw new Error('the speed test failed');
    return entry.responseEnd - entry.responseStart;
  } finally {
    observer.disconnect();
  }
}

/** @returns kilobits per second: Infinity if too fast to be timed, undefined if no computer answers */
export async function measureLink(): Promise<number | undefined> {
  try {
    for (const bytes of SIZES) {
      let ms = await transferMs(bytes);
      // One lost packet can slow down a single transfer on a fast connection, too.
      if (ms >= ENOUGH_MS) ms = Math.min(ms, await transferMs(bytes));
      if (ms >= ENOUGH_MS) return (bytes * 8) / ms;
    }
    return Infinity;
  } catch {
    return undefined;
  }
}
