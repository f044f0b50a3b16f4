// Measures the CPU time of the audio analysis and the loudness measurements that follow a first scan, beside ffmpeg.
// Both only run while the computer is otherwise idle.
import type { StatusJson } from '../../lib/api/status.ts';
import { status } from '../../test/lab/peers.ts';
import { printResult, time } from '../rows.ts';
import { costOfOne, untilQuiet } from '../scale/cost.ts';
import { timeFfmpeg } from './baselines.ts';
import { type Installation, startOwner, untilDone, untilScanned } from './installation.ts';

const POLL_MS = 2_000;

interface Costs {
  readonly audioMs: number;
  readonly loudnessMs: number;
}

/** Each cost includes the idle minute before its work begins. */
async function costsOfPeer(installation: Installation): Promise<Costs> {
  const songs = installation.music.paths.length;
  const owner = await startOwner(installation, { SPOTIFY_PEER_NO_LOUDNESS: '' });
  await untilScanned(owner, installation.music);
  await untilQuiet(owner.process);
  // Until the songs have been counted, none seem to remain.
  let isCounted = false;
  const costUntil = (holds: (status: StatusJson) => boolean): Promise<number> => {
    const isDone = async (): Promise<boolean> => {
      const now = await status(owner);
      isCounted ||= Boolean(now.loudness?.remaining);
      if (now.sounds?.resting) console.error(`(the analysis of ${songs} songs is paused: ${now.sounds.resting})`);
      return holds(now);
    };
    return costOfOne(owner.process, () => untilDone(owner, isDone, POLL_MS));
  };
  const audioMs = await costUntil(({ sounds }) => sounds?.described === songs);
  const loudnessMs = await costUntil(({ loudness }) => isCounted && loudness?.remaining === 0);
  await owner.process.kill();
  return { audioMs, loudnessMs };
}

/** The installations run side by side, because each waits for two minutes. */
export async function measureFirstAnalysis(installations: readonly Installation[]): Promise<void> {
  const costs = await Promise.all(installations.map(costsOfPeer));
  for (const [index, { music }] of installations.entries()) {
    const { audioMs, loudnessMs } = costs[index] as Costs;
    const songs = music.paths.length;
    const [decoding, metering] = await Promise.all([
      timeFfmpeg(music, 'anull'),
      timeFfmpeg(music, 'ebur128=peak=sample'),
    ]);
    printResult(
      `CPU time of audio analysis, ${songs} songs`,
      time(audioMs),
      `ffmpeg decoding: ${time(decoding.cpuMs)}`,
    );
    printResult(`CPU time of loudness, ${songs} songs`, time(loudnessMs), `ffmpeg measuring: ${time(metering.cpuMs)}`);
  }
}
