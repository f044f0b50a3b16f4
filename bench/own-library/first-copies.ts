// Measures copying a scanned library to a second computer, beside plain TCP, and to a backup disk, beside cp.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { StorageJson } from '../../lib/api/copies.ts';
import { apiOf, type Peer, status } from '../../test/lab/peers.ts';
import { printResult, time } from '../rows.ts';
import { analyseInstantly } from '../scale/analysis.ts';
import { untilQuiet } from '../scale/cost.ts';
import { NETWORK } from '../scale/songs.ts';
import { timeCp, timePlainTcp } from './baselines.ts';
import { type Installation, ownerData, startEmpty, startOwner, untilDone, untilScanned } from './installation.ts';

async function measureBackup(owner: Peer, { folder, music }: Installation): Promise<void> {
  const songs = music.paths.length;
  const disk = join(folder, 'disk');
  const cp = await timeCp(music, disk);
  mkdirSync(disk);
  const api = await apiOf(owner);
  const startedAt = performance.now();
  await api.post('/api/storage/disks', { folder: disk });
  await untilDone(owner, async () => {
    const [report] = (await api.get<StorageJson>('/api/storage')).backupDisks ?? [];
    if (!report || ['failing', 'full', 'unrecognised'].includes(report.state))
      throw new Error(`the backup has stopped: ${JSON.stringify(report)}`);
    return report.state === 'complete' && report.songs === songs;
  });
  const wallMs = performance.now() - startedAt;
  printResult(`filling a backup disk, ${songs} songs`, time(wallMs), `cp and sync: ${time(cp.wallMs)}`);
}

async function measureSecondComputer(owner: Peer, installation: Installation): Promise<void> {
  const { lab, folder, music } = installation;
  const songs = music.paths.length;
  await lab.rate(lab.host(2), '1gbit');
  const tcpMs = await timePlainTcp(music, { from: lab.host(1), to: lab.host(2), target: join(folder, 'tcp') });
  const startedAt = performance.now();
  const second = await startEmpty(installation, 'second');
  await untilDone(owner, async () => ((await status(owner)).copies?.songs['2'] ?? 0) === songs);
  const wallMs = performance.now() - startedAt;
  printResult(`copying to a second computer, ${songs} songs`, time(wallMs), `plain TCP: ${time(tcpMs)}`);
  await second.process.kill();
  rmSync(second.data, { recursive: true });
}

export async function measureFirstCopies(installation: Installation): Promise<void> {
  // The real analysis would start in the middle of these measurements.
  await analyseInstantly(ownerData(installation), { network: NETWORK, files: installation.music.paths.length });
  const owner = await startOwner(installation);
  await untilScanned(owner, installation.music);
  await untilQuiet(owner.process);
  await measureSecondComputer(owner, installation);
  await untilQuiet(owner.process);
  await measureBackup(owner, installation);
  await owner.process.kill();
}
