// Measures the peak memory of the old house on one core. It starts and shows the home page, and then shows a grid of
// new covers while it transcodes for three listeners.
import type { SongId } from '../../lib/ids.ts';
import { mebibytes, printResult } from '../rows.ts';
import { download } from '../scale/cost.ts';
import { residentMiB } from '../scale/usage.ts';
import { PEOPLE } from './aged-house.ts';
import type { Fixtures } from './fixtures.ts';
import { appUrl, listen, loadMixes, losslessSongs, openHomePage, showGrid, withPeer } from './peers.ts';

const SAMPLE_MS = 50;
const LISTENERS = PEOPLE.slice(0, 3);

export async function measureSmallComputer(fixtures: Fixtures): Promise<void> {
  const [, years] = fixtures.ages;
  const data = await fixtures.house(years);
  const args = [fixtures.music, await fixtures.grid(), await fixtures.lossless()];
  await withPeer({ data, args, onOneCore: true }, async ({ child, http, event }) => {
    let peakMiB = residentMiB(child);
    const sampler = setInterval(() => (peakMiB = Math.max(peakMiB, residentMiB(child))), SAMPLE_MS);
    try {
      await event('scanned');
      const startMiB = peakMiB;
      await Promise.all([openHomePage(http), loadMixes(http)]);
      await download(`${http}/api/playlists`);
      const songs = await losslessSongs(http);
      await Promise.all([
        showGrid((path) => download(http + path)),
        ...LISTENERS.map(async (person, index) => listen(await appUrl(http, 'stream', person), songs[index] as SongId)),
      ]);
      printResult(
        `peak memory in year ${years} on one core: a start, the home page, a grid and three listeners`,
        mebibytes(peakMiB),
        `the start alone: ${mebibytes(startMiB)}`,
      );
    } finally {
      clearInterval(sampler);
    }
  });
}
