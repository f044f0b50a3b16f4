// Automatic bookmarks: the rules in virtual time, and a speaker on a real network.
import t from 'tap';
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { RENEWAL_MS } from '../../../lib/playback/follower.ts';
import { AutoBookmarks, type WatchedQueue } from '../../../peer/playback/auto-bookmarks.ts';
import { resumePosition } from '../../../peer/playback/resume.ts';
import { PARTY, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { audiobookPeer, CHAPTER_MS, SET_MS } from '../../fixtures/houses/audiobook.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const ANNA = profileNamed('Anna');
const KITCHEN = contentId<DeviceId>('kitchen');
const ELSEWHERE = contentId<DeviceId>('elsewhere');
const { peer, idOf } = await audiobookPeer(t);
const library = await (await peer.core.session()).catalog.library();
const SET = idOf('DJ set');
const SONG = idOf('Song 1');
const ONE = idOf('Chapter 1');
const TWO = idOf('Chapter 2');

function watcher() {
  const { people, written } = peopleInMemory({ knowsSong: () => true, onError: (error) => t.error(error) });
  const clock = new ManualClock();
  let queues = (): WatchedQueue[] => [];
  const auto = new AutoBookmarks({
    queues: async () => queues(),
    devices: () => [{ id: KITCHEN }],
    now: () => clock.now(),
    library: async () => library,
    people: (work) => people.settled().then(() => work(people)),
    clock,
  });
  const set = (
    song: SongId,
    positionMs: number,
    { playing = true, devices = [KITCHEN] as readonly DeviceId[], who = ANNA, placeAt = clock.now() } = {},
  ) => {
    const since = clock.now();
    queues = () => {
      const now = clock.now();
      const place = { index: 0, playing, positionMs: positionMs + (playing ? now - since : 0) };
      const sounding = { devices, placeAt, chosen: 1, pressed: 1, repeat: 'off' } as const;
      return [{ profile: who.profile, device: KITCHEN, devices, queue: { songs: [song], sounding }, place, now }];
    };
    return auto.changed();
  };
  const saved = async (song: SongId): Promise<number | undefined> => {
    await people.settled();
    return people.bookmarks.positionOf(ANNA.profile, song);
  };
  return { people, written, clock, auto, set, saved };
}

t.test('a long recording is saved every minute and on pause, with no timer while paused', async (t) => {
  const { set, saved, clock } = watcher();
  t.equal(clock.pendingTimers, 0);
  await set(SET, 0);
  await clock.advance(RENEWAL_MS);
  t.same(...(await eventually(() => saved(SET), RENEWAL_MS)));
  await clock.advance(RENEWAL_MS);
  t.same(...(await eventually(() => saved(SET), 2 * RENEWAL_MS)));
  await set(SET, 125_000, { playing: false });
  t.same([await saved(SET), clock.pendingTimers], [125_000, 0]);
  await set(SET, 500_000, { playing: false });
  t.equal(await saved(SET), 500_000, 'seeking while paused moves the bookmark');
});

t.test('changing the song, losing the device and stopping the peer each save the position', async (t) => {
  const { set, saved, clock, auto } = watcher();
  await set(SET, 100_000);
  await clock.advance(20_000);
  await set(SONG, 0);
  t.same([await saved(SET), clock.pendingTimers], [120_000, 0]);
  await set(SET, 200_000);
  await set(SET, 205_000, { devices: [ELSEWHERE] });
  t.same([await saved(SET), clock.pendingTimers], [205_000, 0]);
  await set(SET, 300_000);
  await clock.advance(5_000);
  await auto.stop();
  t.same([await saved(SET), clock.pendingTimers], [305_000, 0]);
});

t.test('ordinary songs, the party and queues of other peers write nothing', async (t) => {
  const { set, written, clock } = watcher();
  for (const [song, how] of [
    [SONG, {}],
    [SET, { who: PARTY }],
    [SET, { devices: [ELSEWHERE, KITCHEN] }],
  ] as const) {
    await set(song, 50_000, how);
    t.equal(clock.pendingTimers, 0);
    await set(song, 60_000, { ...how, playing: false });
  }
  t.same(written, []);
});

t.test('finishing removes the bookmark, but pausing in the credits keeps it', async (t) => {
  const endings = { 'next song': [SONG, 0], 'back to the start': [SET, 0], 'at the end': [SET, SET_MS] } as const;
  for (const [what, [song, positionMs]] of Object.entries(endings)) {
    const { set, saved, clock, people } = watcher();
    await set(SET, SET_MS - 25_000);
    await set(SET, SET_MS - 20_000, { playing: false });
    t.equal(await saved(SET), SET_MS - 20_000);
    await set(SET, SET_MS - 20_000);
    await clock.advance(19_000);
    await set(song, positionMs, { playing: false });
    t.equal(await saved(SET), undefined, what);
    t.match(people.finished.of(ANNA.profile), [{ song: SET }], what);
  }
});

t.test('an audiobook has a bookmark in the next chapter as soon as one ends', async (t) => {
  const { set, people, clock } = watcher();
  await set(ONE, 0);
  await set(ONE, CHAPTER_MS - 2_000);
  await clock.advance(2_000);
  await set(TWO, 0);
  await people.settled();
  t.strictSame(
    people.bookmarks.of(ANNA.profile).map(({ song, positionMs }) => [song, positionMs]),
    [[TWO, 0]],
  );
});

t.test('a book continues in the part that Undo has returned to', async (t) => {
  const { set, people } = watcher();
  await set(ONE, 200_000);
  await set(TWO, 0);
  await set(ONE, 200_000);
  await people.settled();
  t.match(people.bookmarks.of(ANNA.profile)[0], { song: ONE, positionMs: 200_000 });
});

t.test('a bookmark survives an old paused queue, a false start and a computer that slept', async (t) => {
  const { set, saved, people, clock } = watcher();
  await set(SET, 100_000, { playing: false });
  for (const song of [SET, ONE]) await people.bookmarks.save(ANNA, song, { positionMs: 200_000 });
  await set(SET, 100_000, { playing: false });
  for (const song of [SONG, SET, ONE, SONG]) {
    await set(song, 0);
    await clock.advance(3_000);
  }
  t.same([await saved(SET), await saved(ONE)], [200_000, 200_000]);
  await set(SET, 200_000);
  await clock.skip(3_600_000);
  await set(SONG, 0);
  t.equal(await saved(SET), 200_000);
});

t.test('a paused queue that returns leaves a later place in another part of the book alone', async (t) => {
  const { set, people, clock } = watcher();
  await set(ONE, 20_000, { playing: false });
  await people.bookmarks.save(ANNA, ONE, { positionMs: 40_000 });
  await people.bookmarks.save(ANNA, TWO, { positionMs: 50_000 });
  await people.settled();
  const before = people.bookmarks.of(ANNA.profile);

  await set(ONE, 30_000, { playing: false, placeAt: clock.now() - 3_600_000 });
  await set(ONE, 40_000, { playing: false });
  await people.settled();
  t.strictSame(people.bookmarks.of(ANNA.profile), before);
});

t.test('only long recordings and chapters resume, and only for their listener', async (t) => {
  const { people } = watcher();
  const positions = [
    [SET, 700_000],
    [ONE, 20_000],
    [TWO, CHAPTER_MS],
    [SONG, 1],
  ] as const;
  for (const [song, positionMs] of positions) await people.bookmarks.save(ANNA, song, { positionMs });
  await people.settled();
  t.same(
    positions.map(([song]) => resumePosition(ANNA.profile, song, { people, library })),
    [700_000, 20_000, 0, 0],
  );
  t.equal(resumePosition(profileNamed('Ben').profile, SET, { people, library }), 0);
});

t.test("a speaker's position reaches other computers, and only the speaker's peer writes it", async (t) => {
  const other = await settledPeer(t, await home(t), { network: peer.networkName });
  await eventually(async () => (await other.core.songs.get(SET))?.title, 'DJ set');
  peer.core.house.devices.open({ id: KITCHEN, type: 'speaker', person: '', isHere: true });
  const owner = { who: ANNA, device: KITCHEN };
  await other.core.remote.change(owner, { songs: [SET], playing: true, devices: [KITCHEN] });
  await eventually(async () => (await peer.core.remote.queues())[0]?.place.playing, true);
  await other.core.remote.change(owner, { playing: false, positionMs: 400_000 });
  await eventually(() => other.core.people(({ bookmarks }) => bookmarks.positionOf(ANNA.profile, SET)), 400_000);
  const writers: string[] = [];
  for await (const some of (await other.core.session()).store.registers('bookmark/'))
    writers.push(...some.map(({ origin }) => origin));
  t.same(writers, [peer.core.id]);
});
