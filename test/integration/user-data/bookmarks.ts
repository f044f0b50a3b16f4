// Bookmarks as replicated data: how they merge, who sees them, and how music apps use them.
import t from 'tap';
import { decode, encode } from '../../../lib/codec.ts';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import { isDecided, isEvent } from '../../../lib/protocol/kinds.ts';
import { BOOKMARK_KEY } from '../../../peer/user-data/bookmark.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { UNRELATED } from '../../../peer/user-data/base/song-relations.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';
import { houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { until } from '../../lab/until.ts';

const ANNA = profileNamed('Anna');
const MP3 = contentId<SongId>('mp3');
const FLAC = contentId<SongId>('flac');
const ATTIC = contentId<PeerId>('attic');
const HALL = contentId<PeerId>('hall');
const KEY = BOOKMARK_KEY.of({ profile: ANNA.profile, song: MP3 });
const options = { knowsSong: () => true, onError: (error: unknown) => t.error(error) };

// This comes before the first test, because tap would end the file if all tests so far finished while the peer starts.
const { apps, as, songs } = await houseWithEveryRole(t);
const id = `so-${songs[0]}`;

t.test('the greatest stamp wins until a removal, and unreadable values are ignored', async (t) => {
  const { people, says } = peopleInMemory(options);
  const after = async (origin: PeerId, fields: readonly unknown[] | null): Promise<number | undefined> => {
    says(origin, KEY, fields && encode(fields));
    await people.settled();
    return people.bookmarks.positionOf(ANNA.profile, MP3);
  };
  t.equal(await after(ATTIC, [900, '', 1, 9]), 900);
  t.equal(await after(HALL, [100, '', 1, 2]), 900);
  t.equal(await after(ATTIC, ['nonsense']), 100);
  t.equal(await after(ATTIC, null), undefined);
});

t.test('a bookmark follows its recording to a better file, with its comment, date and newer fields', async (t) => {
  const recordings = { ...UNRELATED, idOf: () => FLAC, idToStore: () => FLAC, storedIds: () => [FLAC, MP3] };
  const { people, says, written } = peopleInMemory({ ...options, recordings: () => recordings });
  says(ATTIC, KEY, encode([900, 'Twist', 1, 2, 'newer']));
  await people.settled();
  t.equal(people.bookmarks.positionOf(ANNA.profile, FLAC), 900);
  await people.bookmarks.save(ANNA, FLAC, { positionMs: 950 });
  const [removed, saved] = written.flat().slice(-2);
  t.same(removed, { key: KEY, value: null });
  const fields = decode(saved?.value as Uint8Array, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' });
  t.same(fields, [950, 'Twist', 1, 1e12, 'newer']);
});

t.test("bookmarks stay out of the event log, and don't keep two networks apart", async (t) => {
  t.same([isEvent(KEY), isDecided(KEY)], [false, false]);
});

t.test('an app creates, moves and deletes the bookmarks of its own user', async (t) => {
  const listed = async (app = apps.Ben): Promise<unknown[]> => (await app.ask('getBookmarks')).bookmarks.bookmark;
  await apps.Ben.ask('createBookmark', { id, position: 300, comment: 'Twist' });
  await apps.Ben.ask('createBookmark', { id, position: 600 });
  const entry = { id, bookmarkPosition: 600, type: 'music' };
  t.match(await listed(), [{ position: 600, comment: 'Twist', username: 'Ben', entry }]);
  t.equal((await apps.Nora.ask('getSong', { id })).song.bookmarkPosition, undefined);
  t.same(await listed(apps.Nora), []);
  for (const wrong of [{ id }, { id, position: -1 }])
    t.match(await apps.Ben.ask('createBookmark', wrong), { status: 'failed' }, JSON.stringify(wrong));
  for (const time of ['once', 'twice']) t.match(await apps.Ben.ask('deleteBookmark', { id }), { status: 'ok' }, time);
  t.same(await listed(), []);
});

t.test('bookmarks are as private as plays', async (t) => {
  const events = await as.Nora.follow(t, 'GET /api/events');
  for (const app of [apps.Anna, apps.Ben]) await app.ask('createBookmark', { id, position: 300 });
  await until(
    "Ben's bookmark is announced",
    async () => events(),
    (text) => /"bookmarks","profile":"ben"/.test(text),
  );
  t.notMatch(events(), /"bookmarks","profile":"anna"/);
  const read = (reader: keyof typeof as, profile: string) =>
    as[reader].ask('GET /api/bookmarks', { query: { profile } });
  t.match((await read('Anna', 'Anna')).json.bookmarks, [{ songIds: [songs[0]], positionMs: 300, resumeMs: 0 }]);
  const replies = [await read('Nora', 'Ben'), await read('Nora', 'Anna'), await read('Gil', 'Ben')];
  t.same(
    replies.map(({ status }) => status),
    [200, 403, 403],
  );
});
