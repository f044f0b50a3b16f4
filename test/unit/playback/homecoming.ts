import t from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import type { SongId } from '../../../lib/ids.ts';
import { type Contents, editedContents } from '../../../peer/playback/edit-queue.ts';
import { NO_SOURCE } from '../../../peer/user-data/queues/queue.ts';
import { freeQueueId, KEPT_ENTRIES_MAX, snapshotOf } from '../../../lib/playback/homecoming.ts';

type Queue = Parameters<typeof snapshotOf>[0];

const ADDED = 900_000;
const BOOK = [101, 102, 103];

const queueOf = (ids: readonly number[], index: number): Queue => ({
  entries: ids.map((id) => ({ id, song: { id: `song ${id}` }, isAdded: id >= ADDED })),
  index,
  source: { href: '', isLibrary: false, radio: null, name: 'Mix', isShuffled: true },
});

const apply = (contents: Contents, update: object): Contents =>
  editedContents(contents, update as QueueUpdate, { now: 0, first: undefined });

const EMPTY: Contents = { entries: [], index: 0, source: NO_SOURCE };

function atHome(queue: Queue, replaced = EMPTY, spent: readonly number[] = []): Contents {
  const added = queue.entries.flatMap(({ id, isAdded }) => (isAdded ? id : []));
  const { updates, index } = snapshotOf(
    queue,
    [...spent, ...added],
    (a, b) => BOOK.includes(a.id) && BOOK.includes(b.id),
  );
  return [...updates, { index }].reduce<Contents>(apply, replaced);
}

t.test('a snapshot keeps the order that the listener saw', async (t) => {
  const queue = queueOf([4, 1, 3, ADDED, 6, 2, 5], 2);
  const { entries, index, source } = atHome(queue);
  t.same(
    entries.map(({ song, isAdded }) => [song, isAdded]),
    queue.entries.map(({ song, isAdded }) => [song.id, isAdded]),
  );
  t.same([index, source.name, source.isShuffled], [2, 'Mix', true]);
  const unshuffled = apply(atHome(queue), { shuffle: false }).entries.map(({ id }) => id);
  t.same(unshuffled, [1, 2, 3, ADDED, 4, 5, 6]);
});

t.test('a snapshot keeps the waiting songs that the page never had, but none that it played or removed', async (t) => {
  const old = ADDED;
  const played = ADDED + 1;
  const removed = ADDED + 2;
  const shared = ADDED + 3;
  const unknown = ADDED + 4;
  const { entries } = queueOf([old, 1, played, unknown, removed, shared, 2, 3], 1);
  const home = { ...EMPTY, entries: entries.map((entry) => ({ ...entry, song: entry.song.id as SongId })), index: 1 };
  const after = (ids: readonly number[], index: number): number[] => {
    const list = atHome(queueOf(ids, index), home, [played, removed]);
    return list.entries.slice(list.index).map(({ id }) => id);
  };

  t.same(after([1, played, 2, shared, 3], 2), [2, shared, unknown, 3]);
  t.same(after([7, shared, 8], 0), [7, shared, unknown, 8], 'in another list');
  t.same(after([shared, 8], 0), [shared, unknown, 8], 'when it starts with a song that was waiting there');
});

t.test('added songs wait behind the book in a snapshot, and remain added', async (t) => {
  const own = ADDED;
  const unknown = ADDED + 1;
  const home = atHome(queueOf([1, unknown], 0));

  for (const [ids, wanted] of [
    [
      [...BOOK, own, 7],
      [...BOOK, own, unknown, 7],
    ],
    [
      [...BOOK, 7],
      [...BOOK, unknown, 7],
    ],
  ] as const) {
    for (const index of [0, 1]) {
      t.same(
        atHome(queueOf(ids, index), home).entries.map(({ id, isAdded }) => [id, isAdded]),
        wanted.map((id) => [id, id >= ADDED]),
      );
    }
  }
});

t.test('the snapshot of a very long queue is bounded, and stays at its song', async (t) => {
  const { entries, index } = atHome(queueOf([...Array(20_000).keys()], 9_000));
  t.same([entries.length, entries[index]?.id], [KEPT_ENTRIES_MAX, 9_000]);
});

t.test('inserted songs need one id each', async (t) => {
  for (const entries of [[7], [7, 7], [7, 8, 9]])
    t.throws(() => apply(atHome(queueOf([1], 0)), { insert: { songs: ['a', 'b'], entries } }), { code: 'BAD_USAGE' });
});

t.test('a phone never replaces a queue that another device uses', async (t) => {
  const phone = 'a'.repeat(32);
  for (const devices of [[], [phone]]) t.equal(freeQueueId([{ id: phone, devices }], phone), phone);
  const taken = { id: phone, devices: [phone, 'speaker'] };
  const spare = freeQueueId([taken], phone);
  t.not(spare, phone);
  t.equal(freeQueueId([taken, { id: spare, devices: [phone] }], phone), spare);
  t.notOk([phone, spare].includes(freeQueueId([taken, { id: spare, devices: ['desktop'] }], phone)));
});
