// One queue on several computers: concurrent edits, years of use, and older versions that see only a window.
import * as fc from 'fast-check';
import t from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { isEvent } from '../../../lib/protocol/kinds.ts';
import { queueKey } from '../../../peer/user-data/queues/queues.ts';
import { mergeSessions } from '../../../peer/user-data/queues/merge-sessions.ts';
import { checksumOf, SESSION, type SessionRecord } from '../../../peer/user-data/queues/session-record.ts';
import { anna, annasQueue, numbered, song, songs } from '../../fixtures/parts/annas-queue.ts';
import { effort } from '../../fixtures/effort.ts';
import { PHONE } from '../../fixtures/parts/house-in-memory.ts';

type Computer = ReturnType<typeof annasQueue>;

const computer = (digit: string): Computer => annasQueue(t, { self: digit.repeat(32) as PeerId });

function sync(...computers: readonly Computer[]): void {
  const operations = computers.flatMap(({ store }) => store.all());
  for (const one of computers) one.receive(operations);
}

async function twoComputers(letters: string): Promise<[Computer, Computer]> {
  const a = computer('a');
  const b = computer('b');
  await a.update({ songs: songs(letters), playing: true });
  sync(a, b);
  return [a, b];
}

t.test('a skip on one computer and edits on another both take effect', async (t) => {
  const [a, b] = await twoComputers('abcd');
  await a.update({ index: 2 });
  await b.update({ remove: [await b.entry('b')] });
  await b.update({ insert: { songs: songs('x'), place: 'end' } });
  sync(a, b);
  t.same([await a.order(), await b.order()], ['a[c]dx', 'a[c]dx']);
});

t.test('a song that is added while another computer moves on still gets its turn', async (t) => {
  const [a, b] = await twoComputers('abcd');
  await a.update({ insert: { songs: songs('w') } });
  sync(a, b);
  await a.update({ index: 2 });
  await b.update({ insert: { songs: songs('x'), place: 'next' } });
  sync(a, b);
  t.same([await a.order(), await b.order()], ['aw[b]xcd', 'aw[b]xcd']);
  await a.update({ index: 3 });
  sync(a, b);
  t.equal(await b.order(), 'awb[x]cd');
});

t.test(
  'a song that is added while the computers are apart waits, though the other has played newer ones',
  async (t) => {
    for (const letters of ['', 'pqr']) {
      const [a, b] = await twoComputers('abc');
      await b.update({ insert: { songs: songs('x') } });

      if (letters) await a.update({ songs: songs(letters) });
      for (const index of [1, 0, 1]) await a.update({ index });
      await a.update({ insert: { songs: songs('w') } });
      await a.update({ index: 3 });
      sync(a, b);

      const wanted = letters ? 'pqw[r]x' : 'abw[c]x';
      t.same([await a.order(), await b.order()], [wanted, wanted]);
    }
  },
);

t.test('the later edit of an entry wins, whichever computer made it', async (t) => {
  for (const isReversed of [false, true]) {
    const [a, b] = await twoComputers('abcd');
    const [first, second] = isReversed ? [b, a] : [a, b];
    const entry = await a.entry('d');
    await first.update({ move: { entry, after: await a.entry('a') } });
    sync(a, b);
    await second.update({ move: { entry, after: await a.entry('b') } });
    sync(a, b);
    t.same([await a.order(), await b.order()], ['[a]bdc', '[a]bdc'], 'a second move');
    await first.update({ remove: [entry] });
    sync(a, b);
    t.same([await a.order(), await b.order()], ['[a]bc', '[a]bc'], 'a removal after a move');
  }
});

t.test("an edit from before a queue was shuffled doesn't undo the shuffle", async (t) => {
  const [a, b] = await twoComputers('abcdefghijklmnopqrst');
  await b.update({ remove: [await b.entry('d')] });
  for (const index of [1, 0]) await a.update({ index });
  await a.update({ shuffle: true });
  const shuffled = await a.order();
  sync(a, b);
  t.same([await a.order(), await b.order()], [shuffled, shuffled]);
});

t.test('a request that is repeated on another computer neither adds nor moves its songs again', async (t) => {
  const [a, b] = await twoComputers('abc');
  const request: QueueUpdate = { insert: { songs: songs('xy'), firstEntry: 7 } };
  await a.update(request);
  await a.update({ insert: { songs: songs('z') } });
  sync(a, b);
  await b.update(request);
  sync(a, b);
  t.same([await a.order(), await b.order()], ['[a]xyzbc', '[a]xyzbc']);
});

t.test('a sleep timer that changes just as the next song starts elsewhere', async (t) => {
  const [a, b] = await twoComputers('abcdefg');
  let index = 0;
  const whileSongsStart = async (update: QueueUpdate) => {
    await a.update(update);
    // The second change makes sure that this computer has the later press.
    for (const _ of [1, 2]) await b.update({ index: (index += 1) });
    sync(a, b);
    return a.queue();
  };
  t.has(await whileSongsStart({ sleep: { afterMs: 60_000 } }), { index: 2, sleep: { kind: 'at' } }, 'is set');
  const expired = await whileSongsStart({ sleep: {}, playing: false });
  t.has(expired, { playing: true, sleep: { kind: 'at' } }, 'stays if it has failed to stop the music');
  t.equal((await whileSongsStart({ sleep: {} })).sleep, undefined, 'is turned off');
});

t.test('a song that is removed just as it starts elsewhere plays to its end', async (t) => {
  const [a, b] = await twoComputers('abc');
  await a.update({ index: 1 });
  await b.update({ remove: [await b.entry('b')] });
  sync(a, b);
  t.equal(await b.order(), 'a[b]c');
  await b.update({ ended: await b.entry('b') });
  t.equal(await b.order(), 'a[c]');
});

t.test('a song that is added while someone starts another album plays next', async (t) => {
  const [a, b] = await twoComputers('abc');
  await a.update({ songs: songs('klm'), index: 1, keepAdded: true });
  await b.update({ insert: { songs: songs('xy') } });
  sync(a, b);
  t.same([await a.order(), await b.order()], ['k[l]xym', 'k[l]xym']);
});

t.test('a queue whose songs arrive late is not shortened by a press in between', async (t) => {
  const a = computer('a');
  const b = computer('b');
  await a.update({ songs: numbered(1_000), index: 600, playing: true });
  b.receive(a.store.all().filter(({ key }) => !key.endsWith('/songs/2')));
  t.has(await b.queue(), { isComplete: false });
  await b.update({ playing: false });
  sync(a, b);
  t.has(await a.queue(), { songs: numbered(1_000), index: 600, playing: false });
});

t.test('three devices edit one queue across partitions: no addition is lost, and all agree', async (t) => {
  const step = fc.record({
    who: fc.nat(2),
    kind: fc.constantFrom('add', 'add', 'add', 'next', 'move', 'remove', 'jump', 'shuffle', 'start', 'meet', 'meet'),
    a: fc.nat(50),
    b: fc.nat(50),
  });
  const property = fc.property(fc.array(step, { minLength: 5, maxLength: 30 }), async (steps) => {
    const all = ['a', 'b', 'c'].map(computer);
    await all[0]!.update({ songs: songs('abcdef'), playing: true });
    sync(...all);
    /** Songs that were added, and that nobody has removed or has played and left behind. */
    const expected = new Set<SongId>();
    for (const [i, { who, kind, a, b }] of steps.entries()) {
      const device = all[who]!;
      if (kind === 'meet') {
        sync(device, all[(who + 1) % 3]!);
        continue;
      }
      const before = await device.queue();
      const [entry, after] = [a, b].map((n) => before.entries[n % before.entries.length]?.id ?? 0) as [number, number];
      const added = song(`added ${i}`);
      const updates: Record<typeof kind, QueueUpdate> = {
        add: { insert: { songs: [added] } },
        next: { insert: { songs: [added], place: 'next' } },
        move: { move: { entry, after } },
        remove: { remove: [entry] },
        jump: before.entries.length > 0 ? { entry } : {},
        shuffle: { shuffle: !before.source.isShuffled },
        start: { songs: songs('klm'), keepAdded: true },
      };
      await device.update(updates[kind]);
      if (kind === 'add' || kind === 'next') expected.add(added);
      const played = kind === 'start' || kind === 'shuffle' ? before.entries.slice(0, before.index + 1) : [];
      for (const one of kind === 'remove' ? before.entries.filter(({ id }) => id === entry) : played)
        expected.delete(one.song);
    }
    sync(...all);
    const queues = await Promise.all(all.map((one) => one.queue()));
    const { songs: merged, entries } = queues[0]!;
    return (
      new Set(queues.map((queue) => JSON.stringify(queue))).size === 1 &&
      new Set(entries.map(({ id }) => id)).size === entries.length &&
      [...expected].every((one) => merged.includes(one))
    );
  });
  await t.resolves(fc.assert(property, { seed: 43, numRuns: effort({ short: 30, long: 300 }) }));
});

t.test('years of replacing and editing queues add nothing to the storage or the event log', async (t) => {
  const [a, b] = await twoComputers('abc');
  const sizeAfter = async (rounds: number): Promise<{ keys: number; bytes: number }> => {
    for (let i = 0; i < rounds; i += 1) {
      const [one, other] = i % 2 === 0 ? [a, b] : [b, a];
      await one.update({ songs: numbered(i % 10 === 0 ? 600 : 12) });
      await one.update({ insert: { songs: songs('xyz') } });
      sync(a, b);
      await other.update({ remove: [await other.entry('y'), await other.entry('3')] });
      sync(a, b);
    }
    const all = a.store.all();
    return { keys: all.length, bytes: all.reduce((sum, { value }) => sum + (value?.byteLength ?? 0), 0) };
  };
  const early = await sizeAfter(20);
  const late = await sizeAfter(effort({ short: 40, long: 400 }));
  t.equal(late.keys, early.keys);
  t.ok(late.bytes < early.bytes * 1.1, `${early.bytes} bytes, then ${late.bytes}`);
  const logged = a.store.all().filter(({ key }) => key.startsWith('session/') && isEvent(key));
  t.same([...new Set(logged.map(({ key }) => key))], [queueKey({ profile: anna.profile, device: PHONE })]);
});

t.test('a queue that a release before 0.3 wrote last', async (t) => {
  const all = numbered(2_000);
  const key = queueKey({ profile: anna.profile, device: PHONE });
  const mixed = async () => {
    const house = annasQueue(t);
    await house.update({ songs: all, index: 1_000, playing: true });
    const window = (): SessionRecord => mergeSessions(house.store.winners(key))!;
    /** Such a release changed the elements that it knew, and passed the others on. */
    const olderWrites = (change: Partial<SessionRecord>): void =>
      house.says('b'.repeat(32) as PeerId, key, SESSION.encode({ ...window(), ...change }));

    // Releases up to 0.9 showed it 400 songs of the list.
    const shown = all.slice(980, 1_380);
    const cursor = { ...window().cursor!, window: { index: 20, length: 400, checksum: checksumOf(shown) } };
    olderWrites({ songs: shown, index: 20, cursor });
    return { ...house, window, olderWrites };
  };

  t.test('its place in the window is a place in the whole list, and the next write drops the window', async (t) => {
    const { window, olderWrites, queue, update } = await mixed();
    olderWrites({ index: 100 });
    t.has(await queue(), { index: 1_080, songs: all });
    await update({});
    t.strictSame(window().songs, [all[1_080]]);
    t.has(await queue(), { index: 1_080, songs: all });
  });

  t.test('its edits keep the songs outside the window', async (t) => {
    const { window, olderWrites, queue, update } = await mixed();
    olderWrites({ songs: window().songs.toSpliced(21, 1, song('x')) });
    const edited = all.toSpliced(1_001, 1, song('x')).join();
    t.equal((await queue()).songs.join(), edited);
    await update({ index: 1_001 });
    t.equal((await queue()).songs.join(), edited);
  });

  t.test('its new queue replaces the whole list, and can be edited by entry', async (t) => {
    const { olderWrites, order, update, entry } = await mixed();
    await update({ insert: { songs: songs('y') } });
    olderWrites({ songs: songs('aba'), index: 1 });
    t.equal(await order(), 'a[b]a');
    await update({ remove: [await entry('a')] });
    t.equal(await order(), '[b]a');
  });
});
