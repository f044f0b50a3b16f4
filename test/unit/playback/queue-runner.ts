// Radio, library shuffle, autoplay and the sleep timer, with no page open.
import t, { type Test } from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { QueueRunner } from '../../../peer/playback/queue-runner.ts';
import { anna, annasQueue, numbered, song, songs } from '../../fixtures/parts/annas-queue.ts';
import { effort } from '../../fixtures/effort.ts';
import { KITCHEN, SONG_MS } from '../../fixtures/parts/house-in-memory.ts';

const ON_KITCHEN = { playing: true, devices: [KITCHEN] };
const RADIO = { songs: [], source: { name: 'Radio', href: '', radio: [song('seed')] }, ...ON_KITCHEN };

function running(t: Test, { hasSpeaker = true, library = 1_000, self = 'a' } = {}) {
  const house = annasQueue(t, {
    fits: numbered(library),
    self: self.repeat(32) as PeerId,
    onChange: () => runner.check(),
  });
  const { clock } = house;
  let alarm: { at: number; ring: () => void } | undefined;
  const runner: QueueRunner = new QueueRunner({
    people: house.withPeople,
    remote: house.remote,
    moreSongs: house.moreSongs,
    localDevices: () => (hasSpeaker ? [KITCHEN] : []),
    rank: async () => 0,
    clock: {
      now: () => clock.now,
      wall: () => clock.now,
      after: (ms, ring) => {
        alarm = { at: clock.now + ms, ring };
        return () => (alarm = undefined);
      },
    },
    onLost: () => undefined,
    onError: (error) => t.error(error),
  });
  const wait = async (ms = 0): Promise<void> => {
    await house.people.settled();
    await runner.settled();
    clock.now += ms;
    if (alarm && alarm.at <= clock.now) alarm.ring();
    await runner.settled();
  };
  /** Does what a speaker does at the end of a song. */
  const playThrough = async () => {
    await wait(SONG_MS);
    const { entries, index } = await house.queue();
    await house.update({ ended: entries[index]!.id });
    await wait();
    return entries[index]!.song;
  };
  return { ...house, wait, playThrough };
}

t.test('a radio plays on and on, and its storage stays bounded', async (t) => {
  const { update, playThrough, queue, store } = running(t);
  await update(RADIO);
  const heard = [];
  for (let i = 0; i < effort({ short: 450, long: 800 }); i += 1) heard.push(await playThrough());
  t.equal(new Set(heard.slice(0, 300)).size, 300);
  const { entries, playing } = await queue();
  t.ok(playing && entries.length < 400, `${entries.length} entries`);
  t.same(entries.at(-1)?.reason, { kind: 'sound' });
  t.ok(store.all().length < 25, `${store.all().length} registers`);
});

t.test('a radio learns from skips and likes, and keeps what was added by hand', async (t) => {
  const { update, wait, order, people, radioQueries, clock } = running(t);
  await update(RADIO);
  await update({ insert: { songs: songs('x'), place: 'end' } });
  await people.stars.star(anna, [{ what: 'song', id: song('4') }]);
  clock.now += 5_000;
  await update({ index: 1, playing: true });
  await wait();
  t.has(radioQueries.at(-1), { skipped: [song('0')], liked: [song('4')] });
  t.match(await order(), /^0\[1\]4x/);
  await update({ radio: { far: 80 } });
  await wait();
  t.has(radioQueries.at(-1), { far: 0.8 });
});

t.test("a song that was removed from a radio doesn't come back", async (t) => {
  const { update, playThrough, entry } = running(t, { library: 12 });
  await update(RADIO);
  await update({ remove: [await entry('2')] });
  for (let i = 0; i < 11; i += 1) t.not(await playThrough(), song('2'));
});

t.test('a radio without any songs is refused, and the music plays on', async (t) => {
  const { update, order } = running(t, { library: 0 });
  await update({ songs: songs('a'), ...ON_KITCHEN });
  await t.rejects(update(RADIO), { code: 'NOT_FOUND' });
  t.equal(await order(), '[a]');
});

t.test("another computer steps in only if the speaker's own computer doesn't", async (t) => {
  const first = running(t);
  const other = running(t, { hasSpeaker: false, self: 'b' });
  await first.update(RADIO);
  other.receive(first.store.all());
  await other.update({ index: 4 });
  await other.wait(1_000);
  t.equal((await other.queue()).entries.length, 6);
  await other.wait(1_000);
  t.equal((await other.queue()).entries.length, 11);
});

t.test('a library shuffle plays every song once, except hidden ones, and then starts over', async (t) => {
  const { update, playThrough, people } = running(t, { library: 500 });
  await people.hidden.hide(anna, [{ what: 'song', id: song('7') }]);
  await update({ songs: [], source: { name: 'All songs', href: '/songs', isLibrary: true }, ...ON_KITCHEN });
  const heard = [];
  for (let i = 0; i < 520; i += 1) heard.push(await playThrough());
  t.same(heard.slice(0, 499).sort(), numbered(500).toSpliced(7, 1).sort());
  t.notSame(heard.slice(499), heard.slice(0, 21));
});

t.test('a queue stops at its end, unless it is on repeat or autoplay is on', async (t) => {
  const { update, playThrough, order, queue, people } = running(t);
  const playAlbum = async (repeat: 'off' | 'all') => {
    await update({ songs: songs('ab'), repeat, ...ON_KITCHEN });
    for (let i = 0; i < 2; i += 1) await playThrough();
    return [await order(), (await queue()).playing];
  };
  t.same(await playAlbum('off'), ['[a]b', false]);
  await people.queues.setAutoplay(anna, true);
  t.same(await playAlbum('all'), ['[a]b', true]);
  t.same(await playAlbum('off'), ['ab[0]12345', true]);
});

t.test('a queue started in the web app continues, unless its owner has turned autoplay off', async (t) => {
  const { update, playThrough, order, queue, people } = running(t);
  const play = async (start: QueueUpdate, edit: QueueUpdate = {}) => {
    await update({ songs: songs('a'), playing: false, ...start });
    await update({ ...ON_KITCHEN, ...edit });
    await playThrough();
    return [await order(), (await queue()).playing];
  };
  t.same(await play({ autoplay: true }), ['a[0]12345', true]);
  t.same(await play({ autoplay: true }, { clear: true, shuffle: true }), ['a[0]12345', true], 'also after edits');
  t.same(await play({ autoplay: true }, { sleep: { afterSong: true } }), ['[a]', false], 'the sleep timer ends it');
  t.same(await play({}), ['[a]', false], "an alarm or a command that replaces it doesn't inherit autoplay");
  await people.queues.setAutoplay(anna, false);
  t.same(await play({ autoplay: true }), ['[a]', false]);
});

t.test("the rest of a list replaces autoplay's songs when it arrives late", async (t) => {
  const { update, wait, order } = running(t);
  await update({ songs: songs('a'), autoplay: true, ...ON_KITCHEN });
  await wait(1_000);
  t.equal(await order(), '[a]012345');
  await update({ insert: { songs: songs('bc'), place: 'end', isAdded: false } });
  t.equal(await order(), '[a]bc');
});

t.test('the sleep timer', async (t) => {
  t.test('pauses on time, even if the music was changed since', async (t) => {
    const { update, wait, queue } = running(t);
    await update({ songs: songs('ab'), ...ON_KITCHEN, sleep: { afterMs: 60_000 } });
    await wait(30_000);
    await update({ songs: songs('cd'), playing: true });
    await wait(29_000);
    t.has(await queue(), { playing: true });
    await wait(1_000);
    t.has(await queue(), { playing: false, positionMs: 30_000, sleep: undefined });
  });

  t.test('can be turned off', async (t) => {
    const { update, wait, queue } = running(t);
    await update({ songs: songs('ab'), ...ON_KITCHEN, sleep: { afterMs: 60_000 } });
    await update({ sleep: {} });
    await wait(60_000);
    t.has(await queue(), { playing: true });
  });

  t.test('waits for the end of the song that the listener skipped to', async (t) => {
    const { update, wait, playThrough, queue, remote } = running(t);
    await update({ songs: songs('abc'), ...ON_KITCHEN, sleep: { afterSong: true } });
    await update({ index: 1, playing: true });
    await wait();
    t.has((await remote.queues())[0], { next: undefined, place: { playing: true } }, 'nothing is preloaded');
    await playThrough();
    t.has(await queue(), { index: 2, positionMs: 0, playing: false, sleep: undefined });
  });

  t.test('stops a device that has moved on by itself', async (t) => {
    const { update, wait, queue } = running(t);
    await update({ songs: songs('abc'), ...ON_KITCHEN, sleep: { afterSong: true } });
    await update({ index: 1, positionMs: 20 });
    await wait();
    t.has(await queue(), { index: 1, positionMs: 0, playing: false });
  });
});
