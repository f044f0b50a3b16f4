// The position in a long recording is the last one that a device has reported, and a book may play at another speed.
import t, { type Test } from 'tap';
import { contentId, type SongId } from '../../../lib/ids.ts';
import { anchorAt, correctionOf, isRenewalDue, RENEWAL_MS, secondsAt } from '../../../lib/playback/follower.ts';
import { awakeClock } from '../../../lib/awake.ts';
import { systemClock } from '../../../lib/time.ts';
import { networkSpeakerIdOf } from '../../../peer/playback/open-devices.ts';
import { toQueuesJson } from '../../../peer/playback/queue-json.ts';
import { QueueRunner } from '../../../peer/playback/queue-runner.ts';
import { Absence } from '../../../peer/speakers/absence.ts';
import { anna, annasQueue } from '../../fixtures/parts/annas-queue.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { ATTIC, BOOK, DJ_SET, KITCHEN, PHONE } from '../../fixtures/parts/house-in-memory.ts';

const SONG = contentId<SongId>('song');
const HOUR_MS = 3_600_000;
const SONOS = networkSpeakerIdOf('sonos');

function listening(t: Test) {
  const house = annasQueue(t);
  const { remote, clock, update } = house;
  const stored = async () => (await remote.queues())[0]!;
  const shown = async () => (await toQueuesJson({ songs: { getPlayable: async () => [] } }, [await stored()]))[0]!;
  const place = async () => {
    const { positionMs, playing } = await shown();
    return [positionMs, playing];
  };
  const renew = async (device = KITCHEN) => {
    const queue = await shown();
    await update({ ...correctionOf(queue, anchorAt(secondsAt(queue, clock.now), clock.now)), renewedBy: device });
  };
  const play = (songs = [BOOK], more = {}) => update({ songs, playing: true, devices: [KITCHEN], ...more });
  return { ...house, stored, shown, place, renew, play };
}

for (const [name, song] of Object.entries({ 'a book': BOOK, 'a DJ set': DJ_SET })) {
  t.test(`${name} whose device falls silent stays paused at its last renewal`, async (t) => {
    const { play, renew, place, clock, update } = listening(t);
    await play([song]);
    await renew();
    for (let minute = 1; minute <= 3; minute += 1) {
      clock.now += RENEWAL_MS;
      await renew();
    }
    clock.now += RENEWAL_MS + 20_000;
    t.same(await place(), [260_000, true], 'a failover may delay a renewal');

    clock.now += HOUR_MS;
    t.same(await place(), [180_000, false]);
    await update({ playing: true });
    t.same(await place(), [180_000, true], 'Play continues there');
  });
}

t.test('a queue that no device of its own has marked plays on', async (t) => {
  const { play, renew, place, clock, update } = listening(t);
  await play();
  await renew(ATTIC);
  clock.now += HOUR_MS;
  t.same(await place(), [HOUR_MS, true]);

  await renew();
  await update({ devices: [ATTIC], renewedBy: KITCHEN });
  clock.now += HOUR_MS;
  t.same(await place(), [2 * HOUR_MS, true], 'the mark stays behind when the book moves to an older computer');
});

t.test('ordinary songs are never renewed, and have no other speed', async (t) => {
  const { play, shown, update } = listening(t);
  await play([BOOK, SONG], { renewedBy: KITCHEN, speed: 1.5 });
  t.equal((await shown()).speed, 1.5);

  await update({ index: 1, renewedBy: KITCHEN, speed: 1.5 });
  t.has(await shown(), { speed: 1, renewedAtMs: undefined });
  t.notOk(isRenewalDue(await shown(), KITCHEN, Infinity));

  await play([DJ_SET], { renewedBy: KITCHEN, speed: 1.5 });
  t.equal((await shown()).speed, 1, 'a DJ set is music');
});

t.test('the devices of a group renew in turn, and a renewal undoes no press', async (t) => {
  const { play, renew, shown, place, clock, update } = listening(t);
  await play([BOOK], { devices: [KITCHEN, ATTIC] });
  t.ok(isRenewalDue(await shown(), ATTIC, clock.now), 'any of them marks the queue at once');

  await renew(ATTIC);
  const queue = await shown();
  const due = (ms: number) => [KITCHEN, ATTIC, PHONE].map((id) => isRenewalDue(queue, id, clock.now + ms));
  t.same(due(RENEWAL_MS - 1), [false, false, false]);
  t.same(due(RENEWAL_MS), [true, false, false]);
  t.same(due(RENEWAL_MS + 2_000), [true, true, false]);

  await update({ positionMs: 500_000 });
  await update({ ...correctionOf(queue, anchorAt(60, clock.now)), renewedBy: KITCHEN });
  t.same(await place(), [500_000, true]);
});

t.test('the position advances at the chosen speed, in the time of the recording', async (t) => {
  const { play, renew, shown, place, clock, update } = listening(t);
  await play();
  await renew();
  clock.now += 10_000;
  await update({ speed: 1.5 });
  clock.now += 40_001;
  t.same(await place(), [70_002, true]);
  t.equal(secondsAt(await shown(), clock.now + 19_999).toFixed(3), '100.000', 'devices use the same formula');

  await renew();
  t.ok((await shown()).renewedAtMs! >= clock.now, 'a correction is recognised at that speed');

  t.ok(isRenewalDue(await shown(), KITCHEN, clock.now + 40_001), 'the next renewal is due after a minute of the book');

  await play([BOOK]);
  t.equal((await shown()).speed, 1, 'a new list starts at normal speed');
});

t.test('several rooms, network speakers and devices that do not renew play at normal speed', async (t) => {
  const { play, renew, shown, update } = listening(t);
  await play([BOOK], { speed: 2 });
  t.equal((await shown()).speed, 1);

  for (const devices of [[KITCHEN, ATTIC], [SONOS]]) {
    await update({ devices });
    await renew(devices[0]);
    t.has(await shown(), { speed: 1, renewedAtMs: (await shown()).placeAtMs });
  }

  await update({ devices: [ATTIC] });
  await renew(ATTIC);
  t.equal((await shown()).speed, 2, 'the choice applies again');
});

t.test('a missed renewal is announced, because nothing is written', async (t) => {
  const { play, withPeople, remote, moreSongs, clock } = listening(t);
  const timers = new ManualClock();
  let announced = 0;
  const runner = new QueueRunner({
    people: withPeople,
    remote,
    moreSongs,
    localDevices: () => [],
    rank: async () => 0,
    clock: timers,
    onLost: () => (announced += 1),
    onError: (error) => t.error(error),
  });
  const wait = async (ms: number) => {
    runner.check();
    await runner.settled();
    clock.now += ms;
    await timers.advance(ms);
  };

  await play([BOOK], { renewedBy: KITCHEN });
  await wait(90_000);
  t.equal(announced, 0);
  await wait(1);
  await wait(HOUR_MS);
  t.same([announced, timers.pendingTimers], [1, 0]);
});

function withAbsence(t: Test) {
  const house = listening(t);
  const { remote, clock } = house;
  let sleptMs = 0;
  let stepMs = 0;
  const system = { ...systemClock, now: () => clock.now, wall: () => clock.now + sleptMs + stepMs };
  const absence = new Absence({
    remote,
    speaker: KITCHEN,
    clock: awakeClock(system, () => clock.now + sleptMs),
    onReturn() {},
  });
  const isOutdated = async () => absence.isOutdated(await house.stored());
  const listen = async (seconds: number) => {
    for (let second = 0; second < seconds; second += 1) {
      absence.check();
      await isOutdated();
      clock.now += 1_000;
    }
  };
  const suspend = (ms: number) => (sleptMs += ms);
  return { ...house, absence, isOutdated, listen, suspend, stepClock: (ms: number) => (stepMs += ms) };
}

t.test('a speaker that starts or wakes pauses its long recording where it was last heard', async (t) => {
  const { play, update, place, clock, absence, isOutdated, listen, suspend } = withAbsence(t);
  await play([BOOK], { positionMs: 21_000, renewedBy: KITCHEN });
  clock.now += 40_000;
  absence.check();
  t.ok(await isOutdated());
  t.same(await place(), [21_000, false], 'after a short power cut');

  await update({ playing: true });
  await listen(30);
  t.same([await isOutdated(), await place()], [false, [51_000, true]], 'it plays again when asked');

  suspend(HOUR_MS);
  await isOutdated();
  t.same(await place(), [21_000, false], 'after a sleep that the monotonic clock has missed');
});

t.test('a clock that is corrected in either direction stops no book, and hides no sleep', async (t) => {
  const { play, place, absence, listen, suspend, stepClock } = withAbsence(t);
  absence.check();
  await play([BOOK], { renewedBy: KITCHEN });
  for (const stepMs of [HOUR_MS, -2 * HOUR_MS]) {
    stepClock(stepMs);
    await listen(10);
  }
  t.same(await place(), [20_000, true]);

  suspend(HOUR_MS);
  stepClock(-HOUR_MS);
  await listen(1);
  t.same(await place(), [0, false]);
});

t.test('a computer that comes back stops nothing that others may be playing', async (t) => {
  for (const devices of [[KITCHEN, ATTIC], [SONOS], [ATTIC]]) {
    const { play, renew, place, clock, absence, isOutdated } = withAbsence(t);
    await play([BOOK], { devices, renewedBy: devices[0] });
    clock.now += 40_000;
    absence.check();
    t.same([await isOutdated(), await place()], [true, [40_000, true]], 'it waits for the next renewal');

    await renew(devices.at(-1));
    t.notOk(await isOutdated());
  }
});

t.test('music plays on after a restart', async (t) => {
  const { play, place, clock, absence, isOutdated } = withAbsence(t);
  await play([SONG], { renewedBy: KITCHEN });
  clock.now += 40_000;
  absence.check();
  t.same([await isOutdated(), await place()], [false, [40_000, true]]);
});

t.test('the pause after a power cut counts as no press, and leaves a queue that has moved on', async (t) => {
  const { play, stored, remote, place, clock } = listening(t);
  await play([BOOK], { renewedBy: KITCHEN });
  const before = await stored();
  await remote.pauseWhereLastHeard(before);
  t.equal((await stored()).queue.sounding?.pressed, before.queue.sounding?.pressed);

  clock.now += 1_000;
  await remote.change({ who: anna, device: PHONE }, { playing: true, devices: [PHONE] });
  await remote.pauseWhereLastHeard(before);
  t.same(await place(), [0, true]);
});
