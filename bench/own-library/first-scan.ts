// Measures the first scan beside MPD and sha256sum, and a restart beside that of an empty library.
import { join } from 'node:path';
import { apiOf, type Peer } from '../../test/lab/peers.ts';
import { mebibytes, printResult, time } from '../rows.ts';
import { longestBlockMs, withBlockProbe } from '../scale/blocks.ts';
import { medianOf, untilQuiet } from '../scale/cost.ts';
import { measureMpdScan } from '../scale/mpd.ts';
import { cpuMs, privateMiB } from '../scale/usage.ts';
import { timeSha256sum } from './baselines.ts';
import { type Installation, ownerData, startEmpty, startOwner, untilDone, untilScanned } from './installation.ts';

const FIRST_SONG_POLL_MS = 100;
const RESTARTS = 3;

/** Fetches the whole of the first song that is listed. */
async function playFirstSong(owner: Peer): Promise<void> {
  const api = await apiOf(owner);
  const canPlay = async (): Promise<boolean> => {
    const [song] = await api.songs(1);
    return song !== undefined && (await api.audio(song)).complete;
  };
  await untilDone(owner, canPlay, FIRST_SONG_POLL_MS);
}

/** @returns the wall time from the start until a search is answered */
async function timeStart(start: () => Promise<Peer>): Promise<number> {
  const startedAt = performance.now();
  const peer = await start();
  await (await apiOf(peer)).get('/api/search?q=love&limit=20');
  const wallMs = performance.now() - startedAt;
  await peer.process.kill();
  return wallMs;
}

export async function measureFirstScan(installation: Installation): Promise<void> {
  const { folder, music } = installation;
  const files = music.paths.length;
  const hashing = await timeSha256sum(music);
  const mpd = await measureMpdScan(join(folder, 'mpd'), { music: music.folder, files });
  const emptyFirstMs = await timeStart(() => startEmpty(installation, 'empty'));
  const emptyRestartMs = await medianOf(RESTARTS, () => timeStart(() => startEmpty(installation, 'empty')));

  const startedAt = performance.now();
  const elapsedMs = (): number => performance.now() - startedAt;
  const owner = await startOwner(installation, withBlockProbe(ownerData(installation)));
  const blockMs = (): Promise<number> => longestBlockMs(owner.process, owner.data);
  // Nobody waits behind the loading of the program, so that block is discarded.
  await blockMs();
  const [firstSongMs, allSongsMs] = await Promise.all([
    playFirstSong(owner).then(elapsedMs),
    untilScanned(owner, music).then(elapsedMs),
  ]);
  await untilQuiet(owner.process);
  const scanCpuMs = cpuMs(owner.process);
  const memoryMiB = privateMiB(owner.process);
  const scanBlockMs = await blockMs();
  await untilQuiet(owner.process);
  const quietBlockMs = await blockMs();
  await owner.process.kill();
  const restartMs = await medianOf(RESTARTS, () => timeStart(() => startOwner(installation)));

  const report = (name: string, result: string, baseline: string): void =>
    printResult(`${name}, ${files} songs`, result, baseline);
  report('until the first song plays', time(firstSongMs), `starting with no songs: ${time(emptyFirstMs)}`);
  report(
    'until all songs are listed',
    time(allSongsMs),
    `MPD: ${time(mpd.wallMs)}; sha256sum: ${time(hashing.wallMs)}`,
  );
  report('CPU time of the scan', time(scanCpuMs), `MPD: ${time(mpd.cpuMs)}; sha256sum: ${time(hashing.cpuMs)}`);
  report('memory as the scan ends', mebibytes(memoryMiB), `MPD: ${mebibytes(mpd.memoryMiB)}`);
  report('longest pause in answering during the scan', time(scanBlockMs), `afterwards: ${time(quietBlockMs)}`);
  report('a restart, until the first search', time(restartMs), `with no songs: ${time(emptyRestartMs)}`);
}
