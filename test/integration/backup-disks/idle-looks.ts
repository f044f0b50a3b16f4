// The regular looks at a connected backup disk are cheap, and still notice when it is pulled or swapped.
import { cp, rename, writeFile } from 'node:fs/promises';
import t, { type Test } from 'tap';
import { randomId } from '../../../lib/ids.ts';
import { Gate } from '../../../storage/gate/gate.ts';
import { caughtUp, fill, laptopWithDisk, musicOn, onDisk, song } from '../../fixtures/backups/backup-disks.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';

const LOOK_MS = 5_000;
const UNPLUGGED_WITHIN_MS = 30_000;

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
