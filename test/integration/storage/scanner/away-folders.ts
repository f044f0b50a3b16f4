// The scanner with music folders that hang, fail or are pulled.
import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { mock } from 'node:test';
import t, { type Test } from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { blockDevices } from '../../../../storage/gate/block-devices.ts';
import { AWAY_MS } from '../../../../storage/gate/gate.ts';
import { gateOf, holdGate } from '../../../../storage/gate/gates.ts';
import { isPresent } from '../../../../storage/gate/presence.ts';
import { AWAY, ScanPool } from '../../../../storage/scanner/pool.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { flac } from '../../../fixtures/audio.ts';
import { countCalls, failWith, stall } from '../../../fixtures/faults/faulty-disk.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { eventually } from '../../../fixtures/clients/listener.ts';

const song = (frequency: number) => flac({ seconds: 0.1, frequency });

function house(t: Test) {
  const top = t.testdir({
    nas: { a: { '1.flac': song(200) }, b: { '2.flac': song(300) } },
    usb: { '3.flac': song(400) },
  });
  const nas = join(top, 'nas');
  const usb = join(top, 'usb');
  const files = new MemoryFileStore();
  const lost = [] as string[];
  const open = (folders = [nas, usb], clock = systemClock) => {
    const onLost = ({ path }: { path: string }) => void lost.push(basename(path));
    const scanner = new Scanner({ folders, files, clock, onFound() {}, onChanged() {}, onLost });
    t.teardown(() => scanner.close());
    return scanner;
  };
  return { top, nas, usb, files, lost, open };
}

const missing = (scanner: Scanner) => scanner.folderProblems.map(({ path }) => basename(path));
const untilMissing = (scanner: Scanner, names: string[]) => eventually(async () => missing(scanner), names);

/** Lets the deadline pass for each call that takes long. */
function hang(t: Test, folder: string) {
  const disk = stall(folder);
  const timer = setInterval(() => gateOf(folder)?.presence === 'slow' && gateOf(folder)!.elapse(AWAY_MS), 20);
  const resume = () => {
    clearInterval(timer);
    disk.resume();
  };
  t.teardown(resume);
  return resume;
}

t.test('a hung folder is named, holds up no other, and is scanned when it returns', async (t) => {
  const { nas, usb, lost, open } = house(t);
  const scanner = open();
  await scanner.start();
  const resume = hang(t, nas);
  scanner.checkPlaces();
  await untilMissing(scanner, ['nas']);
  writeFileSync(join(usb, '4.flac'), song(500));
  writeFileSync(join(nas, 'a', '5.flac'), song(600));
  await eventually(async () => scanner.progress.songs, 4);
  resume();
  await eventually(async () => scanner.progress.songs, 5);
  t.strictSame([missing(scanner), lost], [[], []]);
});

t.test('while a folder is missing, the others are not walked until it is time for the hourly scan', async (t) => {
  const { nas, usb, open } = house(t);
  rmSync(usb, { recursive: true });
  mock.timers.enable({ apis: ['setTimeout'] });
  t.teardown(() => mock.timers.reset());
  let skippedMs = 0;
  const scanner = open([nas, usb], { ...systemClock, now: () => systemClock.now() + skippedMs });
  await scanner.start();
  const album = countCalls(join(nas, 'a'));
  t.teardown(album.stop);
  const skip = async (minutes: number) => {
    for (let i = 0; i < minutes; i++) {
      skippedMs += 60_000;
      mock.timers.tick(60_000);
      scanner.checkPlaces();
      await isPresent(nas);
    }
  };
  await skip(59);
  t.strictSame([missing(scanner), album.calls], [['usb'], 0]);
  while (album.calls === 0) await skip(1);
});

async function startWhileHanging(t: Test, hung: string) {
  const { top, nas, usb, lost, open } = house(t);
  const folders = [join(top, 'link'), usb];
  symlinkSync(nas, folders[0]!, 'junction');
  const first = open(folders);
  await first.start();
  await first.close();
  rmSync(join(nas, 'b'), { recursive: true });
  const resume = hang(t, join(top, hung));
  const scanner = open(folders);
  await scanner.start();
  t.strictSame([missing(scanner).length, lost], [1, []]);
  resume();
  await eventually(async () => lost, ['2.flac']);
  t.strictSame([missing(scanner), await scanner.roots()], [[], [nas, usb]]);
}

t.test('a linked music folder loses nothing if its share hangs at the start', (t) => startWhileHanging(t, 'nas'));
t.test('a linked music folder loses nothing if the link hangs at the start', (t) => startWhileHanging(t, 'link'));

t.test('a link that was stored as an ordinary folder becomes a place, without its songs being read', async (t) => {
  const { nas, usb, files, lost, open } = house(t);
  const link = join(nas, 'link');
  const path = join(link, '3.flac');
  const scan = async (): Promise<Scanner> => {
    const scanner = open([nas]);
    await scanner.start();
    await scanner.settled();
    t.equal(gateOf(link), gateOf(nas), 'it has no gate of its own');
    await scanner.close();
    return scanner;
  };
  symlinkSync(usb, link, 'junction');
  await scan();

  // Reading the file again would put its real inode back.
  const stored = { ...files.files.get(path)!, inode: 1 };
  files.files.set(path, { ...stored, disk: '' });
  await scan();
  t.strictSame(files.files.get(path), stored);

  renameSync(usb, `${usb}.dead`);
  rmSync(link);
  t.strictSame([[...(await scan()).lostPaths], lost], [[path], []]);
});

t.test('closing does not wait for a hung folder', async (t) => {
  const { nas, open } = house(t);
  const scanner = open();
  await scanner.start();
  t.teardown(stall(join(nas, 'b')).resume);
  void scanner.rescan();
  await eventually(async () => gateOf(nas)?.presence, 'slow');
  await scanner.close();
  t.not(gateOf(nas)?.presence, 'away');
});

t.test('a failing folder is away, but one failing file is not', async (t) => {
  const { nas, lost, open } = house(t);
  const scanner = open();
  const file = join(nas, 'a', '1.flac');
  await scanner.start();
  const sector = failWith('EIO', file);
  t.equal(await isPresent(file), true);
  sector.resume();
  const disk = failWith('EIO', nas);
  t.equal(await isPresent(file), false);
  scanner.checkPlaces();
  await untilMissing(scanner, ['nas']);
  disk.resume();
  scanner.checkPlaces();
  await untilMissing(scanner, []);
  t.strictSame(lost, []);
});

t.test('a pulled disk that lists a folder as empty loses no song', async (t) => {
  const { top, nas, lost, open } = house(t);
  let isConnected = true;
  // The device is remembered from here on, so it has to stay listed for later tests.
  blockDevices.isListed = () => isConnected;
  t.teardown(() => void (isConnected = true));
  const scanner = open([nas]);
  await scanner.start();
  isConnected = false;
  t.equal(await isPresent(nas), false, 'although it still lists its folders');
  renameSync(join(nas, 'a'), join(top, 'a'));
  mkdirSync(join(nas, 'a'));
  await scanner.setFolders([nas]);
  t.strictSame([missing(scanner), lost], [['nas'], []]);
  isConnected = true;
  await scanner.setFolders([nas]);
  t.strictSame([missing(scanner), lost], [[], ['1.flac']], 'on a connected disk, the song was deleted');
});

t.test('a worker that is stuck on a hung share is replaced, and no file is blamed', async (t) => {
  const { nas, usb } = house(t);
  const code = `import { parentPort } from 'node:worker_threads';
    parentPort.on('message', (files) => files[0].path.endsWith('hung') ||
      parentPort.postMessage({ replies: files.map((file) => ({ kind: 'scanned', file })) }));`;
  const pool = new ScanPool({ workersMax: 1, script: new URL(`data:text/javascript,${encodeURIComponent(code)}`) });
  t.teardown(() => pool.close());
  t.teardown(holdGate(nas).release);
  hang(t, nas);
  const files = [join(nas, 'hung'), join(usb, 'fine'), join(nas, 'next')].map((path) => ({ path }));
  t.strictSame((await pool.run(files)).results, [AWAY, files[1], AWAY]);
});
