// Bulk edits and long histories cost few reads, and show the same as reading everything again.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import t from 'tap';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { MARK, MARK_KEYS } from '../../../peer/user-data/mark-records.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { type SongRelations, UNRELATED } from '../../../peer/user-data/base/song-relations.ts';
import { HERE, peopleInMemory } from '../../fixtures/parts/people.ts';
import { operationOf } from '../../fixtures/registers.ts';

const ANNA = profileNamed('Anna');
const SONGS = Array.from({ length: 1_500 }, (_, i) => contentId<SongId>(`song ${i}`));
const ORIGINS = [HERE, 'b'.repeat(32), 'c'.repeat(32)] as PeerId[];
const thing = (id: SongId) => ({ what: 'song', id }) as const;
const starKey = (id: SongId): string => MARK_KEYS.star.of({ ...ANNA, ...thing(id) });
const STAR = MARK.encode({ number: 1, rest: [] });
const known = new Set(SONGS);

const open = (recordings: SongRelations = UNRELATED) =>
  peopleInMemory({ knowsSong: (song) => known.has(song), recordings: () => recordings, onError: (e) => t.error(e) });

t.test('a long playlist and many likes take a few reads of the database', async (t) => {
  const { people, store, says } = open();
  says(ORIGINS[1] as PeerId, starKey(SONGS[0] as SongId), STAR);
  await people.settled();
  const before = store.readings;
  const { id } = await people.playlists.create(ANNA, { name: 'Long', songs: SONGS });
  await people.stars.star(ANNA, SONGS.map(thing));
  await people.settled();
  t.ok(store.readings - before < 10, `${store.readings - before} reads`);
  t.same(
    people.playlists.storedItems(id).map(({ song }) => song),
    SONGS,
  );
  t.equal(people.stars.count(ANNA.profile), SONGS.length);
});

t.test('one unknown song refuses a whole bulk edit', async (t) => {
  const { people, written } = open();
  const songs = [...SONGS, contentId<SongId>('unknown')];
  await t.rejects(people.playlists.create(ANNA, { name: 'Long', songs }), { code: 'NOT_FOUND' });
  await t.rejects(people.stars.star(ANNA, songs.map(thing)), { code: 'NOT_FOUND' });
  t.same(written, []);
});

t.test('a change that arrives late is merged with what other computers wrote, as a full read would', async (t) => {
  const write = fc.record({
    origin: fc.constantFrom(...ORIGINS),
    song: fc.constantFrom(...SONGS.slice(0, 3)),
    lamport: fc.integer({ min: 1, max: 50 }),
    value: fc.constantFrom(STAR, null),
    next: fc.constantFrom('go on', 'wait', 'restart'),
  });
  await fc.assert(
    fc.property(fc.array(write, { maxLength: 20 }), async (writes) => {
      const { people, store } = open();
      for (const { song, next, ...written } of writes) {
        people.refresh(store.apply([operationOf({ ...written, key: starKey(song) })]));
        if (next === 'restart') people.load();
        if (next !== 'go on') await people.settled();
      }
      await people.settled();
      const merged = people.stars.of(ANNA.profile);
      people.load();
      await people.settled();
      assert.deepEqual(merged, people.stars.of(ANNA.profile));
    }),
  );
  t.pass();
});

t.test('a play adds up only its own recording again', async (t) => {
  const [best, other, third] = SONGS as [SongId, SongId, SongId];
  let lookups = 0;
  const { people } = open({ ...UNRELATED, idOf: (id) => (lookups++, id === other ? best : id) });
  const play = async (song: SongId, at: number) => {
    await people.plays.played(ANNA, song, { listenedMs: 1, at });
    await people.settled();
    return people.plays.shared().get(ANNA.profile);
  };
  for (const song of SONGS.slice(2, 50)) await play(song, 1);
  const earlier = await play(other, 2);
  lookups = 0;
  t.same((await play(best, 3))?.get(best), [2, 3]);
  const latest = await play(other, 4);
  t.same([latest?.get(best), latest?.get(other), latest?.get(third)], [[2, 3, 4], undefined, [1]]);
  t.equal(lookups, 1, 'the other id was looked up before');
  t.same(earlier?.get(best), [2], 'earlier results stay as they were');
});
