// Measures downloads in Chromium beside plain HTTP on a 100 Mbit/s link. It then measures how fast the app opens and
// searches them offline, beside a phone with only 20 songs.
//   node bench/downloads.ts
import '../test/lab/world.ts'; // first: it runs this file again in its own namespaces
import { quantile } from './figures.ts';
import { type OfflineStart, PhoneWithDownloads } from './phone-with-downloads.ts';
import { printHeader, printResult, time } from './rows.ts';

const STARTS = 7;

const medianOf = (starts: readonly OfflineStart[], figure: (start: OfflineStart) => number): number =>
  quantile(starts.map(figure), 0.5);

const FIGURES: Readonly<Record<string, (start: OfflineStart) => number>> = {
  'opening offline': ({ openMs }) => openMs,
  'the first search': ({ searchMs }) => searchMs[0] as number,
  'a search': ({ searchMs }) => quantile(searchMs, 0.5),
};

const full = await PhoneWithDownloads.prepare({ name: 'downloads', smallSongs: 1_980 });
printHeader();
printResult('downloading 20 songs of 6 MB', time(full.downloadMs), `curl: ${time(full.curlMs)}`);
const sparse = await PhoneWithDownloads.prepare({ name: 'downloads-few', smallSongs: 0 });

const fullStarts: OfflineStart[] = [];
const sparseStarts: OfflineStart[] = [];
for (let start = 0; start < STARTS; start++) {
  fullStarts.push(await full.openOffline());
  sparseStarts.push(await sparse.openOffline());
}
for (const [name, figure] of Object.entries(FIGURES)) {
  const baseline = `with 20 songs: ${time(medianOf(sparseStarts, figure))}`;
  printResult(`${name}, with 2,000 songs`, time(medianOf(fullStarts, figure)), baseline);
}
await full.close();
await sparse.close();
