// A laptop's data disk fills up during its first scan, and again before music is added. The scan stays unfinished until
// every file is recorded, so nobody is told that the laptop is expendable.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { ScanJson } from '../../../lib/api/scans.ts';
import { Lab } from '../lab.ts';
import { musicFolder, wav } from '../music.ts';
import { meet } from '../network.ts';
import { PATIENCE_MS } from '../patience.ts';
import { apiOf, command, eventsOf, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

const DATA = '/run/small-disk';
const BACKUP = '/run/backup-disk';
const FILLER = join(DATA, 'of another program');
const DISK_BYTES = 16_000_000;
/** Enough to start and to record a few dozen songs. */
const LITTLE_BYTES = 150_000;
const MANY_SONGS = 300;

function fillDisk(t: Test, { freeBytes }: { readonly freeBytes: number }): void {
  t.throws(() => writeFileSync(FILLER, Buffer.alloc(2 * DISK_BYTES)), { code: 'ENOSPC' });
  truncateSync(FILLER, statSync(FILLER).size - freeBytes);
}

const songsOnBackup = (): number =>
  readdirSync(BACKUP, { recursive: true }).filter((path) => String(path).endsWith('.wav')).length;

const scanReports = (peer: Peer): number[] => eventsOf<{ songs: number }>(peer, 'scanned').map(({ songs }) => songs);

async function untilStalled(laptop: Peer): Promise<void> {
  await until(
    'the scan waits for the disk',
    () => status(laptop),
    ({ disk, catalog }) => disk === 'full' && catalog.scanning && catalog.scan === null,
  );
}

/** Asks without a pause, to catch any moment in which the scan counts as finished too early. */
async function songsOnceFinished(laptop: Peer): Promise<number> {
  for (const end = performance.now() + PATIENCE_MS; performance.now() < end;) {
    const { catalog } = await status(laptop);
    if (!catalog.scanning) return catalog.ownSongs;
  }
  throw new Error(`the scan didn't finish:\n${laptop.process.tail()}`);
}

t.test('a scan waits for a full data disk', { skip: skip || programMissing() }, async (t) => {
  // Hosts keep the mounts that they begin with.
  for (const folder of [DATA, BACKUP]) mkdirSync(folder, { mode: 0o700 });
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES},mode=0700`, 'tmpfs', DATA]);
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', BACKUP]);
  const lab = await Lab.create({ name: 'full-disk-scan', hosts: 2 });
  t.teardown(() => lab.close());

  const host = lab.host(1);
  let songs = 0;
  const addSongs = (count: number): void => {
    for (const end = songs + count; songs < end; songs++) {
      const track = { title: `Song ${songs}`, artist: 'The Namespaces', album: `Album ${Math.floor(songs / 10)}` };
      writeFileSync(join(musicFolder(host), `${songs}.wav`), wav(track, String(songs), 2_000));
    }
  };
  const startLaptop = (): Promise<Peer> =>
    startPeer(host, { name: 'laptop', data: DATA, folders: [musicFolder(host)] });

  addSongs(MANY_SONGS);
  fillDisk(t, { freeBytes: LITTLE_BYTES });
  const desktop = await startPeer(lab.host(2), { name: 'desktop', folders: [] });
  let laptop = await startLaptop();

  const checkUnfinished = async (t: Test): Promise<void> => {
    await untilStalled(laptop);
    await meet([laptop, desktop]);
    for (const peer of [laptop, desktop]) {
      const safe = await command(peer, ['safe', 'laptop']);
      t.match(safe, { code: 1, stdout: /may not be counted yet/ }, `${peer.name} doesn't call the laptop expendable`);

      const { scans } = await (await apiOf(peer)).get<{ scans: ScanJson[] }>('/api/scans');
      t.match(scans, [{ name: 'laptop', disk: 'full' }], `${peer.name} names the full disk`);
    }
  };

  await t.test('the first scan is unfinished, also after a restart, and resumes by itself', async (t) => {
    await checkUnfinished(t);
    t.same(scanReports(laptop), []);

    await laptop.process.kill('SIGKILL');
    fillDisk(t, { freeBytes: LITTLE_BYTES });
    laptop = await startLaptop();
    await checkUnfinished(t);
    t.same(scanReports(laptop), []);

    rmSync(FILLER);
    t.equal(await songsOnceFinished(laptop), songs);
    await laptop.process.event('scanned');
    t.same(scanReports(laptop), [songs]);
  });

  await t.test('music that is added later reopens the scan', async (t) => {
    await until(
      'the desktop has a copy of every song',
      () => command(desktop, ['safe', 'laptop']),
      ({ code }) => code === 0,
    );

    fillDisk(t, { freeBytes: 0 });
    addSongs(30);
    await checkUnfinished(t);

    rmSync(FILLER);
    t.equal(await songsOnceFinished(laptop), songs);
  });

  await t.test('a backup disk gets the songs that were recorded before the disk filled up', async (t) => {
    await desktop.process.kill();
    t.match(await command(laptop, ['storage', '--full-copy', '--folder', BACKUP]), { code: 0 });
    const before = songs;
    await until('the backup is complete', songsOnBackup, (count) => count === before);

    fillDisk(t, { freeBytes: LITTLE_BYTES });
    addSongs(MANY_SONGS);
    await untilStalled(laptop);
    const recorded = (await status(laptop)).catalog.ownSongs;
    t.ok(before < recorded && recorded < songs, `${recorded} of ${songs} songs are recorded`);
    await until('the backup has them', songsOnBackup, (count) => count >= recorded);

    rmSync(FILLER);
    t.equal(await songsOnceFinished(laptop), songs);
  });
});
