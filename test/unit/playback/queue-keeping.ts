// The queue keeps what a person put there: Play last, added songs, a dragged order, and the movements of a work.
import t from 'tap';
import { snapshotOf } from '../../../lib/playback/homecoming.ts';
import { upcomingIn } from '../../../lib/playback/next.ts';
import { piecesOf } from '../../../lib/playback/shuffle-list.ts';
import { annasQueue, songs } from '../../fixtures/parts/annas-queue.ts';
import { SONG_MS } from '../../fixtures/parts/house-in-memory.ts';
import { albumFiles, libraryWith } from '../../fixtures/parts/library.ts';

const RADIO = { name: 'Radio', href: '', radio: songs('a') };
const last = (letters: string) => ({ insert: { songs: songs(letters), place: 'last' } }) as const;

t.test('Play last extends the list, stays last through a shuffle, and goes with the list', async (t) => {
  const { update, order } = annasQueue(t);
  await update({ songs: songs('abc'), firstEntry: 2 ** 51, shuffle: true, index: 0 });
  await update(last('pqr'));
  await update({ insert: { songs: songs('x') } });
  t.match(await order(), /^\[a\]x..pqr$/);
  await update({ shuffle: false });
  t.equal(await order(), '[a]xbcpqr');
  await update({ songs: songs('de'), keepAdded: true });
  t.equal(await order(), '[d]xe');
});

t.test("Play last comes ahead of autoplay's songs, and acts as Add to queue in a radio", async (t) => {
  const { update, order, queue, moreSongs, withPeople } = annasQueue(t, { fits: songs('uv') });
  await update({ songs: songs('a') });
  await withPeople(async ({ queues }) => {
    const { profile, device } = queues.all()[0]!;
    const before = await queue();
    const extended = { ...before, ...(await moreSongs.extend(profile, before))(before) };
    await queues.change(() => [{ who: { profile, name: 'Anna' }, device, queue: extended }]);
  });
  t.equal(await order(), '[a]uv');
  await update(last('pq'));
  t.equal(await order(), '[a]pq');

  await update({ songs: [], source: RADIO });
  await update(last('pq'));
  t.equal(await order(), '[u]pqv');
  await update({ songs: songs('d'), keepAdded: true });
  t.equal(await order(), '[d]pq');
});

t.test('a radio keeps the added songs, and turns Repeat off', async (t) => {
  const { update, order, queue } = annasQueue(t, { fits: songs('uv') });
  for (const start of [{ clear: true }, { songs: [] }]) {
    await update({ songs: songs('ub'), repeat: 'one', insert: { songs: songs('xy') } });
    await update({ ...start, keepAdded: true, source: RADIO });
    t.match(await order(), /^\[u\]xyv?$/);
    t.equal((await queue()).sounding?.repeat, 'off');
  }
});

t.test('an added song plays once', async (t) => {
  const { update, order, entry, remote } = annasQueue(t);
  const playToEnd = async (repeat: 'all' | 'off'): Promise<void> => {
    await update({ songs: songs('ab'), firstEntry: 100, repeat, insert: { songs: songs('x') }, playing: true });
    await update({ index: 2 });
  };
  await playToEnd('all');
  await update({ index: (await remote.queues())[0]!.next, positionMs: 0 });
  t.equal(await order(), '[a]b', 'on Repeat all');
  await playToEnd('off');
  await update({ ended: await entry('b') });
  t.equal(await order(), '[a]b', 'if the list has ended');
  await playToEnd('off');
  await update({ index: 0, keepAdded: true, playing: true });
  t.equal(await order(), '[a]b', 'after a jump back');

  await update({ insert: { songs: songs('x') }, index: 1 });
  await update({ index: 0, positionMs: 5_000 });
  t.equal(await order(), '[a]xb', "but a device's late report doesn't cost it its turn");
});

t.test('a song that is added just as the next one begins plays after that one', async (t) => {
  const { update, order, entry, clock } = annasQueue(t);
  for (const [playedMs, wanted] of [
    [SONG_MS, 'a[b]xc'],
    [2 * SONG_MS, 'ax[b]c'],
  ] as const) {
    await update({ songs: songs('abc'), firstEntry: playedMs, insert: { songs: songs('x') }, playing: true });
    clock.now += playedMs;
    await update({ entry: await entry('b'), positionMs: 0 });
    t.equal(await order(), wanted);
  }
});

t.test('a move passes only the added songs that its page knew of', async (t) => {
  const { update, order, entry } = annasQueue(t);
  for (const [target, keepAdded, wanted] of [
    ['c', false, 'axyb[c]ud'],
    ['y', false, 'ax[y]ubcd'],
    ['y', true, 'ax[y]ubcd'],
    ['c', true, 'ab[c]uxyd'],
  ] as const) {
    await update({ songs: songs('abcd'), firstEntry: 100, insert: { songs: songs('xy') }, playing: true });
    const knownAdded = [await entry('x'), await entry('y')];
    await update({ insert: { songs: songs('u'), place: 'next' } });
    await update({ entry: await entry(target), positionMs: 1_000, playing: true, keepAdded, knownAdded });
    t.equal(await order(), wanted);
  }
});

t.test('the next round has no added or hidden song, also after coming home', async (t) => {
  const entries = [...'axH'].map((name, id) => ({ id, song: { id: name }, isAdded: name === 'x' }));
  const list = { entries, index: 2 };
  const { repeated } = upcomingIn(list, {
    repeat: 'all',
    canPlay: () => true,
    isHidden: ({ song }) => song.id === 'H',
  });
  t.same(repeated, entries.slice(0, 1));

  const source = { name: '', href: '', isShuffled: false, isLibrary: false, radio: null };
  t.has(
    snapshotOf({ ...list, source }, [], () => false),
    { index: 1, updates: [{ songs: ['a'] }, { insert: { songs: ['H'] } }] },
  );
});

t.test('turning shuffle on and off returns to a dragged order, without disturbing the song', async (t) => {
  const { update, order, entry } = annasQueue(t);
  await update({ songs: songs('abcdef') });
  await update({ move: { entry: await entry('e'), after: await entry('a') } });
  await update({ move: { entry: await entry('f'), after: await entry('b') } });
  const b = await entry('b');
  await update({ entry: b });
  await update({ shuffle: true });
  await update({ shuffle: false });
  t.equal(await order(), 'ae[b]fcd');
  t.equal(await entry('b'), b);
});

t.test('a shuffle keeps the movements of a work together and in order', async (t) => {
  const files = [...albumFiles([...'123'], { works: ['Symphony'] }), ...albumFiles([...'abcdef'], { album: 'Songs' })];
  const { update, queue } = annasQueue(t, { library: libraryWith(files) });
  const ids = files.map(({ song }) => song);
  const numbers = async (): Promise<string> => (await queue()).songs.map((id) => ids.indexOf(id) + 1).join('');

  for (let round = 0; round < 20; round += 1) {
    await update({ songs: ids, firstEntry: 100 * round, shuffle: true });
    t.match(await numbers(), /123/);
    t.equal((await queue()).index, 0, 'it starts with a first movement or a song');

    await update({ songs: ids.slice(0, 2), index: 1, firstEntry: 100 * round + 50, shuffle: true });
    await update({ insert: { songs: ids.slice(2), firstEntry: 100 * round + 52, place: 'end', isAdded: false } });
    t.match(await numbers(), /^123/, 'also in a list that arrives in parts');
  }

  const recordings = ['A', 'A', 'B', 'B'].map((albumId) => ({ title: 'Allegro', works: ['Symphony'], albumId }));
  t.equal(piecesOf(recordings, (track) => track).length, 2, 'two recordings of a work move separately');
});
