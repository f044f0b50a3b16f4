// The regular looks at a connected backup disk are cheap, and still notice when it is pulled or swapped.
import { cp, rename, writeFile } from 'node:fs/promises';
import t, { type Test } from 'tap';
import { randomId } from '../../../lib/ids.ts';
import { Gate } from '../../../storage/gate/gate.ts';
import {
  caughtUp,
  fill,
  laptopWithDisk,
  musicOn,
  onDisk,
  song,
  withMusic,
} from '../../fixtures/backups/backup-disks.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { settled } from '../../fixtures/settled.ts';

const LOOK_MS = 5_000;
const UNPLUGGED_WITHIN_MS = 15_000;

/** @returns the paths of the files in this folder that are opened from now on */
function watchOpens(t: Test, folder: string): string[] {
  const opened: string[] = [];
  const { perform } = Gate.prototype;
  t.teardown(() => void (Gate.prototype.perform = perform));
  Gate.prototype.perform = function (call, thread) {
    const path = String(call.args[0]);
    if (['open', 'readFile'].includes(call.name) && path.startsWith(folder)) opened.push(path);
    return perform.call(this, call, thread);
  };
  return opened;
}

t.test('an idle disk has at most 20 files opened a minute, and is seen to be pulled', async (t) => {
  const { laptop, disk, clock, drawer } = await laptopWithDisk(t);
  const opened = watchOpens(t, disk);
  for (let looks = 0; looks < 60_000 / LOOK_MS; looks++) {
    await clock.skip(LOOK_MS);
    await settled(laptop);
  }
  t.ok(opened.length > 0 && opened.length <= 20, `${opened.length} were opened`);

  await rename(disk, drawer);
  await clock.skip(UNPLUGGED_WITHIN_MS);
  const { backupDisks } = await laptop.peer.core.session();
  t.equal(...(await eventually(async () => backupDisks.connected.length, 0)));
});

t.test("a disk that is swapped for a stranger's between two looks is not written to", async (t) => {
  const { laptop, disk, drawer } = await laptopWithDisk(t);
  const before = await musicOn(disk);
  const strangers = `${drawer}-2`;
  await cp(disk, strangers, { recursive: true });
  const identity = JSON.stringify({ id: randomId(), library: randomId() });
  for (const name of ['disk.json', 'disk-2.json']) await writeFile(onDisk(strangers, '.spotify-peer', name), identity);
  await rename(disk, drawer);
  await rename(strangers, disk);
  await fill(laptop.music, { 'new.flac': song(5) });
  await caughtUp(laptop);
  t.strictSame(await musicOn(disk), before);
  t.equal((await laptop.peer.core.session()).backupDisks.connected.length, 0);
});

t.test('a new song reaches a disk that has been idle, without waiting for a look', async (t) => {
  const { laptop, disk, clock } = await laptopWithDisk(t);
  await clock.skip(60_000);
  await settled(laptop);
  await fill(laptop.music, { 'new.flac': song(5) });
  t.equal(...(await eventually(async () => 'new.flac' in (await musicOn(disk)), true)));
});

for (const ending of ['is pulled there', 'loses its computer'])
  t.test(`others don't poll for a disk that is in use, and find it within 5 s after it ${ending}`, async (t) => {
    const { laptop, disk, drawer } = await laptopWithDisk(t);
    const clock = new SkippingClock();
    let looks = 0;
    const listDrives = async (): Promise<string[]> => {
      looks += 1;
      return [drawer];
    };
    const desk = await withMusic(t, 'desk', {}, { clock, listDrives });
    const { backupDisks, members } = await desk.peer.core.session();
    await caughtUp(laptop, desk);
    const passLook = async (): Promise<void> => {
      await clock.skip(LOOK_MS);
      await settled(desk);
    };

    await passLook();
    looks = 0;
    for (let i = 0; i < 3; i++) await passLook();
    t.equal(looks, 0);

    if (ending === 'loses its computer') {
      await laptop.peer.stop();
      await eventually(async () => [...members.online()].length, 0);
    }
    await rename(disk, drawer);
    if (ending === 'is pulled there') await caughtUp(laptop);
    await passLook();
    t.equal(backupDisks.connected.length, 1);
  });
