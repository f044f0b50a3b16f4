// Each device follows one queue, and a press on one device changes all others of that queue.
import t from 'tap';
import type { DeviceId, PeerId } from '../../../lib/ids.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import { queueKey } from '../../../peer/user-data/queues/queues.ts';
import { SESSION, type SessionRecord } from '../../../peer/user-data/queues/session-record.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import {
  ATTIC,
  houseInMemory,
  KITCHEN,
  PHONE,
  SONG_MS,
  songNamed,
  START,
} from '../../fixtures/parts/house-in-memory.ts';

const ONE = songNamed('one');
const TWO = songNamed('two');
const anna = profileNamed('Anna');
const ben = profileNamed('Ben');

function house() {
  const made = houseInMemory(t);
  const { remote } = made;
  /** Music of each device: whose queue, which song, where, and whether it sounds. */
  const heard = async (): Promise<Record<string, unknown>> => {
    const queues = await remote.queues();
    const on = (id: DeviceId): unknown => {
      const queue = queues.find(({ devices }) => devices.includes(id));
      if (queue === undefined) return 'nothing';
      const { index, positionMs, playing } = queue.place;
      return [queue.person, index, positionMs, playing];
    };
    return { phone: on(PHONE), kitchen: on(KITCHEN), attic: on(ATTIC) };
  };
  return { ...made, heard };
}

t.test('music moves to another device at the same second, and the first one is silent', async (t) => {
  const { remote, clock, heard } = house();
  await remote.change({ who: anna, device: PHONE }, { songs: [ONE, TWO], playing: true });
  clock.now += 30_000;
  t.same(await heard(), { phone: ['Anna', 0, 30_000, true], kitchen: 'nothing', attic: 'nothing' });
  await remote.change({ who: anna, device: PHONE }, { devices: [KITCHEN] });
  t.same(await heard(), { phone: 'nothing', kitchen: ['Anna', 0, 30_000, true], attic: 'nothing' });
  await remote.change({ who: anna, device: PHONE }, { playing: false });
  clock.now += 50_000;
  t.same((await heard()).kitchen, ['Anna', 0, 30_000, false]);
});

t.test('whoever takes a device pauses the music there, and it can be taken back', async (t) => {
  const { remote, clock, heard } = house();
  await remote.change({ who: anna, device: PHONE }, { songs: [ONE], playing: true, devices: [KITCHEN, ATTIC] });
  clock.now += 5_000;
  await remote.change({ who: ben, device: ATTIC }, { songs: [TWO], playing: true, devices: [KITCHEN] });
  const both = { phone: 'nothing', kitchen: ['Ben', 0, 0, true], attic: ['Anna', 0, 5_000, true] };
  t.same(await heard(), both, "Anna's music goes on where nobody took it away");
  await remote.change({ who: ben, device: ATTIC }, { devices: [ATTIC, KITCHEN] });
  const [, annas] = (await remote.queues()).toSorted((a, b) => b.person.localeCompare(a.person));
  t.match(annas, { person: 'Anna', place: { positionMs: 5_000, playing: false } });
  t.strictSame(annas?.devices, []);
  await remote.change({ who: anna, device: PHONE }, { playing: true, devices: [KITCHEN] });
  t.match(await heard(), { kitchen: ['Anna', 0, 5_000, true], attic: ['Ben', 0, 0, true] });
  await remote.change({ who: anna, device: PHONE }, { devices: [PHONE] });
  t.match(await heard(), { kitchen: 'nothing', attic: ['Ben', 0, 0, true] }, 'a device that is let go stays silent');
});

t.test('a device that corrects its place takes back nothing that somebody pressed', async (t) => {
  const { remote, clock, heard } = house();
  const queue = { who: anna, device: PHONE };
  const correct = (seconds: number, ifBeganAtMs: number): Promise<unknown> =>
    remote.change(queue, { index: 0, positionMs: seconds * 1_000, ifBeganAtMs });
  await remote.change(queue, { songs: [ONE, TWO], playing: true });
  clock.now += 5_000;
  await correct(4, START);
  t.same((await heard()).phone, ['Anna', 0, 4_000, true]);
  await remote.change(queue, { index: 1 });
  await correct(3, START + 1_000);
  t.same((await heard()).phone, ['Anna', 1, 0, true], 'the next song');
  await remote.change(queue, { playing: false });
  await correct(3, clock.now);
  t.same((await heard()).phone, ['Anna', 1, 0, false], 'a pause');
});

t.test('a press on one machine counts more than a correction on another, which did not know of it', async (t) => {
  const { says, heard } = house();
  const value = (index: number, pressed: number): Value => {
    const sounding = { devices: [PHONE], chosen: 1, placeAt: START, repeat: 'off' as const, pressed };
    return SESSION.encode({ songs: [ONE, TWO], index, positionMs: 0, playing: true, at: 1, sounding, rest: [] });
  };
  const key = queueKey({ profile: anna.profile, device: PHONE });
  says('b'.repeat(32) as PeerId, key, value(1, 7));
  says('c'.repeat(32) as PeerId, key, value(0, 1));
  t.same((await heard()).phone, ['anna', 1, 0, true]);
  says('c'.repeat(32) as PeerId, key, value(0, 9));
  t.same((await heard()).phone, ['anna', 0, 0, true], 'a later press');
});

t.test('after a cut each device follows the later choice, on every machine', async (t) => {
  const sides = [house(), house()];
  const queue = (chosen: number, devices: DeviceId[], playing = true): SessionRecord => {
    const sounding = { devices, chosen, placeAt: START, repeat: 'off' as const, pressed: chosen };
    return { songs: [ONE], index: 0, positionMs: 0, playing, at: 1, sounding, rest: [] };
  };
  const written = [
    [queueKey({ profile: anna.profile, device: PHONE }), SESSION.encode(queue(5, [KITCHEN, ATTIC]))],
    [queueKey({ profile: ben.profile, device: ATTIC }), SESSION.encode(queue(7, [KITCHEN]))],
  ] as const;
  const origin = 'b'.repeat(32) as PeerId;
  for (const [key, value] of written) sides[0]?.says(origin, key, value);
  for (const [key, value] of written.toReversed()) sides[1]?.says(origin, key, value);
  const [first, second] = await Promise.all(sides.map(({ heard }) => heard()));
  t.same(first, { phone: 'nothing', kitchen: ['ben', 0, 0, true], attic: ['anna', 0, 0, true] });
  t.same(second, first);
});

t.test('a queue whose devices vanished waits where they were heard of last', async (t) => {
  const { remote, clock, heard } = house();
  await remote.change({ who: anna, device: PHONE }, { songs: [ONE, TWO], positionMs: 40_000, playing: true });
  clock.now += 70_000;
  t.same((await heard()).phone, ['Anna', 0, SONG_MS, true], 'the next song may be told a little later');
  clock.now += 60_000;
  t.same((await heard()).phone, ['Anna', 0, 40_000, false]);
});

t.test('music waits when its device is gone, and not while a page is reloaded twice', async (t) => {
  const { remote, open } = houseInMemory(t, { looksMs: [10, 10] });
  await remote.change({ who: anna, device: PHONE }, { songs: [ONE], playing: true });
  const isPlaying = async (): Promise<boolean | undefined> => (await remote.queues())[0]?.place.playing;
  // the house's own timers keep no process alive
  const alive = setInterval(() => undefined, 1_000);
  t.teardown(() => clearInterval(alive));
  const reloaded = remote.lost(PHONE);
  // the second reload is under way at the first look
  setTimeout(() => open.add(PHONE), 15);
  await reloaded;
  t.equal(await isPlaying(), true);
  open.clear();
  await remote.lost(PHONE);
  t.equal(await isPlaying(), false);
});

t.test('a machine of an earlier version changes a queue, and its word counts', async (t) => {
  const sounding = { devices: [KITCHEN], chosen: 3, placeAt: START, repeat: 'all' as const, pressed: 4 };
  const queue: SessionRecord = {
    songs: [ONE],
    index: 0,
    positionMs: 0,
    playing: true,
    at: 5,
    sounding,
    rest: ['newer'],
  };
  t.has(SESSION.decode(SESSION.encode(queue)), queue);
  // An earlier version keeps the elements that it does not know, and writes its own time.
  const { people, says, heard } = house();
  says(
    'b'.repeat(32) as PeerId,
    queueKey({ profile: anna.profile, device: PHONE }),
    SESSION.encode({ ...queue, rest: [] }),
  );
  await people.settled();
  await people.queues.save(anna, PHONE, { songs: [TWO], index: 0, positionMs: 0, playing: false });
  t.same(await heard(), { phone: ['Anna', 0, 0, false], kitchen: 'nothing', attic: 'nothing' });
});

t.test('an index beyond the end is refused, and nothing changes', async (t) => {
  const { remote, written } = house();
  await t.rejects(remote.change({ who: anna, device: PHONE }, { songs: [ONE], index: 1 }), { code: 'BAD_USAGE' });
  t.equal(written.length, 0);
});
