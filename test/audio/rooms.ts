// Music in several rooms: two browsers and two loudspeakers play in step, while the machines that serve them are killed
// one after the other. Then the music moves from room to room. All of it is listened to.
import { skip } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { isLoud } from '../lab/browser.ts';
import { effort } from '../fixtures/effort.ts';
import { programMissing } from '../lab/peers.ts';
import { openRooms, roomsMissing, SETTLE_MS, SILENT, SILENT_MS } from '../lab/rooms.ts';
import { RATE } from '../lab/sound-card.ts';
import { until } from '../lab/until.ts';

const ROUNDS = effort({ short: 1, long: 5 });

t.test('music in four rooms', { skip: skip || programMissing() || roomsMissing }, async (t: Test) => {
  const rooms = await openRooms(t, { name: 'rooms', servers: 3, speakers: 2, browsers: ['desk', 'sofa'] });
  const { card, survivor, devices: all, deskDevice, speakerMachines, queue } = rooms;
  const [first, second] = rooms.pages;
  const soundOn = async (ids: readonly string[]): Promise<void> => {
    const { person, id } = await queue();
    await survivor.post(`/api/queues/${person}/${id}`, { devices: ids, playing: true });
  };
  await first.getByRole('button', { name: 'Play Tones' }).first().click();
  await until('it plays', queue, (now) => now?.playing);
  await sleep(SETTLE_MS);

  await t.test('in step, whoever of the machines dies', async (t) => {
    await soundOn([deskDevice.id, ...all.map(({ id }) => id).filter((id) => id !== deskDevice.id)]);
    await until('all follow', queue, ({ devices: now }) => now.length === 4);
    await sleep(SETTLE_MS);
    await rooms.listen(t, 'before', () => sleep(1_000));
    await rooms.killAll(t);
  });

  await t.test('from room to room', async (t) => {
    for (let round = 0; round < ROUNDS; round += 1) {
      for (const { id, type, machine } of [deskDevice, ...all.filter((device) => device !== deskDevice)]) {
        const stop = await card.record();
        const at = Date.now();
        await soundOn([id]);
        const page = id === deskDevice.id ? first : second;
        if (type !== 'speaker') {
          const { ms } = await until('the page sounds', () => isLoud(page), Boolean);
          t.ok(ms <= SILENT_MS, `a page sounds after ${Math.round(ms)} ms`);
        }
        await sleep(SETTLE_MS);
        const recorded = stop();
        const speaker = speakerMachines.indexOf(machine);
        for (const [i, samples] of recorded.speakers.entries()) {
          const isSounding = type === 'speaker' && i === speaker;
          const last = samples.subarray(-RATE / 10).some((sample) => Math.abs(sample) > SILENT);
          t.equal(last, isSounding, `loudspeaker ${i + 1} ${isSounding ? 'sounds' : 'is silent'}`);
          if (!isSounding) continue;
          const from = recorded.sampleAt(at);
          const ms = (samples.subarray(from).findIndex((sample) => Math.abs(sample) > SILENT) * 1_000) / RATE;
          t.ok(ms <= SILENT_MS, `it sounds after ${Math.round(ms)} ms`);
        }
      }
    }
  });
});
