// Edits of one queue on one computer: what they do, and what they cost.
import * as fc from 'fast-check';
import t from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import { QUEUE_SONGS_MAX } from '../../../lib/limits.ts';
import { editedContents } from '../../../peer/playback/edit-queue.ts';
import { anna, annasQueue, numbered, song, songs } from '../../fixtures/parts/annas-queue.ts';
import { trials } from '../../fixtures/effort.ts';
import { PHONE, START } from '../../fixtures/parts/house-in-memory.ts';

t.test('songs added by hand play first, also when another album is started', async (t) => {
  const { update, order } = annasQueue(t);
  await update({ songs: songs('abcd'), index: 1, playing: true });
  await update({ insert: { songs: songs('x') } });
  await update({ insert: { songs: songs('y') } });
  await update({ insert: { songs: songs('z'), place: 'next' } });
  t.equal(await order(), 'a[b]zxycd');
  await update({ index: 2 });
  await update({ songs: songs('efg'), keepAdded: true });
  t.equal(await order(), '[e]xyfg');
  await update({ songs: songs('hi') });
  t.equal(await order(), '[h]i', 'a client that sends the whole queue gets exactly that');
});

t.test("a moved song of an album doesn't follow the listener to the next album", async (t) => {
  const { update, order, entry } = annasQueue(t);
  await update({ songs: songs('abcd') });
  await update({ move: { entry: await entry('d'), after: await entry('a') } });
  t.equal(await order(), '[a]dbc');
  await update({ songs: songs('ef'), keepAdded: true });
  t.equal(await order(), '[e]f');
});

t.test("a tap after someone else's edit plays the song that was tapped", async (t) => {
  const { update, order, entry } = annasQueue(t);
  await update({ songs: songs('abcd') });
  const b = await entry('b');
  const d = await entry('d');
  await update({ remove: [b] });
  await update({ index: 2, song: song('c') });
  t.equal(await order(), 'a[c]d', 'by index and song');
  await update({ entry: d });
  t.equal(await order(), 'ac[d]', 'by entry');
  await t.rejects(update({ entry: b }), { code: 'NOT_FOUND' });
  await update({ entry: b, song: song('b') });
  t.equal(await order(), 'acd[b]', 'even if it was removed');
});

t.test('a repeated request adds its songs once, and a removal can be undone', async (t) => {
  const { update, order, entry } = annasQueue(t);
  await update({ songs: songs('abc') });
  for (let i = 0; i < 2; i += 1) await update({ insert: { songs: songs('xy'), firstEntry: 7 } });
  const b = await entry('b');
  await update({ remove: [b] });
  t.equal(await order(), '[a]xyc');
  await update({ insert: { songs: songs('b'), firstEntry: b, after: 8, isAdded: false } });
  t.equal(await order(), '[a]xybc');
});

t.test('an edit leaves the position alone, and removing the current song moves on', async (t) => {
  const { update, order, entry, queue, clock } = annasQueue(t);
  await update({ songs: songs('abc'), positionMs: 5_000, playing: true });
  clock.now += 1_000;
  await update({ insert: { songs: songs('x'), place: 'end' } });
  t.has(await queue(), { positionMs: 5_000, sounding: { placeAt: START } });
  await update({ remove: [await entry('a')] });
  t.equal(await order(), '[b]cx');
  t.has(await queue(), { positionMs: 0, playing: true });
  await update({ index: 2 });
  await update({ remove: [await entry('x')] });
  t.has(await queue(), { playing: false }, 'or stops at the end of the queue');
});

t.test('shuffle keeps the current song, and turning it off restores the order', async (t) => {
  const { update, order, queue } = annasQueue(t);
  const letters = 'abcdefghijklmnop';
  await update({ songs: songs(letters), index: 3, shuffle: true });
  await update({ insert: { songs: songs('x') } });
  t.match(await order(), /^\[d\]x/);
  t.notSame((await queue()).songs.slice(2), songs(letters.replace('d', '')));
  await update({ shuffle: false });
  t.equal(await order(), 'abc[d]xefghijklmnop');
});

t.test('a long queue is kept whole, and a skip or an edit writes little', async (t) => {
  const { update, queue, lastBytes, people } = annasQueue(t);
  const all = numbered(QUEUE_SONGS_MAX - 1);
  await update({ songs: all, playing: true });
  await update({ index: 15_000 });
  t.ok(lastBytes() < 300, `a skip writes ${lastBytes()} bytes`);
  await update({ insert: { songs: songs('x') } });
  t.ok(lastBytes() < 300, `an addition writes ${lastBytes()} bytes`);
  t.equal((await queue()).songs.join(), all.toSpliced(15_001, 0, song('x')).join());
  await t.rejects(update({ insert: { songs: songs('y') } }), { code: 'TOO_LARGE' });
  t.equal((await queue()).songs.length, QUEUE_SONGS_MAX);
  for (const index of [0, 1])
    await people.queues.save(anna, PHONE, { songs: all, index, positionMs: 0, playing: false });
  t.ok(lastBytes() < 300, 'a music app that saves the same songs again writes little too');
  t.equal((await queue()).songs.length, all.length);
});

t.test('hundreds of songs can be put into the same gap', async (t) => {
  const { update, queue } = annasQueue(t);
  await update({ songs: songs('ab') });
  const added = numbered(300);
  for (const one of added) await update({ insert: { songs: [one] } });
  t.same((await queue()).songs, [song('a'), ...added, song('b')]);
});

t.test('what is stored is what the edits produce', async (t) => {
  const step = fc.record({
    kind: fc.constantFrom('insert', 'insert', 'move', 'remove', 'jump', 'start', 'clear', 'unshuffle'),
    a: fc.nat(30),
    b: fc.nat(30),
    isAdded: fc.boolean(),
  });
  const property = fc.property(fc.array(step, { maxLength: 25 }), async (steps) => {
    const { update, queue } = annasQueue(t);
    await update({ songs: songs('abcdef'), shuffle: true });
    for (const [i, { kind, a, b, isAdded }] of steps.entries()) {
      const before = await queue();
      const [entry, after] = [a, b].map((n) => before.entries[n % before.entries.length]?.id) as [number, number];
      const firstEntry = 100 * (i + 1);
      const updates: Record<typeof kind, QueueUpdate> = {
        insert: { insert: { songs: songs('xy'), firstEntry, isAdded, ...(a % 2 === 0 && { after }) } },
        move: { move: { entry, after } },
        remove: before.entries.length > 1 ? { remove: [entry] } : {},
        jump: { entry },
        start: { songs: songs('klm'), firstEntry, index: a % 3, keepAdded: isAdded },
        clear: { clear: true },
        unshuffle: { shuffle: false },
      };
      const wanted = editedContents(before, updates[kind], { now: 0, first: undefined });
      await update(updates[kind]);
      const brief = ({ entries, index }: typeof wanted): string =>
        `${index}: ${entries.map((one) => [one.id, one.isAdded])}`;
      if (brief(await queue()) !== brief(wanted)) return false;
    }
    return true;
  });
  await t.resolves(fc.assert(property, { seed: 43, numRuns: trials(150) }));
});
