// How user data is stored and read when a recording has several ids. The test decides how the ids are related.
import t, { type Test } from 'tap';
import { contentId, type DeviceId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { QUEUE_DEVICES_MAX, QUEUE_WINDOW_SONGS_MAX, TAG_CHARACTERS_MAX, VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { Change } from '../../../peer/replication/transaction.ts';
import { CORRECTION_KEY, encodeCorrection } from '../../../peer/user-data/correction-records.ts';
import { MARK, MARK_KEYS, type MarkRegister } from '../../../peer/user-data/mark-records.ts';
import { ITEM } from '../../../peer/user-data/playlists/playlist-records.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { queueKey } from '../../../peer/user-data/queues/queues.ts';
import { SESSION } from '../../../peer/user-data/queues/session-record.ts';
import { type SongRelations, UNRELATED } from '../../../peer/user-data/base/song-relations.ts';
import { HERE, peopleInMemory } from '../../fixtures/parts/people.ts';
import { operationOf } from '../../fixtures/registers.ts';

const [MP3, FLAC, DELUXE, CONCERT] = ['mp3', 'flac', 'deluxe', 'concert'].map((name) => contentId<SongId>(name)) as [
  SongId,
  SongId,
  SongId,
  SongId,
];
const OLDER = 'b'.repeat(32) as PeerId;
const PHONE = contentId<DeviceId>('phone');
const anna = profileNamed('Anna');
const { profile } = anna;
const song = (id: SongId) => ({ what: 'song', id }) as const;

/** One track as MP3 and FLAC, whose FLAC audio is also on a deluxe edition. The concert is another recording. */
const GROUPED: SongRelations = {
  ...UNRELATED,
  version: 1,
  linksVersion: 1,
  idOf: (id) => (id === CONCERT ? id : FLAC),
  storedIds: (id) => (id === CONCERT ? [id] : [FLAC, MP3]),
  idToStore: (id) => (id === DELUXE ? FLAC : id),
  trackOf: (id) => (id === MP3 ? FLAC : id),
  idsOfTrack: (id) => (id === MP3 || id === FLAC ? [FLAC, MP3] : [id]),
  tracksOf: (id) => (id === CONCERT ? [id] : [FLAC, DELUXE]),
  correctionScope: (id) => ({ ids: GROUPED.idsOfTrack(id), includes: () => true }),
  correctedTrack: (id) => GROUPED.trackOf(id),
};

function world(t: Test, first = GROUPED) {
  const recordings = { ...first };
  const made = peopleInMemory({ knowsSong: () => true, recordings: () => recordings, onError: (e) => t.error(e) });
  const regroup = (how: SongRelations): void => void Object.assign(recordings, how);
  const read = async () => (await made.people.settled(), made.people);
  const olderMarks = (kind: MarkRegister, id: SongId, number: number | null): void =>
    made.says(
      OLDER,
      MARK_KEYS[kind].of({ profile, ...song(id) }),
      number === null ? null : MARK.encode({ number, rest: [] }),
    );
  const lastValue = (): Value => made.written.at(-1)?.at(-1)?.value as Value;
  return { ...made, regroup, read, olderMarks, lastValue };
}

t.test('a like is stored under an id that older versions know, and shows under every id', async (t) => {
  const { people, read, written } = world(t);
  await people.stars.star(anna, [song(DELUXE)]);
  t.equal(written.at(-1)?.at(-1)?.key, `star/anna/song/${FLAC}`);
  const { stars } = await read();
  t.same(
    [MP3, FLAC, DELUXE, CONCERT].map((id) => stars.at(profile, id) !== undefined),
    [true, true, true, false],
  );
});

t.test('the newest rating counts, is listed once, and one removal clears all of them', async (t) => {
  const { people, read, olderMarks, regroup } = world(t);
  olderMarks('rating', FLAC, 5);
  olderMarks('rating', MP3, 2);
  t.same((await read()).ratings.of(profile), [{ song: FLAC, rating: 2 }]);
  t.equal(people.ratings.ratingOf(profile, DELUXE), 2);
  await people.ratings.rate(anna, song(DELUXE), null);
  t.same((await read()).ratings.of(profile), []);
  regroup(UNRELATED);
  t.same(people.ratings.of(profile), [], 'an older computer sees none either');
});

t.test('a removal beats an earlier rating that another computer has moved to a better file', async (t) => {
  const here = world(t);
  here.olderMarks('rating', MP3, 2);
  const there = peopleInMemory({
    self: OLDER,
    knowsSong: () => true,
    recordings: () => GROUPED,
    wall: () => 1,
    onError: t.threw,
  });
  there.receive(here.store.all());
  await there.people.ratings.rate(anna, song(FLAC), 3);
  await here.people.ratings.rate(anna, song(FLAC), null);
  here.receive(there.store.all());
  t.same((await here.read()).ratings.of(profile), []);
});

t.test('an older computer that unlikes one of two liked encodings leaves the recording liked', async (t) => {
  const { read, olderMarks } = world(t);
  olderMarks('star', MP3, 1);
  olderMarks('star', FLAC, 2);
  olderMarks('star', MP3, null);
  t.same((await read()).stars.of(profile), [{ song: FLAC, at: 2 }]);
  olderMarks('star', FLAC, null);
  t.same((await read()).stars.of(profile), []);
});

t.test('an earlier rating does not come back when an older computer removes the current one', async (t) => {
  const { people, read, olderMarks } = world(t);
  olderMarks('rating', MP3, 5);
  await people.ratings.rate(anna, song(FLAC), 3);
  olderMarks('rating', FLAC, null);
  t.same((await read()).ratings.of(profile), []);
});

t.test('two computers that rate different encodings during a partition keep one of the ratings', async (t) => {
  const rate = async (id: SongId, rating: 3 | 4): Promise<readonly Change[]> => {
    const { people, olderMarks, written } = world(t);
    for (const each of [MP3, FLAC]) olderMarks('rating', each, 1);
    await people.ratings.rate(anna, song(id), rating);
    return written.flat();
  };
  const { people, store, read } = world(t);
  for (const [origin, changes] of [
    [HERE, await rate(MP3, 3)],
    [OLDER, await rate(FLAC, 4)],
  ] as const)
    people.refresh(store.apply(changes.map((change, i) => operationOf({ origin, lamport: 10 + i, ...change }))));
  t.equal((await read()).ratings.of(profile).length, 1);
});

t.test('plays and skips add up when ids are grouped, and part again when they are not', async (t) => {
  const { people, read, regroup } = world(t, UNRELATED);
  for (const [at, id] of [MP3, FLAC, MP3, CONCERT].entries())
    await people.plays.played(anna, id, { at: at + 1, listenedMs: 1 });
  for (const [at, id] of [MP3, FLAC].entries()) await people.plays.skipped(anna, id, { at: at + 1, listenedMs: 1 });
  const counts = async () => Object.fromEntries((await read()).plays.ofAll());
  t.same(await counts(), { [MP3]: 2, [FLAC]: 1, [CONCERT]: 1 });
  regroup(GROUPED);
  t.same(await counts(), { [FLAC]: 3, [CONCERT]: 1 });
  t.same(people.plays.countOf(profile, DELUXE), { times: 3, lastAt: 3 });
  t.same(people.plays.skipsOf(profile), new Map([[FLAC, { times: 2, lastAt: 2 }]]));
  await people.plays.played(anna, DELUXE, { at: 9, listenedMs: 1 });
  t.same(await counts(), { [FLAC]: 4, [CONCERT]: 1 });
  await people.plays.played(anna, MP3, { at: 9, listenedMs: 1, once: true });
  t.same(await counts(), { [FLAC]: 4, [CONCERT]: 1 }, 'a report that is repeated under another id counts once');
  regroup(UNRELATED);
  t.same(await counts(), { [MP3]: 3, [FLAC]: 2, [CONCERT]: 1 });
  await people.plays.clear(anna);
  t.same(await counts(), {});
});

t.test('a playlist entry stays on its album, and falls back to the stored song when that album goes', async (t) => {
  const { people, read, regroup, lastValue } = world(t);
  const { id, items } = await people.playlists.create(anna, { name: 'Mix', songs: [MP3, DELUXE] });
  t.equal(ITEM.decode(lastValue()).song, FLAC, 'older versions find a song that they know');
  const tracks = async () => (await (await read()).playlists.items(id)).map(({ track }) => track);
  t.same(await tracks(), [FLAC, DELUXE]);
  await people.playlists.move(id, { item: items[1]!, to: 0 });
  t.same(await tracks(), [DELUXE, FLAC]);
  await people.playlists.arrange(id, [MP3, CONCERT, DELUXE], new Set(items));
  t.same(await tracks(), [FLAC, CONCERT, DELUXE]);
  t.match(people.playlists.storedItems(id), [{ id: items[0], song: MP3 }, {}, { id: items[1] }], 'the items are kept');
  regroup(UNRELATED);
  t.same(await tracks(), [MP3, CONCERT, FLAC]);
});

t.test('a session stores the id of an audio file, and the queue returns the ids that were picked', async (t) => {
  const { people, read, says, lastValue } = world(t);
  const picked = [DELUXE, FLAC, CONCERT, MP3];
  await people.queues.save(anna, PHONE, { songs: picked, index: 0, positionMs: 0, playing: true });
  const stored = SESSION.decode(lastValue());
  t.same(stored.songs, [FLAC]);
  const songs = async () => (await read()).queues.of(profile).get(PHONE)?.songs;
  t.same(await songs(), picked);
  t.same(people.queues.nextAfter(MP3), [FLAC]);
  const key = queueKey({ profile, device: PHONE });
  says(OLDER, key, SESSION.encode({ ...stored, playing: false }));
  t.same(await songs(), picked, 'after an older computer has paused it');
  const reordered = [CONCERT, FLAC, FLAC, MP3, FLAC];
  says(OLDER, key, SESSION.encode({ ...stored, songs: reordered, hints: undefined }));
  t.same(await songs(), reordered, 'after an older computer has reordered it');
});

t.test('the largest queue still fits into a register', async (t) => {
  const { people, read, lastValue } = world(t);
  const devices = Array.from({ length: QUEUE_DEVICES_MAX }, (_, i) => contentId<DeviceId>(`${i}`));
  const songs = Array.from({ length: QUEUE_WINDOW_SONGS_MAX }, () => DELUXE);
  const sounding = { devices, chosen: 1, placeAt: 1e12, repeat: 'off', pressed: 1 } as const;
  const queue = { songs, index: 0, positionMs: 0, playing: true, sounding };
  await people.queues.save(anna, PHONE, queue);
  t.same((await read()).queues.of(profile).get(PHONE)?.songs, songs);
  await people.queues.save(anna, PHONE, { ...queue, app: 'a'.repeat(TAG_CHARACTERS_MAX) });
  t.ok(lastValue().byteLength <= VALUE_BYTES_MAX);
  t.equal((await read()).queues.of(profile).get(PHONE)?.songs.length, QUEUE_WINDOW_SONGS_MAX);
});

t.test('the last edit of a field counts for all encodings, whatever the wall clocks say', async (t) => {
  const { people, read, says } = world(t);
  await people.corrections.correct(anna, [FLAC], { year: 1999, title: 'Heron' });
  const slowClock = encodeCorrection({ value: 2001, by: profile, at: 1, rest: [] });
  says(OLDER, CORRECTION_KEY.of({ song: MP3, field: 'year' }), slowClock);
  const { corrections } = await read();
  t.same(corrections.of(GROUPED.correctionScope(FLAC)), { year: 2001, title: 'Heron' });
  t.same([...corrections.byTrack().keys()], [FLAC]);
});

t.test('undoing an edit reaches every encoding of the track, but not another album', async (t) => {
  const { people, read } = world(t);
  await people.corrections.correct(anna, [MP3, DELUXE], { year: 1999 });
  t.match(await people.corrections.undo(anna, [FLAC]), { undone: 1 });
  t.same([...(await read()).corrections.all().keys()], [DELUXE]);
});

t.test('every command that names a song waits for a catalog that is still loading', async (t) => {
  let isLoaded = false;
  const { people } = peopleInMemory({
    knowsSong: () => isLoaded,
    catalogSettled: async () => void (isLoaded = true),
    onError: (error) => t.error(error),
  });
  const { id } = await people.playlists.create(anna, { name: 'Empty', songs: [] });
  const commands = {
    edit: () => people.corrections.correct(anna, [MP3], { album: 'New' }),
    like: () => people.stars.star(anna, [song(MP3)]),
    bookmark: () => people.bookmarks.save(anna, MP3, { positionMs: 1_000 }),
    create: () => people.playlists.create(anna, { name: 'Evening', songs: [MP3] }),
    add: () => people.playlists.add(id, { songs: [MP3] }),
  };
  for (const [name, command] of Object.entries(commands)) {
    isLoaded = false;
    await t.resolves(command() as Promise<unknown>, name);
  }
});
