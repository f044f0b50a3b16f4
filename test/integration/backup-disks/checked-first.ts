// A pulled backup disk keeps its copies until the next regular look. Whoever relies on them has it checked first.
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { LeavingJson } from '../../../lib/api/copies.ts';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { caughtUp, onDisk, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { stall } from '../../fixtures/faults/faulty-disk.ts';
import { settled } from '../../fixtures/settled.ts';
import { uploadTo } from '../../fixtures/clients/uploading.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

interface House {
  readonly laptop: Computer;
  readonly desk: Computer;
  readonly disk: string;
  pull(): Promise<void>;
}

/** The desk's backup disk has the only copy of the laptop's song. */
async function houseWithDisk(t: Test): Promise<House> {
  const desk = await computer(t, 'desk', undefined, { cacheBytes: 0 });
  const media = (await home(t)).music;
  const disk = join(media, 'RED');
  await desk.api.post('storage/disks', { folder: disk });

  const laptop = await withMusic(t, 'laptop', { 'a.flac': song(1) });
  await settled(desk, laptop);
  t.match(await caughtUp(desk, laptop), [{ state: 'complete', songs: 1 }]);
  return { laptop, desk, disk, pull: () => rename(disk, join(media, 'drawer')) };
}

const vanishingWith = async (leaver: Computer, asker: Computer): Promise<number> =>
  (await asker.api.get(`safe?peer=${leaver.peer.core.id}`)).vanishing.total;

for (const asker of ['laptop', 'desk'] as const) {
  t.test(`safe NAME on the ${asker} does not count a disk that was just pulled`, async (t) => {
    const house = await houseWithDisk(t);
    const { laptop, desk } = house;
    t.equal(await vanishingWith(laptop, house[asker]), 0);

    await house.pull();
    t.equal(await vanishingWith(laptop, house[asker]), 1);

    await settled(desk, laptop);
    const { backupDisks, replica } = await desk.peer.core.session();
    t.equal(backupDisks.connected.length, 0, 'the check has the disk disconnected');
    t.match(await backupDisks.copies.check(), { areThere: true, withdrawnAt: { epoch: replica.head!.epoch } });
    t.equal((await (await laptop.peer.core.session()).rollCall.ask([desk.peer.core.id])).unsure.size, 0);
  });
}

t.test('a slow disk is left out of one answer, and a pulled one ends the advice to delete an upload', async (t) => {
  const { laptop, desk, disk, pull } = await houseWithDisk(t);
  await laptop.run('folders', 'inbox', laptop.music);
  const { id } = await uploadTo(laptop.peer.httpUrl, { 'b.flac': song(2) });
  const advice = async (): Promise<UploadJson['mayDelete']> => (await laptop.api.get(`uploads/${id}`)).mayDelete;
  await until('the upload is safe', advice, (mayDelete) => mayDelete === 'everything');
  await settled(desk, laptop);

  const slowness = stall(onDisk(disk));
  t.teardown(slowness.resume);
  t.equal(await advice(), 'nothing');
  t.equal(await vanishingWith(laptop, laptop), 2);
  slowness.resume();
  await settled(desk, laptop);
  t.equal(await advice(), 'everything');
  t.equal(await vanishingWith(laptop, laptop), 0);

  await pull();
  t.equal(await advice(), 'nothing');
});

t.test('a computer that retires does not rely on a disk that was pulled after it was verified', async (t) => {
  const { laptop, pull } = await houseWithDisk(t);
  await laptop.api.post('leave', { leaving: true });
  const songsLeft = async (): Promise<number> => {
    const { total, unconfirmed }: LeavingJson = await laptop.api.get('leave');
    return total + unconfirmed;
  };
  await until('the laptop may go', songsLeft, (songs) => songs === 0);

  await pull();
  t.ok((await songsLeft()) > 0);
});
