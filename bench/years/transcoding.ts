// Measures six listeners who ask one core for different FLAC songs as MP3 at the same moment, beside one who is alone.
import type { SongId } from '../../lib/ids.ts';
import { printResult, time } from '../rows.ts';
import { untilQuiet } from '../scale/cost.ts';
import { cpuMs } from '../scale/usage.ts';
import type { Fixtures } from './fixtures.ts';
import { appUrl, listen, losslessSongs, withPeer } from './peers.ts';

export async function measureTranscoding(fixtures: Fixtures): Promise<void> {
  const options = { data: fixtures.emptyFolder(), args: [await fixtures.lossless()], onOneCore: true };
  await withPeer(options, async ({ child, http, event }) => {
    await Promise.all([event('scanned'), event('apps')]);
    const [warmUp, single, ...songs] = (await losslessSongs(http)) as [SongId, SongId, ...SongId[]];
    const url = await appUrl(http, 'stream', 'Anna');
    const urls = await Promise.all(songs.map((_, index) => appUrl(http, 'stream', `Listener ${index}`)));
    await listen(url, warmUp, { untilStart: true });
    await untilQuiet(child);

    const beforeMs = cpuMs(child);
    const alone = await listen(url, single);
    const betweenMs = cpuMs(child);
    const together = await Promise.all(songs.map((song, index) => listen(urls[index] as string, song)));
    const longestMs = Math.max(...together.map(({ startMs }) => startMs));
    printResult("the sixth listener's wait on one core", time(longestMs), `a single listener: ${time(alone.startMs)}`);
    const singleMs = betweenMs - beforeMs;
    printResult('CPU time for six songs', time(cpuMs(child) - betweenMs), `for a single song: ${time(singleMs)}`);
  });
}
