// What a running computer says about folders that it can't read, and what it leaves alone.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { musicOfOthersText } from '../../../bin/start/music-of-others.ts';
import { describeScan, type ScanFacts } from '../../../bin/start/scan-line.ts';
import { wav } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { refusedFolders } from '../../fixtures/faults/refused-folders.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

async function addSong(folder: string, seconds: number): Promise<void> {
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, 'Song.wav'), wav({ seconds }));
}

await t.test('folders that were never readable are reported everywhere, and hold nothing up', async (t) => {
  const folders = await home(t);
  const refused = refusedFolders(t);
  for (const [i, name] of ['A', 'B', 'C', 'D', 'E'].entries()) {
    await addSong(join(folders.music, name), 1 + i / 10);
    refused.set(join(folders.music, name), { code: 'EACCES' });
  }
  const { peer, api, events, run } = await computer(t, 'hall', folders);
  const reason = 'A cannot be read (permission denied)';

  const warnings = events.filter(({ event }) => event === 'trouble').map(({ what }) => String(what));
  t.match(warnings, { length: 4, 0: reason, 3: "2 more folders can't be read" });
  const scanned = events.find(({ event }) => event === 'scanned') as unknown as ScanFacts;
  t.match(describeScan(scanned), /^0 songs shared; 5 folders can't be read \(/);
  const { value: status } = await until(
    'there is a sample',
    () => peer.core.status(),
    ({ sample }) => sample !== null,
  );
  t.match(musicOfOthersText(status, [folders.music]), /^5 folders can't be read/);
  t.match(status.catalog, { problems: 0, unreadableFolders: 5 });
  t.notMatch(JSON.stringify(status), JSON.stringify(join(folders.music, 'A')), 'everyone may see the status');
  t.match((await run('status')).stdout, "5 folders can't be read");
  t.match((await run('folders')).stdout.trim().split('\n'), { length: 5, 1: reason, 4: '2 more folders' });
  t.match(await api.get('files'), { length: 5, 4: { reason: 'permission denied' } });
  t.strictSame((await api.get('safe')).foldersMissing, [], 'retiring is not held up');

  refused.clear();
  await peer.core.folders.rescan();
  t.equal((await peer.core.status()).catalog.unreadableFolders, 0);
  t.equal((await run('folders')).stdout, `${folders.music}\n`);
});

await t.test('known songs stay out of the trash, and only their folder holds up retiring', async (t) => {
  const folders = await home(t);
  const known = join(folders.music, 'Known');
  await addSong(known, 1);
  const refused = refusedFolders(t);
  const { peer, api } = await computer(t, 'hall', folders);
  refused.set(known, { code: 'EACCES' });
  await peer.core.folders.rescan();
  t.match(await api.get('folders'), [{ problem: null, unreadable: [{ path: known, cause: 'permission' }] }]);
  t.match((await peer.core.status()).catalog, { ownSongs: 1, unreadableFolders: 1 });
  t.match((await api.get('safe')).foldersMissing, [{ name: 'hall' }]);
});
