// Measures downloads in Chromium beside plain HTTP on a 100 Mbit/s link. It then measures how fast the app opens and
// searches them offline, beside the last release.
//   node build/bench/downloads.js
import '../test/lab/world.ts'; // first: it runs this file again in its own namespaces
import { releasedProgramWithWebApp, SEVENTH } from '../test/fixtures/released.ts';
import { quantile } from './figures.ts';
import { type OfflineStart, PhoneWithDownloads } from './phone-with-downloads.ts';

const STARTS = 7;

const medianOf = (starts: readonly OfflineStart[], figure: (start: OfflineStart) => number): number =>
  quantile(starts.map(figure), 0.5);

const FIGURES: Readonly<Record<string, (start: OfflineStart) => number>> = {
  'opening offline': ({ openMs }) => openMs,
  'the first search': ({ searchMs }) => searchMs[0] as number,
  'a search': ({ searchMs }) => quantile(searchMs, 0.5),
};

const current = await PhoneWithDownloads.prepare({ name: 'downloads' });
console.log(`downloads: ${Math.round(100 * current.shareOfCurl)}% of the speed of curl`);
const released = await PhoneWithDownloads.prepare({
  name: 'downloads-released',
  program: releasedProgramWithWebApp(SEVENTH),
});

const now: OfflineStart[] = [];
const before: OfflineStart[] = [];
for (let start = 0; start < STARTS; start++) {
  now.push(await current.openOffline());
  before.push(await released.openOffline());
}
for (const [name, figure] of Object.entries(FIGURES)) {
  const nowMs = medianOf(now, figure);
  const beforeMs = medianOf(before, figure);
  const ratio = (nowMs / beforeMs).toFixed(2);
  console.log(`${name}: ${nowMs} ms, ${ratio} times the ${beforeMs} ms of ${SEVENTH} (medians of ${STARTS})`);
}
await current.close();
await released.close();
