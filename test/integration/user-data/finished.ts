// Finished recordings, through the API and music apps, and in a private house.
import t from 'tap';
import { audiobookPeer, CHAPTER_MS } from '../../fixtures/houses/audiobook.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { houseWithEveryRole } from '../../fixtures/houses/every-role.ts';

const HOUR_MS = 3_600_000;
const book = await audiobookPeer(t);
const api = new Listener(book.peer.httpUrl, book.home);
const ONE = book.idOf('Chapter 1');
const TWO = book.idOf('Chapter 2');

const idsIn = (list: readonly { songIds: string[] }[]): string[] => list.flatMap(({ songIds }) => songIds);
const finishedBy = async (name: string, on = api): Promise<string[]> =>
  idsIn((await on.get(`bookmarks?profile=${name}`)).finished);

t.test("a phone's places are judged by how long ago they were heard, whatever its clock says", async (t) => {
  for (const [profile, errorMs] of Object.entries({ Ahead: 48 * HOUR_MS, Behind: -48 * HOUR_MS })) {
    const send = async (song: string, hoursAgo: number): Promise<string | undefined> => {
      const sentAt = Date.now() + errorMs;
      const places = [{ song, positionMs: 50_000, at: sentAt - hoursAgo * HOUR_MS }];
      await api.post('bookmarks', { profile, sentAt, places });
      return idsIn((await api.get(`bookmarks?profile=${profile}`)).bookmarks)[0];
    };
    // The late place is in the earlier part, since one that is further on would win as a trip.
    t.same([await send(TWO, 2), await send(ONE, 3), await send(ONE, 1)], [TWO, TWO, ONE], profile);

    await send(TWO, -24);
    const [latest] = (await api.get(`bookmarks?profile=${profile}`)).bookmarks;
    t.ok(latest.songIds.includes(TWO) && latest.changedAtMs <= Date.now(), 'a time in the future counts as now');
  }
});

t.test('places that are invalid or meant for another house are refused, and a finish follows a rename', async (t) => {
  const places = [{ song: ONE, positionMs: CHAPTER_MS }];
  await t.rejects(api.post('bookmarks', { profile: 'Cleo', places, networkTag: 'f'.repeat(32) }), /another house/);
  await t.rejects(api.post('bookmarks', { profile: 'Cleo', places: [...places, { song: TWO, positionMs: -1 }] }));
  t.same(await finishedBy('Cleo'), []);

  await api.post('bookmarks', { profile: 'Cleo', places });
  await api.post('profiles/rename', { from: 'Cleo', to: 'Clea' });
  t.same(await finishedBy('Clea'), [ONE]);
});

t.test('a music app finishes a part at its end, and starts it again with a bookmark', async (t) => {
  const app = await MusicApp.of(book.peer, 'Dora');
  const id = `so-${ONE}`;
  const after = async (position: number, deletes: boolean): Promise<string[]> => {
    await app.ask('createBookmark', { id, position });
    if (deletes) await app.ask('deleteBookmark', { id });
    return finishedBy('Dora');
  };

  t.same(await after(CHAPTER_MS, false), [ONE]);
  t.same(await after(50_000, false), []);
  t.same(await after(50_000, true), [], 'a deletion in the middle finishes nothing');
  t.same(await after(CHAPTER_MS - 5_000, true), [ONE]);
});

t.test('what is finished is as private as other listening', async (t) => {
  const { as, songs } = await houseWithEveryRole(t);
  const [song] = songs;
  await as.machine.ask('POST /api/corrections', { body: { profile: 'Nora', songs: [song], genre: 'Audiobook' } });
  const events = await as.Nora.follow(t, 'GET /api/events');
  const read = (reader: keyof typeof as) => as[reader].ask('GET /api/bookmarks', { query: { profile: 'Anna' } });

  const places = [{ song, positionMs: 0, isFinished: true }];
  for (const profile of ['Anna', 'Ben'] as const)
    await as[profile].ask('POST /api/bookmarks', { body: { profile, places } });
  await eventually(async () => events().includes('"finished","profile":"ben"'), true);

  t.notMatch(events(), '"finished","profile":"anna"');
  t.same(idsIn((await read('Anna')).json.finished), [song]);
  t.equal((await read('Nora')).status, 403);
  t.notMatch(JSON.stringify((await as.machine.ask('GET /api/log')).json), 'finished');
});
